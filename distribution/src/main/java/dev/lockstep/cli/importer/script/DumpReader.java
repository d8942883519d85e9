package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.SourcePlace;
import dev.lockstep.cli.importer.core.SourceText;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.regex.Pattern;

/**
 * Reads the statements of an SQL file one by one, however large it is, in SQLite's words. A
 * semicolon ends a statement, but CREATE TRIGGER ends only at {@code END;}. For one thread.
 */
final class DumpReader implements AutoCloseable {
  private static final Pattern TRIGGER =
      Pattern.compile("CREATE\\s+(TEMP\\s+|TEMPORARY\\s+)?TRIGGER\\b.*", Pattern.DOTALL);

  private static final Pattern TRIGGER_END = Pattern.compile(".*;\\s*END\\s*", Pattern.DOTALL);
  private static final int HEAD_CHARS = 40;
  private static final int TAIL_CHARS = 200;

  /** MySQL's programs have their own end of statements; a dump says so before and after them. */
  private static final Pattern DELIMITER =
      Pattern.compile("DELIMITER\\b.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  private static final int COMMENT_CHARS_KEPT = 300;

  private final SourceText in;
  private final ForeignDump foreign;

  /** What comes before the next statement of the file. */
  private final Queue<String> pending = new ArrayDeque<>();

  private boolean isOver;

  /** Where the statement begins; null before its first character. */
  private SourcePlace place;

  /** The first quote behind a backslash; null if there was none. */
  private SourcePlace backslash;

  DumpReader(DumpFile file) throws IOException, ImportException {
    this.in = new SourceText(file.path(), file.charset());
    this.foreign = file.foreign();
    this.place = in.place();
    if (foreign != null) {
      pending.addAll(foreign.begin());
    }
  }

  /** The next statement, without its semicolon and comments before it; null at the end. */
  String next() throws IOException, ImportException {
    while (pending.isEmpty() && !isOver) {
      String sql = read();
      isOver = sql == null;
      if (foreign == null) {
        return sql;
      }
      if (isOver) {
        place = in.place();
        pending.addAll(foreign.end());
      } else {
        pending.addAll(translated(sql));
      }
    }
    return pending.poll();
  }

  private List<String> translated(String sql) throws ImportException {
    try {
      return foreign.translated(sql);
    } catch (ImportException e) {
      throw new ImportException(place + ": " + e.getMessage() + "; nothing was imported", e);
    }
  }

  private String read() throws IOException, ImportException {
    StringBuilder text = new StringBuilder();
    place = null;
    while (in.ahead() >= 0) {
      boolean isBetween = place == null && Character.isWhitespace(in.ahead());
      SourcePlace begin = place == null && !isBetween ? in.place() : place;
      int next = in.take();
      if (isComment(next)) {
        text.append(place == null ? "" : " ");
      } else if (next != ';' || foreign == null && isTrigger(text) && !endsTrigger(text)) {
        if (!isBetween) {
          place = begin;
          part(text, (char) next);
        }
      } else if (isMySql() && DELIMITER.matcher(text).matches()) {
        passOverPrograms(text);
        text.setLength(0);
        place = null;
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

  private boolean isMySql() {
    return foreign != null && foreign.escapesByBackslash();
  }

  private boolean isPostgres() {
    return foreign != null && !foreign.escapesByBackslash();
  }

  /** Reads on to the line from which on semicolons end statements again. */
  private void passOverPrograms(StringBuilder begin) throws IOException, ImportException {
    String line = begin + ";" + line();
    while (in.ahead() >= 0 && !line.strip().matches("(?i)DELIMITER\\s*;")) {
      foreign.passedOver(line);
      in.take();
      line = line();
    }
  }

  /** The rest of the line, without its end. */
  private String line() throws IOException, ImportException {
    StringBuilder line = new StringBuilder();
    while (in.ahead() >= 0 && in.ahead() != '\n') {
      line.append((char) in.take());
    }
    return line.toString();
  }

  /** Passes over a comment, if one begins with the character that was taken. */
  private boolean isComment(int taken) throws IOException, ImportException {
    // PostgreSQL's dumps have commands to its shell, which begin with a backslash.
    if (taken == '-' && in.ahead() == '-' || taken == '\\' && place == null && isPostgres()) {
      line();
      return true;
    }
    if (taken != '/' || in.ahead() != '*') {
      return false;
    }
    in.take();
    StringBuilder head = new StringBuilder();
    int before = 0;
    while (in.ahead() >= 0) {
      int next = in.take();
      if (before == '*' && next == '/') {
        break;
      }
      if (head.length() < COMMENT_CHARS_KEPT) {
        head.append((char) next);
      }
      before = next;
    }
    if (foreign != null) {
      foreign.passedOver(head.toString());
    }
    return true;
  }

  private void part(StringBuilder text, char next) throws IOException, ImportException {
    char before = text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
    text.append(next);
    if (next == '\'' || next == '"' || next == '`' || next == '[') {
      quoted(text, next == '[' ? ']' : next);
    } else if (next == '0' && in.ahead() == 'x' && isMySql() && !isNamePart(before)) {
      in.take();
      text.setLength(text.length() - 1);
      text.append("X'");
      while (Character.digit(in.ahead(), 16) >= 0) {
        text.append((char) in.take());
      }
      text.append('\'');
    } else if (next == '$' && isPostgres() && !isNamePart(before)) {
      betweenDollars(text);
    }
  }

  private static boolean isNamePart(int character) {
    return Character.isLetterOrDigit(character) || character == '_';
  }

  /** A text such as {@code $tag$it's; so$tag$}, of which a first dollar was read. */
  private void betweenDollars(StringBuilder text) throws IOException, ImportException {
    StringBuilder tag = new StringBuilder("$");
    while (isNamePart(in.ahead())) {
      tag.append((char) in.take());
    }
    text.append(tag, 1, tag.length());
    if (in.ahead() != '$') {
      return;
    }
    tag.append((char) in.take());
    text.append('$');
    int begin = text.length();
    while (in.ahead() >= 0) {
      text.append((char) in.take());
      int end = text.length() - tag.length();
      if (end >= begin && text.charAt(end) == '$' && text.indexOf(tag.toString(), end) == end) {
        return;
      }
    }
  }

  /** A doubled quote ends a text and begins another one, which is the same here. */
  private void quoted(StringBuilder text, char end) throws IOException, ImportException {
    int before = 0;
    while (in.ahead() >= 0) {
      if (before == '\\' && in.ahead() == end && end == '\'' && backslash == null) {
        backslash = in.place();
      }
      int next = in.take();
      if (next == '\\' && end == '\'' && isMySql()) {
        escaped(text);
        continue;
      }
      text.append((char) next);
      if (next == end) {
        return;
      }
      before = next;
    }
  }

  /** What MySQL writes behind a backslash. */
  private void escaped(StringBuilder text) throws IOException, ImportException {
    char escaped = (char) in.take();
    switch (escaped) {
      case '\'' -> text.append("''");
      case 'n' -> text.append('\n');
      case 'r' -> text.append('\r');
      case 't' -> text.append('\t');
      case 'b' -> text.append('\b');
      case '0' -> text.append('\0');
      case 'Z' -> text.append('\u001A');
      case '%', '_' -> text.append('\\').append(escaped);
      default -> text.append(escaped);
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

  /** Where the last statement begins. */
  SourcePlace place() {
    return place;
  }

  /** What may be the cause of an error so far; empty if nothing is known. */
  String hint() {
    return backslash == null || isPostgres()
        ? ""
        : "; at "
            + backslash
            + " a backslash stands before a quote, as MySQL writes it: SQL doubles the quote";
  }

  /** Characters read so far: about the bytes. */
  long chars() {
    return in.chars();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
