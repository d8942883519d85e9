package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;

/** Lowers the operators and functions that put values of any type into a text. */
final class Concatenations {
  private Concatenations() {}

  /** Lowers {@code ||}. */
  static Operand join(Call call) throws StatementException {
    return call.keep(toTexts(call, TextCalls.withoutPadding(call.arguments())));
  }

  static List<Operand> toTexts(Call call, List<Operand> values) throws StatementException {
    List<Operand> texts = new ArrayList<>();
    for (Operand value : values) {
      texts.add(call.conversions().toText(value));
    }
    return texts;
  }

  static Operand concat(Call call) throws StatementException {
    return call.keep(parts(call));
  }

  static Operand format(Call call) throws StatementException {
    List<Operand> parts = parts(call);
    return parts.isEmpty() || isSqliteFormat(call.arguments())
        ? call.keep(parts)
        : call.renamed("lockstep_format", parts).marked();
  }

  private static List<Operand> parts(Call call) throws StatementException {
    List<Operand> texts = new ArrayList<>();
    for (Operand part : call.arguments()) {
      // PostgreSQL keeps the padding of a CHAR, except in a separator.
      boolean isSeparator = texts.isEmpty() && call.name().equals("concat_ws");
      texts.add(
          output(call, isSeparator ? Padding.withoutPadding(part) : Padding.withPadding(part)));
      if (part.is(Form.PARAMETER)) {
        call.context().parameters().changeUse(part.bound(), Use.CONCAT);
      }
    }
    return texts;
  }

  /** Returns the text that PostgreSQL outputs for a value. Unlike a cast, it has t and f. */
  static Operand output(Call call, Operand value) throws StatementException {
    if (value.is(Kind.CUSTOM)) {
      return call.context().representation(value.type()).output(value);
    }
    Operand text = call.conversions().toText(value);
    return value.is(Kind.BOOLEAN)
        ? text.with("substr(" + text.sql() + ", 1, 1)", text.type())
        : text;
  }

  /**
   * Whether SQLite's {@code format} will do, because each placeholder is {@code %s} and has a
   * value. Refuses the placeholders that only SQLite knows.
   */
  private static boolean isSqliteFormat(List<Operand> arguments) throws StatementException {
    if (!(arguments.get(0).literal() instanceof String format) || format.isEmpty()) {
      return false;
    } else if (format.replaceAll("%%|%[-$\\d]*+[sIL]", "").contains("%")) {
      throw Refusal.unsupported(
          "format() knows %s, %I, %L and %%; for SQLite's formats, write printf()");
    }
    String[] texts = format.replace("%%", "").split("%s", -1);
    return texts.length <= arguments.size() && !String.join("", texts).contains("%");
  }

  /** Writes a value as RAISE does. Unlike a cast, it accepts decimals without a fixed scale. */
  static Operand inMessage(Call call) throws StatementException {
    Context context = call.context();
    boolean wasInMessage = context.isInMessage();
    context.setInMessage(true);
    try {
      Operand value = call.argument(0);
      String sql = output(call, value).sql();
      return value.is(Kind.BOOLEAN) || value.is(Kind.DECIMAL) ? call.result(sql) : call.marked(sql);
    } finally {
      context.setInMessage(wasInMessage);
    }
  }
}
