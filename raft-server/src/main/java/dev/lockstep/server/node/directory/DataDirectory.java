package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node's data directory, locked exclusively while open. On the first start, the node and cluster
 * to which the directory belongs are recorded in {@code node.properties}. Later starts check that
 * file before they modify anything.
 */
public final class DataDirectory implements AutoCloseable {
  /** The version of the directory layout. A node refuses a directory with a newer version. */
  static final int FORMAT_VERSION = 2;

  /** The version of a directory without additional databases, which older nodes can read. */
  private static final int ONE_DATABASE_FORMAT = 1;

  static final String IDENTITY_FILE = "node.properties";
  static final String LOCK_FILE = "node.lock";
  static final String LIBRARIES = "node.libraries";
  private static final String NEW_IDENTITY_FILE = "node.properties.new";

  /** Files allowed in an unused directory. Every new ext4 volume has a lost+found. */
  private static final Set<String> IN_EMPTY_ONES =
      Set.of(
          LOCK_FILE,
          LIBRARIES,
          NEW_IDENTITY_FILE,
          FoundingRequest.NAME,
          ClaimMark.NAME,
          "node.aside",
          "lost+found");

  private final Path path;
  private final Object device;
  private volatile FileChannel lockChannel;

  /** Identifies the locked file; null if the system cannot, or while it is being made again. */
  private volatile Object lockKey;

  private volatile Identity identity;

  private DataDirectory(Path path, FileChannel lockChannel, Identity identity) {
    this.path = path;
    this.device = Volumes.deviceOf(path);
    this.lockChannel = lockChannel;
    this.lockKey = lockKeyIn(path);
    this.identity = identity;
  }

  /**
   * Opens and locks a node's data directory, creating it on the first start.
   *
   * @throws NodeStartException if the directory belongs to another node, is in use, or cannot be
   *     written
   */
  public static DataDirectory open(NodeConfig config) throws NodeStartException {
    Path path = config.dataDirectory();
    String cluster = config.cluster();
    String node = config.node();
    String database = config.database();
    try {
      createDirectories(path);
      // Also check before locking, to avoid leaving a lock file in an unrelated directory.
      checkIdentity(path, cluster, node);
      checkDatabase(path, database);
      FileChannel lock = lock(path);
      try {
        Identity identity = checkIdentity(path, cluster, node);
        if (identity == null) {
          identity = Identity.of(config);
          writeIdentity(path, identity);
        }
        return new DataDirectory(path, lock, identity);
      } catch (IOException | NodeStartException | RuntimeException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + path + " cannot be used: " + e, e);
    }
  }

  /**
   * Opens the data directory of a stopped node, without checking which node owns it.
   *
   * @throws NodeStartException if the path is not a data directory, lacks the database, or is in
   *     use
   */
  public static DataDirectory openStopped(Path path, String database) throws NodeStartException {
    try {
      if (!Files.exists(path.resolve(IDENTITY_FILE))
          || !Files.isDirectory(path.resolve(database).resolve("log"))) {
        throw new NodeStartException(
            Reason.FOREIGN_DATA_DIRECTORY,
            "data directory " + path + " is not that of a node with database " + database);
      }
      Identity identity = readIdentity(path);
      return new DataDirectory(path, lock(path), identity);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + path + " cannot be used: " + e, e);
    }
  }

  /**
   * Opens an empty directory for a new node. The directory records no owner until {@link #become}
   * is called.
   *
   * @throws NodeStartException if the directory is not empty, is in use, or cannot be written
   */
  public static DataDirectory openNew(Path path) throws NodeStartException {
    try {
      createDirectories(path);
      if (Files.exists(path.resolve(IDENTITY_FILE))) {
        throw new NodeStartException(
            Reason.FOREIGN_DATA_DIRECTORY,
            "data directory " + path + " already belongs to a node; choose an empty one");
      }
      checkEmpty(path);
      if (new ClaimMark(path).exists()) {
        throw foreign(path, "its node is returning to a cluster; choose an empty one");
      }
      return new DataDirectory(path, lock(path), null);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + path + " cannot be used: " + e, e);
    }
  }

  /**
   * Reads the identity of a directory's owner.
   *
   * @return null if the directory has no owner yet
   * @throws NodeStartException if the identity cannot be read or has a newer format
   */
  public static Identity identityIn(Path path) throws NodeStartException {
    try {
      return Files.exists(path.resolve(IDENTITY_FILE)) ? readIdentity(path) : null;
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + path + " cannot be used: " + e, e);
    }
  }

  /**
   * Checks that a node could start with this directory, which has no cluster yet. Changes nothing.
   *
   * @throws NodeStartException if it cannot be written, or has files that are not a node's
   */
  public static void checkUsable(Path path) throws NodeStartException {
    try {
      Path existing = path.toAbsolutePath();
      while (!Files.exists(existing)) {
        existing = existing.getParent();
      }
      if (!Files.isDirectory(existing)) {
        throw new NodeStartException(Reason.FAILED, "data directory " + existing + " is a file");
      }
      if (!Files.isWritable(existing)) {
        throw new AccessDeniedException(existing.toString());
      }
      if (Files.exists(path) && !Files.exists(path.resolve(IDENTITY_FILE))) {
        checkEmpty(path);
      }
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + path + " cannot be used: " + e, e);
    }
  }

  /** Whether a process has the directory open. The directory must exist. */
  public static boolean isInUse(Path path) throws IOException {
    try {
      lock(path).close();
      return false;
    } catch (NodeStartException e) {
      return true;
    }
  }

  /** Returns the directory into which the process unpacks native libraries. */
  public Path libraries() {
    return path.resolve(LIBRARIES);
  }

  /** Returns the directory that holds all files of the named database. */
  public Path databaseOf(String database) {
    return path.resolve(database);
  }

  /** Returns the name of the database in a data directory, or null if there is none yet. */
  public static String databaseIn(Path path) throws NodeStartException {
    try (Stream<Path> entries = Files.list(path)) {
      return entries
          .flatMap(entry -> MembersFile.databaseOf(entry).stream())
          .findFirst()
          .orElse(null);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + path + " cannot be used: " + e, e);
    }
  }

  /**
   * Makes room for additional databases, and raises the format, since older nodes would ignore
   * them.
   */
  public synchronized void allowDatabases() throws IOException {
    checkInPlace();
    if (Files.notExists(path.resolve(IDENTITY_FILE))) {
      throw new IOException(path.resolve(IDENTITY_FILE) + " is missing");
    }
    PrivateFiles.createDirectories(path.resolve(NodeConfig.DATABASES_DIRECTORY));
    writeIdentity(path, identity);
  }

  /**
   * Makes the directory, its lock, the spare member list and the identity again, if they were
   * deleted while in use. The identity comes last: without the list it would pass for a first
   * start, and the member would vote with an empty log.
   *
   * @throws IOException if the path now leads elsewhere; see {@link #displacement}
   */
  public synchronized void recreate(String database, MembersFile.Content members)
      throws IOException {
    checkInPlace();
    if (Files.notExists(path.resolve(LOCK_FILE))) {
      try {
        createDirectories(path);
        FileChannel deleted = lockChannel;
        lockKey = null;
        lockChannel = lock(path);
        lockKey = lockKeyIn(path);
        deleted.close();
      } catch (NodeStartException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    new MembersFile(membersOf(database)).restoreSpare(members);
    if (Files.notExists(path.resolve(IDENTITY_FILE))) {
      writeIdentity(path, identity);
    }
  }

  /**
   * Says that the path leads to another directory than the one that was opened, as when a volume
   * was mounted or unmounted there. Empty if it does not; a deleted directory is no other one.
   */
  public Optional<String> displacement() {
    Object held = lockKey;
    if (differ(device, Volumes.deviceOf(path))) {
      return Optional.of(
          path + " is no longer on the same disk; mount its volume, and restart the node");
    }
    return differ(held, lockKeyIn(path)) && held.equals(lockKey)
        ? Optional.of(path + " is no longer the directory that was opened; restart the node")
        : Optional.empty();
  }

  /**
   * Throws for a {@link #displacement}. With this identity and another directory's log, a member
   * would vote as if it had forgotten entries.
   */
  public void checkInPlace() throws IOException {
    Optional<String> displacement = displacement();
    if (displacement.isPresent()) {
      throw new IOException(displacement.get());
    }
  }

  private static boolean differ(Object one, Object other) {
    return one != null && other != null && !one.equals(other);
  }

  private static Object lockKeyIn(Path path) {
    try {
      return Files.readAttributes(path.resolve(LOCK_FILE), BasicFileAttributes.class).fileKey();
    } catch (IOException e) {
      // A missing or unreadable file says nothing about where the path leads.
      return null;
    }
  }

  public Identity identity() {
    return identity;
  }

  /** Durably replaces the directory's identity. */
  public synchronized void become(Identity changed) throws IOException {
    checkInPlace();
    writeIdentity(path, changed);
    identity = changed;
  }

  /** Durably changes the directory's identity. Concurrent changes do not overwrite each other. */
  public synchronized void change(UnaryOperator<Identity> change) throws IOException {
    Identity changed = change.apply(identity);
    if (!changed.equals(identity)) {
      become(changed);
    }
  }

  /**
   * Deletes the identity file, so that another node can use this data directory. Does nothing if
   * the database's subdirectory already exists.
   */
  public void disown(String database) throws IOException {
    if (!Files.exists(databaseOf(database))) {
      Files.deleteIfExists(path.resolve(IDENTITY_FILE));
    }
  }

  /** Returns the path of the file with the last known member list. */
  public static Path membersOf(Path path, String database) {
    return path.resolve(database).resolve("members");
  }

  /** Returns the path of the file with the last known member list, within this data directory. */
  public Path membersOf(String database) {
    return membersOf(path, database);
  }

  /** Returns the directory that holds the named database's SQLite files. */
  public Path stateOf(String database) {
    return path.resolve(database).resolve("state");
  }

  /** Returns the directory that holds the named database's Raft log. */
  public Path logOf(String database) {
    return logOf(path, database);
  }

  /** Returns the directory of a database's Raft log, which exists from the node's first start. */
  public static Path logOf(Path path, String database) {
    return path.resolve(database).resolve("log");
  }

  /** Returns the directory into which another node's state is downloaded. */
  public Path receivedOf(String database) {
    return path.resolve(database).resolve("received");
  }

  /**
   * Returns the directory where a faulty database file is kept after it has been replaced with
   * another node's copy.
   */
  public Path condemnedOf(String database) {
    return path.resolve(database).resolve("condemned");
  }

  /**
   * Returns the directory in which copies of the database are prepared for download by other nodes.
   */
  public Path copiesOf(String database) {
    return path.resolve(database).resolve("copies");
  }

  /** Returns the directory for archive files that await upload. */
  public Path spoolOf(String database) {
    return path.resolve(database).resolve("spool");
  }

  /**
   * Returns the path of the marker file which says that the database must be rebuilt from another
   * node.
   */
  public Path rebuildMarkOf(String database) {
    return path.resolve(database).resolve("rebuild");
  }

  /**
   * Returns the path of the marker file which says that the copy has lost its log, and has asked
   * for its removal. It lies outside the folder that is set aside.
   */
  public Path lossMark() {
    return path.resolve("node.lost");
  }

  /** Returns the file that names the member of which the state is an unconfirmed copy. */
  public Path originOf(String database) {
    return path.resolve(database).resolve("origin");
  }

  /** Releases the directory's lock, so that other processes can use it. Idempotent. */
  @Override
  public void close() throws IOException {
    lockChannel.close();
  }

  private static void createDirectories(Path path) throws IOException, NodeStartException {
    try {
      PrivateFiles.createDirectories(path);
    } catch (FileAlreadyExistsException e) {
      throw new NodeStartException(Reason.FAILED, "data directory " + path + " is a file", e);
    }
  }

  static FileChannel lock(Path path) throws IOException, NodeStartException {
    FileChannel channel =
        FileChannel.open(
            path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      // The lock is released when the channel is closed or the process exits.
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      // Another node in this process holds the lock.
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    channel.close();
    throw new NodeStartException(
        Reason.DATA_DIRECTORY_IN_USE,
        "data directory " + path + " is in use by another process: is the node running already?");
  }

  /** Verifies and returns the directory's identity, or returns null if it has none yet. */
  private static Identity checkIdentity(Path path, String cluster, String node)
      throws IOException, NodeStartException {
    if (!Files.exists(path.resolve(IDENTITY_FILE))) {
      checkEmpty(path);
      return null;
    }
    Identity identity = readIdentity(path);
    if (!cluster.equals(identity.cluster()) || !node.equals(identity.node())) {
      throw foreign(
          path,
          "it belongs to node "
              + identity.node()
              + " of cluster "
              + identity.cluster()
              + ", not to node "
              + node
              + " of cluster "
              + cluster);
    }
    return identity;
  }

  private static Identity readIdentity(Path path) throws IOException, NodeStartException {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(Files.readString(path.resolve(IDENTITY_FILE))));
      int format = formatOf(path, properties);
      if (format > FORMAT_VERSION) {
        throw foreign(
            path,
            "it is of format "
                + format
                + ", this Lockstep reads up to "
                + FORMAT_VERSION
                + ": it needs a newer one");
      }
      return Identity.read(properties);
    } catch (IllegalArgumentException e) {
      throw foreign(path, "its " + IDENTITY_FILE + " cannot be read: " + e.getMessage());
    }
  }

  private static int formatOf(Path path, Properties identity) throws NodeStartException {
    String format = identity.getProperty("format", "");
    try {
      int version = Integer.parseInt(format);
      if (version > 0) {
        return version;
      }
    } catch (NumberFormatException e) {
      // The exception below reports the invalid version.
    }
    throw foreign(path, "its " + IDENTITY_FILE + " has no format version: '" + format + "'");
  }

  private static void checkEmpty(Path path) throws IOException, NodeStartException {
    try (Stream<Path> entries = Files.list(path)) {
      List<String> strangers =
          entries
              .map(entry -> entry.getFileName().toString())
              .filter(name -> !IN_EMPTY_ONES.contains(name))
              .sorted()
              .limit(3)
              .toList();
      if (!strangers.isEmpty()) {
        throw foreign(
            path,
            "it has no "
                + IDENTITY_FILE
                + ", but is not empty ("
                + String.join(", ", strangers)
                + ")");
      }
    }
  }

  /**
   * Throws if the data directory lacks the named database but contains a different one. Without
   * this check, a wrong database name would make the node start with a new, empty database next to
   * its real data.
   */
  private static void checkDatabase(Path path, String database)
      throws IOException, NodeStartException {
    if (Files.exists(path.resolve(database))) {
      return;
    }
    try (Stream<Path> entries = Files.list(path)) {
      List<String> others =
          entries
              .filter(entry -> Files.isDirectory(entry.resolve("state")))
              .map(entry -> entry.getFileName().toString())
              .sorted()
              .toList();
      if (!others.isEmpty()) {
        throw foreign(path, "it keeps database " + String.join(", ", others) + ", not " + database);
      }
    }
  }

  private static NodeStartException foreign(Path path, String why) {
    return new NodeStartException(
        Reason.FOREIGN_DATA_DIRECTORY, "data directory " + path + " is not this node's: " + why);
  }

  private static void writeIdentity(Path path, Identity identity) throws IOException {
    Properties properties = new Properties();
    boolean several = Files.exists(path.resolve(NodeConfig.DATABASES_DIRECTORY));
    properties.setProperty(
        "format", String.valueOf(several ? FORMAT_VERSION : ONE_DATABASE_FORMAT));
    identity.write(properties);
    StringWriter text = new StringWriter();
    properties.store(text, "Whose data this directory holds. Do not change.");
    AtomicFile.write(path.resolve(IDENTITY_FILE), path.resolve(NEW_IDENTITY_FILE), text.toString());
  }
}
