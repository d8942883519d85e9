package dev.lockstep.server.node.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.disk.NativeLibraries;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.net.ClientListener;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.node.membership.ClockSkewMonitor;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.node.membership.Readmission;
import dev.lockstep.server.request.ClusterDatabases;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.file.EmptyDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The databases of a node, behind one client port. Thread-safe. Founding, joining and deleting
 * block, and may run concurrently for different names.
 */
public final class Databases {
  private static final Logger LOG = LoggerFactory.getLogger(Databases.class);
  private static final long RETRY_MILLIS_MIN = 1_000;
  private static final long RETRY_MILLIS_MAX = 30_000;

  private final NodeConfig config;
  private final DatabaseDirectories directories;
  private final DatabaseRouter router = new DatabaseRouter(this);
  private final NodeResources node;
  private final Map<String, HostedDatabase> additional = new ConcurrentSkipListMap<>();
  private final List<Consumer<Database>> openListeners = new ArrayList<>();

  /** The components of which the listeners know, by name. Guarded by {@link #openListeners}. */
  private final Map<String, Database> announced = new HashMap<>();

  /** The names and ids that are being added or deleted. */
  private final Set<String> changing = ConcurrentHashMap.newKeySet();

  /** Why a directory is not that of a copy, by the id of its database. */
  private final Map<String, String> unreadable = new ConcurrentHashMap<>();

  /** Changes hold the read lock, and the stop holds the write lock. */
  private final ReadWriteLock lifetime = new ReentrantReadWriteLock();

  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CloseStack monitors = new CloseStack();
  private volatile HostedDatabase first;
  private volatile boolean displaced;
  private volatile Map<String, PeerStatus> peersAtStart = Map.of();

  private Databases(
      NodeConfig config, Function<Members, LogFactory> logs, Measurements measurements) {
    this.config = config;
    this.directories = new DatabaseDirectories(config.dataDirectory());
    this.node = new NodeResources(config, logs, measurements, router);
  }

  /**
   * Opens the first database and binds the client port. Call {@link #start} next.
   *
   * @throws NodeStartException if that fails; all resources are released then
   */
  public static Databases open(
      NodeConfig config, Function<Members, LogFactory> logs, Measurements measurements)
      throws NodeStartException {
    Databases databases = new Databases(config, logs, measurements);
    try {
      databases.openFirst();
      return databases;
    } catch (NodeStartException | RuntimeException e) {
      databases.kill();
      throw e;
    }
  }

  private void openFirst() throws NodeStartException {
    first = host(config);
    LOG.info("node {} opens {}", config.node(), config.dataDirectory());
    try {
      NativeLibraries.load(first.directory().libraries());
      node.offerTemporaryDirectory();
      rejoinIfReplaced();
      directories.removePartial();
      for (Path directory : directories.all()) {
        try {
          register(directory);
        } catch (IOException | NodeStartException | RuntimeException e) {
          LOG.error("the database in {} is left closed", directory, e);
          unreadable.put(directory.getFileName().toString(), String.valueOf(e.getMessage()));
        }
      }
    } catch (IOException e) {
      throw new NodeStartException(
          NodeStartException.Reason.FAILED,
          "node " + config.node() + " cannot start: " + e.getMessage(),
          e);
    }
    first.open();
  }

  private void rejoinIfReplaced() throws IOException, NodeStartException {
    if (first.members().list().version() > 0) {
      peersAtStart = new PeerStatuses(first.members(), config).ask();
    }
    FirstDatabaseFence.rejoin(first, peersAtStart.values());
  }

  /** Returns what the other members said before this node opened any database. */
  public Map<String, PeerStatus> peersAtStart() {
    return peersAtStart;
  }

  /** Accepts clients, and opens the additional databases. One that fails is tried again later. */
  public void start() {
    node.listener().startAccepting();
    monitors
        .push(
            new ClockSkewMonitor(
                config,
                first.members(),
                () -> first.latest().statuses(),
                node.clock,
                new ClockUsers(this)))
        .start();
    monitors.push(VolumeWatch.start(first.directory(), this::stopServing));
    inParallel("open", additional.values(), this::openOrRetry);
  }

  private void stopServing(String reason) {
    List<HostedDatabase> opened = all().stream().filter(each -> each.latest() != null).toList();
    inParallel("stop", opened, each -> each.fence(reason));
    displaced = true;
  }

  /** Whether no database is served any more, because the data directory is now another one. */
  public boolean isDisplaced() {
    return displaced;
  }

  private HostedDatabase host(NodeConfig own) throws NodeStartException {
    DataDirectory directory = DataDirectory.open(own);
    try {
      return new HostedDatabase(own, directory, Members.load(own, directory), node, this::announce);
    } catch (NodeStartException | RuntimeException e) {
      unlock(directory);
      throw e;
    }
  }

  private HostedDatabase register(Path directory) throws IOException, NodeStartException {
    NodeConfig own = NewCopy.configIn(config, directory);
    requireFree(own.database());
    HostedDatabase hosted = host(own);
    additional.put(hosted.name(), hosted);
    return hosted;
  }

  private void requireFree(String name) throws IOException {
    if (named(name).isPresent()) {
      throw new IOException("node " + config.node() + " has another database named " + name);
    }
  }

  private void openOrRetry(HostedDatabase hosted) {
    if (!hosted.tryOpen()) {
      DaemonThreads.create("lockstep-open-" + hosted.name(), () -> retry(hosted)).start();
    }
  }

  private void retry(HostedDatabase hosted) {
    long pauseMillis = RETRY_MILLIS_MIN;
    while (!Uninterruptibles.awaitUninterruptibly(stopped, pauseMillis, TimeUnit.MILLISECONDS)
        && !displaced
        && !hosted.tryOpen()) {
      pauseMillis = Math.min(RETRY_MILLIS_MAX, 2 * pauseMillis);
    }
  }

  public int clientPort() {
    return node.listener().port();
  }

  public HostedDatabase first() {
    return first;
  }

  /** Returns the first database, and then the others by name. */
  public List<HostedDatabase> all() {
    return Stream.concat(Stream.ofNullable(first), additional.values().stream()).toList();
  }

  /** Looks a database up. An empty name means the first. */
  public Optional<HostedDatabase> named(String name) {
    return Optional.ofNullable(
        name.isEmpty() || name.equals(config.database()) ? first : additional.get(name));
  }

  /** Looks an additional database up. */
  public Optional<HostedDatabase> withId(String id) {
    return additional.values().stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /** Says for each directory that does not even name its copy what is wrong, by the id. */
  public Map<String, String> unreadable() {
    return Map.copyOf(unreadable);
  }

  /** Lets each database reach the others. Call before {@link #start}. */
  public void belongTo(ClusterDatabases cluster) {
    node.first.belongTo(cluster);
  }

  public void route(Routing routing) {
    router.use(routing);
  }

  /** Calls the listener once for each database that has opened, and again whenever one opens. */
  public void onOpen(Consumer<Database> listener) {
    synchronized (openListeners) {
      openListeners.add(listener);
      announced.values().forEach(listener);
    }
  }

  private void announce(Database database) {
    synchronized (openListeners) {
      announced.put(database.served().name(), database);
      openListeners.forEach(listener -> listener.accept(database));
    }
  }

  /**
   * Founds a group of which this node is the only voter, unless the node has a copy with this id.
   *
   * @param content the initial file, which keeps its kind
   */
  public HostedDatabase found(String name, String id, NewCluster.Content content)
      throws IOException {
    NodeConfig founder = config.withFormatMax(node.first.format());
    return add(name, id, directory -> NewCopy.found(founder, directory, name, id, content));
  }

  /** Like {@link #found(String, String, NewCluster.Content)}, for a database without tables. */
  public HostedDatabase found(String name, String id, EmptyDatabase content) throws IOException {
    return found(name, id, file -> content.writeTo(file, node.first.format()));
  }

  /** Starts an empty copy that asks the others to add it, unless the node has one with this id. */
  public HostedDatabase join(String name, String id, List<NodeConfig.Member> others)
      throws IOException {
    return add(name, id, directory -> NewCopy.join(config, directory, name, id, others));
  }

  private HostedDatabase add(String name, String id, DatabaseDirectories.Filling filling)
      throws IOException {
    beginChange(name);
    try {
      Optional<HostedDatabase> present = withId(id);
      if (present.isPresent()) {
        return present.get();
      }
      requireFree(name);
      setAsideRemains(name, id);
      first.directory().allowDatabases();
      HostedDatabase hosted = register(directories.create(id, filling));
      openOrRetry(hosted);
      return hosted;
    } catch (SQLException | NodeStartException | StateException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      endChange(name);
    }
  }

  /** Makes way for a new copy. The history of the remains is unknown, so they are kept. */
  private void setAsideRemains(String name, String id) throws IOException {
    String reason = unreadable.get(id);
    if (reason != null) {
      node.aside.takeFolder(
          new SetAside.Copy(
              directories.of(id),
              new SetAside.Note(
                  name, "", SetAside.UNKNOWN_INDEX, reason, SetAside.Retention.KEEP)));
      unreadable.remove(id);
    }
  }

  /**
   * Disconnects the clients of an additional database, and deletes this node's copy, if any.
   *
   * @param dropped whether the database is dropped. Otherwise, condemned states that may hold the
   *     only copy of a write are kept.
   */
  public void delete(String id, boolean dropped) throws IOException {
    Optional<HostedDatabase> hosted = withId(id);
    remove(
        id,
        () -> {
          if (hosted.isPresent() && !dropped) {
            node.aside.takeStates(hosted.get().directory().condemnedOf(hosted.get().name()));
          }
          directories.delete(id);
        });
    hosted.ifPresent(each ->
        LOG.info("node {} has deleted its copy of database {}", config.node(), each.name()));
  }

  /**
   * Says that a copy which has left its group has applied entries that the group lacks; empty if
   * its state fits the leader's log. Blocks.
   *
   * @throws IOException if the group's leader does not answer
   */
  public Optional<String> lossIn(HostedDatabase copy) throws IOException {
    Path state = copy.directory().stateOf(copy.name());
    return StateQuarantine.appliedIndexIn(state) <= 0
        ? Optional.empty()
        : StateQuarantine.lossIn(
            state, Readmission.ask(copy.config(), copy.members(), node.first.nodes()).terms());
  }

  /** Disconnects the clients of an additional database, and sets this node's copy aside. */
  public void setAside(String id, String reason) throws IOException {
    HostedDatabase hosted = withId(id).orElseThrow();
    Path directory = hosted.config().dataDirectory();
    remove(
        id,
        () -> {
          if (Files.exists(directory)) {
            node.aside.takeCopy(
                directory, hosted.name(), hosted.members().history().name(), reason);
          }
        });
  }

  /** Takes the files of a closed copy away. */
  private interface Disposal {
    void run() throws IOException;
  }

  private void remove(String id, Disposal disposal) throws IOException {
    Optional<HostedDatabase> hosted = withId(id);
    String name = hosted.map(HostedDatabase::name).orElse(id);
    beginChange(name);
    try {
      hosted.ifPresent(each -> {
        each.stop(Database::kill);
        unlock(each.directory());
      });
      disposal.run();
      if (hosted.isPresent() && additional.remove(name, hosted.get())) {
        synchronized (openListeners) {
          announced.remove(name);
        }
      }
    } finally {
      endChange(name);
    }
  }

  private void beginChange(String name) throws IOException {
    lifetime.readLock().lock();
    boolean stops = stopped.getCount() == 0;
    if (stops || !changing.add(name)) {
      lifetime.readLock().unlock();
      throw new IOException(stops ? "the node stops" : name + " is being added or deleted");
    }
  }

  private void endChange(String name) {
    changing.remove(name);
    lifetime.readLock().unlock();
  }

  /** Transfers all leaderships, answers pending requests, and releases everything. Idempotent. */
  public void stop() {
    close(ClientListener::stopAccepting, Database::stop);
  }

  /** Simulates a crash: disconnects the clients, and transfers no leadership. Idempotent. */
  public void kill() {
    close(ClientListener::close, Database::kill);
  }

  private void close(Consumer<ClientListener> closePort, Consumer<Database> how) {
    lifetime.writeLock().lock();
    try {
      if (stopped.getCount() == 0) {
        return;
      }
      stopped.countDown();
      if (node.listener() != null) {
        LOG.info("node {} stops", config.node());
        closePort.accept(node.listener());
      }
      monitors.close();
      inParallel("stop", all(), each -> each.stop(how));
      node.close();
      all().forEach(each -> unlock(each.directory()));
    } finally {
      lifetime.writeLock().unlock();
    }
  }

  /** Starts and stops wait for other nodes, so each database gets a thread. */
  private static void inParallel(
      String job, Collection<HostedDatabase> databases, Consumer<HostedDatabase> task) {
    List<Thread> threads =
        databases.stream()
            .map(each ->
                DaemonThreads.create(
                    "lockstep-" + job + "-" + each.name(), () -> task.accept(each)))
            .toList();
    threads.forEach(Thread::start);
    threads.forEach(Uninterruptibles::joinUninterruptibly);
  }

  private static void unlock(DataDirectory directory) {
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("a data directory did not close", e);
    }
  }
}
