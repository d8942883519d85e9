package dev.lockstep.testkit.soak;

import com.google.common.base.Throwables;
import dev.lockstep.testkit.history.JepsenHistory;
import dev.lockstep.testkit.history.ListAppendChecker;
import dev.lockstep.testkit.history.ListTransaction;
import dev.lockstep.testkit.soak.Nemesis.Fault;
import dev.lockstep.testkit.soak.Nemesis.Victim;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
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
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private interface Step {
    void run() throws Exception;
  }

  private final SoakOptions options;
  private final SoakReport report;
  private final Nemesis nemesis;
  private final SoakApplication application;
  private final ResourceLevels resources;
  private final long startNanos = System.nanoTime();
  private int round;

  private Soak(
      SoakOptions options, SoakReport report, Nemesis nemesis, SoakApplication application) {
    this.options = options;
    this.report = report;
    this.nemesis = nemesis;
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
    SoakReport report = new SoakReport();
    try (Nemesis nemesis = new Nemesis(options, report);
        SoakApplication application = new SoakApplication(options, nemesis, report)) {
      nemesis.createDatabases();
      application.start(nemesis.webPorts(), nemesis.databases());
      new Soak(options, report, nemesis, application).runRounds();
    } catch (Exception e) {
      report.violation("the run", Throwables.getStackTraceAsString(e));
    }
    System.out.print(report.text());
    Files.writeString(options.directory.resolve("report.txt"), report.text());
    return report;
  }

  private void runRounds() throws Exception {
    for (Fault fault : options.faults) {
      runRoundUnlessFailed(fault, Victim.LEADER_OF_MOVING_DATABASE);
    }
    while (options.faults.isEmpty() && report.passed() && elapsed().toMinutes() < options.minutes) {
      runRoundUnlessFailed(nemesis.nextFault(), nemesis.nextVictim());
      withTimeout(this::sampleResources);
    }
    resources.judge(report);
    runRoundUnlessFailed(Fault.KILL_ALL, Victim.ANY_NODE);
    withTimeout(
        () -> {
          application.tokens().awaitEveryFault();
          application.finish();
          nemesis.stopAndCompare();
        });
  }

  private void sampleResources() throws IOException {
    resources.sample(
        Nemesis.SURVIVOR, nemesis.survivor(), options.directory.resolve(Nemesis.SURVIVOR));
    resources.sample("application", ProcessHandle.current(), application.replicaDirectory());
  }

  private void runRoundUnlessFailed(Fault fault, Victim victim) throws Exception {
    if (report.passed()) {
      withTimeout(() -> runRound(fault, victim));
    }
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
    nemesis.awaitRest();
    application.awaitProgress();
    List<ListTransaction> history = application.endRound();
    Files.write(
        options.directory.resolve("history-" + round + ".edn"), JepsenHistory.lines(history));
    ListAppendChecker.check(history)
        .forEach(
            anomaly ->
                report.violation(
                    "history " + round + ", " + anomaly.name(), anomaly.description()));
    history.forEach(
        transaction ->
            report.count(
                "Checked", "list transactions, " + SoakReport.words(transaction.outcome())));
    Duration time = elapsed();
    System.out.printf(
        "%3d:%02d  round %d: %s; %d list transactions; %s%n",
        time.toMinutes(),
        time.toSecondsPart(),
        round,
        injected,
        history.size(),
        report.passed() ? "ok" : "FAILED");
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

  /** Makes a call that hangs fail the run. */
  private void withTimeout(Step step) throws Exception {
    FutureTask<Void> task =
        new FutureTask<>(
            () -> {
              step.run();
              return null;
            });
    new Thread(task, "soak-round").start();
    try {
      task.get(
          3 * PATIENCE.toSeconds() + options.calmSeconds + options.faultSeconds, TimeUnit.SECONDS);
    } finally {
      task.cancel(true);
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
        .pollInterval(Duration.ofMillis(200))
        .atMost(PATIENCE);
  }
}
