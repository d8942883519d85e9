package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PinnedStateTest {
  @TempDir Path directory;
  private SqliteWriter writer;
  private SqliteReader reader;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.createInternalTable("CREATE TABLE sqlite_lockstep_state(applied_index)");
    writer.execute("INSERT INTO sqlite_lockstep_state VALUES (7)");
    reader = SqliteReader.open(file);
  }

  @AfterEach
  void close() throws Exception {
    reader.close();
    writer.close();
  }

  private Failure refusal(long indexMin, Failure health) {
    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class, () -> PinnedState.of(reader, indexMin, () -> health));
    assertThat(refused).isNotNull();
    return refused.failure();
  }

  @Test
  void aReadIsOfTheStateThatItWasPromisedOrANewerOne() throws Exception {
    assertThat(PinnedState.of(reader, 7, () -> null).index()).isEqualTo(7);
    assertThat(refusal(8, null).kind()).isEqualTo(FailureKind.UNAVAILABLE);
  }

  @Test
  void aCondemnedStateIsNotShownAlthoughItHasTheIndex() throws Exception {
    Failure condemned = Failures.unavailable("condemned");

    assertThat(refusal(0, condemned)).isEqualTo(condemned);
  }

  @Test
  void healthIsAskedWhenTheStateIsPinned() throws Exception {
    PinnedState pinned =
        PinnedState.of(
            reader,
            7,
            () -> {
              apply();
              return null;
            });

    assertThat(pinned.index()).isEqualTo(7);
    assertThat(PinnedState.of(reader, 7, () -> null)).isEqualTo(pinned);
    reader.end();
    assertThat(PinnedState.of(reader, 8, () -> null).schemaVersion())
        .isNotEqualTo(pinned.schemaVersion());
  }

  private void apply() {
    try {
      writer.execute("CREATE TABLE later(a)");
      writer.execute("UPDATE sqlite_lockstep_state SET applied_index = 8");
    } catch (java.sql.SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
