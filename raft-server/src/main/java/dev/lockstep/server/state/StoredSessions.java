package dev.lockstep.server.state;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.sql.runtime.connection.ReusableStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;

/**
 * Reads and writes the internal tables of sessions and named locks. Confined to the thread that
 * owns the connection.
 */
public final class StoredSessions {
  private final SqliteWriter writer;
  private final ReusableStatement writeSession;
  private final ReusableStatement touchSession;
  private final ReusableStatement deleteSession;
  private final ReusableStatement readResult;
  private final ReusableStatement writeLock;
  private final ReusableStatement deleteLock;

  /** Prepares the SQL statements on the given connection, which is responsible for closing them. */
  StoredSessions(StateConnection connection) throws SQLException {
    writer = connection.writer();
    writeSession =
        connection.prepare(
            "INSERT OR REPLACE INTO sqlite_lockstep_session VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)");
    touchSession =
        connection.prepare("UPDATE sqlite_lockstep_session SET last_used = ? WHERE opened = ?");
    deleteSession = connection.prepare("DELETE FROM sqlite_lockstep_session WHERE opened = ?");
    readResult =
        connection.prepare("SELECT last_result FROM sqlite_lockstep_session WHERE opened = ?");
    writeLock =
        connection.prepare("INSERT OR REPLACE INTO sqlite_lockstep_lock VALUES (?, ?, ?, ?)");
    deleteLock = connection.prepare("DELETE FROM sqlite_lockstep_lock WHERE name = ?");
  }

  /**
   * Reads all sessions. A session's stored write result is loaded only if it has at most {@code
   * resultBytesMax} bytes.
   */
  void readSessions(int resultBytesMax, Consumer<Session> sink) throws SQLException {
    try (PreparedStatement statement =
        writer
            .connection()
            .prepareStatement(
                "SELECT opened, id, last_used, last_sequence, last_index, last_insert_rowid,"
                    + " changes, total_changes,"
                    + " CASE WHEN length(last_result) <= ? THEN last_result END,"
                    + " coalesce(length(last_result), 0)"
                    + " FROM sqlite_lockstep_session")) {
      statement.setInt(1, resultBytesMax);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          ByteBuffer id = ByteBuffer.wrap(row.getBytes(2));
          sink.accept(
              new Session(
                  new SessionId(id.getLong(), id.getLong()),
                  row.getLong(1),
                  row.getLong(4),
                  row.getLong(5),
                  row.getLong(3),
                  row.getBytes(9),
                  row.getInt(10),
                  new SessionValues(row.getLong(6), row.getLong(7), row.getLong(8))));
        }
      }
    }
  }

  void writeSession(Session session) throws SQLException {
    writer.checkTransaction();
    if (session.result() == null && session.lastSequence() > 0) {
      // The session's last write result exists only on disk, and rewriting the whole row would
      // erase it. Update just the last-use time.
      PreparedStatement statement = touchSession.open();
      statement.setLong(1, session.lastUsedMillis());
      statement.setLong(2, session.opened());
      statement.execute();
      return;
    }
    PreparedStatement statement = writeSession.open();
    statement.setLong(1, session.opened());
    statement.setBytes(2, StateConnection.bytesOf(session.id().high(), session.id().low()));
    statement.setLong(3, session.lastUsedMillis());
    statement.setLong(4, session.lastSequence());
    statement.setLong(5, session.lastIndex());
    statement.setLong(6, session.values().lastInsertRowid());
    statement.setLong(7, session.values().changes());
    statement.setLong(8, session.values().totalChanges());
    statement.setBytes(9, session.result());
    statement.execute();
  }

  void deleteSession(long opened) throws SQLException {
    writer.checkTransaction();
    PreparedStatement statement = deleteSession.open();
    statement.setLong(1, opened);
    statement.execute();
  }

  /** The stored result of a session's last write. */
  public byte[] readResult(Session session) throws SQLException {
    PreparedStatement statement = readResult.open();
    statement.setLong(1, session.opened());
    try (ResultSet row = statement.executeQuery()) {
      byte[] result = row.next() ? row.getBytes(1) : null;
      if (result == null) {
        throw new SQLException("session " + session.id() + " has no stored result");
      }
      return result;
    }
  }

  /** Reads all named locks. */
  void readLocks(Consumer<NamedLockTable.Lock> sink) throws SQLException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT name, session, opened, count FROM sqlite_lockstep_lock")) {
      while (row.next()) {
        ByteBuffer id = ByteBuffer.wrap(row.getBytes(2));
        sink.accept(
            new NamedLockTable.Lock(
                row.getString(1),
                new SessionId(id.getLong(), id.getLong()),
                row.getLong(3),
                row.getInt(4)));
      }
    }
  }

  void writeLock(NamedLockTable.Lock lock) throws SQLException {
    writer.checkTransaction();
    PreparedStatement statement = writeLock.open();
    statement.setString(1, lock.name());
    statement.setBytes(2, StateConnection.bytesOf(lock.session().high(), lock.session().low()));
    statement.setLong(3, lock.opened());
    statement.setInt(4, lock.count());
    statement.execute();
  }

  void deleteLock(String name) throws SQLException {
    writer.checkTransaction();
    PreparedStatement statement = deleteLock.open();
    statement.setString(1, name);
    statement.execute();
  }
}
