package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.value.LetterCase;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * An SQL function whose result can be predicted, so that {@code mail = lower(?)} reads one key.
 *
 * @param operator computes the result from the concatenated arguments
 */
record TextFunction(UnaryOperator<String> operator) {

  static final TextFunction CONCATENATION = new TextFunction(text -> text);

  /** The functions of one argument, by their names in EXPLAIN. */
  static final Map<String, TextFunction> UNARY =
      Map.of(
          "lower(1)", new TextFunction(SqlNames::lower),
          "upper(1)", new TextFunction(SqlNames::upper),
          "lockstep_lower(1)", new TextFunction(LetterCase.LOWER::apply),
          "lockstep_upper(1)", new TextFunction(LetterCase.UPPER::apply),
          "rtrim(1)", new TextFunction(SqliteValues::withoutTrailingSpaces),
          "trim(1)",
              new TextFunction(
                  text -> SqliteValues.withoutTrailingSpaces(text).replaceFirst("^ +", "")));

  /** Returns the result, or {@link SqliteValues#UNKNOWN} unless all arguments are plain texts. */
  Object apply(List<Object> arguments) {
    StringBuilder joined = new StringBuilder();
    for (Object argument : arguments) {
      if (!(SqliteValues.canonical(argument, "binary") instanceof String text)) {
        return SqliteValues.UNKNOWN;
      }
      joined.append(text);
    }
    return operator.apply(joined.toString());
  }
}
