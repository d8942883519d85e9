package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the released meaning of casts beside older columns. Before a type such as INET existed, its
 * columns held unchecked texts, and applications wrote {@code ?::inet} to fill and search them. A
 * value in its normal form would not find those rows. So where such a cast is assigned to a column
 * of texts, tested for equality with one, or an alternative to one, it still gives its operand as a
 * text.
 */
public final class TextCasts {
  /** The operand of a cast to a type that {@linkplain TypeDefinition#wasText was a text}. */
  record Uncast(Operand text) implements Operand.OtherForms {}

  private TextCasts() {}

  /** Lets the result of a cast remember its operand, if it may be needed. */
  public static Operand note(Operand result, Operand operand) {
    return result.type().custom() instanceof TypeDefinition type
            && type.wasText()
            && operand.type().isUntyped()
        ? result.with(new Uncast(operand))
        : result;
  }

  /** Returns a value for a column of texts. */
  static Operand undo(Operand value, Context context) throws StatementException {
    if (!(value.otherForms() instanceof Uncast cast)) {
      return value;
    } else if (cast.text.is(Form.PARAMETER)) {
      context.parameters().dropConversion(cast.text.bound());
    }
    return value.marked(context.conversions().toText(cast.text).sql(), SqlType.TEXT);
  }

  /** Returns values that are tested for equality or chosen from, as texts if they stay texts. */
  static List<Operand> undoBesideColumn(List<Operand> sides, Context context)
      throws StatementException {
    if (!CommonTypes.stayTexts(sides)) {
      return sides;
    }
    List<Operand> texts = new ArrayList<>();
    for (Operand side : sides) {
      texts.add(undo(side, context));
    }
    return texts;
  }
}
