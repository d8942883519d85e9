package dev.lockstep.server.monitor;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.health.CatchUp;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.metrics.ProblemSample;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeHealth;
import dev.lockstep.server.node.runtime.HostedDatabase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node finds out about the whole cluster, for its metrics and for {@code /health/caught-up}.
 * It asks the others only when it is asked itself. Thread-safe.
 */
public final class ClusterWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterWatch.class);
  private static final int ANSWER_MILLIS = 5_000;

  /** The HTTP port has no password, so its requests must not be able to keep all nodes busy. */
  private static final long PROBLEMS_PAUSE_MILLIS = 5_000;

  private static final long CATCH_UP_PAUSE_MILLIS = 500;
  private static final long SCRAPE_WAIT_MILLIS = 1_000;
  private static final List<String> UNKNOWN = List.of("the other nodes are being asked");

  private final LockstepNode node;
  private final CatchUp catchUp;
  private final Refreshing<Optional<List<ProblemSample>>> problems =
      new Refreshing<>(this::findProblems, Optional.empty(), PROBLEMS_PAUSE_MILLIS);
  private final Refreshing<List<String>> obstacles =
      new Refreshing<>(this::findObstacles, UNKNOWN, CATCH_UP_PAUSE_MILLIS);

  /** Stays true, so that later trouble of one database takes no node out of service. */
  private volatile boolean caughtUp;

  /** The obstacles that were logged last. */
  private volatile List<String> logged = List.of();

  public ClusterWatch(LockstepNode node) {
    this.node = node;
    this.catchUp = new CatchUp(first().config().node());
  }

  private HostedDatabase first() {
    return node.databases().first();
  }

  private ClusterReport report() {
    return ClusterReport.collect(
        ClusterReport.Asker.once(first().config().login(), ANSWER_MILLIS),
        first().members().all().stream()
            .map(member -> new Topology.Member(member.id(), member.host(), member.clientPort()))
            .toList());
  }

  /** Returns the cluster's problems as of a few seconds ago; empty until they are known. */
  public Optional<List<ProblemSample>> problems() {
    return problems.get(SCRAPE_WAIT_MILLIS);
  }

  private Optional<List<ProblemSample>> findProblems() {
    return Optional.of(report().problems().stream().map(this::sample).toList());
  }

  private ProblemSample sample(Problem problem) {
    return new ProblemSample(
        problem.kind().id(),
        problem.severity().id(),
        problem.isUnhealthy(),
        problem.node(),
        problem.database().equals(first().name()) ? "" : problem.database());
  }

  /** Returns the node's own health, as {@link LockstepNode#health}. */
  NodeHealth health(int lagMillisMax) {
    return node.health(lagMillisMax);
  }

  /** Like {@link #health}, but the node is not ready before all its copies have caught up once. */
  NodeHealth healthOfAllCopies(int waitMillis) {
    if (caughtUp) {
      return health(waitMillis);
    }
    List<String> reasons = obstacles.get(waitMillis);
    if (!reasons.isEmpty() && !reasons.equals(logged)) {
      // Kubernetes does not show the answer to a probe.
      logged = reasons;
      LOG.info("/health/caught-up waits: {}", String.join("; ", reasons));
    }
    return new NodeHealth(true, reasons.isEmpty(), reasons);
  }

  private List<String> findObstacles() {
    // A node that is cut off sees no leaders, and so would wait for nothing.
    NodeHealth own = health(ANSWER_MILLIS);
    ClusterReport report = report();
    List<String> pending =
        catchUp.pending(
            report.quorums(), this::hasApplied, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    if (!own.ready()) {
      return Stream.concat(Stream.of("the node is not ready"), own.reasons().stream()).toList();
    }
    if (report.main().answering().stream().noneMatch(this::isSelf)) {
      return List.of("the node does not answer at its own address");
    }
    caughtUp = pending.isEmpty();
    return pending.stream().map(name -> "database " + name + " has not caught up").toList();
  }

  private boolean isSelf(MemberStatus member) {
    return member.id().equals(first().config().node());
  }

  private boolean hasApplied(String database) {
    return node.databases()
        .named(database)
        .flatMap(HostedDatabase::current)
        .filter(open -> open.health(ANSWER_MILLIS).ready())
        .isPresent();
  }
}
