package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.INTEGER;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.SqlFunction.internal;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;
import static dev.lockstep.sql.type.function.TextParameters.VALUE;

import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/** The functions of regular expressions. */
final class RegexFunctions {
  private static final SqlType TEXTS = SqlType.of(new ArrayType(ColumnType.TEXT));

  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "regexp_count(s, pattern[, start, flags])",
                  "The number of matches",
                  "regexp_count(name, '[aeiou]')")
              .prefixed()
              .nodesOnly()
              .with(
                  searching(takes(TEXT, TEXT, INTEGER, TEXT).optional(2).returns(SqlType.INTEGER))),
          scalar(
                  "regexp_instr(s, pattern[, start, n, end, flags, group])",
                  "Where the nth match begins, or 0",
                  "regexp_instr(name, 'a.?')")
              .prefixed()
              .nodesOnly()
              .with(
                  searching(
                      takes(TEXT, TEXT, INTEGER, INTEGER, INTEGER, TEXT, INTEGER)
                          .optional(5)
                          .returns(SqlType.INTEGER))),
          scalar(
                  "regexp_like(s, pattern[, flags])",
                  "`s ~ pattern`",
                  "regexp_like(name, '^P', 'i')",
                  "name !~ '^p'",
                  "name SIMILAR TO '%(a|p)_'")
              .prefixed()
              .nodesOnly()
              .with(searching(takes(TEXT, TEXT, TEXT).optional(1).returns(SqlType.BOOLEAN))),
          scalar(
                  "regexp_match(s, pattern[, flags])",
                  "The groups of the first match",
                  "(regexp_match(name, '(.)a'))[1]")
              .prefixed()
              .nodesOnly()
              .with(
                  searching(
                      takes(TEXT, TEXT, TEXT)
                          .optional(1)
                          .returns(CitextOverloads.respectingCase(TEXTS)))),
          scalar(
                  "regexp_replace(s, pattern, new[, start, n, flags])",
                  "Replaces the first match, or all with the flag `g`",
                  "regexp_replace(name, '\\s+', '-', 'g')")
              .prefixed()
              .nodesOnly()
              .with(
                  searching(
                      takes(TEXT, TEXT, TEXT, VALUE, INTEGER, TEXT)
                          .optional(3)
                          .returns(CitextOverloads.respectingCase(SqlType.TEXT)))),
          scalar(
                  "regexp_split_to_array(s, pattern[, flags])",
                  "The texts between the matches",
                  "(regexp_split_to_array(name, '\\s+'))[1]")
              .prefixed()
              .nodesOnly()
              .with(
                  searching(
                      takes(TEXT, TEXT, TEXT)
                          .optional(1)
                          .returns(CitextOverloads.respectingCase(TEXTS)))),
          scalar(
                  "regexp_substr(s, pattern[, start, n, flags, group])",
                  "The nth match",
                  "regexp_substr(name, '\\w+')",
                  "substring(name FROM 'p(.)')")
              .prefixed()
              .nodesOnly()
              .with(
                  searching(
                      takes(TEXT, TEXT, INTEGER, INTEGER, TEXT, INTEGER)
                          .optional(4)
                          .returns(SqlType.TEXT))));

  static final List<SqlFunction> UNLISTED =
      List.of(
          internal("lockstep_regexp_extract lockstep_similar_pattern(a, b)")
              .with(
                  searching(
                      takes(TEXT, TEXT).named("lockstep_regexp_extract").returns(SqlType.TEXT)),
                  takes(TEXT, TEXT)
                      .named("lockstep_similar_pattern")
                      .returns(SqlType.TEXT)
                      .inJava()),
          internal("lockstep_regexp_all_matches(s, pattern[, flags])")
              .with(
                  searching(
                      takes(TEXT, TEXT, TEXT)
                          .optional(1)
                          .returns(CitextOverloads.respectingCase(SqlType.TEXT)))));

  private RegexFunctions() {}

  /** Like {@link Overload#inJava}, but the function sees the blanks of JSONB's normal form. */
  private static Overload searching(Overload overload) {
    return overload.loweredBy(call -> {
      List<String> values = new ArrayList<>();
      for (Operand value : JsonValues.spaced(call.context(), call.arguments())) {
        values.add(call.converted(value, overload.signature().parameter(values.size()).type()));
      }
      return call.callOf(call.javaName(), values);
    });
  }
}
