package dev.lockstep.testkit.soak;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;

/** Runs the JDK's diagnostic commands. */
final class Jcmd {
  private Jcmd() {}

  /**
   * Writes a JVM's answer into a file, and returns false if it has not answered in time.
   *
   * <p>A pipe will not do. A JVM answers at a safepoint, while all its threads stand still. If one
   * of those had to read the pipe, a long answer would freeze the JVM for good.
   */
  static boolean run(ProcessHandle jvm, String command, Path answer, Duration patience)
      throws IOException, InterruptedException {
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-Dsun.tools.attach.attachTimeout=" + patience.toMillis(),
                String.valueOf(jvm.pid()),
                command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.to(answer.toFile()))
            .start();
    try {
      return jcmd.waitFor(patience) && jcmd.exitValue() == 0;
    } finally {
      jcmd.destroyForcibly();
    }
  }
}
