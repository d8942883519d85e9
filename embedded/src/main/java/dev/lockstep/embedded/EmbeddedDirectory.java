package dev.lockstep.embedded;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of an embedded node. It contains:
 *
 * <ul>
 *   <li>{@code node}, the node's data.
 *   <li>{@code embedded.properties}, with the ports and cluster name. The ports are chosen once,
 *       because the log identifies a member by its port. The name is unique, so that two embedded
 *       nodes cannot be confused.
 *   <li>{@code embedded.secret}, readable only by the owner. Both ports require this secret, unless
 *       the properties open the node to all local accounts.
 * </ul>
 */
final class EmbeddedDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDirectory.class);
  private static final String FILE = "embedded.properties";
  private static final String NEW_FILE = "embedded.properties.new";
  private static final String LOCK_FILE = "embedded.lock";
  private static final String SECRET_FILE = "embedded.secret";
  private static final String DATA = "node";

  /** The files that an interrupted or concurrent first start may have created. */
  private static final Set<String> OURS = Set.of(FILE, NEW_FILE, LOCK_FILE, SECRET_FILE);

  /** The property that controls who may connect while the node has no users. */
  private static final String ACCESS = "access";

  private static final String BY_SECRET = "secret";
  private static final String OPEN = "open";
  private static final int SECRET_BYTES = 32;

  private static final String HOST = "127.0.0.1";
  private static final String NODE = "n1";

  /** The range for the node's ports, which lies below the system's ephemeral ports. */
  private static final int PORT_MIN = 10_000;

  private static final int PORT_END = 32_000;

  private EmbeddedDirectory() {}

  /**
   * Loads the node's configuration from a directory, initializing the directory if it is new.
   *
   * @throws IOException if the directory cannot be used, or is not an embedded node's
   */
  static NodeConfig in(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      PrivateFiles.createDirectories(directory);
      checkEmpty(directory);
      makeOnce(directory, file, () -> write(directory));
    }
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    NodeSecurity security = security(directory, properties.getProperty(ACCESS));
    try {
      Member member =
          new Member(
              NODE,
              HOST,
              Integer.parseInt(properties.getProperty("raft.port")),
              Integer.parseInt(properties.getProperty("client.port")));
      return new NodeConfig(
              properties.getProperty("cluster"), NODE, List.of(member), directory.resolve(DATA))
          .withSecurity(security);
    } catch (RuntimeException e) {
      throw new IOException(file + " lacks cluster, raft.port or client.port", e);
    }
  }

  /**
   * Returns the node's security settings.
   *
   * @param access the value of the {@code access} property; null if the directory was created by a
   *     version without that property
   */
  private static NodeSecurity security(Path directory, String access) throws IOException {
    if (access == null) {
      LOG.warn(
          "every account of this machine can use the embedded node of {} until it has users: write"
              + " '{}={}' into its {} to allow only this process, or '{}={}' to keep it open",
          directory,
          ACCESS,
          BY_SECRET,
          FILE,
          ACCESS,
          OPEN);
      return NodeSecurity.NONE;
    }
    return switch (access.strip()) {
      case OPEN -> NodeSecurity.NONE;
      case BY_SECRET -> NodeSecurity.ofProcess(secret(directory));
      default ->
          throw new IOException(
              directory.resolve(FILE)
                  + ": access is "
                  + BY_SECRET
                  + " or "
                  + OPEN
                  + ", not '"
                  + access
                  + "'");
    };
  }

  /**
   * Reads the directory's secret, generating it if missing. No stored data depends on the secret.
   */
  private static Secret secret(Path directory) throws IOException {
    Path file = directory.resolve(SECRET_FILE);
    if (isMissing(file)) {
      makeOnce(directory, file, () -> draw(file));
    }
    return Secret.read(file);
  }

  private static void draw(Path file) throws IOException {
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    try (OutputStream out = PrivateFiles.newOutputStream(file)) {
      out.write((HexFormat.of().formatHex(secret) + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }

  private interface Maker {
    void make() throws IOException;
  }

  /**
   * Creates a file if it is missing or empty. A file lock ensures that only one process creates it.
   */
  private static void makeOnce(Path directory, Path file, Maker maker) throws IOException {
    try (FileChannel lock =
            FileChannel.open(
                directory.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock held = lock.lock()) {
      if (held.isValid() && isMissing(file)) {
        maker.make();
      }
    }
  }

  private static boolean isMissing(Path file) throws IOException {
    return !Files.exists(file) || Files.size(file) == 0;
  }

  /** Rejects a directory that contains anything but the files of an unfinished first start. */
  private static void checkEmpty(Path directory) throws IOException {
    if (Files.exists(directory.resolve("node.properties"))) {
      throw new IOException(
          directory + " has the data of a node that is started by 'lockstep start'");
    }
    try (Stream<Path> files = Files.list(directory)) {
      Optional<Path> other =
          files.filter(file -> !OURS.contains(file.getFileName().toString())).findFirst();
      if (other.isPresent()) {
        throw new IOException(
            directory + " is not empty, and not the directory of an embedded node: " + other.get());
      }
    }
  }

  private static void write(Path directory) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("cluster", "embedded-" + UUID.randomUUID());
    int raftPort = freePort();
    int clientPort = freePort();
    while (clientPort == raftPort) {
      clientPort = freePort();
    }
    properties.setProperty("raft.port", String.valueOf(raftPort));
    properties.setProperty("client.port", String.valueOf(clientPort));
    properties.setProperty(ACCESS, BY_SECRET);
    Path unfinished = directory.resolve(NEW_FILE);
    try (Writer writer = Files.newBufferedWriter(unfinished)) {
      properties.store(writer, "The embedded node of this directory.");
    }
    // Make the file durable: the log is unusable without its ports and cluster name.
    AtomicFile.move(unfinished, directory.resolve(FILE));
  }

  static int freePort() throws IOException {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(PORT_MIN, PORT_END);
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(HOST))) {
        return socket.getLocalPort();
      } catch (BindException taken) {
        // Try another port.
      }
    }
  }
}
