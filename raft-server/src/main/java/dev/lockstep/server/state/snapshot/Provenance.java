package dev.lockstep.server.state.snapshot;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.History.Ancestor;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says where a file that is being restored comes from. {@code lockstep restore} writes it into the
 * file, and the database that takes the file records it as an ancestor.
 *
 * @param lastIndex the last entry of that history that the file has
 * @param replaces whether the operator retires that history; false for a rehearsal
 */
public record Provenance(History history, long lastIndex, boolean replaces) {
  private static final String TABLE = "sqlite_lockstep_provenance";

  public void writeTo(Path file) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.createInternalTable(
          "CREATE TABLE IF NOT EXISTS "
              + TABLE
              + "(id INTEGER PRIMARY KEY, history TEXT, last_index INTEGER, replaces INTEGER)");
      try (PreparedStatement row =
          writer.connection().prepareStatement("REPLACE INTO " + TABLE + " VALUES (1, ?, ?, ?)")) {
        row.setString(1, history.text());
        row.setLong(2, lastIndex);
        row.setBoolean(3, replaces);
        row.execute();
      }
    }
  }

  /** Removes the provenance from a file, and returns it. */
  public static Optional<Provenance> takeFrom(Path file) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file);
        Statement statement = writer.connection().createStatement()) {
      try (ResultSet table =
          statement.executeQuery("SELECT 1 FROM sqlite_schema WHERE name = '" + TABLE + "'")) {
        if (!table.next()) {
          return Optional.empty();
        }
      }
      Provenance found;
      try (ResultSet row =
          statement.executeQuery("SELECT history, last_index, replaces FROM " + TABLE)) {
        if (!row.next()) {
          return Optional.empty();
        }
        found =
            new Provenance(
                History.parse(String.valueOf(row.getString(1))), row.getLong(2), row.getBoolean(3));
      } catch (IllegalArgumentException e) {
        throw new SQLException("the file's history is damaged: " + e.getMessage(), e);
      }
      statement.execute("DELETE FROM " + TABLE);
      return Optional.of(found);
    }
  }

  /** Returns the history of a new database that is made from the file. */
  public History begin(String newId, long nowMillis) {
    return history.restored(newId, nowMillis, lastIndex, replaces);
  }

  /**
   * Returns the history of a running database after it has taken the file. It names each ancestor
   * once, and never itself, although the file may descend from it.
   */
  History addTo(History running) {
    if (running.mayBe(history)) {
      return running;
    }
    Map<List<String>, Ancestor> byIds = new LinkedHashMap<>();
    for (Ancestor ancestor : Iterables.concat(begin("", 0).ancestors(), running.ancestors())) {
      if (!ancestor.is(running)) {
        byIds.merge(List.of(ancestor.clusterId(), ancestor.id()), ancestor, Provenance::combine);
      }
    }
    return new History(
        running.clusterId(),
        running.id(),
        running.beginning(),
        running.beganMillis(),
        List.copyOf(byIds.values()));
  }

  /** An ancestor that was replaced stays so. */
  private static Ancestor combine(Ancestor newer, Ancestor older) {
    return new Ancestor(
        newer.clusterId(), newer.id(), newer.lastIndex(), newer.replaced() || older.replaced());
  }

  /** Whether this very restore has been made into the database with that history. */
  public boolean isRecordedIn(History running) {
    return running.ancestors().stream()
        .limit(1)
        .anyMatch(parent ->
            parent.is(history)
                && parent.lastIndex() == lastIndex
                && (parent.replaced() || !replaces));
  }
}
