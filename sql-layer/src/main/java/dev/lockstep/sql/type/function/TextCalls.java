package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.TextParameters.STRING;

import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.util.List;

/** Types and lowers the calls of SQLite's own functions of texts. */
final class TextCalls {
  private TextCalls() {}

  /** Returns the overload of a function that ignores the padding of a CHAR. */
  static Overload unpadded(SqlType result, ParameterType... parameters) {
    return takes(parameters)
        .returns(call -> ofText(call, result))
        .loweredBy(call -> call.keep(withoutPadding(call.arguments())));
  }

  /** Refuses a number with decimal places as the text, since SQLite would drop trailing zeros. */
  static SqlType ofText(Application call, SqlType result) throws StatementException {
    if (call.type(0).isNumber() && call.type(0).scale() != 0) {
      throw TypeErrors.mismatch(
          call.argument(0), "the argument of " + call.name() + "(); cast it to TEXT");
    }
    return result;
  }

  /** Like {@link #ofText}, for a function that looks for its second argument in the first. */
  static SqlType searching(Application call, SqlType result) throws StatementException {
    if (!CitextTypes.hasText(call.arguments())) {
      CitextOverloads.refuseSearch(call);
    }
    return ofText(call, result);
  }

  /** Lowers {@code replace}. SQLite ignores a replacement that is NULL if the old text is empty. */
  static Operand replace(Call call) throws StatementException {
    Operand replaced = call.keep(withoutPadding(call.arguments()));
    Operand replacement = call.argument(2);
    boolean isRight =
        replacement.literal() != null
            || (call.argument(1).literal() instanceof String old && !old.isEmpty());
    return isRight || call.site().isStored() || !replacement.isRepeatable()
        ? replaced
        : call.marked(
            "CASE WHEN (%s) IS NOT NULL THEN %s END".formatted(replacement.sql(), replaced.sql()));
  }

  /** Lowers a call that counts characters, among them the blanks of JSONB's normal form. */
  static Operand measure(Call call) throws StatementException {
    return call.keep(withoutPadding(JsonValues.spaced(call.context(), call.arguments())));
  }

  static List<Operand> withoutPadding(List<Operand> texts) {
    return texts.stream().map(Padding::withoutPadding).toList();
  }

  /** Returns the overload of {@code lower} or {@code upper}. */
  static Overload letterCase() {
    return takes(STRING)
        .returns(call ->
            call.type(0).is(Kind.TEXT)
                ? call.type(0).withCollation("BINARY").plain()
                : SqlType.TEXT)
        .loweredBy(TextCalls::changeCase);
  }

  private static Operand changeCase(Call call) throws StatementException {
    // SQLite's own functions know only ASCII, which is all that hex() gives. With them, the common
    // default lower(hex(randomblob(n))) also works in programs that lack Lockstep's functions.
    if (call.node().operand(0).isCallOf("hex")) {
      return call.keep();
    }
    Operand text = call.conversions().toText(Padding.withoutPadding(call.argument(0)));
    return AsciiCase.change(
        call, call.name(), text, call.renamed("lockstep_" + call.name(), List.of(text)));
  }
}
