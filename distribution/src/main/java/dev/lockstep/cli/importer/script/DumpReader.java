package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.SourcePosition;
import dev.lockstep.cli.importer.core.SourceText;
import dev.lockstep.cli.importer.core.StatementSource;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Splits an SQL file in SQLite's dialect into statements, holding one statement in memory at a
 * time. A semicolon ends a statement, but CREATE TRIGGER ends only at {@code END;}. Not
 * thread-safe.
 */
final class DumpReader implements StatementSource {
  private static final Pattern TRIGGER =
      Pattern.compile("CREATE\\s+(TEMP\\s+|TEMPORARY\\s+)?TRIGGER\\b.*", Pattern.DOTALL);

  private static final Pattern TRIGGER_END = Pattern.compile(".*;\\s*END\\s*", Pattern.DOTALL);
  private static final int HEAD_CHARS = 40;
  private static final int TAIL_CHARS = 200;

  private final SourceText in;

  /** Where the statement begins; null before its first character. */
  private SourcePosition place;

  /**
   * The file position of the first quote that follows a backslash in a string, or null. Such a
   * quote suggests that the file was written for MySQL.
   */
  private SourcePosition backslash;

  DumpReader(Path file, Charset charset) throws IOException, ImportException {
    this.in = new SourceText(file, charset);
    this.place = in.place();
  }

  @Override
  public String next() throws IOException, ImportException {
    StringBuilder text = new StringBuilder();
    place = null;
    while (in.ahead() >= 0) {
      boolean isBetween = place == null && Character.isWhitespace(in.ahead());
      SourcePosition begin = place == null && !isBetween ? in.place() : place;
      int next = in.take();
      if (isComment(next)) {
        text.append(place == null ? "" : " ");
      } else if (next != ';' || isTrigger(text) && !endsTrigger(text)) {
        if (!isBetween) {
          place = begin;
          part(text, (char) next);
        }
      } else if (place != null) {
        return text.toString().strip();
      }
    }
    if (place == null) {
      return null;
    }
    throw new ImportException(
        place
            + ": the statement that begins here has no end"
            + (hint().isEmpty() ? "; is the file cut off?" : hint()));
  }

  /** Skips a comment, if the character that was just taken begins one. */
  private boolean isComment(int taken) throws IOException, ImportException {
    if (taken == '-' && in.ahead() == '-') {
      while (in.ahead() >= 0 && in.ahead() != '\n' && in.ahead() != '\r') {
        in.take();
      }
      return true;
    }
    if (taken != '/' || in.ahead() != '*') {
      return false;
    }
    in.take();
    while (in.ahead() >= 0) {
      if (in.take() == '*' && in.ahead() == '/') {
        in.take();
        break;
      }
    }
    return true;
  }

  private void part(StringBuilder text, char next) throws IOException, ImportException {
    text.append(next);
    if (next == '\'' || next == '"' || next == '`' || next == '[') {
      quoted(text, next == '[' ? ']' : next);
    }
  }

  /**
   * Copies input up to and including the closing quote. A doubled quote needs no special handling:
   * reading it as two adjacent strings copies the same characters.
   */
  private void quoted(StringBuilder text, char end) throws IOException, ImportException {
    int before = 0;
    while (in.ahead() >= 0) {
      if (before == '\\' && in.ahead() == end && end == '\'' && backslash == null) {
        backslash = in.place();
      }
      int next = in.take();

      text.append((char) next);
      if (next == end) {
        return;
      }
      before = next;
    }
  }

  private static boolean isTrigger(StringBuilder text) {
    String head = text.substring(0, Math.min(HEAD_CHARS, text.length()));
    return TRIGGER.matcher(head.toUpperCase(Locale.ROOT)).matches();
  }

  private static boolean endsTrigger(StringBuilder text) {
    String tail = text.substring(Math.max(0, text.length() - TAIL_CHARS));
    return TRIGGER_END.matcher(tail.toUpperCase(Locale.ROOT)).matches();
  }

  @Override
  public SourcePosition place() {
    return place;
  }

  @Override
  public String hint() {
    return backslash == null
        ? ""
        : "; at "
            + backslash
            + " a backslash precedes a quote, as MySQL writes it: use --dialect mysql";
  }

  @Override
  public long chars() {
    return in.chars();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
