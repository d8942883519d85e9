package dev.lockstep.jdbc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A connection does not outlive its advisory locks. It is in this package to shorten the lease. */
@Tag("slow")
final class LostAdvisoryLockIT {
  @RegisterExtension static final LockstepExtension NODE = LockstepExtension.oneNode();

  private static final long PERIOD_MILLIS = 5;
  private static final String TRY = "SELECT pg_try_advisory_lock(7)";

  private LockLeases former;
  private Connection holder;
  private Connection rival;

  @BeforeEach
  void lock() throws Exception {
    former = LockLeases.share(new LockLeases(PERIOD_MILLIS, clients -> {}));
    holder = DriverManager.getConnection(NODE.jdbcUrl());
    rival = DriverManager.getConnection(NODE.jdbcUrl());
    assertThat(ask(holder, "SELECT pg_try_advisory_lock(6)")).isTrue();
    assertThat(ask(holder, TRY)).isTrue();
  }

  @AfterEach
  void close() throws SQLException {
    try {
      holder.close();
      rival.close();
    } finally {
      LockLeases.share(former);
    }
  }

  /** Runs a query when the next confirmation is due. */
  private static boolean ask(Connection connection, String sql) throws Exception {
    Thread.sleep(3 * PERIOD_MILLIS);
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() && row.getBoolean(1);
    }
  }

  /** Has the effect of an expiry, since the driver's count of advisory locks does not notice. */
  private void loseTheLock() throws Exception {
    assertThat(ask(holder, "SELECT lockstep_unlock('advisory:7')")).isTrue();
    assertThat(ask(rival, TRY)).isTrue();
  }

  @Test
  void confirmationsChangeNothing() throws Exception {
    holder.setAutoCommit(false);
    assertThat(ask(holder, "SELECT TRUE")).isTrue();
    assertThat(holder.isValid(0)).isTrue();
    assertThat(ask(rival, TRY)).isFalse();
    assertThat(ask(holder, "SELECT pg_advisory_unlock(7)")).isTrue();
    holder.commit();
    assertThat(ask(rival, TRY)).isTrue();
  }

  @Test
  void formerHolderIsNotToldThatItStillHasTheLock() throws Exception {
    loseTheLock();

    assertThatThrownBy(() -> ask(holder, TRY)).hasFieldOrPropertyWithValue("SQLState", "08006");
    assertThat(holder.isClosed()).isTrue();
  }

  @Test
  void formerHolderIsNotValid() throws Exception {
    loseTheLock();

    assertThat(holder.isValid(0)).isFalse();
  }
}
