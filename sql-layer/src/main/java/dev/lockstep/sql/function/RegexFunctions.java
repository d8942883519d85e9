package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.BOOLEAN;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.ResultType.TEXT_ARRAY;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import java.util.List;

/** The functions of regular expressions. */
final class RegexFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "regexp_count(s, pattern[, start, flags])",
                  INTEGER,
                  "The number of matches",
                  "regexp_count(name, '[aeiou]')")
              .inJavaOf(TEXT, TEXT, INTEGER, TEXT),
          scalar(
                  "regexp_instr(s, pattern[, start, n, end, flags, group])",
                  INTEGER,
                  "Where the nth match begins, or 0",
                  "regexp_instr(name, 'a.?')")
              .inJavaOf(TEXT, TEXT, INTEGER, INTEGER, INTEGER, TEXT, INTEGER),
          scalar(
                  "regexp_like(s, pattern[, flags])",
                  BOOLEAN,
                  "`s ~ pattern`",
                  "regexp_like(name, '^P', 'i')",
                  "name !~ '^p'",
                  "name SIMILAR TO '%(a|p)_'")
              .inJavaOf(TEXT, TEXT, TEXT),
          scalar(
                  "regexp_match(s, pattern[, flags])",
                  TEXT_ARRAY,
                  "The groups of the first match",
                  "(regexp_match(name, '(.)a'))[1]")
              .inJavaOf(TEXT, TEXT, TEXT),
          scalar(
                  "regexp_replace(s, pattern, new[, start, n, flags])",
                  TEXT,
                  "Replaces the first match, or all with the flag `g`",
                  "regexp_replace(name, '\\s+', '-', 'g')")
              .inJavaOf(TEXT, TEXT, TEXT, ANY, INTEGER, TEXT),
          scalar(
                  "regexp_split_to_array(s, pattern[, flags])",
                  TEXT_ARRAY,
                  "The texts between the matches",
                  "(regexp_split_to_array(name, '\\s+'))[1]")
              .inJavaOf(TEXT, TEXT, TEXT),
          scalar(
                  "regexp_substr(s, pattern[, start, n, flags, group])",
                  TEXT,
                  "The nth match",
                  "regexp_substr(name, '\\w+')",
                  "substring(name FROM 'p(.)')")
              .inJavaOf(TEXT, TEXT, INTEGER, INTEGER, TEXT, INTEGER));

  static final List<SqlFunction> UNLISTED =
      List.of(
          SqlFunction.internal("lockstep_regexp_extract lockstep_similar_pattern(a, b)", TEXT)
              .taking(TEXT, TEXT),
          SqlFunction.internal("lockstep_regexp_all_matches(s, pattern[, flags])", TEXT)
              .taking(TEXT, TEXT, TEXT));

  private RegexFunctions() {}
}
