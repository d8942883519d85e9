package dev.lockstep.cli.shell;

import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementBoundary;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.sql.syntax.text.StreamedTokens;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Reads SQL statements and shell commands from a script incrementally, so that memory use is
 * bounded by the longest statement. A command is a line between statements that begins with a
 * backslash or a dot.
 */
final class ScriptReader implements Closeable {
  /**
   * A statement or backslash command.
   *
   * @param text the text, without a statement's semicolon
   * @param line the 1-based line on which it starts
   */
  record Item(String text, int line) {
    boolean isCommand() {
      return ScriptReader.isCommand(text);
    }
  }

  private final BufferedReader reader;
  private final Deque<Item> ready = new ArrayDeque<>();

  /** Buffered input that does not yet form a complete statement. */
  private final StringBuilder open = new StringBuilder();

  private final StreamedTokens tokens = StreamedTokens.ofClient();
  private final StatementBoundary boundary = new StatementBoundary();
  private int openLine = 1;
  private int line;

  /** The LF, CR or CRLF that ended the last line. */
  private String lineEnding;

  ScriptReader(Reader reader) {
    this.reader = new BufferedReader(reader);
  }

  /** Returns the next item, or null at the end of input. The last statement needs no semicolon. */
  Item next() throws IOException {
    while (ready.isEmpty()) {
      String read = readLine();
      if (read == null) {
        take(open.length());
        return ready.poll();
      }
      line++;
      if (isCommand(read) && boundary.isBetweenStatements() && !tokens.isInComment()) {
        open.setLength(0);
        openLine = line + 1;
        return new Item(read.strip(), line);
      }
      append(read);
    }
    return ready.poll();
  }

  /** Buffers a line of SQL, and moves the statements that end in it to the ready queue. */
  private void append(String read) {
    String piece = read + "\n";
    int endedLength = 0;
    for (SqlToken token : tokens.read(piece)) {
      if (boundary.endsAt(token, piece)) {
        endedLength = open.length() + token.end();
      }
    }
    String ending = tokens.isInQuotes() ? lineEnding : "\n";
    open.append(read).append(ending);
    if (ending.equals("\r")) {
      // A lone carriage return inside quotes is data, so it does not count as a line break.
      line--;
    }
    if (endedLength > 0) {
      take(endedLength);
    }
  }

  /** Whether a line between statements is a command of this shell, or of {@code sqlite3}. */
  static boolean isCommand(String line) {
    String text = line.stripLeading();
    return text.startsWith("\\") || text.startsWith(".");
  }

  private String readLine() throws IOException {
    try {
      StringBuilder text = new StringBuilder();
      int next = reader.read();
      while (next >= 0 && next != '\n' && next != '\r') {
        text.append((char) next);
        next = reader.read();
      }
      lineEnding = next == '\r' ? readEndingAfterCr() : "\n";
      return next < 0 && text.isEmpty() ? null : text.toString();
    } catch (CharacterCodingException e) {
      throw new IOException("it is not in UTF-8", e);
    }
  }

  private String readEndingAfterCr() throws IOException {
    reader.mark(1);
    if (reader.read() == '\n') {
      return "\r\n";
    }
    reader.reset();
    return "\r";
  }

  /** Moves the statements in the first {@code length} buffered characters to the ready queue. */
  private void take(int length) {
    String text = open.substring(0, length);
    List<String> statements = StatementSplitter.split(text);
    List<Integer> starts = StatementSplitter.startsOf(text);
    int counted = 0;
    int at = openLine;
    for (int i = 0; i < statements.size(); i++) {
      int start = starts.get(i);
      at += lines(text, counted, start);
      counted = start;
      ready.add(new Item(statements.get(i), at));
    }
    openLine = at + lines(text, counted, length);
    open.delete(0, length);
  }

  private static int lines(String text, int from, int to) {
    return (int) text.substring(from, to).chars().filter(character -> character == '\n').count();
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
