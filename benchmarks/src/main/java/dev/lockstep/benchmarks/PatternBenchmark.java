package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.patterns.JobPatterns;
import dev.lockstep.benchmarks.patterns.PatternRun;
import dev.lockstep.benchmarks.patterns.RequestPatterns;
import dev.lockstep.benchmarks.patterns.Tally;
import dev.lockstep.benchmarks.patterns.UsagePattern;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Counts the errors that clients without a retry loop get from three nodes and from PostgreSQL. */
@Command(
    name = "benchmarks/run-patterns.sh",
    sortOptions = false,
    showDefaultValues = true,
    description =
        "Counts errors at READ COMMITTED, on three nodes and on PostgreSQL. Exits with 1 if an"
            + " invariant is broken.")
public final class PatternBenchmark implements Callable<Integer> {
  private static final String HEADER =
      """

      | pattern | Lockstep | PostgreSQL | slowest attempt ms |
      |---|--:|--:|--:|
      """;

  @Option(names = "--only", paramLabel = "REGEX", description = "A part of the patterns' names.")
  private Pattern only = Pattern.compile("");

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "How long each pattern without a job runs.")
  private double seconds = 6;

  @Option(names = "--rows", paramLabel = "N", description = "The size of the jobs' table.")
  private int rows = 200_000;

  @Option(names = "--port", paramLabel = "PORT", description = "Client port of the first node.")
  private int port = 7501;

  @Option(names = "--postgres-url", hidden = true, required = true)
  private String postgresUrl;

  @Option(names = "--data", hidden = true, required = true)
  private Path data;

  @SuppressWarnings("unused") // picocli handles this option through reflection.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this and end.")
  private boolean help;

  public static void main(String[] args) {
    System.exit(new CommandLine(new PatternBenchmark()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    List<UsagePattern> patterns =
        Stream.concat(RequestPatterns.all().stream(), JobPatterns.all(rows).stream())
            .filter(pattern -> only.matcher(pattern.name()).find())
            .toList();
    if (patterns.isEmpty()) {
      System.err.println("No pattern's name contains " + only);
      return CommandLine.ExitCode.USAGE;
    }
    Duration duration = Duration.ofMillis(Math.round(seconds * 1_000));
    try (BenchmarkCluster cluster = new BenchmarkCluster(data, port, List.of("-Xmx1g"))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop-nodes"));
      cluster.start();
      System.out.printf(
          Locale.ROOT, "%,.0f fdatasync a second%n%s", DiskRate.measure(data).perSecond(), HEADER);
      boolean invariantsHold = true;
      for (UsagePattern pattern : patterns) {
        Tally ours = PatternRun.run(pattern, cluster.url(), duration);
        Tally theirs = PatternRun.run(pattern, postgresUrl, duration);
        System.out.printf(
            Locale.ROOT,
            "| %s | %s | %s | %,d / %,d |%n",
            pattern.name(),
            ours,
            theirs,
            ours.slowest().toMillis(),
            theirs.slowest().toMillis());
        invariantsHold &= ours.invariantHolds() && theirs.invariantHolds();
      }
      return invariantsHold ? 0 : 1;
    }
  }
}
