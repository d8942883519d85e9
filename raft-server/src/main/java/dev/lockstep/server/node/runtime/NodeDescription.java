package dev.lockstep.server.node.runtime;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.client.OwnStatus;
import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.history.HistoryReport;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStatus;
import dev.lockstep.server.node.ProductVersion;
import dev.lockstep.server.node.admin.Diagnosis;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.placement.MoveProgress;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.sql.lower.analytical.QueryTranslation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Collects the status and diagnostics of an open node. Thread-safe. */
final class NodeDescription implements OwnStatus {
  private final NodeConfig config;
  private final Members members;
  private final ReplicatedLog log;
  private final Replica replica;
  private final String sqliteVersion;
  private final Measurements measurements;
  private final ClusterHistory history;
  private final MoveProgress moves = new MoveProgress();
  private final long startedNanos = System.nanoTime();
  private final List<Consumer<Map<String, String>>> parts = new CopyOnWriteArrayList<>();

  NodeDescription(
      NodeConfig config,
      Members members,
      ReplicatedLog log,
      Replica replica,
      String sqliteVersion,
      Measurements measurements,
      ClusterHistory history) {
    this.config = config;
    this.members = members;
    this.log = log;
    this.replica = replica;
    this.sqliteVersion = sqliteVersion;
    this.measurements = measurements;
    this.history = history;
  }

  /** Registers a component that contributes status values. */
  void add(Consumer<Map<String, String>> part) {
    parts.add(part);
  }

  NodeStatus status() {
    LogStatus logStatus = log.status();
    AppliedState applied = replica.applied();
    return new NodeStatus(
        config.node(),
        logStatus.role(),
        logStatus.term(),
        logStatus.leader(),
        applied.index(),
        applied.digest().toString(),
        replica.fault().orElse(""),
        values());
  }

  @Override
  public Map<String, String> values() {
    LogStatus logStatus = log.status();
    AppliedState applied = replica.applied();
    Map<String, String> values = new LinkedHashMap<>();
    values.put("cluster", config.cluster());
    values.put("cluster.id", members.identity().clusterId());
    values.put("cluster.history", members.history().text());
    values.put("format", String.valueOf(config.formatMax()));
    values.put("format.agreed", String.valueOf(replica.format()));
    values.put("start", members.start());
    values.put("incarnation", members.identity().incarnation());
    values.put("node", config.node());
    values.put("database", config.database());
    values.put("role", logStatus.role().name());
    values.put("term", String.valueOf(logStatus.term()));
    values.put("leader", logStatus.leader());
    values.put("applied.index", String.valueOf(applied.index()));
    values.put("applied.term", String.valueOf(applied.term()));
    values.put("applied.digest", applied.digest().toString());
    values.put("fault", replica.fault().orElse(""));
    values.put("disk.full", replica.diskFull().orElseGet(replica.storage().room()::shortage));
    values.put(
        "clock.aheadMillis",
        String.valueOf(replica.lastClockMillis() - System.currentTimeMillis()));
    replica.describe(values);
    log.describe(values);
    history.describe(values);
    values.put("file", replica.currentFile().toString());
    values.put("version.lockstep", ProductVersion.get());
    values.put("version.sqlite", sqliteVersion);
    values.put("calcite", QueryTranslation.hasQueries() ? "present" : "absent");
    values.put(
        "uptime.seconds",
        String.valueOf(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedNanos)));
    values.put("limit.connections", String.valueOf(config.limits().connectionsMax()));
    parts.forEach(part -> part.accept(values));
    moves.describe(values, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    values.put("disk.totalBytes", String.valueOf(config.dataDirectory().toFile().getTotalSpace()));
    NodeTls tls = config.security().tls();
    if (tls != null) {
      values.put("certificate.expiresMillis", String.valueOf(tls.expires().toEpochMilli()));
    }
    values.put("clock.millis", String.valueOf(System.currentTimeMillis()));
    values.put("threads", String.valueOf(Thread.activeCount()));
    values.put(
        "memory.usedBytes",
        String.valueOf(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()));
    return values;
  }

  @Override
  public HistoryReport history(long afterMillis) {
    return history.report(afterMillis, System.currentTimeMillis());
  }

  @Override
  public Map<String, String> diagnosis() {
    return Diagnosis.of(config, members.others(), values(), replica, measurements);
  }
}
