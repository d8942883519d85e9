package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.SqlFunction.aggregate;
import static dev.lockstep.sql.type.function.SqlFunction.internal;
import static dev.lockstep.sql.type.function.TextParameters.STRING;
import static dev.lockstep.sql.type.function.TextParameters.VALUE;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;

/** The functions that the manual omits. Those with the same parameters and type share an entry. */
final class UnlistedFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          // Generated SQL calls these.
          internal("lockstep_as lockstep_cast lockstep_comparand(value, type[, column])")
              .with(takes(ANY, ANY, ANY).optional(1).returns(UnlistedFunctions::convertedType)),
          internal("lockstep_convert(value, type, use, column)")
              .with(takes(ANY, ANY, ANY, ANY).returns(UnlistedFunctions::namedType)),
          internal(PackedRows.CELL + "(row, column[, sample])")
              .with(
                  takes(ANY, ANY, ANY)
                      .optional(1)
                      .returns(call -> call.size() > 2 ? call.argument(2).type() : SqlType.DYNAMIC)
                      .loweredBy(UnlistedFunctions::cell)),
          HeldOperands.HOLD,
          HeldOperands.HELD,
          HeldOperands.AROUND,
          internal("lockstep_uuid_v1 lockstep_uuid_v7(time, random)")
              .with(takes(ANY, ANY).returns(SqlType.UUID)),
          internal("lockstep_in_message(value)")
              .with(takes(ANY).returns(SqlType.TEXT).loweredBy(Concatenations::inMessage)),
          internal("lockstep_setting(name, missing_ok)")
              .with(takes(VALUE, VALUE).returns(UnlistedFunctions::settingType))
              .with(SqlFunction.Volatility.STABLE),
          asWritten("lockstep_fits(value, type[, column])", SqlType.DYNAMIC),
          asWritten("lockstep_error(message)", SqlType.NULL),
          asWritten(
              "lockstep_upper lockstep_lower lockstep_time_text lockstep_real_text(value)",
              SqlType.TEXT),
          asWritten("lockstep_digits lockstep_glob(a, b)", SqlType.TEXT),
          asWritten("lockstep_substring_bound lockstep_json_quoted(value)", SqlType.DYNAMIC),
          asWritten("lockstep_within lockstep_field(a, b)", SqlType.DYNAMIC),
          asWritten(
              "lockstep_number lockstep_math lockstep_datetime(operation, ...)", SqlType.DYNAMIC),
          aggregate("lockstep_avg(x)", "").nodesOnly().with(takes(VALUE).returns(SqlType.NUMERIC)),
          aggregate("lockstep_decimal_sum_agg lockstep_decimal_rounded_sum_agg(x)", "")
              .nodesOnly()
              .with(takes(VALUE)),
          aggregate("lockstep_sum(x)", "").nodesOnly().with(takes(VALUE)),
          // These come with the system tables: see CancelFunction.
          internal("lockstep_cancel lockstep_terminate(connection_id)")
              .with(SqlFunction.Volatility.SIDE_EFFECT)
              .unreserved()
              .with(takes(VALUE).returns(UnlistedFunctions::cancelType)),
          // Nodes know this name because a log format has it. A call fails.
          asWritten("lockstep_ilike()", SqlType.DYNAMIC),
          // These serve SQLite's operators and virtual tables.
          internal("like(pattern, s[, escape])")
              .with(takes(STRING, STRING, STRING).optional(1).returns(UnlistedFunctions::likeType)),
          internal("-> ->> match fts5_locale rtreenode(a, b)")
              .with(takes(VALUE, VALUE).when(call -> call.syntax().form() == Form.CALL)),
          asWritten("fts5 fts5_insttoken rtreedepth subtype(value)", SqlType.DYNAMIC),
          asWritten("fts5_get_locale rtreecheck(table, ...)", SqlType.DYNAMIC),
          // These are refused, at least in writes: see RefusedFunction.
          asWritten("sqlite_source_id fts5_source_id()", SqlType.DYNAMIC),
          asWritten(
              "coth optimize proper sqlite_compileoption_get sqlite_compileoption_used(a)",
              SqlType.DYNAMIC),
          asWritten(
              "atn2 difference leftstr rightstr padc padl padr replicate sqlite_log(a, b)",
              SqlType.DYNAMIC),
          asWritten("fts3_tokenizer load_extension(a[, b])", SqlType.DYNAMIC));

  private UnlistedFunctions() {}

  /** Returns an entry whose signature only limits the number of arguments. */
  private static SqlFunction asWritten(String signature, SqlType result) {
    return internal(signature).with(takes(VALUE).optional(1).variadic().returns(result));
  }

  /** The value has the stored form of the sample's type already, so nothing converts it. */
  private static Operand cell(Call call) throws StatementException {
    Operand cell = call.result("%s(%s, %s)".formatted(PackedRows.CELL, call.sql(0), call.sql(1)));
    return call.context().longDecimals().ofStored(cell);
  }

  private static SqlType settingType(Application call) throws StatementException {
    if (call.site().destination() == Site.Destination.TABLE) {
      throw Refusal.of(
          Refusal.INVALID_DEFINITION,
          "a check, an index or a generated column cannot depend on the session's user or"
              + " settings; use a default or a trigger");
    }
    return SqlType.TEXT;
  }

  private static SqlType cancelType(Application call) throws StatementException {
    if (call.site().destination() != Site.Destination.STATEMENT) {
      throw Refusal.unsupported(
          call.name() + "() cannot be part of a definition; call it in a query");
    }
    return SqlType.DYNAMIC;
  }

  private static SqlType namedType(Application call) {
    return call.argument(1).literal() instanceof String name
        ? SqlType.of(ColumnType.of(name))
        : SqlType.DYNAMIC;
  }

  /** A comparand is not rounded, so it may not fit the named type. */
  private static SqlType convertedType(Application call) {
    SqlType type = namedType(call);
    if (!call.name().equals("lockstep_comparand") || type.is(Kind.UUID) || type.is(Kind.DATE)) {
      return type;
    }
    return type.isMoment()
        ? type.withScale(Math.max(type.scale(), SqlType.TIMESTAMP.scale()))
        : SqlType.DYNAMIC;
  }

  private static SqlType likeType(Application call) throws StatementException {
    if (call.size() == 2) {
      throw Refusal.unsupported(
          "SQLite and PostgreSQL order the arguments of like() differently; write x LIKE pattern");
    }
    return SqlType.BOOLEAN;
  }
}
