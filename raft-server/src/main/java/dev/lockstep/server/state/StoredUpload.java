package dev.lockstep.server.state;

import dev.lockstep.server.command.UploadPart;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The internal table that collects a file on its way through the log. Because it is part of the
 * state, a member that restarts or joins in the middle of an upload has the earlier parts.
 */
public final class StoredUpload {
  public static final String TABLE = "sqlite_lockstep_upload";

  private StoredUpload() {}

  /** Adds a part in the open SQLite transaction, unless it continues no stored upload. */
  public static void add(StateConnection connection, UploadPart part) throws SQLException {
    SqliteWriter writer = connection.writer();
    if (part.bytes().length == 0) {
      if (bytesOf(writer, part.token()) > 0) {
        clear(writer);
      }
      return;
    } else if (part.offset() == 0) {
      connection.defining();
      writer.createInternalTable(
          "CREATE TABLE IF NOT EXISTS "
              + TABLE
              + "(start INTEGER PRIMARY KEY, token INTEGER NOT NULL, bytes BLOB)");
      clear(writer);
    } else if (bytesOf(writer, part.token()) != part.offset()) {
      return;
    }
    try (PreparedStatement row =
        writer.connection().prepareStatement("INSERT INTO " + TABLE + " VALUES (?, ?, ?)")) {
      row.setLong(1, part.offset());
      row.setLong(2, part.token());
      row.setBytes(3, part.bytes());
      row.execute();
    }
  }

  private static void clear(SqliteWriter writer) throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      statement.execute("DELETE FROM " + TABLE);
    }
  }

  /** Returns how many bytes of this upload are stored. */
  public static long bytesOf(SqliteWriter writer, long token) throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      try (ResultSet table =
          statement.executeQuery("SELECT 1 FROM sqlite_schema WHERE name = '" + TABLE + "'")) {
        if (!table.next()) {
          return 0;
        }
      }
      try (ResultSet last =
          statement.executeQuery(
              "SELECT token, start + length(bytes) FROM "
                  + TABLE
                  + " ORDER BY start DESC LIMIT 1")) {
        return last.next() && last.getLong(1) == token ? last.getLong(2) : 0;
      }
    }
  }

  /** Writes the stored parts to a file. */
  public static void writeTo(SqliteWriter writer, Path file) throws SQLException, IOException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet part = statement.executeQuery("SELECT bytes FROM " + TABLE + " ORDER BY start");
        OutputStream out = Files.newOutputStream(file)) {
      while (part.next()) {
        out.write(part.getBytes(1));
      }
    }
  }
}
