package dev.lockstep.testkit.soak;

import com.google.common.base.Joiner;
import dev.lockstep.testkit.FaultyFsync;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command line of the soak test. */
@Command(
    name = ".ci/soak",
    description = "Runs clients against four nodes under faults. Exits with 1 if a check fails.",
    showDefaultValues = true,
    sortOptions = false)
final class SoakOptions {
  @Option(names = "--minutes", description = "Duration. 0 runs only the last round.")
  int minutes = 60;

  @Option(
      names = "--faults",
      split = ",",
      description =
          "In place of a duration: a round for each of these faults, at the leader of a moving"
              + " database. Any of ${COMPLETION-CANDIDATES}.")
  List<Fault> faults = new ArrayList<>();

  @Option(
      names = "--without",
      split = ",",
      description = "Faults that a run by duration leaves out.")
  List<Fault> without = new ArrayList<>();

  @Option(names = "--seed", description = "Chooses faults and operations, but not their timing.")
  long seed = System.currentTimeMillis();

  @Option(names = "--rate", description = "Operations a second of each client, at most.")
  int rate = 20;

  @Option(names = "--calm-seconds", description = "Time between a recovery and the next fault.")
  int calmSeconds = 20;

  @Option(names = "--fault-seconds", description = "How long a fault of a node lasts, at least.")
  int faultSeconds = 8;

  @Option(
      names = "--node-option",
      description = "A flag for all nodes, such as --election-timeout-millis=3000.")
  List<String> nodeOptions = new ArrayList<>();

  @Option(
      names = "--plant",
      description = "Corrupts the data in the first round, to show that the checks notice.")
  boolean plant;

  @Option(names = "--directory", description = "A new directory for data, logs and histories.")
  Path directory = Path.of("target", "soak-" + System.currentTimeMillis());

  @Option(names = "--help", usageHelp = true, description = "Prints this help.")
  boolean help;

  boolean includes(Fault fault) {
    return faults.isEmpty() ? !without.contains(fault) : faults.contains(fault);
  }

  /** Returns the faults of this run that need a C compiler. */
  List<Fault> syncFaults() {
    return Stream.of(Fault.values()).filter(Fault::breaksSyncs).filter(this::includes).toList();
  }

  static SoakOptions parse(String... arguments) {
    SoakOptions options = new SoakOptions();
    CommandLine line = new CommandLine(options);
    line.parseArgs(arguments);
    if (options.rate < 1
        || options.minutes < 0
        || options.calmSeconds < 0
        || options.faultSeconds < 0) {
      throw new ParameterException(line, "--rate must be positive, and no time may be negative");
    }
    if (Files.exists(options.directory)) {
      throw new ParameterException(line, options.directory + " exists; name a new directory");
    }
    if (!options.syncFaults().isEmpty() && !FaultyFsync.hasCompiler()) {
      String names = Joiner.on(',').join(options.syncFaults());
      throw new ParameterException(
          line,
          "cc is not installed, and faults of syncs need it. Install a C compiler, or "
              + (options.faults.isEmpty() ? "add --without " : "leave out ")
              + names);
    }
    return options;
  }
}
