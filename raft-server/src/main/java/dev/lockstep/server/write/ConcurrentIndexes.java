package dev.lockstep.server.write;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.query.ModeAnswers;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.index.BuildProgress;
import dev.lockstep.sql.runtime.index.BuildProgress.Phase;
import dev.lockstep.sql.runtime.index.IndexBuilds;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the indexes of CREATE INDEX CONCURRENTLY before the statement is proposed, and removes the
 * builds that no request needs any more; see {@code docs/internals/INDEXES.md}. Thread-safe.
 */
public final class ConcurrentIndexes {
  private static final Logger LOG = LoggerFactory.getLogger(ConcurrentIndexes.class);

  /** How long a build waits for its statement to be sent again, as after a failover. */
  private static final long ORPHAN_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** How long it waits after an answer, which may ask the driver to send the statement again. */
  private static final long ANSWERED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How often a statement is planned again because the schema has changed during its build. */
  private static final int ROUNDS_MAX = 5;

  /** Plans a request under the present schema. */
  public interface Planning {
    Plan plan() throws RefusedException;
  }

  /** Refuses a step for which there is no room. */
  public interface Check {
    void check() throws RefusedException;
  }

  private record Use(Request request, String statement) {}

  private final ServedDatabase database;
  private final ExecutorService remover =
      DaemonThreads.endingWhenIdle("lockstep-index", new LinkedBlockingQueue<>());

  /** The unanswered requests, with the progress of their builds. */
  private final Map<Use, BuildProgress> uses = new ConcurrentHashMap<>();

  /** When the build of each statement is removed. */
  private final Map<String, Long> deadlines = new ConcurrentHashMap<>();

  /** The latest look for unused builds. Guarded by {@code this}. */
  private CompletableFuture<?> removal = CompletableFuture.completedFuture(null);

  ConcurrentIndexes(ServedDatabase database) {
    this.database = database;
  }

  /**
   * Builds the plan's indexes if it asks for that. Blocks.
   *
   * @return the plan to propose
   */
  Plan prepare(Request request, Plan first, Planning planning, Check room) throws RefusedException {
    Plan plan = first;
    for (int round = 1; asksForBuild(plan); round++) {
      database.requireLeader();
      Phase phase = buildAll(request, plan, room);
      if (phase == Phase.IMPOSSIBLE) {
        break;
      }
      Plan built = plan;
      plan = planning.plan();
      if (phase == Phase.READY && indexesOf(plan).equals(indexesOf(built))) {
        ModeAnswers.attachWithout(request, plan, Hints.NOT_CONCURRENT);
        break;
      } else if (round == ROUNDS_MAX) {
        throw new RefusedException(
            Failures.statement(
                SqlState.OBJECT_IN_USE,
                "the index was not created: its table was altered or vacuumed during each build"));
      }
    }
    return plan;
  }

  private boolean asksForBuild(Plan plan) {
    return plan.statements().get(0).analyzed().mode().warnings().contains(Hints.NOT_CONCURRENT)
        && indexesOf(plan).size() == plan.statements().size();
  }

  private static List<String> indexesOf(Plan plan) {
    return plan.statements().stream()
        .map(statement -> statement.call().sql())
        .filter(IndexBuilds::createsIndex)
        .toList();
  }

  private Phase buildAll(Request request, Plan plan, Check room) throws RefusedException {
    List<String> indexes = indexesOf(plan);
    // The second pass catches up with the writes during the builds of the other indexes.
    for (int pass = 0; pass < Math.min(2, indexes.size()); pass++) {
      for (String index : indexes) {
        Phase phase = build(new Use(request, index), room);
        if (phase != Phase.READY) {
          return phase;
        }
      }
    }
    return Phase.READY;
  }

  private Phase build(Use use, Check room) throws RefusedException {
    room.check();
    uses.putIfAbsent(use, new BuildProgress(0, Phase.COPYING, 0, 0));
    BuildSteps steps = new BuildSteps(database);
    BuildProgress progress = steps.start(use.statement());
    while (progress.phase() == Phase.COPYING || progress.phase() == Phase.CATCHING_UP) {
      uses.put(use, progress);
      use.request().check();
      room.check();
      progress = steps.advance(progress);
    }
    return progress.phase();
  }

  /** Adds the progress of each build to the node's status. */
  void describe(Map<String, String> values) {
    uses.forEach((use, progress) -> {
      if (progress.build() != 0 && use.request().given() == null) {
        String name = QualifiedName.inMessage(IndexBuilds.nameIn(use.statement()));
        values.put("index.percent." + name, String.valueOf(progress.percent()));
        values.put("index.backlog." + name, String.valueOf(progress.backlog()));
      }
    });
  }

  /** Starts to remove unused builds, if there are any. Call periodically; does not block. */
  synchronized void sweep(long nanoTime) {
    renewDeadlines(nanoTime);
    if (!leadsBuilds()) {
      deadlines.clear();
    } else if (removal.isDone() && !remover.isShutdown()) {
      removal = CompletableFuture.runAsync(() -> removeUnused(nanoTime), remover);
    }
  }

  private boolean leadsBuilds() {
    return database.leads()
        && database.unavailable() == null
        && database
            .replica()
            .access()
            .schema()
            .definitions()
            .relations()
            .containsKey(IndexBuilds.TABLE);
  }

  private void removeUnused(long now) {
    try {
      Map<Long, String> builds = readBuilds();
      deadlines.keySet().retainAll(Set.copyOf(builds.values()));
      for (Map.Entry<Long, String> build : builds.entrySet()) {
        String statement = build.getValue();
        if (statement.isEmpty()
            || (now - deadlines.computeIfAbsent(statement, any -> now + ORPHAN_NANOS) >= 0
                && !isInUse(statement))) {
          new BuildSteps(database).remove(build.getKey());
        }
      }
    } catch (SQLException | RefusedException | RuntimeException e) {
      LOG.info("an unused build of an index was not removed yet: {}", e.toString());
    }
  }

  private boolean isInUse(String statement) {
    return uses.keySet().stream().anyMatch(use -> use.statement().equals(statement));
  }

  private void renewDeadlines(long now) {
    for (Use use : uses.keySet()) {
      ServerMessage answer = use.request().given();
      if (answer != null) {
        boolean mayReturn =
            answer instanceof ServerMessage.Failure failure
                && failure.kind() != FailureKind.STATEMENT;
        deadlines.put(use.statement(), now + (mayReturn ? ORPHAN_NANOS : ANSWERED_NANOS));
        uses.remove(use);
      }
    }
  }

  private Map<Long, String> readBuilds() throws SQLException {
    try (SqliteReader reader = SqliteReader.open(database.replica().currentFile())) {
      reader.begin();
      return IndexBuilds.list(reader.connection());
    }
  }

  synchronized void close() {
    remover.shutdown();
  }
}
