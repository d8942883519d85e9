package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Reads column values from a SQLite file, including strings that old programs stored in an encoding
 * other than UTF-8.
 */
final class StoredText {
  /** The replacement character, which a decoder puts in place of invalid bytes. */
  private static final char LOST = '\uFFFD';

  private final Charset charset;

  /**
   * Creates a reader of column values.
   *
   * @param charset the encoding of strings that are not valid UTF-8
   */
  StoredText(Charset charset) {
    this.charset = charset;
  }

  /**
   * Returns a column's value, decoding a string with the fallback charset if it is not valid UTF-8.
   *
   * @throws ImportException if a string is valid in neither encoding
   */
  Object value(ResultSet row, int column, SourcePosition place)
      throws SQLException, ImportException {
    Object value = row.getObject(column);
    if (!(value instanceof String text) || text.indexOf(LOST) < 0) {
      return value;
    }
    byte[] bytes = row.getBytes(column);
    for (Charset one : new Charset[] {StandardCharsets.UTF_8, charset}) {
      try {
        return one.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      } catch (CharacterCodingException e) {
        // Try the next encoding.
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
