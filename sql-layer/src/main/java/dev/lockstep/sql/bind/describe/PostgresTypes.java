package dev.lockstep.sql.bind.describe;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.pipeline.inference.Family;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Names the type that PostgreSQL gives a result. That is the binder's type, apart from distinctions
 * that make no difference to SQLite: the width of a key or a floating-point number, and whether a
 * text is a VARCHAR. The driver chooses Java classes by these names.
 */
final class PostgresTypes {
  /** The types of numbers. Each converts implicitly to those after it. */
  private enum Numeric {
    SMALLINT,
    INTEGER,
    BIGINT,
    NUMERIC,
    FLOAT4,
    FLOAT8;

    Numeric or(Numeric other) {
      return compareTo(other) > 0 ? this : other;
    }

    boolean isFloat() {
      return compareTo(NUMERIC) > 0;
    }
  }

  private static final int TERMS_MAX = 16;

  private final Catalog catalog;
  private final String source;
  private final DescribedTypes described;

  /** A column can be read many times by each of many queries. */
  private final Map<Bound, Numeric> numbers = new IdentityHashMap<>();

  PostgresTypes(Catalog catalog, String source, DescribedTypes described) {
    this.catalog = catalog;
    this.source = source;
    this.described = described;
  }

  /**
   * Returns the type of a result. If bound values decide it, the numbers of their parameters follow
   * the narrowest type that it can have, as in {@code INTEGER?2} for {@code qty * ?2}.
   */
  ValueType ofResult(Relation.Column column) throws SQLException {
    List<Bound> terms = new ArrayList<>();
    if (column.type().is(Kind.DYNAMIC)) {
      column.lineage().values().forEach(value -> addTerms(value, terms));
    }
    Set<Integer> parameters =
        new TreeSet<>(column.type().is(Kind.DECIMAL) ? column.type().parameters() : Set.of());
    terms.stream()
        .filter(term -> term.form() == Form.PARAMETER)
        .forEach(term -> parameters.add(Integer.valueOf(term.name())));
    terms.removeIf(term -> term.form() == Form.PARAMETER || term.is(Kind.NULL));
    if (parameters.size() == 1 && terms.size() == 1 && terms.get(0).is(Kind.DATE)) {
      // In due - ?, the parameter may be a date or a number of days.
      return ValueType.declared("DATE?" + parameters.iterator().next());
    } else if (parameters.isEmpty() || !terms.stream().allMatch(term -> term.type().isNumber())) {
      return ofFixed(column);
    }
    String narrowest =
        column.type().is(Kind.DECIMAL)
            ? ofFixed(column).declaration()
            : terms.isEmpty() ? ValueType.ANY.declaration() : common(terms, Numeric.NUMERIC).name();
    return ValueType.declared(
        narrowest + parameters.stream().map(number -> "?" + number).collect(Collectors.joining()));
  }

  /** Collects the operands whose common type is that of an expression without a type. */
  private static void addTerms(Bound value, List<Bound> terms) {
    List<Bound> operands =
        value.form() == Form.ARITHMETIC || value.form() == Form.SIGN
            ? value.operands()
            : Alternatives.of(value);
    if (operands.isEmpty() || !value.is(Kind.DYNAMIC) || terms.size() > TERMS_MAX) {
      terms.add(value);
    } else {
      operands.forEach(operand -> addTerms(operand, terms));
    }
  }

  /** Returns the type of a result, without regard to bound values. */
  ValueType ofFixed(Relation.Column column) throws SQLException {
    SqlType type = column.type();
    ColumnType bound = Padding.resultType(type);
    return switch (type.kind()) {
      case INTEGER, DECIMAL, REAL -> ValueType.declared(nameOf(number(column), bound, column));
      case TEXT -> {
        if (type.isFixedLength()) {
          yield ValueType.declared(bound.size() < 0 ? "BPCHAR" : bound.sql());
        }
        // The binder takes substr() of a blob for a text.
        boolean isBlob = described.of(column).family() == Family.BLOB;
        yield isBlob ? ValueType.BLOB : type.isVarying() ? varchar(type) : ValueType.TEXT;
      }
      case TIMESTAMP -> ValueType.declared(type.toConversionTarget().sql());
      case NULL -> ValueType.TEXT;
      default -> described.of(column);
    };
  }

  private static ValueType varchar(SqlType type) {
    return ValueType.declared(type.size() < 0 ? "VARCHAR" : "VARCHAR(" + type.size() + ")");
  }

  private String nameOf(Numeric number, ColumnType bound, Relation.Column column)
      throws SQLException {
    return switch (number) {
      case SMALLINT -> isSerial(column.lineage()) ? "SMALLSERIAL" : "SMALLINT";
      case INTEGER -> isSerial(column.lineage()) ? "SERIAL" : "INTEGER";
      case BIGINT -> isSerial(column.lineage()) ? "BIGSERIAL" : "BIGINT";
      case NUMERIC ->
          bound.kind() == ColumnType.Kind.DECIMAL
              ? decimal(bound, column.lineage()).sql()
              : "NUMERIC";
      case FLOAT4, FLOAT8 -> number.name();
    };
  }

  /** The binder rounds the bound of a long decimal up, so a column's declaration is more exact. */
  private static ColumnType decimal(ColumnType bound, Lineage lineage) {
    if (lineage.stored() == null) {
      return lineage.values().size() == 1
              && lineage.values().get(0).ungrouped().meaning() instanceof Reference name
          ? decimal(bound, name.column().lineage())
          : bound;
    }
    ColumnType declared = ColumnType.of(lineage.stored().declaration());
    return declared.isWide() && declared.scale() == bound.scale() && declared.size() > 0
        ? ColumnType.decimal(declared.size(), declared.scale())
        : bound;
  }

  /** Whether a result is a table's column that a sequence fills, and is not read through a view. */
  private boolean isSerial(Lineage lineage) throws SQLException {
    if (lineage.stored() == null) {
      return lineage.values().size() == 1
          && lineage.values().get(0).source().equals(source)
          && lineage.values().get(0).ungrouped().meaning() instanceof Reference name
          && isSerial(name.column().lineage());
    }
    String defaultText = Objects.toString(lineage.stored().defaultText(), "");
    Definition.Column written = lineage.stored().rowid() ? written(lineage) : null;
    return written == null
        ? NextValueFunction.isCalledBy(defaultText)
        : SqlNames.upper(written.type().text()).contains("SERIAL")
            || written.constraints().stream()
                .map(Constraint::rule)
                .anyMatch(PostgresTypes::numbersRows);
  }

  private static boolean numbersRows(Constraint.Rule rule) {
    return rule instanceof Constraint.Identity
        || (rule instanceof Constraint.Default given
            && given.value().contains(node -> node.isCallOf("nextval")));
  }

  private Definition.@Nullable Column written(Lineage lineage) throws SQLException {
    return lineage.table() == null || lineage.stored() == null
        ? null
        : catalog.writtenColumn(lineage.table(), lineage.stored());
  }

  private Numeric number(Relation.Column column) throws SQLException {
    Lineage lineage = column.lineage();
    Numeric bound = ofType(column.type());
    if (lineage.stored() == null) {
      return common(lineage.values(), bound);
    }
    Definition.Column written =
        lineage.stored().rowid() || bound.isFloat() ? written(lineage) : null;
    if (written == null) {
      return bound;
    } else if (bound.isFloat()) {
      return TypeNames.isSinglePrecision(written.type().text()) ? Numeric.FLOAT4 : bound;
    }
    ColumnType key = ColumnType.of(written.type().text());
    return key.kind() == ColumnType.Kind.INTEGER ? ofType(SqlType.of(key)) : bound;
  }

  private static Numeric ofType(SqlType type) {
    return switch (type.kind()) {
      case BOOLEAN, INTEGER ->
          type.size() == Short.SIZE
              ? Numeric.SMALLINT
              : type.size() == Integer.SIZE ? Numeric.INTEGER : Numeric.BIGINT;
      case REAL -> Numeric.FLOAT8;
      default -> Numeric.NUMERIC;
    };
  }

  /** Returns the common type of some values, or the binder's if one of them has no known type. */
  private Numeric common(List<Bound> values, Numeric bound) throws SQLException {
    Numeric common = null;
    for (Bound value : values) {
      if (value.type().isNumber()) {
        common = common == null ? number(value) : common.or(number(value));
      } else if (!value.is(Kind.NULL) && value.literal() == null) {
        return bound;
      }
    }
    return common == null ? bound : common;
  }

  private Numeric number(Bound value) throws SQLException {
    Numeric number = numbers.get(value);
    if (number == null) {
      number = infer(value, ofType(value.type()));
      numbers.put(value, number);
    }
    return number;
  }

  private Numeric infer(Bound value, Numeric bound) throws SQLException {
    Numeric ofFunction = value.written().form() == Form.CALL ? ofCall(value, bound) : null;
    if (ofFunction != null) {
      return ofFunction;
    } else if (value.meaning() instanceof Reference name) {
      return number(name.column());
    } else if (value.meaning() instanceof Subquery subquery && value.form() == Form.SUBQUERY) {
      List<Relation.Column> columns = subquery.query().result().columns();
      return columns.isEmpty() ? bound : number(columns.get(0));
    }
    return switch (value.form()) {
      case ARITHMETIC, BITWISE, SIGN -> ofOperator(value, bound);
      // Lockstep's own casts to REAL, in views and routines, stand for any floating-point type.
      case CAST, POSTFIX_CAST ->
          TypeNames.isSinglePrecision(value.name())
                  && (value.written().form() == Form.POSTFIX_CAST || !value.name().equals("REAL"))
              ? Numeric.FLOAT4
              : bound;
      default -> common(Alternatives.of(value), bound);
    };
  }

  private Numeric ofOperator(Bound operator, Numeric bound) throws SQLException {
    Numeric common = common(operator.operands(), bound);
    for (Bound operand : operator.operands()) {
      if (common == Numeric.FLOAT4 && number(operand) != common) {
        return Numeric.FLOAT8;
      }
    }
    return common;
  }

  /** Returns the type of a function for which the binder's may differ, and otherwise null. */
  private @Nullable Numeric ofCall(Bound call, Numeric bound) throws SQLException {
    String name = call.written().name();
    boolean isInlined = !call.isCallOf(name);
    Numeric argument =
        isInlined || call.operands().isEmpty()
            ? bound
            : common(call.operands().subList(0, 1), bound);
    return switch (name) {
      case "extract" -> Numeric.NUMERIC;
      case "date_part" -> Numeric.FLOAT8;
      case "abs" -> argument;
      case PackedRows.CELL -> number(call.operand(call.operands().size() - 1));
      case "variance", "var_pop", "var_samp", "stddev", "stddev_pop", "stddev_samp" ->
          argument.isFloat() ? Numeric.FLOAT8 : Numeric.NUMERIC;
      case "mod", "gcd", "lcm" -> isInlined ? null : common(call.operands(), bound);
      case "sum" ->
          switch (argument) {
            case SMALLINT, INTEGER -> Numeric.BIGINT;
            case BIGINT -> Numeric.NUMERIC;
            case NUMERIC, FLOAT4, FLOAT8 -> argument;
          };
      default -> null;
    };
  }
}
