package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.connection.SqliteReader;
import dev.lockstep.sql.error.SqlState;
import java.sql.SQLException;

/** The time zone that {@code localtime} means in the statements of one connection. */
public final class ClientZone {
  private final ServedDatabase database;
  private final ZoneOffsets offsets;

  /**
   * @throws dev.lockstep.protocol.ProtocolException if the client's time zone is malformed
   */
  public ClientZone(ServedDatabase database, Hello hello) {
    String text = hello.properties().get(ZoneOffsets.PROPERTY);
    this.database = database;
    this.offsets = text == null ? null : ZoneOffsets.parse(text);
  }

  /**
   * Returns the client's time zone, to be stored in the log entries of its writes. Returns null for
   * UTC, or if the cluster's log format is too old to store time zones.
   */
  public ZoneOffsets offsets() {
    return isAgreed() ? offsets : null;
  }

  /**
   * Returns a retryable failure if the plan uses the client's time zone but not all nodes support
   * time zones yet; otherwise null. Applies to writes and to requests within a transaction.
   */
  public Failure refusal(Plan plan) {
    return offsets == null || isAgreed() || !plan.namesZone()
        ? null
        : new Failure(
            FailureKind.BUSY,
            SqlState.NOT_SUPPORTED.code(),
            "localtime is always UTC until all nodes run a version that can do more; with the"
                + " property localtime=UTC the driver wants no more");
  }

  private boolean isAgreed() {
    return database.replica().format() >= StatementCommand.ZONE_FORMAT;
  }

  /**
   * Sets the client's time zone on a read-only SQLite connection. Call after opening the
   * connection's snapshot.
   */
  void use(SqliteReader reader) throws SQLException {
    reader.setZone(offsets == null ? null : offsets::at);
  }
}
