package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.pipeline.OpenParameters;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pools the read connections to the replica's file, and caches compiled queries. An instance is
 * valid for only one schema. Thread-safe.
 *
 * <p>An idle connection keeps its snapshot open until the next commit to the file, because taking a
 * snapshot costs more than a lookup by key.
 */
final class ReplicaReaders {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaReaders.class);

  private static final int READERS_MAX = 64;
  private static final int PLANS_MAX = 1_000;

  /**
   * How long a connection may stay borrowed before a commit closes it. The limit is needed because
   * the WAL keeps growing while an old snapshot is open.
   */
  private static final long LOAN_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  private static final AtomicLong LAST_SCHEMA_ID = new AtomicLong();

  private record Text(String sql, ClientOptions options) {}

  private final long schemaId = LAST_SCHEMA_ID.incrementAndGet();
  private final Path file;
  private final Set<String> tables;

  /** The names of the tables without their schemas. */
  private final Set<String> localNames;

  private final boolean standardMode;
  private final Map<Text, Optional<LocalQuery>> plans = new ConcurrentHashMap<>();
  private final Map<String, OpenParameters> openParameters = new ConcurrentHashMap<>();

  // The connections that are not borrowed. Guarded by {@code this}.
  private final Deque<ReplicaReader> idle = new ArrayDeque<>();
  private final Map<ReplicaReader, Long> borrowedAtNanos = new HashMap<>();
  private boolean closed;

  /**
   * The version of the replica's data: the position in the change feed up to which changes have
   * been committed to the file. It is 0 before the first commit, and {@link ReplicaReader#CHANGING}
   * during a commit.
   */
  private volatile long version;

  private volatile long contentIndex;
  private volatile SQLException fault;

  /** The file's objects. Null until a query needs them. */
  private volatile Schema schema;

  ReplicaReaders(Path file, Set<String> tables, boolean standardMode, long contentIndex) {
    this.file = file;
    this.tables = Set.copyOf(tables);
    this.localNames = tables.stream().map(QualifiedName::localPart).collect(Collectors.toSet());
    this.standardMode = standardMode;
    this.contentIndex = contentIndex;
  }

  long schemaId() {
    return schemaId;
  }

  Set<String> tables() {
    return tables;
  }

  boolean isStandardMode() {
    return standardMode;
  }

  /**
   * Returns an upper bound on how recent the replica's data is, as a Raft log index. No query on
   * the replica has seen a change made by a later log entry.
   */
  long contentIndex() {
    return contentIndex;
  }

  Schema schema() throws RemoteReadException {
    if (schema == null) {
      try {
        ReplicaReader reader = borrow();
        try {
          schema = reader.schema();
        } finally {
          giveBack(reader);
        }
      } catch (SQLException e) {
        throw failed(e);
      }
    }
    return schema;
  }

  /** Returns the query for its bound types. If they do not suit it, a node must answer. */
  LocalQuery plan(String sql, List<String> types, Object[] values, ClientOptions options)
      throws RemoteReadException {
    if (types.isEmpty() || sql.length() > TableUse.CHARACTERS_MAX) {
      return plan(sql, options);
    } else if (openParameters.size() >= PLANS_MAX) {
      openParameters.clear();
    }
    OpenParameters open = openParameters.computeIfAbsent(sql, OpenParameters::of);
    LocalQuery query = plan(open.typed(sql, types, List.<Object[]>of(values)), options);
    if (query.convertsText(open) || query.comparesStringWithDate(types)) {
      throw new RemoteReadException(RemoteReason.UNSUPPORTED);
    }
    return query;
  }

  private LocalQuery plan(String sql, ClientOptions options) throws RemoteReadException {
    Text text = new Text(sql, options);
    Optional<LocalQuery> plan =
        sql.length() > TableUse.CHARACTERS_MAX ? Optional.empty() : plans.get(text);
    if (plan == null) {
      plan = LocalQuery.isCandidate(sql, localNames) ? compile(sql, options) : Optional.empty();
      if (plans.size() >= PLANS_MAX) {
        plans.clear();
      }
      plans.put(text, plan);
    }
    return plan.orElseThrow(() -> new RemoteReadException(RemoteReason.UNSUPPORTED));
  }

  private Optional<LocalQuery> compile(String sql, ClientOptions options)
      throws RemoteReadException {
    try {
      ReplicaReader reader = borrow();
      try {
        return reader.compile(sql, options);
      } finally {
        giveBack(reader);
      }
    } catch (SQLException e) {
      throw failed(e);
    } catch (RuntimeException e) {
      LOG.warn("the replica cannot analyse a query, so a node answers it", e);
      return Optional.empty();
    }
  }

  /**
   * Borrows a read connection that sees the latest commit to the replica's file. Return the
   * connection with {@link #giveBack}.
   */
  ReplicaReader borrow() throws SQLException, RemoteReadException {
    ReplicaReader reader = take();
    try {
      reader.pin(version);
      return reader;
    } catch (SQLException | RuntimeException | Error e) {
      giveBack(reader);
      throw e;
    }
  }

  private synchronized ReplicaReader take() throws SQLException, RemoteReadException {
    if (closed || fault != null) {
      throw new RemoteReadException(RemoteReason.NOT_READY);
    }
    if (borrowedAtNanos.size() >= READERS_MAX) {
      throw new RemoteReadException(RemoteReason.LIMIT);
    }
    ReplicaReader reader = idle.isEmpty() ? ReplicaReader.open(file) : idle.pop();
    borrowedAtNanos.put(reader, System.nanoTime());
    return reader;
  }

  synchronized void giveBack(ReplicaReader reader) {
    if (borrowedAtNanos.remove(reader) != null) {
      idle.push(reader);
      try {
        reader.unpinUnless(version);
      } catch (SQLException e) {
        fault = e;
      }
    }
  }

  /**
   * Returns the exception that redirects a failed query to a node. If the cause is a fault such as
   * file corruption, rather than an error in the query, also marks the file as damaged.
   */
  RemoteReadException failed(SQLException failure) {
    LOG.debug("a query failed on the replica", failure);
    if (SqlErrors.classify(failure).kind() == SqlFailure.Kind.FAULT
        && !SqlErrors.isNoMemory(failure)) {
      fault = failure;
    }
    return new RemoteReadException(RemoteReason.ERROR);
  }

  /**
   * Throws if a query has found the replica's file damaged. Called by the thread that polls the
   * feed.
   */
  void checkNoFault() throws DamagedCopyException {
    if (fault != null) {
      throw new DamagedCopyException("a read failed: " + fault.getMessage());
    }
  }

  /**
   * Prepares for a commit of the changes up to a log index: releases the snapshots of idle
   * connections, and closes connections that have been borrowed for too long.
   */
  synchronized void beforeCommit(long logIndex) throws SQLException {
    version = ReplicaReader.CHANGING;
    contentIndex = logIndex;
    for (ReplicaReader reader : idle) {
      reader.unpinUnless(version);
    }
    for (ReplicaReader reader : List.copyOf(borrowedAtNanos.keySet())) {
      if (System.nanoTime() - borrowedAtNanos.get(reader) > LOAN_NANOS_MAX) {
        borrowedAtNanos.remove(reader);
        reader.close();
      }
    }
  }

  void afterCommit(long position) {
    version = position;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Closes all readers, including borrowed ones, so that the file can be deleted. */
  synchronized void close() {
    closed = true;
    idle.forEach(ReplicaReader::close);
    idle.clear();
    borrowedAtNanos.keySet().forEach(ReplicaReader::close);
    borrowedAtNanos.clear();
  }
}
