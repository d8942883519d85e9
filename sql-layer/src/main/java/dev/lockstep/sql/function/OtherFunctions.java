package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.ARGUMENT;
import static dev.lockstep.sql.function.ResultType.BIGINT;
import static dev.lockstep.sql.function.ResultType.BLOB;
import static dev.lockstep.sql.function.ResultType.BOOLEAN;
import static dev.lockstep.sql.function.ResultType.COUNT;
import static dev.lockstep.sql.function.ResultType.NONE;
import static dev.lockstep.sql.function.ResultType.NUMERIC;
import static dev.lockstep.sql.function.ResultType.REAL;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.ResultType.UUID;
import static dev.lockstep.sql.function.SqlFunction.aggregate;
import static dev.lockstep.sql.function.SqlFunction.internal;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.SqlFunction.Volatility;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The small sections of the function table. */
final class OtherFunctions {
  static final List<SqlFunction> CONDITIONS =
      List.of(
          scalar(
                  "coalesce(a, b, ...)",
                  ARGUMENT,
                  "The first value that is not NULL",
                  "coalesce(name, 'none')",
                  "coalesce(price, qty, 0)")
              .with(Rule.COALESCE),
          scalar(
                  "greatest(value, ...)",
                  ARGUMENT,
                  "The greatest value that is not NULL",
                  "greatest(qty, 1)",
                  "greatest(name, 'b')",
                  "greatest(due, seen)")
              .prefixed()
              .with(Rule.GREATEST)
              .partlyPortable(),
          scalar("ifnull(a, b)", ARGUMENT, "Like `coalesce`", "ifnull(qty, 0)").with(Rule.COALESCE),
          scalar(
                  "iif if(condition, value, ...)",
                  ARGUMENT,
                  "A short form of `CASE`",
                  "iif(paid, 0, price)")
              .with(Rule.IIF),
          scalar(
                  "least(value, ...)",
                  ARGUMENT,
                  "The least value that is not NULL",
                  "least(price, qty, 5)")
              .prefixed()
              .with(Rule.LEAST)
              .partlyPortable(),
          scalar(
              "likelihood(condition, probability)",
              ARGUMENT,
              "The condition, with a hint for the planner",
              "likelihood(paid, 0.9)"),
          scalar(
              "likely unlikely(condition)",
              ARGUMENT,
              "The condition, with a hint for the planner",
              "likely(paid)"),
          scalar(
                  "nullif(a, b)",
                  ARGUMENT,
                  "NULL if the two are equal, and otherwise a",
                  "nullif(name, '')",
                  "nullif(price, 0)")
              .with(Rule.NULLIF),
          scalar(
                  "num_nonnulls(value, ...)",
                  ResultType.INTEGER,
                  "How many values are not NULL",
                  "num_nonnulls(name, qty)")
              .expandedBy(call -> countWhere(call, "IS NOT NULL")),
          scalar(
                  "num_nulls(value, ...)",
                  ResultType.INTEGER,
                  "How many values are NULL",
                  "num_nulls(name, qty)")
              .expandedBy(call -> countWhere(call, "IS NULL")),
          scalar("typeof(value)", TEXT, "SQLite's storage class", "typeof(qty)"));

  static final List<SqlFunction> BYTES =
      List.of(
          scalar(
                  "gen_random_uuid uuid_generate_v4 uuidv4()",
                  UUID,
                  "A random UUID of version 4",
                  "length(gen_random_uuid()::text)")
              .expandedBy(
                  call -> call.node().isCallOf("gen_random_uuid") ? null : "gen_random_uuid()")
              .with(Volatility.RANDOM)
              .nodesOnly(),
          scalar("hex(value)", TEXT, "The bytes as hexadecimal digits", "hex(name)").with(Rule.HEX),
          scalar("randomblob(n)", BLOB, "n random bytes", "length(randomblob(16))")
              .with(Volatility.RANDOM),
          scalar("unhex(s[, ignored])", BLOB, "The bytes for hexadecimal digits", "unhex('4869')"),
          scalar("zeroblob(n)", BLOB, "n bytes of zero", "zeroblob(4)"));

  static final List<SqlFunction> SESSIONS =
      List.of(
          scalar("changes()", COUNT, "The rows that the last write changed", "changes()")
              .with(Volatility.STABLE),
          scalar("current_schema()", TEXT, "Always `public`", "current_schema()::text")
              .definedAs("CAST('public' AS TEXT)")
              .with(Volatility.STABLE),
          scalar(
                  "last_insert_rowid()",
                  BIGINT,
                  "The rowid of the last inserted row",
                  "last_insert_rowid()")
              .with(Volatility.STABLE),
          scalar(
                  "lockstep_lock(name, seconds)",
                  ANY,
                  "Takes a named lock",
                  "lockstep_lock('report', 30)")
              .with(Volatility.SIDE_EFFECT)
              .nodesOnly(),
          scalar("lockstep_unlock(name)", ANY, "Releases a named lock", "lockstep_unlock('report')")
              .with(Volatility.SIDE_EFFECT)
              .nodesOnly(),
          scalar("nextval(sequence)", BIGINT, "The next number of a sequence", "nextval('numbers')")
              .with(Volatility.SIDE_EFFECT)
              .nodesOnly(),
          scalar("raise([message])", NONE, "Ends a trigger", "RAISE(ABORT, 'sold out')")
              .with(Volatility.SIDE_EFFECT),
          scalar(
                  "sqlite_version()",
                  ANY,
                  "The node's version of SQLite; not in writes",
                  "sqlite_version()")
              .with(Volatility.STABLE),
          scalar("total_changes()", COUNT, "The rows that the session changed", "total_changes()")
              .with(Volatility.STABLE));

  static final List<SqlFunction> FULL_TEXT =
      List.of(
          scalar("bm25(table, ...)", REAL, "The rank of a match; not in writes", "bm25(notes)")
              .with(Volatility.STABLE),
          scalar(
                  "highlight(table, ...)",
                  ANY,
                  "A column with its matches marked",
                  "highlight(notes, 0, '[', ']')")
              .with(Volatility.STABLE),
          scalar(
                  "matchinfo(table[, format])",
                  BLOB,
                  "Statistics of a match in FTS4",
                  "matchinfo(notes)")
              .with(Volatility.STABLE),
          scalar("offsets(table)", ANY, "The places of the matches in FTS4", "offsets(notes)")
              .with(Volatility.STABLE),
          scalar(
                  "snippet(table, ...)",
                  ANY,
                  "An excerpt with its matches marked",
                  "snippet(notes, 0, '[', ']', '…', 8)")
              .with(Volatility.STABLE));

  /**
   * The functions that the manual omits. Those with the same parameters and type share an entry.
   */
  static final List<SqlFunction> UNLISTED =
      List.of(
          // Generated SQL calls these.
          internal("lockstep_as lockstep_cast lockstep_comparand(value, type[, column])", ANY)
              .with(Rule.CONVERSION),
          internal("lockstep_fits(value, type[, column])", ANY),
          internal("lockstep_interval(s)", ANY).with(Rule.INTERVAL),
          internal("lockstep_error(message)", NONE),
          internal(
              "lockstep_upper lockstep_lower lockstep_time_text lockstep_real_text(value)", TEXT),
          internal("lockstep_digits lockstep_glob(a, b)", TEXT),
          internal("lockstep_ilike()", ANY),
          internal("lockstep_operator(name, ...)", ANY),
          internal("lockstep_substring_bound lockstep_json_quoted(value)", ANY),
          internal("lockstep_within lockstep_field(a, b)", ANY),
          internal("lockstep_number lockstep_math lockstep_datetime(operation, ...)", ANY),
          aggregate("lockstep_avg(x)", NUMERIC, "").nodesOnly(),
          aggregate("lockstep_sum(x)", ANY, "").nodesOnly(),
          // These serve SQLite's operators and virtual tables.
          internal("like(pattern, s[, escape])", BOOLEAN).with(Rule.LIKE),
          internal("-> ->> match fts5_locale rtreenode(a, b)", ANY),
          internal("fts5 fts5_insttoken rtreedepth subtype(value)", ANY),
          internal("fts5_get_locale rtreecheck(table, ...)", ANY),
          // These are refused, at least in writes: see RefusedFunction.
          internal("sqlite_source_id fts5_source_id()", ANY),
          internal(
              "coth optimize proper sqlite_compileoption_get sqlite_compileoption_used(a)", ANY),
          internal(
              "atn2 difference leftstr rightstr padc padl padr replicate sqlite_log(a, b)", ANY),
          internal("fts3_tokenizer load_extension(a[, b])", ANY));

  private OtherFunctions() {}

  private static String countWhere(Call call, String test) throws StatementException {
    return call.fill(
        IntStream.rangeClosed(1, call.size())
            .mapToObj(i -> "CASE WHEN ?" + i + " " + test + " THEN 1 ELSE 0 END")
            .collect(Collectors.joining(" + ", "(", ")")));
  }
}
