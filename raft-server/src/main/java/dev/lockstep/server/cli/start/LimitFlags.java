package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.WorkLimits;
import picocli.CommandLine.Option;

/**
 * The options that limit clients' resource use. The code in parentheses in an option's description
 * is the SQLSTATE returned when that limit is exceeded.
 */
final class LimitFlags {
  private static final int KIB = 1 << 10;
  private static final long MIB = 1 << 20;

  @Option(
      names = "--connections-max",
      paramLabel = "N",
      description = "Client connections (53300). Default: ${DEFAULT-VALUE}.")
  private int connectionsMax = NodeLimits.DEFAULT.connectionsMax();

  @Option(
      names = "--requests-per-connection-max",
      paramLabel = "N",
      description =
          "Requests of a connection that are processed at once. Further ones wait in the socket."
              + " Default: ${DEFAULT-VALUE}.")
  private int requestsPerConnectionMax = NodeLimits.DEFAULT.requestsPerConnectionMax();

  @Option(
      names = "--handshake-millis-max",
      paramLabel = "MS",
      description = "Time for a new connection to log in. Default: ${DEFAULT-VALUE}.")
  private long handshakeMillisMax = NodeLimits.DEFAULT.handshakeTimeoutMillis();

  @Option(
      names = "--writes-waiting-max",
      paramLabel = "N",
      description = "Writes waiting for a majority (53000). Default: ${DEFAULT-VALUE}.")
  private int writesWaitingMax = NodeLimits.DEFAULT.proposalsMax();

  @Option(
      names = "--writes-waiting-mib-max",
      paramLabel = "MIB",
      description = "Size of the writes waiting for a majority (53000). Default: ${DEFAULT-VALUE}.")
  private long writesWaitingMibMax = NodeLimits.DEFAULT.proposalBytesMax() / MIB;

  @Option(
      names = "--workers-max",
      paramLabel = "N",
      description =
          "Threads for reads and for steps of transactions."
              + " Default: two for each processor, at least 8.")
  private int workersMax = NodeLimits.DEFAULT.workersMax();

  @Option(
      names = "--work-queue-max",
      paramLabel = "N",
      description = "Requests waiting for one of these threads (53000). Default: ${DEFAULT-VALUE}.")
  private int workQueueMax = NodeLimits.DEFAULT.workQueueMax();

  @Option(
      names = "--readers-max",
      paramLabel = "N",
      description =
          "Concurrent reads, including open results and read-only transactions (53000). Default:"
              + " ${DEFAULT-VALUE}.")
  private int readersMax = NodeLimits.DEFAULT.readersMax();

  @Option(
      names = "--results-per-connection-max",
      paramLabel = "N",
      description = "Open results of a connection (54000). Default: ${DEFAULT-VALUE}.")
  private int resultsPerConnectionMax = NodeLimits.DEFAULT.cursorsPerConnectionMax();

  @Option(
      names = "--result-idle-millis-max",
      paramLabel = "MS",
      description =
          "Close a result when nothing was read from it for this time (24000). Default:"
              + " ${DEFAULT-VALUE}.")
  private long resultIdleMillisMax = NodeLimits.DEFAULT.cursorIdleMillis();

  @Option(
      names = "--result-mib-max",
      paramLabel = "MIB",
      description =
          "Memory for results on their way to slow clients (53200)."
              + " Default: an eighth of the heap, at least 64, but no more than a"
              + " quarter.")
  private long resultMibMax = WorkLimits.DEFAULT.resultBytesMax() / MIB;

  @Option(
      names = "--statement-millis-max",
      paramLabel = "MS",
      description =
          "Time of a read, or of a request in a transaction (57014); 0 for as long as the client"
              + " allows. Default: ${DEFAULT-VALUE}.")
  private long statementMillisMax = WorkLimits.DEFAULT.statementMillisMax();

  @Option(
      names = "--write-kib-max",
      paramLabel = "KIB",
      description =
          "Size of a write's entry in the log, with its parameters (54000)."
              + " Default: ${DEFAULT-VALUE}.")
  private int writeKibMax = Command.BYTES_MAX / KIB;

  @Option(
      names = "--database-mib-max",
      paramLabel = "MIB",
      description =
          "Size of the database (53100). 0: as much as the disk has. Default: ${DEFAULT-VALUE}.")
  private long databaseMibMax = WorkLimits.DEFAULT.databaseBytesMax() / MIB;

  @Option(
      names = "--wal-mib-max",
      paramLabel = "MIB",
      description =
          "Size of the WAL, at least 64, above which long reads end (72000). 0: half of the free"
              + " disk. Default: ${DEFAULT-VALUE}.")
  private long walMibMax;

  @Option(
      names = "--temporary-mib-max",
      paramLabel = "MIB",
      description =
          "Size of all statements' temporary files (53100). 0: half of the free disk, at most eight"
              + " times the memory for queries. Default: ${DEFAULT-VALUE}.")
  private long temporaryMibMax;

  @Option(
      names = "--slow-statement-millis",
      paramLabel = "MS",
      description =
          "Log requests that take longer than this, with their plan. 0: never. Default:"
              + " ${DEFAULT-VALUE}.")
  private int slowStatementMillis = WorkLimits.DEFAULT.slowStatementMillis();

  @Option(
      names = "--slow-statement-parameters",
      description =
          "Also log the literals and parameters of slow statements. They are your users' data.")
  private boolean slowStatementParameters;

  /**
   * Returns the validated limits.
   *
   * @throws IllegalArgumentException if a value is out of range; the message names the option
   */
  NodeLimits limits() {
    return new NodeLimits(
        Range.positive("--connections-max", connectionsMax),
        Range.positive("--requests-per-connection-max", requestsPerConnectionMax),
        Range.positive("--handshake-millis-max", handshakeMillisMax),
        Range.positive("--writes-waiting-max", writesWaitingMax),
        bytes("--writes-waiting-mib-max", writesWaitingMibMax, 1),
        Range.positive("--workers-max", workersMax),
        Range.positive("--work-queue-max", workQueueMax),
        Range.positive("--readers-max", readersMax),
        Range.positive("--results-per-connection-max", resultsPerConnectionMax),
        Range.positive("--result-idle-millis-max", resultIdleMillisMax),
        new WorkLimits(
            Range.check("--statement-millis-max", statementMillisMax, 0, Integer.MAX_VALUE),
            Range.check("--write-kib-max", writeKibMax, 1, Command.BYTES_MAX / KIB) * KIB,
            bytes("--result-mib-max", resultMibMax, 1),
            bytes("--database-mib-max", databaseMibMax, 0),
            Range.check("--slow-statement-millis", slowStatementMillis, 0, Integer.MAX_VALUE),
            slowStatementParameters,
            walMibMax == 0 ? 0 : bytes("--wal-mib-max", walMibMax, 64),
            bytes("--temporary-mib-max", temporaryMibMax, 0)));
  }

  private static long bytes(String name, long mib, long min) {
    return Range.check(name, mib, min, Long.MAX_VALUE / MIB) * MIB;
  }
}
