package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.backup.BackupSettings;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.Fsync;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.sql.file.PlainFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a consistent copy of a running cluster's database to a file, while clients continue
 * writing. The file appears only once it and its manifest are complete.
 */
public final class ClusterBackup {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterBackup.class);
  private static final int ANSWER_MILLIS = 30_000;
  private static final String UNFINISHED = ".part";

  /** Matches the suffixes of a backup's temporary files. */
  private static final String LEFT_BEHIND_NAME =
      "(\\.[0-9a-f-]{36})?\\.part(\\.manifest|-journal|-wal|-shm)?";

  /** The age at which an unmodified temporary file counts as abandoned. */
  private static final Duration LEFT_FOR = Duration.ofDays(1);

  private final Request request;
  private final Progress progress;

  /**
   * The parameters of a backup.
   *
   * @param login an administrator's credentials, if the cluster has users
   * @param address the client address of any node
   * @param target the file to create, which must not exist
   * @param anyState whether to copy the node at {@code address} however stale its data is; for a
   *     cluster without a majority
   * @param bytesPerSecond the rate limit for the download
   */
  public record Request(
      PeerLogin login,
      InetSocketAddress address,
      String database,
      Path target,
      Form form,
      boolean anyState,
      long bytesPerSecond) {}

  /** Receives frequent progress reports. */
  public interface Progress {
    /**
     * Reports the backup's progress.
     *
     * @param doing a description of the current phase
     * @param done the number of bytes processed; both this and {@code total} are 0 if the phase has
     *     no byte count
     */
    void at(String doing, long done, long total);
  }

  public ClusterBackup(Request request, Progress progress) {
    this.request = request;
    this.progress = progress;
  }

  /** Returns the names of a cluster's databases, the first one first. The list is not stale. */
  public static List<String> databasesOf(PeerLogin login, InetSocketAddress node)
      throws IOException {
    DatabaseLocator.Located first = DatabaseLocator.locate(login, node, "", ANSWER_MILLIS);
    InetSocketAddress address = first.node();
    try (AdminClient client =
        AdminClient.open(
                login, address.getHostString(), address.getPort(), first.name(), ANSWER_MILLIS)
            .client()) {
      LeaderWait.repeat(() -> readIndex(client));
      return new DatabaseLocator.Located(login, address, first.welcome(), client.status())
          .allDatabases();
    }
  }

  /**
   * Creates the backup, which includes everything committed before this call unless {@code
   * anyState} was requested.
   *
   * @throws IOException if no node can provide a copy, or the file cannot be written
   */
  public BackupManifest run() throws IOException {
    Path target = request.target().toAbsolutePath();
    Path manifest = BackupManifest.pathFor(target);
    refuseExisting(target);
    refuseExisting(manifest);
    if (!Files.isDirectory(target.getParent())) {
      throw new BackupException("there is no directory " + target.getParent());
    }
    removeLeft(target);
    // Use a unique name, since a concurrent backup may have the same target.
    Path unfinished =
        target.resolveSibling(target.getFileName() + "." + UUID.randomUUID() + UNFINISHED);
    Path unfinishedManifest = BackupManifest.pathFor(unfinished);
    try {
      progress.at("asking for the nodes", 0, 0);
      BackupManifest made = LeaderWait.repeat(() -> receive(unfinished));
      made.write(unfinishedManifest);
      Fsync.force(unfinished);
      Fsync.force(unfinishedManifest);
      putInPlace(unfinished, target);
      return made;
    } catch (SQLException e) {
      throw new IOException("the backup cannot be made a plain file: " + e.getMessage(), e);
    } finally {
      remove(unfinished);
      Files.deleteIfExists(unfinishedManifest);
    }
  }

  /**
   * Gives the finished backup its final name. The manifest is created first and fails if it exists,
   * which reserves the name against concurrent backups. The database file is moved last, so its
   * presence means that the backup is complete.
   */
  private static void putInPlace(Path unfinished, Path target) throws IOException {
    Path manifest = BackupManifest.pathFor(target);
    refuseExisting(target);
    try {
      Files.copy(BackupManifest.pathFor(unfinished), manifest);
    } catch (FileAlreadyExistsException e) {
      throw exists(manifest);
    }
    boolean complete = false;
    try {
      Fsync.force(manifest);
      Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
      complete = true;
    } finally {
      if (!complete) {
        Files.deleteIfExists(manifest);
      }
    }
    Fsync.force(target.getParent());
  }

  /** Deletes abandoned temporary files of earlier backups to this target. */
  private static void removeLeft(Path target) {
    Pattern left =
        Pattern.compile(Pattern.quote(target.getFileName().toString()) + LEFT_BEHIND_NAME);
    long old = System.currentTimeMillis() - LEFT_FOR.toMillis();
    try (Stream<Path> files = Files.list(target.getParent())) {
      for (Path file : files.toList()) {
        if (left.matcher(file.getFileName().toString()).matches()
            && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            // File.lastModified does not throw if a concurrent backup has removed the file.
            && file.toFile().lastModified() < old) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("could not remove an earlier backup's leftover files beside {}", target, e);
    }
  }

  /** Deletes a database file and its SQLite journal, WAL and shared-memory files. */
  private static void remove(Path file) throws IOException {
    for (String suffix : List.of("", "-journal", "-wal", "-shm")) {
      Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
    }
  }

  private static void refuseExisting(Path file) throws BackupException {
    if (Files.exists(file)) {
      throw exists(file);
    }
  }

  private static BackupException exists(Path file) {
    return new BackupException(file + " already exists; a backup never overwrites files");
  }

  private BackupManifest receive(Path target) throws IOException, SQLException {
    IOException failure = null;
    for (InetSocketAddress source : sources()) {
      remove(target);
      try {
        return receiveFrom(source, target);
      } catch (IOException e) {
        if (failure != null) {
          e.addSuppressed(failure);
        }
        failure = e;
      }
    }
    if (LeaderWait.lacksLeader(failure)) {
      progress.at("waiting for a leader", 0, 0);
    }
    throw failure;
  }

  /** Lists the nodes to download from, with followers first to spare the leader. */
  private List<InetSocketAddress> sources() throws IOException {
    if (request.anyState()) {
      return List.of(request.address());
    }
    InetSocketAddress address = request.address();
    AdminClient.Opened opened =
        AdminClient.open(
            request.login(),
            address.getHostString(),
            address.getPort(),
            request.database(),
            ANSWER_MILLIS);
    try (AdminClient client = opened.client()) {
      Topology topology = opened.welcome().topology();
      List<InetSocketAddress> sources = new ArrayList<>();
      InetSocketAddress leader = null;
      for (Topology.Member member : topology.members()) {
        InetSocketAddress found = InetSocketAddress.createUnresolved(member.host(), member.port());
        if (member.nodeId().equals(topology.leader())) {
          leader = found;
        } else {
          sources.add(found);
        }
      }
      if (leader != null) {
        sources.add(leader);
      }
      // Fall back to the given address, in case the advertised ones are unreachable from here.
      sources.add(address);
      return sources;
    }
  }

  private BackupManifest receiveFrom(InetSocketAddress source, Path target)
      throws IOException, SQLException {
    AdminClient.Opened opened =
        AdminClient.open(
            request.login(),
            source.getHostString(),
            source.getPort(),
            request.database(),
            ANSWER_MILLIS);
    try (AdminClient client = opened.client()) {
      ServerMessage.Welcome node = opened.welcome();
      String cluster =
          client.ask(AdminResponse.Members.class, new AdminRequest.GetMembers()).cluster();
      long indexMin = request.anyState() ? 0 : readIndex(client);
      progress.at("waiting for a copy of the state of " + node.nodeId(), 0, 0);
      Instant time = Instant.now();
      AppliedState state =
          new StateDownload(
                  client,
                  node.nodeId(),
                  new TransferThrottle(request.bytesPerSecond()),
                  progressOf(node.nodeId(), target))
              .run(target, indexMin);
      Optional<History> history = InitialState.historyOf(target);
      Map<String, String> settings = Map.of();
      if (request.form() == Form.PLAIN) {
        progress.at("making it a plain file", 0, 0);
        settings = BackupSettings.read(target);
        PlainFile.make(target);
      }
      progress.at("computing the checksum", 0, 0);
      return new BackupManifest(
          request.form(),
          cluster,
          request.database(),
          node.nodeId(),
          state,
          time,
          Files.size(target),
          BackupManifest.sha256Of(target),
          node.sqliteVersion(),
          node.productVersion(),
          settings,
          history);
    }
  }

  /**
   * Returns a log index that is at or after every write committed so far. Obtains the index by
   * running a linearizable read on the node.
   */
  private static long readIndex(AdminClient client) throws IOException {
    return read(client, "SELECT 1").appliedIndex();
  }

  /** Runs a linearizable query. */
  static ServerMessage.Executed read(AdminClient client, String sql) throws IOException {
    try {
      return ask(client, sql);
    } catch (AdminClient.RefusedException e) {
      // A leader is busy during a handover, and until it has committed an entry of its term.
      throw e.failure().kind() == FailureKind.BUSY
          ? new LeaderCall.NoLeaderException(e.getMessage())
          : e;
    }
  }

  private static ServerMessage.Executed ask(AdminClient client, String sql) throws IOException {
    return client.ask(
        ServerMessage.Executed.class,
        new ClientMessage.Execute(
            SessionId.NONE,
            0,
            0,
            null,
            true,
            Expectation.ANY,
            GeneratedKeys.NONE,
            0,
            0,
            ANSWER_MILLIS,
            Consistency.LINEARIZABLE,
            0,
            0,
            RowsSeen.NONE,
            List.of(new StatementCall(sql))));
  }

  private StateDownload.Progress progressOf(String node, Path target) {
    return new StateDownload.Progress() {
      @Override
      public void begins(long totalBytes) throws IOException {
        DiskSpace.require(target.getParent(), totalBytes, "the backup");
      }

      @Override
      public void received(long bytes, long totalBytes) {
        progress.at("reading from " + node, bytes, totalBytes);
      }
    };
  }
}
