package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.largeobject.LargeObjectManager;
import org.postgresql.util.PGobject;

/** What pgjdbc's users ask of a connection beyond JDBC. */
final class PgConnectionIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  /** An application's class for JSON. */
  public static final class Document extends PGobject {
    private static final long serialVersionUID = 1;
  }

  private Connection connection;
  private PGConnection pg;

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
    pg = connection.unwrap(PGConnection.class);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void aRegisteredClassHoldsTheValuesOfItsType() throws SQLException {
    pg.addDataType("jsonb", Document.class);

    assertThat(value("SELECT '[1]'::jsonb")).isInstanceOf(Document.class).hasToString("[1]");
    assertThat(value("SELECT '[1]'::json")).isExactlyInstanceOf(PGobject.class);
  }

  @Test
  void itMakesArraysOfPrimitivesAndEscapesTexts() throws SQLException {
    assertThat(pg.createArrayOf("int4", new int[] {1, 2}).getArray())
        .isEqualTo(new Integer[] {1, 2});
    assertThat(value("SELECT '" + pg.escapeLiteral("it's \\") + "'")).isEqualTo("it's \\");
    assertThat(pg.escapeIdentifier("a\"b")).isEqualTo("\"a\"\"b\"");
  }

  @Test
  void itKeepsItsSettings() throws SQLException {
    pg.setDefaultFetchSize(50);
    pg.setPrepareThreshold(0);

    try (Statement statement = connection.createStatement()) {
      assertThat(statement.getFetchSize()).isEqualTo(50);
    }
    assertThat(connection.unwrap(PGConnection.class).getPrepareThreshold()).isZero();
    assertThat(pg.getAutosave()).isEqualTo(AutoSave.NEVER);
  }

  @Test
  void itCancelsTheRunningQuery() throws SQLException {
    String endless = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i FROM n) ";
    FutureTask<Object> query = new FutureTask<>(() -> value(endless + "SELECT count(*) FROM n"));
    new Thread(query).start();

    await()
        .until(() -> {
          pg.cancelQuery();
          return query.isDone();
        });

    assertThatThrownBy(query::get).cause().hasFieldOrPropertyWithValue("SQLState", "57014");
    assertThat(value("SELECT 1")).isEqualTo(1);
  }

  @Test
  void whatIsMissingIsRefusedByName() throws SQLException {
    assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
        .isThrownBy(pg::getCopyAPI)
        .withMessageStartingWith("PGConnection.getCopyAPI is not supported");
    assertThatExceptionOfType(UnsupportedOperationException.class)
        .isThrownBy(pg::getBackendPID)
        .withMessage("PGConnection.getBackendPID is not supported");

    LargeObjectManager objects = pg.getLargeObjectAPI();
    assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
        .isThrownBy(objects::createLO)
        .withMessageStartingWith("large objects are not supported");
    assertThatThrownBy(() -> objects.open(1L)).isInstanceOf(SQLFeatureNotSupportedException.class);
    assertThatThrownBy(() -> objects.delete(1L)).hasMessageContaining("lo_unlink is unknown");
  }

  @Test
  void aSessionWithoutUsersMaySetOnlyTheRoleThatItHas() throws SQLException {
    String own = (String) value("SELECT current_user");
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET ROLE '" + own + "'");
      statement.execute("SET SESSION ROLE NONE");
      statement.execute("SET LOCAL role TO " + own + "; CREATE TABLE t (a INT); RESET ROLE");
      statement.execute("RESET ROLE");

      for (String sql : new String[] {"SET ROLE ada", "SET ROLE 'ada'; DROP TABLE t"}) {
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> statement.execute(sql))
            .withMessageContaining("role \"ada\" does not exist");
      }
    }
    assertThat(value("SELECT current_user || count(*) FROM t")).isEqualTo(own + 0);
  }

  private Object value(String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      rows.next();
      return rows.getObject(1);
    }
  }
}
