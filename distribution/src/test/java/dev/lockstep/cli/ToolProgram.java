package dev.lockstep.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** Programs that only tests need, which {@code .ci/program --install} brings. */
public final class ToolProgram {
  /** Where the repository begins. */
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private ToolProgram() {}

  /** Where it is; skips the test, with the reason, if it is not installed. */
  public static String find(String name) throws IOException, InterruptedException {
    Installation.Run found = Installation.run(ROOT, Map.of(), ".ci/program", name);
    Assumptions.assumeTrue(found.exitCode() == 0, found.err().strip());
    return found.out().strip();
  }
}
