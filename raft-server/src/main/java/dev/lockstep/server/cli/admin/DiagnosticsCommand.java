package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.node.admin.Diagnosis;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Collects diagnostic files from all nodes. */
@Command(
    name = "diagnostics",
    description =
        "Collects what helps to find a problem, from all nodes: status, settings without secrets,"
            + " threads, metrics and the last lines of the log. It contains no data, and no SQL"
            + " except in the log.",
    mixinStandardHelpOptions = true)
public final class DiagnosticsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "HOST:PORT",
      description = "Address for clients of any node. The others are found from it.")
  private String address;

  @Parameters(
      index = "1",
      paramLabel = "FILE.zip",
      description = "The file to create. Only you can read it.")
  private Path file;

  @Option(
      names = "--timeout-millis",
      defaultValue = "10000",
      paramLabel = "MS",
      description = "Time for each answer of a node. Default: ${DEFAULT-VALUE}.")
  private int timeoutMillis;

  @Mixin private DatabaseFlag database;
  @Mixin private AdminLoginFlags login;
  private PeerLogin opened;

  @Override
  public Integer call() {
    Range.checkTimeout(spec.commandLine(), timeoutMillis);
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    InetSocketAddress first = Addresses.parse(spec.commandLine(), address);
    Topology topology;
    try {
      opened = login.open();
      DatabaseLocator.Located found =
          DatabaseLocator.locate(opened, first, database.chosen(), timeoutMillis);
      database.noteOthers(found, err);
      opened = found.login();
      topology = found.welcome().topology();
    } catch (IOException e) {
      err.println("lockstep: " + address + ": " + e.getMessage());
      return ExitCodes.FAILED;
    }
    int missing = 0;
    try (OutputStream bytes = PrivateFiles.create(file);
        ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
      for (Topology.Member member : topology.members()) {
        Map<String, StringBuilder> files;
        try {
          files = ask(member);
          out.println(member.nodeId() + ": " + files.size() + " files");
        } catch (IOException e) {
          missing++;
          files = Map.of("unreachable.txt", new StringBuilder(e.toString()));
          err.println("lockstep: " + member.nodeId() + " does not answer: " + e.getMessage());
        }
        for (Map.Entry<String, StringBuilder> each : files.entrySet()) {
          zip.putNextEntry(new ZipEntry(member.nodeId() + "/" + each.getKey()));
          zip.write(each.getValue().toString().getBytes(StandardCharsets.UTF_8));
          zip.closeEntry();
        }
      }
    } catch (FileAlreadyExistsException e) {
      err.println("lockstep: " + file + " exists already");
      return ExitCodes.FAILED;
    } catch (IOException e) {
      err.println("lockstep: " + file + " cannot be written: " + e.getMessage());
      return ExitCodes.FAILED;
    }
    out.println(file + " is written");
    out.flush();
    return missing == 0 ? ExitCodes.OK : ExitCodes.FAILED;
  }

  private AdminClient.Opened open(String host, int port) throws IOException {
    return AdminClient.open(opened, host, port, "", timeoutMillis);
  }

  /** Fetches a node's diagnostic files, by file name. */
  private Map<String, StringBuilder> ask(Topology.Member member) throws IOException {
    try (AdminClient client = open(member.host(), member.port()).client()) {
      return Diagnosis.ask(client);
    }
  }
}
