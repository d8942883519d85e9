package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionOptions;
import picocli.CommandLine.Option;

/** The options for transaction timeouts and limits, which apply while this node is the leader. */
final class TransactionFlags {
  private static final long KIB = 1 << 10;

  @Option(
      names = "--transaction-lend-after-millis",
      defaultValue = "50",
      paramLabel = "MS",
      description =
          "Idle time after which others may revoke a transaction's locks, unless other transactions"
              + " have begun with the same SQL. 0: between any two requests. Default:"
              + " ${DEFAULT-VALUE}.")
  private long lendAfterMillis;

  @Option(
      names = "--transaction-turn-millis",
      defaultValue = "1000",
      paramLabel = "MS",
      description =
          "The same idle time where others have begun with the same SQL. Whoever has waited four"
              + " times as long revokes the locks at the next pause. Default: ${DEFAULT-VALUE}.")
  private long turnMillis;

  @Option(
      names = "--transaction-wait-millis-max",
      defaultValue = "60000",
      paramLabel = "MS",
      description =
          "How long a request waits for other transactions' locks (55P03). Default:"
              + " ${DEFAULT-VALUE}.")
  private long waitMillisMax;

  @Option(
      names = "--transaction-step-millis-max",
      defaultValue = "10000",
      paramLabel = "MS",
      description =
          "How long other writes may wait for the statements of one transaction, at a stretch"
              + " (25L01). Statement.setQueryTimeout allows more. Default: ${DEFAULT-VALUE}.")
  private long stepMillisMax;

  @Option(
      names = "--transaction-idle-millis-max",
      defaultValue = "300000",
      paramLabel = "MS",
      description =
          "Time between two requests of a transaction (25P03). Default: ${DEFAULT-VALUE}.")
  private long idleMillisMax;

  @Option(
      names = "--transaction-total-millis-max",
      defaultValue = "0",
      paramLabel = "MS",
      description =
          "Time of a transaction from its first request to its commit (25P04). With 0, only the"
              + " client's transactionTimeout limits it. Default: ${DEFAULT-VALUE}.")
  private long totalMillisMax;

  @Option(
      names = "--transaction-steps-max",
      defaultValue = "0",
      paramLabel = "N",
      description =
          "Number of requests in a transaction (54000), 0 for any number."
              + " Default: ${DEFAULT-VALUE}.")
  private int stepsMax;

  @Option(
      names = "--transaction-script-kib-max",
      defaultValue = "33792",
      paramLabel = "KIB",
      description =
          "Size of a transaction's statements with their parameters (54000)."
              + " Default: ${DEFAULT-VALUE}.")
  private int scriptKibMax;

  @Option(
      names = "--transaction-result-kib-max",
      defaultValue = "15360",
      paramLabel = "KIB",
      description =
          "Size of the rows that one request of a transaction returns (54000). With the default, a"
              + " single statement may return more, through a temporary file. Default:"
              + " ${DEFAULT-VALUE}.")
  private int resultKibMax;

  @Option(
      names = "--transactions-proposed-max",
      defaultValue = "64",
      paramLabel = "N",
      description = "Has no effect. Default: ${DEFAULT-VALUE}.")
  private int proposedMax;

  @Option(
      names = "--transactions-proposed-kib-max",
      defaultValue = "16384",
      paramLabel = "KIB",
      description = "Has no effect. Default: ${DEFAULT-VALUE}.")
  private long proposedKibMax;

  /**
   * Returns the validated transaction options.
   *
   * @throws IllegalArgumentException if a value is out of range; the message names the option
   */
  TransactionOptions options() {
    return new TransactionOptions(
        new TransactionLimits(
            totalMillisMax == 0
                ? TransactionLimits.NO_TIME_LIMIT
                : millis("--transaction-total-millis-max", totalMillisMax, 0),
            millis("--transaction-idle-millis-max", idleMillisMax, 1),
            millis("--transaction-wait-millis-max", waitMillisMax, 1),
            Range.check("--transaction-steps-max", stepsMax, 0, TransactionCommand.STEPS_MAX) == 0
                ? TransactionCommand.STEPS_MAX
                : stepsMax,
            (int)
                bytes(
                    "--transaction-script-kib-max",
                    scriptKibMax,
                    TransactionOptions.SCRIPT_BYTES_MAX),
            (int)
                bytes(
                    "--transaction-result-kib-max",
                    resultKibMax,
                    TransactionLimits.RESULT_BYTES_MAX)),
        millis("--transaction-lend-after-millis", lendAfterMillis, 0),
        millis("--transaction-turn-millis", turnMillis, 1),
        millis("--transaction-step-millis-max", stepMillisMax, 1),
        Range.check("--transactions-proposed-max", proposedMax, 1, TransactionOptions.PROPOSED_MAX),
        bytes(
            "--transactions-proposed-kib-max",
            proposedKibMax,
            TransactionOptions.PROPOSED_BYTES_MAX));
  }

  private static long millis(String name, long millis, long min) {
    return Range.check(name, millis, min, TransactionOptions.MILLIS_MAX);
  }

  private static long bytes(String name, long kib, long bytesMax) {
    return Range.check(name, kib, 1, bytesMax / KIB) * KIB;
  }
}
