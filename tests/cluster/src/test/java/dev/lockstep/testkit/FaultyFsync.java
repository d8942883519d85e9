package dev.lockstep.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Makes the syncs of running nodes hang or fail, also those of SQLite. It preloads a small library
 * into their processes, and so needs Linux and a C compiler.
 */
public final class FaultyFsync {
  private static final String NAME = "faulty-fsync";

  /** What a sync does. The library knows these names. */
  public enum Mode {
    HANG,
    FAIL,
    /** Fails only for files below a directory named {@code log}. */
    FAIL_IN_LOG
  }

  private final Path directory;

  /** Keeps the library and its trigger files in this directory. */
  public FaultyFsync(Path directory) {
    this.directory = directory.toAbsolutePath();
  }

  public static boolean hasCompiler() {
    try {
      new ProcessBuilder("cc", "--version").start().destroy();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Compiles the library, and returns the environment for a {@link ProcessCluster}. */
  public Map<String, String> compile() throws IOException, InterruptedException {
    Path source = directory.resolve(NAME + ".c");
    try (InputStream in = FaultyFsync.class.getResourceAsStream("/" + NAME + ".c")) {
      Files.copy(in, source);
    }
    String library = directory.resolve(NAME + ".so").toString();
    Process compiler =
        new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library, source.toString(), "-ldl")
            .redirectErrorStream(true)
            .start();
    String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (compiler.waitFor() != 0) {
      throw new IOException("cc cannot compile " + source + ": " + output);
    }
    return Map.of("LD_PRELOAD", library, "FAULTY_FSYNC", directory.resolve("{node}").toString());
  }

  public void begin(String node, Mode mode) throws IOException {
    Files.createFile(trigger(node, mode));
  }

  /** Lets a node's syncs work again, including those that hang. */
  public void end(String node) throws IOException {
    for (Mode mode : Mode.values()) {
      Files.deleteIfExists(trigger(node, mode));
    }
  }

  private Path trigger(String node, Mode mode) {
    return directory.resolve(node + "." + mode);
  }
}
