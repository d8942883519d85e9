package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Settings;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.tls.TlsException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Founds a cluster on the node that the settings of {@code start} describe. */
@Command(
    name = "found",
    description =
        "Founds a new, empty cluster on this node, whether it is stopped or waits to join. Run it"
            + " once, on one node, as the node's user. The others then join.",
    mixinStandardHelpOptions = true,
    footerHeading = "%nExamples:%n",
    footer = {
      "  sudo -u lockstep lockstep found --config /etc/lockstep/lockstep.properties",
      "  kubectl exec lockstep-0 -- lockstep found"
    })
public final class FoundCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = Settings.FLAG,
      paramLabel = "FILE",
      description = "The node's settings. Its environment variables count too, as for 'start'.")
  private Path config;

  @Override
  public Integer call() {
    List<String> args = config == null ? List.of() : List.of(Settings.FLAG, config.toString());
    StartCommand node = new StartCommand();
    CommandLine start = new CommandLine(node).setCaseInsensitiveEnumValuesAllowed(true);
    try {
      start.setDefaultValueProvider(Settings.read(start, args, System.getenv()));
      start.parseArgs(args.toArray(String[]::new));
      node.found(spec.commandLine().getOut());
      return ExitCodes.OK;
    } catch (CommandLine.ParameterException | IllegalArgumentException e) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "in the node's settings: " + e.getMessage(), e);
    } catch (NodeStartException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.of(e);
    } catch (TlsException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.CERTIFICATE;
    }
  }
}
