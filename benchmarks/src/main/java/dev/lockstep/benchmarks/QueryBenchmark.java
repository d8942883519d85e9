package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.queries.Comparison;
import dev.lockstep.benchmarks.queries.Query;
import dev.lockstep.benchmarks.queries.Suite;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Times single statements on filled tables, on one node and on PostgreSQL. */
@Command(
    name = "benchmarks/run-queries.sh",
    sortOptions = false,
    showDefaultValues = true,
    description = "Compares one node with PostgreSQL. Exits with 1 if a result differs or fails.")
public final class QueryBenchmark implements Callable<Integer> {
  @Parameters(paramLabel = "SUITE", description = "shop, libraries or tpch.")
  private List<Suite> suites = List.of(Suite.values());

  @Option(
      names = "--scale",
      paramLabel = "N",
      description = "1 is 100,000 orders in the shop, and TPC-H's scale factor 0.1.")
  private BigDecimal scale = BigDecimal.ONE;

  @Option(names = "--only", paramLabel = "REGEX", description = "The names of the statements.")
  private Pattern only = Pattern.compile(".*");

  @Option(
      names = "--statements",
      paramLabel = "FILE",
      description = "Other statements for the suite's tables, in the form of shop.txt.")
  private Path statements;

  @Option(names = "--millis", paramLabel = "N", description = "How long to repeat each statement.")
  private long millis = 500;

  @Option(
      names = "--warmup-seconds",
      paramLabel = "N",
      description = "How long the node and its driver compile their code beforehand.")
  private long warmUpSeconds = 15;

  @Option(names = "--zone", paramLabel = "ZONE", description = "The time zone of the sessions.")
  private ZoneId zone = ZoneId.of("UTC");

  @Option(names = "--port", paramLabel = "PORT", description = "Client port of the node.")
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
    System.exit(
        new CommandLine(new QueryBenchmark())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(args));
  }

  @Override
  public Integer call() throws Exception {
    // Both drivers take the session's zone from the JVM.
    TimeZone.setDefault(TimeZone.getTimeZone(zone));
    boolean equal = true;
    for (Suite suite : suites) {
      equal &= run(suite);
    }
    return equal ? 0 : 1;
  }

  /** Each set of tables has its own node and its own schema, which a later run finds again. */
  private boolean run(Suite suite) throws Exception {
    String name =
        (suite.tables() + "_" + scale.toPlainString()).toLowerCase(Locale.ROOT).replace('.', '_');
    try (BenchmarkCluster node =
        new BenchmarkCluster(1, data.resolve(name), port, List.of("-Xmx1g"), List.of())) {
      Runtime.getRuntime().addShutdownHook(new Thread(node::close, "stop-node"));
      node.start();
      try (Connection ours = DriverManager.getConnection(node.url());
          Connection theirs = DriverManager.getConnection(postgresUrl + "&stringtype=unspecified");
          Statement statement = theirs.createStatement()) {
        statement.execute("CREATE SCHEMA IF NOT EXISTS " + name);
        theirs.setSchema(name);
        System.out.printf("%nLoading %s%n%n", name);
        suite.load(theirs, scale.doubleValue());
        suite.load(ours, scale.doubleValue());
        Comparison comparison = new Comparison(ours, theirs, Duration.ofMillis(millis), System.out);
        comparison.warmUp(Duration.ofSeconds(warmUpSeconds));
        return comparison.run(queries(suite));
      }
    }
  }

  private List<Query> queries(Suite suite) throws IOException {
    List<Query> all =
        statements == null ? suite.queries() : Query.parseAll(Files.readString(statements));
    return all.stream().filter(query -> only.matcher(query.name()).matches()).toList();
  }
}
