package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.FoundDatabase;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.RecordHistory;
import dev.lockstep.server.command.RestartFeeds;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.InitialContent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Proposes member list changes and format upgrades on the leader. Changes are serialized, and each
 * is computed from the committed list, so none is lost. Thread-safe; callers block.
 */
public final class MembershipProposer {
  private static final long TIMEOUT_MILLIS = 10_000;

  private final String database;
  private final ReplicatedLog log;
  private final Replica replica;

  /**
   * The outcome of the most recently proposed change. No new change may start until this future
   * completes.
   */
  private CompletableFuture<LogFailure> last = CompletableFuture.completedFuture(null);

  public MembershipProposer(String database, ReplicatedLog log, Replica replica) {
    this.database = database;
    this.log = log;
    this.replica = replica;
  }

  /** Computes a new member list from the committed one. */
  interface Change {
    /**
     * Computes the new member list from the committed list.
     *
     * @return the new members, or null to leave the list unchanged
     * @throws MemberChangeException if the change is invalid
     */
    List<ClusterMember> of(MemberList agreed) throws MemberChangeException;
  }

  /**
   * Changes the member list, and waits until the change is committed and applied on this node.
   *
   * @param clusterId the cluster id to store with the new list
   * @throws MemberChangeException if this node is not the leader, or the change fails
   */
  synchronized void write(String clusterId, Change change) throws MemberChangeException {
    long term = termToWrite();
    List<ClusterMember> members = change.of(replica.members());
    if (members != null) {
      if (mustRestartFeeds(clusterId)) {
        // Restart the change feeds before storing the new cluster id. If the node crashes in
        // between, it simply restarts the feeds again.
        write(term, new RestartFeeds(database, System.currentTimeMillis()));
      }
      write(term, new SetMembers(database, clusterId, members));
    }
  }

  /**
   * Whether the database has change feeds that must be restarted because the cluster was recovered
   * after losing a majority of its nodes. Such a recovery assigns a new cluster id, so {@code
   * clusterId} then differs from the id stored in the database.
   */
  boolean mustRestartFeeds(String clusterId) {
    String formerId = replica.members().clusterId();
    return replica.hasFeeds() && !formerId.isEmpty() && !formerId.equals(clusterId);
  }

  /**
   * Founds the database. Has no effect if the log has an earlier command.
   *
   * @throws MemberChangeException if this node is not the leader, or the change fails
   */
  synchronized void found(int format, InitialContent content) throws MemberChangeException {
    write(termToWrite(), new FoundDatabase(database, format, RandomKey.draw(), content));
  }

  /**
   * Upgrades the cluster to a log format version that, according to the caller's poll, all members
   * support. Does nothing if the member list has changed since that poll; the caller will poll
   * again soon.
   *
   * @param listVersion the version of the member list that was polled
   * @throws MemberChangeException if this node is not the leader, or the change fails
   */
  synchronized void raise(int format, long listVersion) throws MemberChangeException {
    long term = termToWrite();
    if (replica.members().version() == listVersion) {
      write(term, new RaiseFormat(database, format, RandomKey.draw()));
    }
  }

  /**
   * Records the history in the log, unless the state has one already.
   *
   * @throws MemberChangeException if this node is not the leader, or the change fails
   */
  synchronized void record(History history, boolean isNewCluster) throws MemberChangeException {
    long term = termToWrite();
    if (replica.members().history().isEmpty()) {
      write(term, new RecordHistory(database, history, isNewCluster));
    }
  }

  /**
   * Returns the cluster's current format version, which stays constant while a {@link Change} is
   * computed.
   */
  int format() {
    return replica.format();
  }

  private long termToWrite() throws MemberChangeException {
    LogStatus status = log.status();
    if (!status.leads()) {
      throw new MemberChangeException(new LogFailure(Kind.NOT_LEADER, "this node does not lead"));
    }
    if (!last.isDone()) {
      throw new MemberChangeException(
          new LogFailure(Kind.BUSY, "another change of the members is not agreed on yet"));
    }
    return status.term();
  }

  private void write(long term, Command command) throws MemberChangeException {
    CompletableFuture<LogFailure> end = new CompletableFuture<>();
    last = end;
    log.propose(term, new Entry(command, end));
    LogFailure failure = await(end);
    if (failure != null) {
      throw new MemberChangeException(failure);
    }
  }

  private static LogFailure await(CompletableFuture<LogFailure> end) {
    try {
      return end.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new LogFailure(Kind.UNKNOWN, "the node stops");
    } catch (ExecutionException | TimeoutException e) {
      return new LogFailure(
          Kind.UNKNOWN,
          "no majority of the members has confirmed the change yet; it may still take effect");
    }
  }

  /** A proposed command that completes a future. */
  private static final class Entry implements CommandProposal {
    private final byte[] command;
    private final CompletableFuture<LogFailure> end;

    Entry(Command command, CompletableFuture<LogFailure> end) {
      this.command = command.encode();
      this.end = end;
    }

    @Override
    public byte[] command() {
      return command;
    }

    @Override
    public void applied(long index, CommandResult result) {
      end.complete(null);
    }

    @Override
    public void failed(LogFailure failure) {
      end.complete(failure);
    }
  }
}
