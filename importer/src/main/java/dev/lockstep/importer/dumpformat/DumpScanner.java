package dev.lockstep.importer.dumpformat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.shared.SourceText;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementBoundary;
import dev.lockstep.sql.syntax.text.StreamedTokens;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads what a {@link DumpWriter} has written, one statement or row at a time. Not thread-safe. */
public final class DumpScanner implements AutoCloseable {
  private final SourceText in;
  private final StreamedTokens tokens;
  private final StatementBoundary boundary = new StatementBoundary();
  private Audience audience = Audience.BOTH;
  private SourcePosition place;

  public DumpScanner(Path file, boolean isStandardMode) throws IOException, ImportException {
    this.in = new SourceText(file, UTF_8);
    this.tokens = isStandardMode ? StreamedTokens.ofClient() : StreamedTokens.ofSqlite();
    this.place = in.place();
  }

  /** Returns the next statement without its semicolon, or null at the end of the file. */
  public String nextStatement() throws IOException, ImportException {
    StringBuilder sql = new StringBuilder();
    while (in.ahead() >= 0) {
      if (sql.isEmpty()) {
        place = in.place();
        if (in.ahead() == '\\' && !tokens.isInComment()) {
          follow(line().strip());
          continue;
        }
      }
      String piece = in.takeThrough(StreamedTokens::mayEndPiece);
      List<SqlToken> found = tokens.read(piece);
      int start = !sql.isEmpty() ? 0 : found.isEmpty() ? piece.length() : found.get(0).start();
      for (SqlToken token : found) {
        if (boundary.endsAt(token, piece)) {
          return sql.append(piece, start, token.start()).toString();
        }
      }
      sql.append(piece, start, piece.length());
    }
    if (!sql.isEmpty()) {
      throw new ImportException(place + ": the statement that begins here has no end");
    }
    return null;
  }

  private void follow(String command) throws ImportException {
    if (command.equals(DumpWriter.END_OF_BRANCH)) {
      audience = Audience.BOTH;
    } else if (!command.startsWith("\\set ")) {
      audience =
          Stream.of(Audience.values())
              .filter(each -> each.condition().equals(command))
              .findFirst()
              .orElseThrow(() -> new ImportException(place + ": unknown command " + command));
    }
  }

  /** Skips the rest of the line of a COPY statement. */
  public void beginRows() throws IOException, ImportException {
    line();
  }

  /** Skips the rows of a COPY statement. */
  public void skipRows() throws IOException, ImportException {
    beginRows();
    String[] row;
    do {
      row = nextRow();
    } while (row != null);
  }

  /** Returns the encoded fields of the next row, or null after the last row of a table. */
  public String[] nextRow() throws IOException, ImportException {
    place = in.place();
    String prefix = audience.rowPrefix();
    String line = line();
    if (in.ahead() < 0 || !line.startsWith(prefix)) {
      throw new ImportException(place + ": the rows of a table lack their last line, \\.");
    }
    String row = line.substring(prefix.length());
    return row.equals(DumpWriter.END_OF_ROWS) ? null : row.split("\t", -1);
  }

  private String line() throws IOException, ImportException {
    String line = in.takeThrough(character -> character == '\n');
    int ending = line.endsWith("\r\n") ? 2 : line.endsWith("\n") ? 1 : 0;
    return line.substring(0, line.length() - ending);
  }

  /** Returns who runs the last statement. */
  public Audience audience() {
    return audience;
  }

  /** Returns where the last statement or row begins. */
  public SourcePosition place() {
    return place;
  }

  /** Returns the number of characters read so far. */
  public long chars() {
    return in.chars();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
