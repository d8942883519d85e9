package dev.lockstep.testkit;

import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A node in a process of its own. Not safe for use by several threads. */
public final class ProcessNode {
  private static final int STOP_SECONDS = 60;

  private final Member member;
  private final Path log;
  private final Map<String, String> environment;
  private final List<String> command;
  private Process process;

  /**
   * Prepares a node without starting it.
   *
   * @param environment additional variables; {@code {node}} in a value stands for the node's id
   */
  public ProcessNode(
      Member member, Path log, Map<String, String> environment, List<String> command) {
    this.member = member;
    this.log = log;
    this.environment = environment;
    this.command = command;
  }

  /** Returns the command line that runs {@code lockstep} with this JVM's Java and class path. */
  public static List<String> command(List<String> jvmOptions, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.addAll(ClassArchive.options());
    command.add("dev.lockstep.server.cli.Main");
    command.addAll(arguments);
    return List.copyOf(command);
  }

  /** Returns the process that was started last, or null before the first start. */
  public Process process() {
    return process;
  }

  Member member() {
    return member;
  }

  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  public void start() throws IOException {
    if (isRunning()) {
      throw new IllegalStateException(member.id() + " is running");
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    environment.forEach(
        (name, value) -> builder.environment().put(name, value.replace("{node}", member.id())));
    process = builder.start();
  }

  /** Sends SIGKILL and waits for the process to exit. */
  public void kill() throws InterruptedException {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  /** Sends SIGTERM and waits for the process to exit, killing it after a timeout. */
  public void stop() throws InterruptedException {
    if (process != null) {
      process.destroy();
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        kill();
      }
    }
  }

  /** Sends the named signal, such as STOP or CONT, to the process. */
  void signal(String name) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).inheritIO().start();
    if (kill.waitFor() != 0) {
      throw new IOException("signal " + name + " for " + member.id() + " failed");
    }
  }
}
