package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A read replica in a local SQLite file. Decides for each query whether it can run locally or must
 * go to a node, and counts both cases. Thread-safe.
 */
final class FileReplica implements LocalReplica {
  private static final List<FileReplica> OPEN = new CopyOnWriteArrayList<>();

  private final Path directory;
  private final String feed;
  private final Confirmations confirmations = new Confirmations();
  private final ServedCopy copy;
  private final FeedFollower follower;
  private final LongAdder localReads = new LongAdder();
  private final Map<RemoteReason, LongAdder> remoteReads = new EnumMap<>(RemoteReason.class);

  private FileReplica(Path directory, String feed, ReplicaProvider.Source source) {
    this.directory = directory;
    this.feed = feed;
    ReplicaDirectory files = new ReplicaDirectory(directory);
    this.copy = new ServedCopy(files);
    this.follower = new FeedFollower(files, feed, source, copy, confirmations, System::nanoTime);
    for (RemoteReason reason : RemoteReason.values()) {
      remoteReads.put(reason, new LongAdder());
    }
  }

  static FileReplica start(Path directory, String feed, ReplicaProvider.Source source) {
    FileReplica replica = new FileReplica(directory, feed, source);
    replica.follower.start();
    OPEN.add(replica);
    return replica;
  }

  static Stream<FileReplica> all() {
    return OPEN.stream();
  }

  @Override
  public Snapshot snapshot() {
    return new LazySnapshot();
  }

  @Override
  public long schemaId(String sql, Requirements requirements) {
    ReplicaReaders readers = copy.readers();
    try {
      admit(readers, sql, List.of(), new Object[0], requirements);
      return readers.isClosed() ? 0 : readers.schemaId();
    } catch (RemoteReadException e) {
      return 0;
    }
  }

  /**
   * Returns the compiled query for running on the replica.
   *
   * @throws RemoteReadException if the replica cannot run the query or is out of date
   */
  private LocalQuery admit(
      ReplicaReaders readers,
      String sql,
      List<String> types,
      Object[] values,
      Requirements requirements)
      throws RemoteReadException {
    if (readers == null || readers.isStandardMode() != requirements.standardMode()) {
      throw new RemoteReadException(RemoteReason.NOT_READY);
    }
    LocalQuery query =
        readers.plan(sql, types, values, LocalPath.optionsFor(requirements, readers.schema()));
    confirmations.require(requirements);
    return query;
  }

  @Override
  public void countRemote(RemoteReason reason) {
    remoteReads.get(reason).increment();
  }

  ReplicaStatus status() {
    Map<RemoteReason, Long> remote = new EnumMap<>(RemoteReason.class);
    remoteReads.forEach((reason, count) -> remote.put(reason, count.sum()));
    ReplicaReaders readers = copy.readers();
    return new ReplicaStatus(
        directory,
        feed,
        readers != null,
        copy.position(),
        confirmations.age(),
        readers == null
            ? Set.of()
            : readers.tables().stream()
                .map(QualifiedName::inMessage)
                .collect(Collectors.toUnmodifiableSet()),
        copy.copies(),
        localReads.sum(),
        Collections.unmodifiableMap(remote),
        Optional.ofNullable(follower.problem()));
  }

  @Override
  public void close() {
    follower.stop();
    OPEN.remove(this);
  }

  /** A snapshot that borrows a SQLite connection from the pool only when its first query runs. */
  private final class LazySnapshot implements Snapshot {
    private final ReplicaReaders readers = copy.readers();
    private ReplicaReader reader;
    private boolean closed;

    /** Whether a query has failed in SQLite, which can end the snapshot. */
    private boolean faulted;

    @Override
    public Result query(
        String sql,
        Object[] parameters,
        List<String> types,
        long rowsMax,
        Requirements requirements) {
      try {
        LocalQuery query = admit(readers, sql, types, parameters, requirements);
        List<Object[]> rows = read(query, parameters, rowsMax);
        localReads.increment();
        return new Result(query.columns(), rows, query.warning(), readers.contentIndex());
      } catch (RemoteReadException e) {
        countRemote(e.reason());
        return null;
      }
    }

    private synchronized List<Object[]> read(LocalQuery query, Object[] parameters, long rowsMax)
        throws RemoteReadException {
      if (closed) {
        throw new RemoteReadException(RemoteReason.NOT_READY);
      }
      try {
        if (reader == null) {
          reader = readers.borrow();
        }
        return reader.read(query, parameters, rowsMax);
      } catch (SQLException e) {
        faulted = true;
        throw readers.failed(e);
      }
    }

    @Override
    public synchronized long position() {
      return reader == null || faulted ? 0 : reader.position();
    }

    @Override
    public synchronized void close() {
      closed = true;
      if (reader != null) {
        readers.giveBack(reader);
        reader = null;
      }
    }
  }
}
