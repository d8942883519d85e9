package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Dialects;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.util.function.BooleanSupplier;

/**
 * Tracks which SQL mode a client was told about, and whether the client supports the standard mode.
 */
public final class ClientMode {
  private static final Failure RECONNECT =
      Failures.unavailable("the database is in the standard SQL mode now: connect again");
  private static final Failure SWITCH_PENDING =
      Failures.unavailable(
          "the database is not in the standard SQL mode yet; that needs all members running with"
              + " --sql-mode standard");
  private static final Failure DIALECT_PENDING =
      Failures.formatNotAgreed(
          "dialect=postgresql is available when all members run a version that has it");

  private final ServedDatabase database;
  private final boolean hasDialect;
  private final boolean welcomedAsStandard;
  private final boolean learnsMode;

  /** Whether the client's SQL must wait until a new database has got the standard mode. */
  private final BooleanSupplier awaitsSwitch;

  /** Why the client cannot work in the standard mode; null if it can. */
  private final String obstacle;

  public ClientMode(
      ServedDatabase database, ClientMessage.Hello hello, BooleanSupplier awaitsSwitch) {
    String supports = hello.properties().get(SqlModes.SUPPORTS_STANDARD);
    boolean isOld = hello.versionMax() < SqlModes.VERSION;
    this.database = database;
    this.hasDialect = Dialects.isPostgresql(hello.properties());
    this.awaitsSwitch = awaitsSwitch;
    this.welcomedAsStandard = !isOld && isStandard();
    this.learnsMode = !isOld && supports != null;
    if (isOld) {
      this.obstacle = "the standard SQL mode needs a newer driver";
    } else {
      this.obstacle = "false".equals(supports) ? SqlModes.NEEDS_UTC : null;
    }
  }

  /**
   * Returns whether the handshake response tells this client that the database is in the standard
   * SQL mode.
   */
  public boolean welcomedAsStandard() {
    return welcomedAsStandard;
  }

  private boolean isStandard() {
    return database.replica().settings().standardMode();
  }

  /**
   * Checks whether the database has switched to the standard SQL mode since this client connected,
   * or is about to. If so, returns a failure that makes the driver reconnect and learn the new
   * mode. The client must also wait until the cluster can serve its dialect. Otherwise returns
   * null.
   */
  Failure reconnection(ClientMessage message) {
    boolean hasSql =
        message instanceof ClientMessage.Execute || message instanceof ClientMessage.Describe;
    if (hasSql && awaitsSwitch.getAsBoolean()) {
      return SWITCH_PENDING;
    }
    if (hasSql && hasDialect && database.replica().format() < FirstFormat.DIALECTS) {
      return DIALECT_PENDING;
    }
    return hasSql && learnsMode && !welcomedAsStandard && isStandard() ? RECONNECT : null;
  }

  /**
   * Returns whether the database is in the standard SQL mode and the client does not support that
   * mode. All of the client's statements are then rejected.
   */
  boolean isLockedOut() {
    return obstacle != null && isStandard();
  }

  /**
   * Checks that the client supports the standard SQL mode, if that mode is active or the statement
   * would enable it. Enabling the mode also requires support by all nodes.
   */
  void check(AnalyzedStatement statement) throws RefusedException {
    boolean switches = DatabaseSettings.isSwitch(statement.sql());
    if (obstacle != null && (switches || isStandard())) {
      throw new RefusedException(Failures.statement(SqlState.NOT_IN_PREREQUISITE_STATE, obstacle));
    }
    if (switches && database.replica().format() < FirstFormat.STANDARD_MODE) {
      throw new RefusedException(
          Failures.formatNotAgreed(
              "the standard SQL mode is available when all members run a version that has it"));
    }
  }
}
