package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.DATE;
import static dev.lockstep.sql.function.ResultType.NUMERIC;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.ResultType.TIMESTAMP;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import java.util.List;

/** The functions that format values as texts, or read them from texts. */
final class FormatFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          scalar("quote_ident(s)", TEXT, "The text as an SQL name", "quote_ident(name)")
              .inJavaOf(TEXT),
          scalar("quote_literal(value)", TEXT, "The value as an SQL string", "quote_literal(name)")
              .inJava()
              .definedAs("lockstep_quote_literal(CAST(?1 AS TEXT))"),
          scalar(
                  "quote_nullable(value)",
                  TEXT,
                  "Like `quote_literal`, but spells NULL out",
                  "quote_nullable(qty)")
              .definedAs("coalesce(lockstep_quote_literal(CAST(?1 AS TEXT)), 'NULL')")
              .nodesOnly(),
          scalar(
                  "to_char(value, template)",
                  TEXT,
                  "Formats a date, time or number",
                  "to_char(seen, 'YYYY-MM-DD HH24:MI')",
                  "to_char(price, 'FM9,990.00')")
              .inJava()
              .with(Rule.TO_CHAR),
          scalar(
                  "to_date(s, template)",
                  DATE,
                  "Reads a date",
                  "to_date('31.01.2026', 'DD.MM.YYYY')")
              .inJavaOf(TEXT, TEXT),
          scalar("to_hex(n)", TEXT, "The integer in hexadecimal digits", "to_hex(qty)")
              .inJava()
              .with(Rule.TO_HEX),
          scalar(
                  "to_number(s, template)",
                  NUMERIC,
                  "Reads a number",
                  "to_number('1,234.50', '9,999.99')")
              .inJavaOf(TEXT, TEXT),
          scalar(
                  "to_timestamp(value[, template])",
                  TIMESTAMP,
                  "Reads a timestamp in UTC, or converts the seconds since 1970",
                  "to_timestamp(qty) < seen",
                  "to_timestamp('2021 13', 'YYYY HH24') < seen")
              .inJava()
              .with(Rule.TO_TIMESTAMP));

  private FormatFunctions() {}
}
