package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.open;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.FixContent;
import dev.lockstep.server.command.FoundDatabase;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.value.Collation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the first command of a log founds a database. */
final class FoundDatabaseTest {
  static final FoundDatabase STANDARD = founding(true, Collation.C);
  static final FoundDatabase SQLITE = founding(false, Collation.C);

  @TempDir private Path directory;

  private static FoundDatabase founding(boolean standardMode, Collation collation) {
    return new FoundDatabase(
        DATABASE,
        Command.FORMAT_VERSION,
        new RandomKey(new byte[RandomKey.BYTES]),
        new EmptyDatabase(standardMode, collation).content());
  }

  @Test
  void formatKindCollationAndSettingsComeTogether() throws Exception {
    try (TestReplica test = new TestReplica(directory)) {
      test.applyOne(founding(true, new Collation("de")));

      assertThat(test.replica.format()).isEqualTo(Command.FORMAT_VERSION);
      assertThat(test.replica.settings().values())
          .containsEntry("sql_mode", "standard")
          .containsEntry("cascading_drop", "off")
          .containsEntry("default_transaction_isolation", "read committed")
          .containsEntry("timestamps", "local");
      assertThat(test.query("SELECT locale FROM lockstep_collation_default")).containsExactly("de");
    }
  }

  /** A leader may die before it learns that its founding has been committed. */
  @Test
  void secondFoundingChangesNothingWhateverTheBatchesAndRestarts() throws Exception {
    List<Command> log = List.of(SQLITE, STANDARD, open(SESSION));
    try (TestReplica together = new TestReplica(directory.resolve("one"));
        TestReplica singly = new TestReplica(directory.resolve("other"))) {
      together.apply(log);
      for (Command command : log) {
        singly.applyOne(command);
        singly.reopen();
      }

      assertThat(together.replica.settings().values()).isEmpty();
      assertThat(singly.dump()).isEqualTo(together.dump());
    }
  }

  @Test
  void emptyDatabaseOfAnOlderVersionIsNotTakenForANewOne() {
    try (TestReplica test = new TestReplica(directory)) {
      test.apply(new SetMembers(DATABASE, "c", List.of()), STANDARD);

      assertThat(test.replica.format()).isOne();
      assertThat(test.replica.settings().standardMode()).isFalse();
    }
  }

  @Test
  void noOtherCommandMayBeginALog() {
    try (TestReplica test = new TestReplica(directory)) {
      byte[] other = new FixContent(DATABASE).encode();
      assertThat(test.replica.refusal(other)).hasValue("the database is being founded");
      assertThat(test.replica.refusal(STANDARD.encode())).isEmpty();

      test.applyOne(STANDARD);

      assertThat(test.replica.refusal(other)).isEmpty();
    }
  }
}
