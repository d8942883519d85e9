package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.tls.TlsException;
import dev.lockstep.server.web.WebProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code lockstep web} command, which runs a standalone HTTP server for a cluster until the
 * process is terminated.
 */
@Command(
    name = "web",
    description = "Serves the console and SQL over HTTP, and outlives the loss of any node.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footerHeading = "%nExample:%n",
    footer = "  lockstep web db1:7400,db2:7400,db3:7400")
public final class WebCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "Client addresses of nodes. The others are found through them.")
  private List<String> nodes;

  @Option(
      names = "--web-port",
      defaultValue = "7490",
      paramLabel = "PORT",
      description = "Port to listen at; 0 for any free one. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Mixin private WebFlags web;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "PEM file with the nodes' authority; needed if the nodes speak TLS.")
  private Path authority;

  @Option(
      names = "--insecure",
      description =
          "Allow clients without a login at any address, as long as the cluster has no users.")
  private boolean insecure;

  @Mixin private LogFlags log;

  @Override
  public Integer call() throws InterruptedException {
    if (nodes == null || nodes.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "the address of a node is needed");
    }
    nodes.forEach(node -> Addresses.parse(spec.commandLine(), node));
    log.apply();
    WebProvider.OpenPort open;
    try {
      open = web.openAlone(port, insecure, nodes, authority);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (NodeStartException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.of(e);
    } catch (TlsException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.CERTIFICATE;
    }
    Runtime.getRuntime().addShutdownHook(new Thread(open::close, "lockstep-stop"));
    spec.commandLine().getOut().println(open.uri());
    // The port's threads do the work; this thread keeps the process alive.
    Thread.currentThread().join();
    return ExitCodes.OK;
  }
}
