package dev.lockstep.testkit.soak;

import com.google.common.base.Throwables;
import dev.lockstep.testkit.history.JepsenHistory;
import dev.lockstep.testkit.history.ListAppendChecker;
import dev.lockstep.testkit.history.ListTransaction;
import dev.lockstep.testkit.soak.Nemesis.Victim;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Runs the soak test in rounds. Each round injects one fault of nodes, waits for the recovery, and
 * checks what the clients saw. The last round kills all nodes at once. All the while, the {@link
 * TokenWorkload} injects faults between clients and nodes.
 */
public final class Soak {
  /** How long a recovery may take, even on an overloaded machine. */
  static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final long STOP_MILLIS = 30_000;

  private interface Step {
    void run() throws Exception;
  }

  private final SoakOptions options;
  private final SoakReport report;
  private final SoakCluster cluster;
  private final Nemesis nemesis;
  private final SoakApplication application;
  private final ResourceLevels resources;
  private final long startNanos = System.nanoTime();
  private int round;

  private Soak(
      SoakOptions options,
      SoakReport report,
      SoakCluster cluster,
      NodeDisks disks,
      SoakApplication application) {
    this.options = options;
    this.report = report;
    this.cluster = cluster;
    this.nemesis = new Nemesis(cluster, disks, report, new Random(options.seed));
    this.application = application;
    this.resources = new ResourceLevels(options.directory.resolve("resources.csv"));
  }

  public static void main(String[] arguments) throws IOException {
    try {
      SoakOptions options = SoakOptions.parse(arguments);
      if (options.help) {
        CommandLine.usage(options, System.out);
        return;
      }
      System.exit(run(options).passed() ? 0 : 1);
    } catch (ParameterException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  static SoakReport run(SoakOptions options) throws IOException {
    Files.createDirectories(options.directory);
    System.out.printf("Seed %s in %s%n", options.seed, options.directory);
    SoakReport report = new SoakReport(System.out::println);
    try (NodeDisks disks = new NodeDisks(options.directory, report)) {
      runOn(disks, options, report);
    }
    System.out.print(report.text());
    Files.writeString(options.directory.resolve("report.txt"), report.text());
    return report;
  }

  private static void runOn(NodeDisks disks, SoakOptions options, SoakReport report) {
    try {
      if (options.includes(Fault.FULL_DISK)) {
        disks.mount();
      }
      try (SoakCluster cluster = new SoakCluster(options, report);
          SoakApplication application = new SoakApplication(options, cluster, report)) {
        new Soak(options, report, cluster, disks, application).runRounds();
      }
    } catch (Exception e) {
      report.violation("the run", Throwables.getStackTraceAsString(e));
    }
  }

  private void runRounds() throws InterruptedException {
    step(() -> {
      cluster.createDatabases();
      application.start(cluster.webPorts(), cluster.databases());
      report.progress("the clients have started");
    });
    for (Fault fault : options.faults) {
      step(() -> runRound(fault, Victim.LEADER_OF_MOVING_DATABASE));
    }
    while (options.faults.isEmpty() && report.passed() && elapsed().toMinutes() < options.minutes) {
      step(() -> runRound(nemesis.nextFault(options.without), nemesis.nextVictim()));
      step(this::sampleResources);
    }
    step(() -> resources.judge(report));
    step(() -> runRound(Fault.KILL_ALL, Victim.ANY_NODE));
    step(() -> {
      application.tokens().awaitEveryFault();
      application.finish();
      cluster.stopAndCompare();
    });
    if (!report.passed()) {
      cluster.problems().list().orElse(List.of()).forEach(each -> report.progress(each.toString()));
    }
  }

  private void sampleResources() throws IOException, InterruptedException {
    String node = SoakCluster.SURVIVOR;
    String role = cluster.processes().awaitLeader(PATIENCE).equals(node) ? "leader" : "follower";
    resources.sample(
        node, role, cluster.processes().process(node), options.directory.resolve(node));
    resources.sample(
        "application", "client", ProcessHandle.current(), application.replicaDirectory());
  }

  private void runRound(Fault fault, Victim victim) throws Exception {
    round++;
    application.beginRound(round);
    TimeUnit.SECONDS.sleep(options.calmSeconds);
    application.awaitProgress();
    if (options.plant) {
      application.corrupt();
    }
    application.beginMigration();
    String injected = nemesis.injectAndHeal(fault, victim, application, () -> endure(fault));
    cluster.awaitRest();
    application.awaitProgress();
    List<ListTransaction> history = application.endRound();
    Files.write(
        options.directory.resolve("history-" + round + ".edn"), JepsenHistory.lines(history));
    ListAppendChecker.check(history)
        .forEach(anomaly ->
            report.violation("history " + round + ", " + anomaly.name(), anomaly.description()));
    history.forEach(transaction ->
        report.count(
            "Checked",
            "list transactions, %s, %s"
                .formatted(
                    transaction.promise().isolation().sqlName(),
                    SoakReport.words(transaction.outcome()))));
    report.progress(
        "round %d: %s; %d list transactions; %s"
            .formatted(round, injected, history.size(), report.passed() ? "ok" : "FAILED"));
  }

  private void endure(Fault fault) throws InterruptedException {
    TimeUnit.SECONDS.sleep(options.faultSeconds);
    if (fault.removesOneNode()) {
      application.tokens().awaitProgress();
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** Runs a step unless the run has failed. The first violation ends it, and so does a hang. */
  private void step(Step step) throws InterruptedException {
    if (!report.passed()) {
      return;
    }
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          step.run();
          return null;
        });
    Thread thread = new Thread(task, "soak-round");
    thread.start();
    long secondsMax = 3 * PATIENCE.toSeconds() + options.calmSeconds + options.faultSeconds;
    try {
      for (long second = 0; !hasEnded(task) && report.passed(); second++) {
        Watchdog.beat();
        if (second > secondsMax) {
          report.violation("the run", "hangs at " + List.of(thread.getStackTrace()));
        }
      }
    } catch (ExecutionException e) {
      report.violation("the run", Throwables.getStackTraceAsString(e.getCause()));
    } finally {
      task.cancel(true);
      // Otherwise the step could start a node after the cluster is closed.
      thread.join(STOP_MILLIS);
    }
  }

  private static boolean hasEnded(FutureTask<Void> task)
      throws ExecutionException, InterruptedException {
    try {
      task.get(1, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  static void await(String what, Callable<Boolean> condition) {
    polling(what).until(condition);
  }

  static <T> T awaitValue(String what, Callable<Optional<T>> value) {
    return polling(what).until(value, Optional::isPresent).orElseThrow();
  }

  private static ConditionFactory polling(String what) {
    return Awaitility.await(what)
        // Other tests may have left threads in this JVM.
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(400))
        .atMost(PATIENCE);
  }
}
