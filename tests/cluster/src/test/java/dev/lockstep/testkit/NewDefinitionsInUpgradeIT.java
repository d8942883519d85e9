package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.OtherVersion;
import dev.lockstep.sql.runtime.FirstFormat;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Definitions whose dependencies an older leader would not know wait for the agreed format. */
@Tag("slow")
final class NewDefinitionsInUpgradeIT {
  @Test
  void areRefusedBeforeTheStoredCatalog(@TempDir Path directory) throws Exception {
    int format = FirstFormat.STORED_CATALOG - 1;
    try (LocalCluster cluster =
            LocalCluster.start(
                directory, 1, node -> OtherVersion.reading(node, format).withStandardMode(true));
        Connection connection =
            DriverManager.getConnection(
                cluster.jdbcUrl() + "?dialect=postgresql&failoverTimeout=5s");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE FUNCTION one() RETURNS int IMMUTABLE RETURN 1");

      assertThatThrownBy(
              () -> statement.execute("CREATE MATERIALIZED VIEW m AS SELECT 1 AS n WITH NO DATA"))
          .hasMessageContaining("a materialized view is available when all members");
      assertThatThrownBy(() -> statement.execute("CREATE TABLE t (n int DEFAULT one())"))
          .hasMessageContaining("needs data format 6");
    }
  }

  @Test
  void routinesThatNeedStepsNameTheUpgrade(@TempDir Path directory) throws Exception {
    int format = FirstFormat.STEPWISE_ROUTINES - 1;
    String procedure = "CREATE PROCEDURE p() LANGUAGE plpgsql AS $$ BEGIN %s; END $$";
    try (LocalCluster cluster =
            LocalCluster.start(
                directory, 1, node -> OtherVersion.reading(node, format).withStandardMode(true));
        Connection connection =
            DriverManager.getConnection(
                cluster.jdbcUrl() + "?dialect=postgresql15&failoverTimeout=5s");
        Statement statement = connection.createStatement()) {
      assertThatThrownBy(() -> statement.execute(procedure.formatted("CREATE TABLE t (n int)")))
          .hasMessageContaining("is available when all members");

      statement.execute(procedure.formatted("EXECUTE 'SELECT 1'"));

      assertThatThrownBy(() -> statement.execute("CALL p()"))
          .hasMessageContaining("is available when all members");
    }
  }
}
