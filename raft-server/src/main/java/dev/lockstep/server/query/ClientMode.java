package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;

/**
 * Tracks which SQL mode a client was told about, and whether the client supports the standard mode.
 */
public final class ClientMode {
  private static final Failure RECONNECT =
      Failures.unavailable("the database has changed its SQL mode or timestamps: connect again");

  private final ServedDatabase database;
  private final DatabaseSettings welcomed;
  private final boolean isDriver;
  private final boolean supportsStandard;

  public ClientMode(ServedDatabase database, ClientMessage.Hello hello) {
    this.database = database;
    this.welcomed = database.replica().settings();
    this.isDriver = isOfDriver(hello);
    this.supportsStandard = !"false".equals(hello.properties().get(SqlModes.SUPPORTS_STANDARD));
  }

  /** Whether the client acts on the mode that it is told. Nodes and commands do not. */
  public static boolean isOfDriver(ClientMessage.Hello hello) {
    return hello.properties().containsKey(SqlModes.SUPPORTS_STANDARD);
  }

  /** Returns the settings that the response to the greeting tells this client. */
  public DatabaseSettings welcomed() {
    return welcomed;
  }

  private boolean isStandard() {
    return database.replica().settings().standardMode();
  }

  /**
   * Returns a failure that makes the driver reconnect, if the database has switched its mode or got
   * timestamps in UTC since the greeting. Otherwise returns null.
   */
  Failure reconnection(ClientMessage message) {
    boolean hasSql =
        message instanceof ClientMessage.Execute || message instanceof ClientMessage.Describe;
    DatabaseSettings present = database.replica().settings();
    boolean hasChanged =
        present.standardMode() != welcomed.standardMode()
            || (present.hasUtcTimestamps() && !welcomed.hasUtcTimestamps());
    return hasSql && isDriver && hasChanged ? RECONNECT : null;
  }

  /**
   * Returns whether the database is in the standard SQL mode and the client does not support that
   * mode. All of the client's statements are then rejected.
   */
  boolean isLockedOut() {
    return !supportsStandard && isStandard();
  }

  /**
   * Checks that the client supports the standard mode, if it is active or the statement sets it.
   */
  void check(AnalyzedStatement statement) throws RefusedException {
    if (!supportsStandard && (isStandard() || DatabaseSettings.isSwitch(statement.sql()))) {
      throw new RefusedException(
          Failures.statement(SqlState.NOT_IN_PREREQUISITE_STATE, SqlModes.NEEDS_UTC));
    }
  }
}
