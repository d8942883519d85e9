package dev.lockstep.sql.runtime.error;

import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * The position of an error in a statement, with spelling suggestions.
 *
 * @param start the 0-based offset of the offending text, or -1 if uncertain
 * @param end the offset after that text; equals {@code start} at the end of the statement
 * @param meant the most similar existing names; may be empty
 */
public record ErrorLocation(int start, int end, List<String> meant) {
  /** No position and no suggestions. */
  public static final ErrorLocation UNKNOWN = new ErrorLocation(-1, -1, List.of());

  /** The maximum number of characters of SQL that an error message quotes. */
  private static final int QUOTED_CHARS_MAX = 64;

  public ErrorLocation {
    meant = List.copyOf(meant);
  }

  public boolean isKnown() {
    return start >= 0;
  }

  /**
   * Finds this position of a translation in its source. That is certain if the texts agree up to
   * the position or from it on, or if the offending token occurs once in the source.
   */
  ErrorLocation tracedBack(String translated, String written) {
    if (!isKnown() || translated.regionMatches(0, written, 0, end)) {
      return this;
    }
    int shift = written.length() - translated.length();
    if (end > translated.length()) {
      return new ErrorLocation(-1, -1, meant);
    } else if (translated.regionMatches(
        start, written, start + shift, translated.length() - start)) {
      return new ErrorLocation(start + shift, end + shift, meant);
    }
    Words offending = Words.of(translated.substring(start, end));
    String name = offending.size() == 1 ? QualifiedName.localPart(offending.unquoted(0)) : null;
    List<SqlToken> found =
        SqlTokens.withCasts(written).stream()
            .filter(token -> token.unquoted(written).equals(name))
            .toList();
    return found.size() == 1
        ? new ErrorLocation(found.get(0).start(), found.get(0).end(), meant)
        : new ErrorLocation(-1, -1, meant);
  }

  /**
   * Returns the suffix for SQLite's error message; empty if nothing is known.
   *
   * @param text the SQL that the client sent
   * @param base the statement's offset in {@code text}
   */
  String describe(String text, int base) {
    StringBuilder out = new StringBuilder();
    if (isKnown()) {
      appendPlace(out, text, base);
    }
    if (!meant.isEmpty()) {
      out.append(isKnown() ? "; " : " (").append("did you mean ");
      for (int i = 0; i < meant.size(); i++) {
        out.append(i == 0 ? "" : i == meant.size() - 1 ? " or " : ", ").append(meant.get(i));
      }
      out.append('?');
    }
    return out.isEmpty() ? "" : out.append(')').toString();
  }

  private void appendPlace(StringBuilder out, String text, int base) {
    int offset = base + start;
    int line = 1;
    int lineStart = 0;
    for (int i = 0; i < offset; i++) {
      char c = text.charAt(i);
      boolean carriageReturnAlone =
          c == '\r' && (i + 1 >= text.length() || text.charAt(i + 1) != '\n');
      if (c == '\n' || carriageReturnAlone) {
        line++;
        lineStart = i + 1;
      }
    }
    out.append(" (at ");
    if (start == end) {
      out.append("the end");
    } else {
      int shown = Math.min(end - start, QUOTED_CHARS_MAX);
      out.append('"').append(text, offset, offset + shown);
      out.append(shown < end - start ? "…" : "").append('"');
    }
    out.append(", line ").append(line).append(", column ").append(offset - lineStart + 1);
    out.append(", offset ").append(offset);
  }
}
