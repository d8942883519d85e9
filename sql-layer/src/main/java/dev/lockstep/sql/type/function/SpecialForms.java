package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.TextCasts;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import dev.lockstep.sql.type.TypeNames;
import java.util.List;

/** The overloads of CAST, CASE and the logical operators. */
final class SpecialForms {
  static final List<Overload> ALL =
      List.of(
          Overload.of("CAST", ANY)
              .when(call -> !namesCustomType(call) && isChecked(call))
              .returns(call ->
                  Casts.cast(call.argument(0), call.syntax().name(), WideCasts.targetOf(call)))
              .loweredBy(call ->
                  JsonPath.cast(
                      call,
                      call.conversions()
                          .cast(call.argument(0), call.node().name(), WideCasts.targetOf(call)))),
          Overload.of("CAST", ANY)
              .when(SpecialForms::namesCustomType)
              .returns(SpecialForms::customType)
              .loweredBy(SpecialForms::castToCustom),
          Overload.of("CAST", ANY)
              .returns(SpecialForms::uncheckedType)
              .loweredBy(SpecialForms::castToUnchecked),
          Choices.SEARCHED_CASE,
          Choices.SIMPLE_CASE,
          Overload.of("CONDITION", ANY)
              .returns(SpecialForms::conditionType)
              .loweredBy(call -> call.conversions().toCondition(call.argument(0))),
          Overload.takes(ANY)
              .variadic()
              .named("AND", "OR", "NOT", "ISNULL", "NOTNULL", "NOT NULL")
              .returns(SqlType.BOOLEAN)
              .loweredBy(Call::keepExact),
          Overload.takes(ANY.describedAs(SqlType.TEXT))
              .variadic()
              .named("GLOB", "NOT GLOB", "MATCH", "NOT MATCH", "REGEXP", "NOT REGEXP")
              .returns(SqlType.BOOLEAN));

  private SpecialForms() {}

  private static boolean isChecked(Application call) {
    return !ColumnType.of(call.syntax().name()).equals(ColumnType.ANY);
  }

  private static boolean namesCustomType(Application call) {
    String name = call.syntax().name();
    // A stored definition that has a user's name in a cast is older than that type.
    if (call.site().isStored() && !StoredTypeName.isStored(name)) {
      return false;
    }
    try {
      return TypeNames.resolve(name, call.site().catalog()).custom() != null;
    } catch (StatementException reportedWithTheType) {
      return true;
    }
  }

  static SqlType customType(Application call) throws StatementException {
    ColumnType target = TypeNames.resolve(call.syntax().name(), call.site().catalog());
    SqlType type = SqlType.of(target);
    TypeFamily.of(type).checkConversion(call.argument(0), target, Use.CAST, null);
    return type;
  }

  static Operand castToCustom(Call call) throws StatementException {
    Operand value = call.argument(0);
    SqlType type = call.type();
    String sql =
        call.context()
            .representation(type)
            .convert(value, type.toColumnType(), Use.CAST, null)
            .sql();
    return TextCasts.note(call.marked(sql).withConstant(value.adapts() ? sql : null), value);
  }

  /** Refuses an unknown name, for which SQLite would silently cast the value to a number. */
  private static SqlType uncheckedType(Application call) throws StatementException {
    TypeErrors.refuseInterval(call.type(0));
    String name = call.syntax().name();
    return switch (withoutLength(name)) {
      // Applications need these casts to bind strings to such columns, which hold plain texts.
      case "INET", "CIDR", "MACADDR", "XML" -> SqlType.TEXT;
      // These are the types of an argument of unaccent() and of uuid_in().
      case "REGDICTIONARY", "CSTRING" -> SqlType.TEXT;
      case "BIT", "VARBIT", "BIT VARYING" ->
          throw Refusal.unsupported("bit strings are not supported; keep flags in a BIGINT");
      case "BLOB" -> SqlType.BLOB;
      case "BYTEA", "BINARY", "VARBINARY", "LONGVARBINARY" -> {
        if (call.argument(0).literal() instanceof String text && text.contains("\\")) {
          throw Refusal.unsupported("bytes cannot be written with backslashes; write x'00ff'");
        }
        yield SqlType.BLOB;
      }
      case "JSON", "JSONB" -> SqlType.TEXT.declaredAs(name);
      default -> throw Refusal.unsupported("cannot cast to the type " + name);
    };
  }

  private static Operand castToUnchecked(Call call) throws StatementException {
    String name = call.node().name();
    return switch (withoutLength(name)) {
      case "INET", "CIDR", "MACADDR", "XML", "REGDICTIONARY", "CSTRING" ->
          call.marked(call.conversions().toText(call.argument(0)).sql());
      case "JSON", "JSONB" -> call.result("json(" + call.sql(0) + ")");
      case "BLOB" -> call.result("CAST(" + call.sql(0) + " AS " + name + ")");
      default -> call.result("CAST(" + call.sql(0) + " AS BLOB)");
    };
  }

  private static String withoutLength(String typeName) {
    return SqlNames.upper(typeName).replaceFirst("(?s)\\s*\\(.*", "");
  }

  private static SqlType conditionType(Application call) throws StatementException {
    Casts.checkCondition(call.argument(0));
    return call.argument(0).adapts() ? SqlType.BOOLEAN : call.type(0);
  }
}
