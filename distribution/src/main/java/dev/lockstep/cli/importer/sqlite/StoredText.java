package dev.lockstep.cli.importer.sqlite;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.SourcePlace;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads values of a SQLite file. Old programs stored texts there that are not in UTF-8. */
final class StoredText {
  /** What stands for letters that could not be read. */
  private static final char LOST = '\uFFFD';

  private final Charset charset;

  /**
   * @param charset of texts that are not in UTF-8; UTF-8 if nobody named one
   */
  StoredText(Charset charset) {
    this.charset = charset;
  }

  /**
   * The value of a column.
   *
   * @throws ImportException if letters of it would be lost
   */
  Object value(ResultSet row, int column, SourcePlace place) throws SQLException, ImportException {
    Object value = row.getObject(column);
    if (!(value instanceof String text) || text.indexOf(LOST) < 0) {
      return value;
    }
    byte[] bytes = row.getBytes(column);
    for (Charset one : new Charset[] {StandardCharsets.UTF_8, charset}) {
      try {
        return one.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      } catch (CharacterCodingException e) {
        // The next one, or none, can read it.
      }
    }
    throw new ImportException(
        place
            + ": column "
            + row.getMetaData().getColumnName(column)
            + " has a text that is not in "
            + charset
            + "; name its encoding, such as --encoding windows-1252");
  }
}
