package dev.lockstep.server.node.runtime;

import com.google.common.base.Throwables;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.StoppedLog;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.repair.Rebuild;
import dev.lockstep.server.node.repair.StateOrigin;
import dev.lockstep.server.node.repair.StateReceiver;
import dev.lockstep.server.placement.CopyTrouble;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.file.SqliteCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of one database. It owns the directory, the identity and the member list, and
 * closes and reopens the {@link Database} to repair it, or after an I/O error. A copy whose log is
 * lost stays open with a {@link StoppedLog} until it is replaced, so that it can say why it waits.
 * Thread-safe.
 */
public final class HostedDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(HostedDatabase.class);

  private static final String REPLACING = "its state is being replaced";

  /** How often a copy asks whether its removal is committed before it backs off. */
  private static final int REMOVAL_POLLS = 20;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final Members members;
  private final NodeResources node;
  private final Consumer<Database> whenOpen;
  private final LogFactory logs;
  private final Measurements measurements;
  private final RebuildMark mark;
  private final StateQuarantine quarantine;
  private final DatabaseOpener opener;
  private final LostCopy lost;
  private final Rebuild rebuild;
  private final Reopening reopening;
  private final ClusterHistory history = new ClusterHistory();

  /** The components that were opened last, or null. Replaced under this object's lock. */
  private volatile Database latest;

  /** Why {@link #latest} is closed; empty while it is open. */
  private volatile String problem = "it is being opened";

  /** Why the log or the vote is lost; null while they are intact. Set under this object's lock. */
  private volatile String loss;

  /** Why the copy before this one was set aside, or null. */
  private volatile String formerLoss;

  private volatile boolean stopping;

  /** Guarded by this object's lock. */
  private boolean fenced;

  HostedDatabase(
      NodeConfig config,
      DataDirectory directory,
      Members members,
      NodeResources node,
      Consumer<Database> whenOpen) {
    this.config = config;
    this.directory = directory;
    this.members = members;
    this.node = node;
    this.whenOpen = whenOpen;
    this.logs = node.logs.apply(members);
    this.measurements =
        config.databaseId().isEmpty() ? node.measurements : node.measurements.of(config.database());
    this.mark = new RebuildMark(directory.rebuildMarkOf(config.database()));
    this.quarantine =
        new StateQuarantine(
            directory.condemnedOf(config.database()),
            directory.stateOf(config.database()),
            config.database(),
            () -> members.history().name(),
            new FileOperations());
    this.opener = new DatabaseOpener(config, directory, members, node, quarantine);
    this.lost = new LostCopy(config, directory, members, quarantine, node.aside);
    this.rebuild =
        new Rebuild(
            config,
            members::isAlone,
            new StateReceiver(
                config,
                members,
                node.first::nodes,
                node.repairRate,
                directory.receivedOf(config.database()),
                directory.logOf(config.database()),
                ComponentOptions.state(config, directory),
                quarantine,
                mark,
                new StateOrigin(directory.originOf(config.database()), config.node())),
            mark,
            new Repairs());
    this.reopening = new Reopening(config.database(), new PassingFaults());
  }

  private final class Repairs implements Rebuild.Installation {
    @Override
    public void install(StateCopy copy, String reason) throws IOException {
      replaceState(copy, reason);
    }

    @Override
    public Optional<String> loss() {
      return Optional.ofNullable(loss);
    }

    @Override
    public void rejoin(Runnable whenClosed) throws IOException {
      replaceCopy(awaitRemoval(), whenClosed);
    }
  }

  private final class PassingFaults implements Reopening.Copy {
    @Override
    public boolean hasPassingFault() {
      return loss == null && current().filter(open -> open.replica().hasPassingFault()).isPresent();
    }

    @Override
    public boolean awaitsDisk() {
      return current().filter(open -> !open.replica().storage().disks().takesWrites()).isPresent();
    }

    @Override
    public boolean tryReopen() {
      synchronized (HostedDatabase.this) {
        if (stopping || fenced || (problem.isEmpty() && !hasPassingFault())) {
          return true;
        }
        if (directory.displacement().isPresent()) {
          // With another directory's log, this member would vote as if it had forgotten entries.
          return false;
        }
        if (problem.isEmpty()) {
          String fault = latest.replica().fault().orElseThrow();
          LOG.warn("database {} is opened again after this fault: {}", name(), fault);
          closeParts("it is being opened again after this fault: " + fault, Database::stop);
        }
        // SQLite copies the whole WAL again only after all connections have forgotten how far it
        // was copied, perhaps before a failed sync.
        if (SqliteCheckpoint.isInUse(latest.replica().currentFile())) {
          problem =
              "it is opened again when nothing has " + latest.replica().currentFile() + " open";
          return false;
        }
        return tryOpen();
      }
    }
  }

  public String name() {
    return config.database();
  }

  /** Returns the id in the catalog; empty for the first database. */
  public String id() {
    return config.databaseId();
  }

  public boolean isFirst() {
    return id().isEmpty();
  }

  public NodeConfig config() {
    return config;
  }

  public Members members() {
    return members;
  }

  DataDirectory directory() {
    return directory;
  }

  public ClusterHistory history() {
    return history;
  }

  /** Returns the open components, or empty if there is a {@link #problem}. */
  public Optional<Database> current() {
    return problem.isEmpty() ? Optional.of(latest) : Optional.empty();
  }

  /** Returns the components even if they are closed; null if they have never opened. */
  public Database latest() {
    return latest;
  }

  /** Says why the database is closed; empty while it is open. */
  public String problem() {
    return problem;
  }

  /** Says why the copy is damaged, closed or being repaired; empty if it is none of these. */
  public Optional<CopyTrouble> trouble() {
    String lostLog = loss;
    String closed = problem;
    Optional<String> condemned = current().flatMap(open -> open.replica().condemnation());
    if (lostLog != null) {
      return Optional.of(new CopyTrouble(CopyTrouble.State.DAMAGED, lostLog));
    } else if (!closed.isEmpty()) {
      return Optional.of(
          new CopyTrouble(
              closed.equals(REPLACING) ? CopyTrouble.State.REPAIRING : CopyTrouble.State.CLOSED,
              closed));
    }
    return condemned
        .or(() -> Optional.ofNullable(formerLoss).filter(reason -> members.isNewcomer()))
        .map(reason -> new CopyTrouble(CopyTrouble.State.REPAIRING, reason));
  }

  /** Says why the repair waits; empty if it does not, or if there is none. */
  public String obstacle() {
    return rebuild.obstacle();
  }

  /** Whether the copy has asked for its own removal, in order to return as a new member. */
  public boolean isReturning() {
    return Files.exists(directory.lossMark());
  }

  /** Whether this copy has left its group for good. Asks the other members while it is leaving. */
  public boolean isRemoved() {
    return members.isRemoved();
  }

  /** Returns the number of applications' connections on this node. */
  public int clients() {
    return current().map(open -> open.service().clients()).orElse(0);
  }

  /** Begins to replace the state with another member's, unless the database is closed. */
  public void rebuild(String reason) {
    current().ifPresent(open -> open.replica().condemn(reason));
  }

  /** Returns the states that repairs have set aside. */
  public List<SetAside.Copy> condemnedStates() throws IOException {
    return quarantine.list();
  }

  /** Stops serving and voting until the node restarts. The status stays available. Idempotent. */
  synchronized void fence(String reason) {
    if (!fenced && !stopping) {
      fenced = true;
      latest.replica().suspend(reason);
      latest.log().close();
    }
  }

  /**
   * Opens the database, unless it is open or stopped. That may start a rebuild, and the lock keeps
   * its download from being installed too early.
   */
  synchronized void open() throws NodeStartException {
    if (stopping || problem.isEmpty()) {
      return;
    }
    try {
      latest = openOrGiveUpLog();
    } catch (NodeStartException e) {
      problem = e.getMessage();
      throw e;
    }
    if (isFirst()) {
      node.first.opened(latest);
    }
    problem = "";
    reopening.start(node.disks.timer());
    if (loss != null) {
      rebuild.begin(loss);
    }
    LOG.info(
        "node {} of cluster {} serves database {} at {}:{}",
        config.node(),
        config.cluster(),
        name(),
        ComponentOptions.bindHost(config),
        node.listener().port());
    whenOpen.accept(latest);
  }

  /** Like {@link #open}, but only logs a new failure. Returns false if it failed. */
  boolean tryOpen() {
    String before = problem;
    try {
      open();
      return true;
    } catch (NodeStartException | RuntimeException | OutOfMemoryError e) {
      if (!before.equals(e.getMessage())) {
        LOG.error("database {} does not open yet", name(), e);
      }
      return false;
    }
  }

  /** Opens the components, without the log if that is lost and there are other members. */
  private Database openOrGiveUpLog() throws NodeStartException {
    try {
      loss = loss != null ? loss : lost.givenUp();
    } catch (IOException e) {
      throw opener.failed(e.getMessage(), e);
    }
    if (loss == null) {
      if (latest == null) {
        members.checkNotRemoved();
      }
      try {
        opener.checkLogExists();
        return opener.open(context());
      } catch (NodeStartException e) {
        if (members.isAlone() || EngineStorage.lossIn(e.getMessage()).isEmpty()) {
          throw e;
        }
        // The innermost of these messages has the fewest introductions.
        Throwables.getCausalChain(e)
            .forEach(cause -> loss = EngineStorage.lossIn(cause.getMessage()).orElse(loss));
      }
    }
    Database database = opener.open(context());
    database.replica().suspend(loss);
    return database;
  }

  /** Takes a copy out of its group that has lost its log while it was open. */
  private synchronized void loseLog(Database database, String reason) {
    if (loss == null && !stopping && current().filter(database::equals).isPresent()) {
      loss = reason;
      database.replica().suspend(reason);
      database.log().close();
      rebuild.begin(reason);
    }
  }

  private LostCopy.Removal awaitRemoval() throws IOException {
    synchronized (this) {
      // The lock shows that the log is closed, so that the removal needs a majority without it.
      if (fenced) {
        throw new IOException(FirstDatabaseFence.REPLACED + "; restart this node");
      }
    }
    for (int polls = 0; polls < REMOVAL_POLLS && !stopping; polls++) {
      Optional<LostCopy.Removal> removal = lost.leave(loss, node.first.nodes());
      if (removal.isPresent()) {
        return removal.get();
      }
      rebuild.pause();
    }
    throw new IOException("the other members have not removed this copy yet");
  }

  private synchronized void replaceCopy(LostCopy.Removal removal, Runnable whenClosed)
      throws IOException {
    if (stopping) {
      throw new IOException("the node stops");
    }
    closeParts(REPLACING, Database::stop);
    whenClosed.run();
    try {
      lost.beginAnew(loss, removal);
      formerLoss = loss;
      loss = null;
    } finally {
      reopen();
    }
  }

  /** Returns what the next opening needs; its log is a stopped one if the real one is lost. */
  private DatabaseContext context() {
    ReplicaListener listener =
        new ReplicaListener() {
          @Override
          public void condemned(String reason) {
            rebuild.begin(reason);
          }

          @Override
          public void applied(int entries, long nanos) {
            measurements.applied(entries, nanos);
          }
        };
    return new DatabaseContext(
        config,
        directory,
        members,
        loss == null ? logs : (options, machine) -> new StoppedLog(loss),
        quarantine,
        listener,
        (database, reason) ->
            DaemonThreads.create("lockstep-rebuild-" + name(), () -> loseLog(database, reason))
                .start(),
        this::values,
        measurements,
        history);
  }

  /**
   * Returns the status values that describe replacements of this node's database by another node's
   * copy, and the old database files that were kept.
   */
  private Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("rebuild", rebuild.progress());
    values.put("rebuild.last", rebuild.last());
    values.put("rebuild.count", String.valueOf(rebuild.count()));
    quarantine.describe(values);
    return values;
  }

  /**
   * Installs a copy of another node's database. After a crash, this node either has the new
   * database, or still has the {@link RebuildMark} file and repeats the rebuild.
   */
  private synchronized void replaceState(StateCopy copy, String reason) throws IOException {
    if (stopping) {
      return;
    }
    if (loss != null || current().isEmpty()) {
      throw new IOException(loss != null ? loss : problem);
    }
    awaitLog(copy.state().index());
    if (stopping) {
      return;
    }
    LOG.info("installing another node's state at index {}", copy.state().index());
    long bytes = Files.size(copy.file());
    closeParts(REPLACING, Database::stop);
    try {
      // The order matters in case of a crash. Replace the Raft snapshot before moving the incorrect
      // database aside, because a node that starts without a database loads that snapshot. Remove
      // the rebuild marker file last.
      logs.replaceSnapshot(
          ComponentOptions.log(config, members, directory),
          copy.directory(),
          copy.state().index(),
          copy.state().term(),
          latest.log().membersAt(copy.state().index()));
      quarantine.setAside(reason);
      quarantine.makeRoom(bytes);
      mark.remove();
    } finally {
      reopen();
    }
  }

  /**
   * Waits until this node's log reaches the index of the snapshot that is about to be installed.
   * SOFAJRaft 1.4.1 discards a log that ends before the snapshot. The leader would then resend
   * entries from before the snapshot, and this node would reject them as conflicts.
   */
  private void awaitLog(long index) {
    while (!stopping
        && latest.replica().givenIndex() < index
        && latest.log().status().role() != LogStatus.Role.STOPPED) {
      rebuild.awaitLog(latest.replica().givenIndex(), index);
    }
  }

  /** Reopens the components, and keeps retrying: a busy port or a full disk may be temporary. */
  private void reopen() {
    while (!tryOpen()) {
      rebuild.pause();
    }
  }

  private void closeParts(String why, Consumer<Database> how) {
    if (problem.isEmpty()) {
      problem = why;
      how.accept(latest);
    }
  }

  /** Closes the database for good, but keeps its directory locked. Idempotent. */
  void stop(Consumer<Database> how) {
    stopping = true;
    // First wait for the threads that repair the copy, because they may be reopening the
    // components.
    rebuild.close();
    reopening.close();
    synchronized (this) {
      closeParts("it is stopping", how);
    }
  }
}
