package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.TextParameters.CITEXT;
import static dev.lockstep.sql.type.function.TextParameters.STRING;

import dev.lockstep.sql.lower.value.CitextValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.regex.CharacterClass;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.stream.Stream;

/** What CITEXT adds to the operators and functions of texts. */
final class CitextOverloads {
  static final List<Overload> ALL =
      Stream.concat(
              Stream.of(
                  Overload.of("lower", CITEXT)
                      .returns(SqlType.TEXT)
                      .loweredBy(call -> CitextValues.lowerCase(call.argument(0))),
                  Likes.of(CITEXT, STRING).loweredBy(Likes::ofCitext)),
              Extremes.of(
                  ParameterType.of(CitextTypes.CITEXT).unchecked(),
                  call -> call.has(CitextTypes::isCitext) && !CitextTypes.hasText(call.arguments()),
                  call -> CommonTypes.of(call.arguments()),
                  CitextOverloads::extreme)
                  .stream())
          .toList();

  private CitextOverloads() {}

  private static Operand extreme(Call call) throws StatementException {
    List<Operand> keys =
        call.context().comparisons().unify(call.arguments()).stream()
            .map(value -> value.with("lockstep_citext_keyed(" + value.sql() + ")", value.type()))
            .toList();
    return call.callOf("lockstep_citext_unkeyed", Extremes.among(call, keys));
  }

  /** Types a function that PostgreSQL replaces for CITEXT with one that ignores case. */
  static Overload.Typing respectingCase(SqlType result) {
    return call -> {
      refuseSearch(call);
      return result;
    };
  }

  /** Refuses to look for the second argument in a CITEXT, unless case cannot matter. */
  static void refuseSearch(Application call) throws StatementException {
    if (CitextTypes.isCitext(call.argument(0)) && mayHaveLetters(call.argument(1))) {
      throw TypeErrors.mismatch(
          call.argument(0), "this function's argument; cast it to TEXT, which respects case");
    }
  }

  private static boolean mayHaveLetters(Typed pattern) {
    return !(pattern.literal() instanceof String text)
        || text.replaceAll("\\\\[dswDSW\\\\]", "").codePoints().anyMatch(CharacterClass.ALPHA);
  }
}
