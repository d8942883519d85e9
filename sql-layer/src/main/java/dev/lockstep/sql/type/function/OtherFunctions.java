package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.BOOLEAN;
import static dev.lockstep.sql.type.function.ParameterType.REAL;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;
import static dev.lockstep.sql.type.function.TextParameters.STRING;
import static dev.lockstep.sql.type.function.TextParameters.VALUE;
import static dev.lockstep.sql.type.function.TextParameters.WHOLE;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import java.util.List;

/** The small sections of the function table. */
final class OtherFunctions {
  static final List<SqlFunction> BYTES =
      List.of(
          scalar(
                  "gen_random_uuid uuid_generate_v4 uuidv4()",
                  "A random UUID of version 4",
                  "length(gen_random_uuid()::text)")
              .with(Volatility.RANDOM)
              .nodesOnly()
              .with(
                  takes().named("gen_random_uuid").returns(SqlType.UUID),
                  takes().named("uuid_generate_v4", "uuidv4").definedAs("gen_random_uuid()")),
          scalar("hex(value)", "The bytes as hexadecimal digits", "hex(name)")
              .with(takes(VALUE).returns(SqlType.TEXT).loweredBy(OtherFunctions::hex)),
          scalar("randomblob(n)", "n random bytes", "length(randomblob(16))")
              .with(Volatility.RANDOM)
              .with(takes(WHOLE).returns(SqlType.BLOB)),
          scalar("unhex(s[, ignored])", "The bytes for hexadecimal digits", "unhex('4869')")
              .with(takes(STRING, STRING).optional(1).returns(SqlType.BLOB)),
          timeBasedUuid("uuid_generate_v1 uuid_generate_v1mc()", 1),
          timeBasedUuid("uuidv7 uuid_generate_v7()", 7),
          scalar("zeroblob(n)", "n bytes of zero", "zeroblob(4)")
              .with(takes(WHOLE).returns(SqlType.BLOB)));

  static final List<SqlFunction> SESSIONS =
      List.of(
          scalar("changes()", "The rows that the last write changed", "changes()")
              .with(Volatility.STABLE)
              .with(takes().returns(SqlType.COUNT)),
          scalar(
                  "current_schema()",
                  "The first existing schema of the [search"
                      + " path](../guides/SCHEMAS.md#the-search-path)",
                  "current_schema()::text")
              .with(Volatility.STABLE)
              .with(
                  takes()
                      .definedBy(
                          call -> PathFunctions.currentSchema(call.site().catalog().namespace()))),
          scalar(
                  "current_schemas(with_implicit)",
                  "The existing schemas of the search path",
                  "current_schemas(FALSE)")
              .with(Volatility.STABLE)
              .with(
                  takes(BOOLEAN)
                      .definedBy(call ->
                          PathFunctions.currentSchemas("?1", call.site().catalog().namespace()))),
          scalar(
                  "current_setting(name[, missing_ok])",
                  "A setting of the session",
                  "current_setting('app.user', TRUE)")
              .with(Volatility.STABLE)
              .unreserved()
              .nodesOnly()
              .with(
                  takes(STRING).definedAs("lockstep_setting(?1, FALSE)"),
                  takes(STRING, ParameterType.BOOLEAN).definedAs("lockstep_setting(?1, ?2)")),
          scalar("last_insert_rowid()", "The rowid of the last inserted row", "last_insert_rowid()")
              .with(Volatility.STABLE)
              .with(takes().returns(SqlType.BIGINT)),
          scalar(
                  "lockstep_lock(name, seconds)",
                  "Takes a named lock",
                  "lockstep_lock('report', 30)")
              .with(Volatility.SIDE_EFFECT)
              .nodesOnly()
              .with(takes(STRING, REAL.unchecked()).returns(SqlType.DYNAMIC)),
          scalar("lockstep_unlock(name)", "Releases a named lock", "lockstep_unlock('report')")
              .with(Volatility.SIDE_EFFECT)
              .nodesOnly()
              .with(takes(STRING).returns(SqlType.DYNAMIC)),
          scalar("nextval(sequence)", "The next number of a sequence", "nextval('numbers')")
              .with(Volatility.SIDE_EFFECT)
              .nodesOnly()
              .with(SequenceFunctions.nextValueOfCast(), takes(STRING).returns(SqlType.BIGINT)),
          scalar("raise([message])", "Ends a trigger", "RAISE(ABORT, 'sold out')")
              .with(Volatility.SIDE_EFFECT)
              .with(takes(STRING).optional(1).returns(SqlType.NULL)),
          scalar(
                  "sqlite_version()",
                  "The node's version of SQLite; not in writes",
                  "sqlite_version()")
              .with(Volatility.STABLE)
              .with(takes().returns(SqlType.DYNAMIC)),
          scalar("total_changes()", "The rows that the session changed", "total_changes()")
              .with(Volatility.STABLE)
              .with(takes().returns(SqlType.COUNT)),
          scalar("version()", "`PostgreSQL 15.0`, and Lockstep's version", "left(version(), 13)")
              .with(Volatility.STABLE)
              .unreserved()
              .nodesOnly()
              .with(
                  takes()
                      .definedAs(
                          "('PostgreSQL ' || lockstep_setting('server_version', FALSE)"
                              + " || ' (Lockstep ' || lockstep_setting('lockstep.version', FALSE)"
                              + " || ')')")));

  static final List<SqlFunction> FULL_TEXT =
      List.of(
          scalar("bm25(table, ...)", "The rank of a match; not in writes", "bm25(notes)")
              .with(Volatility.STABLE)
              .with(takes(VALUE).variadic().returns(SqlType.REAL)),
          scalar(
                  "highlight(table, ...)",
                  "A column with its matches marked",
                  "highlight(notes, 0, '[', ']')")
              .with(Volatility.STABLE)
              .with(takes(VALUE).variadic().returns(SqlType.DYNAMIC)),
          scalar("matchinfo(table[, format])", "Statistics of a match in FTS4", "matchinfo(notes)")
              .with(Volatility.STABLE)
              .with(takes(VALUE, STRING).optional(1).returns(SqlType.BLOB)),
          scalar("offsets(table)", "The places of the matches in FTS4", "offsets(notes)")
              .with(Volatility.STABLE)
              .with(takes(VALUE).returns(SqlType.DYNAMIC)),
          scalar(
                  "snippet(table, ...)",
                  "An excerpt with its matches marked",
                  "snippet(notes, 0, '[', ']', '…', 8)")
              .with(Volatility.STABLE)
              .with(takes(VALUE).variadic().returns(SqlType.DYNAMIC)));

  private OtherFunctions() {}

  private static SqlFunction timeBasedUuid(String signature, int version) {
    String name = signature.substring(0, signature.indexOf(' '));
    return scalar(
            signature,
            "A UUID of version " + version + ", from `now()` and random bits",
            "length(" + name + "()::text)")
        .unreserved()
        .with(Volatility.RANDOM)
        .nodesOnly()
        .with(
            takes()
                .definedAs("lockstep_uuid_v" + version + "(CURRENT_TIMESTAMP, gen_random_uuid())"));
  }

  private static Operand hex(Call call) throws StatementException {
    call.argument(0).refuseRandomAsInteger();
    return call.keep();
  }
}
