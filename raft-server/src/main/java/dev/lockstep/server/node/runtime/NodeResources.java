package dev.lockstep.server.node.runtime;

import dev.lockstep.server.disk.DiskMonitor;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.TemporaryFiles;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.net.ClientListener;
import dev.lockstep.server.net.ClientRouter;
import dev.lockstep.server.net.ListenerOptions;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.SilentNodes;
import dev.lockstep.server.request.DatabaseClock;
import dev.lockstep.server.request.ProcessMemory;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.runtime.connection.CacheBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** What all databases of a node have in common. Thread-safe. */
final class NodeResources implements AutoCloseable {
  private static final long THREAD_IDLE_SECONDS = 30;

  final Function<Members, LogFactory> logs;
  final Measurements measurements;
  final NodeShares shares = new NodeShares(new CacheBudget(ProcessMemory.readerCacheBytes()));
  final FirstDatabaseView first = new FirstDatabaseView();
  final DatabaseClock clock = new DatabaseClock();
  final SilentNodes silent = new SilentNodes();
  final TransferThrottle snapshotRate;
  final TransferThrottle repairRate;
  final QueryMemoryGuard queries;
  final AsideDirectory aside;
  final DiskMonitor disks;
  private final ScheduledThreadPoolExecutor memoryTimer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-memory"));
  private final ListenerOptions options;
  private final ClientRouter router;
  private final Path dataDirectory;
  private ClientListener listener;
  private boolean offered;

  NodeResources(
      NodeConfig config,
      Function<Members, LogFactory> logs,
      Measurements measurements,
      ClientRouter router) {
    this.logs = logs;
    this.measurements = measurements;
    this.options = ComponentOptions.listener(config);
    this.router = router;
    this.dataDirectory = config.dataDirectory();
    this.disks = new DiskMonitor(config.dataDirectory());
    this.aside = new AsideDirectory(config.dataDirectory(), new FileOperations());
    this.snapshotRate = new TransferThrottle(config.snapshots().bytesPerSecond());
    this.repairRate = new TransferThrottle(config.snapshots().bytesPerSecond());
    this.queries =
        QueryMemoryGuard.ofThisProcess(memoryTimer, config.limits().work().temporaryBytesMax());
    memoryTimer.setKeepAliveTime(THREAD_IDLE_SECONDS, TimeUnit.SECONDS);
    memoryTimer.allowCoreThreadTimeOut(true);
  }

  /** Lets SQLite keep temporary files in the data directory, which this node must have locked. */
  synchronized void offerTemporaryDirectory() throws IOException {
    offered = true;
    TemporaryFiles.offer(dataDirectory);
  }

  /** Opens the client port, but accepts no connection yet. Does nothing if the port is open. */
  synchronized void bind() throws IOException {
    if (listener == null) {
      listener = ClientListener.open(options, router);
    }
  }

  /** Returns the client port; null before {@link #bind}. */
  synchronized ClientListener listener() {
    return listener;
  }

  @Override
  public synchronized void close() {
    if (listener != null) {
      listener.close();
    }
    memoryTimer.shutdownNow();
    if (offered) {
      offered = false;
      TemporaryFiles.withdraw(dataDirectory);
    }
    disks.close();
  }
}
