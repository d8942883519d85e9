package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules of arrays. An <em>unchecked</em> array is a column of 0.2.0, which may hold anything.
 */
public final class ArrayTypes extends TypeFamily {
  /** Any element of an array. */
  private record Element(SqlType type) implements Typed {
    @Override
    public @Nullable String column() {
      return null;
    }
  }

  /** Returns the type of an array, checked or not, and null for any other value. */
  public static @Nullable ArrayType typeOf(Typed value) {
    return value.type().custom() instanceof ArrayType array ? array : null;
  }

  public static boolean isArray(Typed value) {
    return typeOf(value) != null;
  }

  /** Whether a value takes its type from its context, as {@code ARRAY[?, ?]} also does. */
  public static boolean isOpen(Typed value) {
    return isArray(value) ? value.isArrayOfParameters() : CommonTypes.isOpen(value);
  }

  /**
   * Finds the common type of arrays and single elements. It is so wide that none is rounded or cut.
   *
   * @param use COMPARE if the operation only compares elements, or ASSIGN if it returns them
   */
  public static ArrayType common(
      String operator, List<? extends Typed> arrays, List<? extends Typed> elements, Use use)
      throws StatementException {
    List<Typed> typed = typedElements(operator, arrays, elements);
    if (typed.stream().anyMatch(ArrayTypes::wasText)) {
      // An older column such as INET[] is an array of texts, which is read as one of that type.
      typed.removeIf(each -> each instanceof Element && each.is(Kind.TEXT));
    }
    SqlType common = typed.isEmpty() ? SqlType.TEXT : typed.get(0).type();
    for (Typed element : typed) {
      SqlType next = element.type();
      if (!common.matches(next) || common.clashesWith(next)) {
        throw TypeErrors.noOperator(typed.get(0), operator, element);
      }
      common = common.is(Kind.BOOLEAN) ? common : common.or(next);
    }
    boolean hasOpen = typed.size() < arrays.size() + elements.size();
    if (common.isInterval() && (hasOpen || use == Use.COMPARE)) {
      throw Refusal.unsupported(
          "an array holds intervals as texts, which cannot be compared; use IN with a list");
    }
    return ArrayType.of(elementType(common, hasOpen, use));
  }

  private static boolean wasText(Typed element) {
    return element.type().custom() instanceof TypeDefinition type && type.wasText();
  }

  private static List<Typed> typedElements(
      String operator, List<? extends Typed> arrays, List<? extends Typed> elements)
      throws StatementException {
    List<Typed> typed = new ArrayList<>();
    for (Typed array : arrays) {
      if (!isOpen(array)) {
        ArrayType type = typeOf(array);
        if (type == null) {
          throw TypeErrors.noFunction(operator, array);
        }
        typed.add(new Element(SqlType.of(type.element())));
      }
    }
    for (Typed element : elements) {
      TypeErrors.refuseInterval(element.type());
      if (isArray(element)) {
        throw TypeErrors.invalid(ArrayText.severalDimensions());
      } else if (!isOpen(element)) {
        typed.add(element);
      }
    }
    return typed;
  }

  private static ColumnType elementType(SqlType common, boolean hasOpen, Use use) {
    if (common.is(Kind.DECIMAL) && (hasOpen || common.hasMixedScale())) {
      return ColumnType.NUMERIC;
    } else if (common.is(Kind.TEXT) && !(common.isFixedLength() && use == Use.COMPARE)) {
      return ColumnType.TEXT;
    } else if (common.is(Kind.TIME) || common.is(Kind.TIMESTAMP)) {
      return common.withScale(Math.max(common.scale(), SqlType.TIME.scale())).toConversionTarget();
    }
    return common.toColumnType();
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof ArrayType;
  }

  @Override
  public void checkConversion(Typed value, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    ArrayType source = typeOf(value);
    if (source == null || !value.is(Kind.CUSTOM)) {
      super.checkConversion(value, target, use, column);
      return;
    }
    SqlType from = SqlType.of(source.element());
    SqlType to = SqlType.of(((ArrayType) target.custom()).element());
    boolean parses = from.is(Kind.TEXT) && (use == Use.CAST || isOpen(value) || to.is(Kind.CUSTOM));
    if (!from.matches(to) && !to.is(Kind.TEXT) && !parses) {
      throw TypeErrors.mismatch(value, "a value of type " + target.name());
    }
  }

  @Override
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    common(operator, operands, List.of(), Use.COMPARE);
  }

  @Override
  SqlType commonType(List<? extends Typed> alternatives, SqlType first) throws StatementException {
    return SqlType.of(common("a choice of arrays", alternatives, List.of(), Use.ASSIGN));
  }
}
