package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the values, SQLSTATEs and writes of generated functions with PostgreSQL's. The
 * properties {@code lockstep.routines.cases} and {@code lockstep.routines.seed} choose other ones.
 */
@Tag("slow")
final class GeneratedRoutinesIT {
  private static final int CASES = Integer.getInteger("lockstep.routines.cases", 45);
  private static final long SEED = Long.getLong("lockstep.routines.seed", 1);

  private final List<String> differences = new ArrayList<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();

  @Test
  void answersAreThoseOfPostgres(@TempDir Path data, @TempDir Path directory) throws Exception {
    try (PostgresServer server = PostgresServer.start(data);
        LocalCluster node = LocalCluster.start(directory, 1);
        Connection lockstep = DriverManager.getConnection(node.jdbcUrl());
        Connection postgres = server.connect()) {
      define(RoutineGenerator.SCHEMA, postgres, lockstep);
      for (long seed = SEED; seed < SEED + CASES; seed++) {
        compare(seed, postgres, lockstep);
      }
    }
    System.out.println("Outcomes: " + outcomes);
    differences.sort(Comparator.comparingInt(String::length));
    assertThat(differences.stream().limit(5))
        .as("the shortest of %s", differences.size())
        .isEmpty();
  }

  private static void define(String script, Connection... connections) {
    for (Script.Case each : new Script("generated", script.lines().toList()).cases()) {
      for (Connection connection : connections) {
        Answer answer = Answer.of(connection, each, Reading.OBJECTS);
        assertThat(answer.failed()).as("%s%n%s", each.sql(), answer).isFalse();
      }
    }
  }

  private void compare(long seed, Connection postgres, Connection lockstep) {
    boolean isFoldable = seed % 3 == 0;
    String function = new RoutineGenerator(seed, isFoldable).function();
    define(RoutineGenerator.RESET + "\n" + function, postgres, lockstep);
    List<String> queries = new ArrayList<>();
    for (int id : List.of(1, 2, 4)) {
      queries.add("SELECT generated(%s, %s)".formatted(id - 1, id == 2 ? "NULL" : "2"));
      queries.add(
          isFoldable
              ? "SELECT generated(id, qty) FROM t WHERE id = " + id
              : "SELECT * FROM t ORDER BY id");
    }
    for (String query : queries) {
      Answer expected = Answer.of(postgres, query);
      Answer actual = Answer.of(lockstep, query);
      if (!expected.value().equals(actual.value())) {
        differences.add(
            "%nseed %s: %s%n%s%n  PostgreSQL: %s%n  Lockstep:   %s"
                .formatted(seed, function, query, expected, actual));
        return;
      } else if (query.contains("generated")) {
        outcomes.merge(expected.failed() ? expected.value() : "value", 1, Integer::sum);
      }
    }
  }
}
