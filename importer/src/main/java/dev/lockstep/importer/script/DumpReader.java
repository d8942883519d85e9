package dev.lockstep.importer.script;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.importer.shared.SourceText;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementBoundary;
import dev.lockstep.sql.syntax.text.StreamedTokens;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads the statements of an SQL file in SQLite's dialect, holding one in memory at a time. Not
 * thread-safe.
 */
final class DumpReader implements StatementSource {
  private static final Pattern COMMENT = Pattern.compile("(?s)(?:--|//)[^\\r\\n]*|/\\*.*?\\*/");

  private final SourceText in;
  private final StreamedTokens tokens = StreamedTokens.ofSqlite();
  private final StatementBoundary boundary = new StatementBoundary();
  private final StringBuilder statement = new StringBuilder();

  /** The blanks and comments since the statement's last token. */
  private final StringBuilder gap = new StringBuilder();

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
    statement.setLength(0);
    place = null;
    while (in.ahead() >= 0) {
      if (place == null && !tokens.isInComment() && Character.isWhitespace(in.ahead())) {
        in.take();
      } else if (append(in.place(), in.takeThrough(StreamedTokens::mayEndPiece))) {
        return statement.toString().strip();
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

  /**
   * Appends a piece of one line to the statement, with a space in place of each comment.
   *
   * @param piece has no semicolon before its last character
   * @return whether the statement is complete
   */
  private boolean append(SourcePosition start, String piece) {
    boolean hasBackslash = piece.contains("\\'");
    int end = 0;
    for (SqlToken token : tokens.read(piece)) {
      if (boundary.endsAt(token, piece)) {
        return place != null;
      } else if (place == null) {
        place = start.after(token.start());
      } else if (!gap.append(piece, end, token.start()).isEmpty()) {
        statement.append(gap.length() == 1 ? gap : COMMENT.matcher(gap).replaceAll(" "));
      }
      gap.setLength(0);
      end = token.end();
      statement.append(piece, token.start(), end);
      if (hasBackslash && backslash == null && token.type() == SqlToken.Type.STRING) {
        int found = piece.substring(token.start(), end).indexOf("\\'");
        backslash = found < 0 ? null : start.after(token.start() + found + 1);
      }
    }
    if (place != null) {
      gap.append(piece, end, piece.length());
    }
    return false;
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
