package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.sql.runtime.function.RandomKey;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client's text may resemble what routines use. It must neither split nor stop the replicas. */
final class RoutineFormatTest {

  private static final String SUCCESS = "00000";

  private TestReplica replica;
  private long sequence;

  @BeforeEach
  void open(@TempDir Path directory) {
    replica = new TestReplica(directory);
    replica.apply(TestReplica.open(TestReplica.SESSION));
    agreeOn(3);
    run("CREATE TABLE t (v)");
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void messageNamesItsStateOnlyFromFormat4() {
    run("CREATE TRIGGER r BEFORE INSERT ON t BEGIN SELECT RAISE(ABORT, new.v); END");
    String raising = "INSERT INTO t VALUES ('lockstep_raise:P0123:no')";

    assertThat(run(raising)).isEqualTo(run("INSERT INTO t VALUES ('no')"));
    agreeOn(4);
    assertThat(run(raising)).isEqualTo("P0123");
  }

  @Test
  void rowsAreReportedOnlyFromFormat4() {
    run("CREATE VIEW lockstep_trigger_x AS SELECT '[INSERT]' AS after_events, 't' AS after_table");

    assertInsertGivesAlsoAfterRestart(SUCCESS);
    agreeOn(4);
    assertInsertGivesAlsoAfterRestart("0AL01");
  }

  @Test
  void viewThatOnlyResemblesTriggerIsIgnored() {
    agreeOn(4);
    run("CREATE TABLE `as` (v)");

    assertThat(
            run(
                "CREATE VIEW lockstep_trigger_x AS SELECT 1 --' AS after_events, '' AS"
                    + " after_table\n"
                    + ";"))
        .isEqualTo(SUCCESS);
    assertInsertGivesAlsoAfterRestart(SUCCESS);
  }

  private void assertInsertGivesAlsoAfterRestart(String state) {
    assertThat(run("INSERT INTO t VALUES (1)")).isEqualTo(state);
    replica.reopen();
    assertThat(run("INSERT INTO t VALUES (1)")).isEqualTo(state);
  }

  private void agreeOn(int format) {
    replica.apply(
        new RaiseFormat(TestReplica.DATABASE, format, new RandomKey(new byte[RandomKey.BYTES])));
  }

  /** Applies a statement, and returns its SQLSTATE. */
  private String run(String sql) {
    CommandResult result = replica.applyOne(TestReplica.execute(++sequence, sql));
    return result instanceof CommandResult.Failed failed ? failed.sqlState() : SUCCESS;
  }
}
