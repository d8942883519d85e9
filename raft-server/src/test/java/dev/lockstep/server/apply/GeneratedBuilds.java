package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.BuildIndex;
import dev.lockstep.server.command.BuildIndex.Step;
import dev.lockstep.sql.runtime.index.IndexBuilds;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Proposes the steps of indexes' builds, also in an order that no leader would choose. */
final class GeneratedBuilds {
  private final GeneratedDice dice;
  private final GeneratedLeader leader;
  private final GeneratorCounts counts;

  /** Proposes a client's statement. */
  interface Client {
    void execute(String sql) throws SQLException;
  }

  GeneratedBuilds(GeneratedDice dice, GeneratedLeader leader, GeneratorCounts counts) {
    this.dice = dice;
    this.leader = leader;
    this.counts = counts;
  }

  /** Takes a step of some build, or starts one for the given CREATE INDEX. */
  void next(Connection reader, String newIndex, Client client) throws SQLException {
    Map<Long, String> builds = IndexBuilds.list(reader);
    if (builds.isEmpty() || dice.percent(10)) {
      propose(Step.START, 0, newIndex);
      return;
    }
    List<Long> ids = builds.keySet().stream().sorted().toList();
    long id = dice.pick(ids);
    String statement = builds.get(id);
    if (statement.isEmpty() || dice.percent(5)) {
      propose(dice.pick(Step.REMOVE, Step.REMOVE, Step.TRIM, Step.ADVANCE), id, "");
    } else if (dice.percent(75)) {
      propose(Step.ADVANCE, id, "");
    } else {
      client.execute(statement);
      counts.add(IndexBuilds.list(reader).get(id).isEmpty() ? "adopted builds" : "unused builds");
      assertThat(FileContent.complaints(leader.replica.currentFile())).as(statement).isEmpty();
    }
  }

  private void propose(Step step, long build, String statement) {
    counts.add("steps of builds");
    leader.apply(
        new BuildIndex(TestReplica.DATABASE, step, build, dice.between(1, 4), statement).encode());
  }
}
