package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestrictedKeysTest {

  @TempDir private Path directory;
  private LeaderAndFollower cluster;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"4, 23000", "5, 23503"})
  void restrictIsAViolationOfTheForeignKeyFromFormat5On(int format, String state) throws Exception {
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, format));
    SessionId session = cluster.openSession(1);
    cluster.execute(
        session,
        "CREATE TABLE p (id INTEGER PRIMARY KEY)",
        "CREATE TABLE c (p REFERENCES p ON DELETE RESTRICT ON UPDATE RESTRICT)",
        "INSERT INTO p VALUES (1)",
        "INSERT INTO c VALUES (1)");

    for (String sql : new String[] {"DELETE FROM p", "UPDATE p SET id = 2"}) {
      Failed failed = (Failed) cluster.execute(session, sql);
      assertThat(failed.sqlState()).isEqualTo(state);
      assertThat(failed.message()).isEqualTo("FOREIGN KEY constraint failed");
    }
    cluster.assertEqual();
  }
}
