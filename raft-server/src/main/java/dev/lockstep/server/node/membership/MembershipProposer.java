package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.sql.function.RandomKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Has the cluster agree on another list of its members, or on a newer format for all of them. The
 * leader alone writes it, one change after the other, each made of what was agreed on before: so
 * none is lost. Safe for use by several threads, which wait for each other.
 */
public final class MembershipProposer {
  private static final long PATIENCE_MILLIS = 10_000;

  private final String database;
  private final ReplicatedLog log;
  private final Replica replica;

  /** The last change; another one could undo it while it is not known what becomes of it. */
  private CompletableFuture<LogFailure> last = CompletableFuture.completedFuture(null);

  public MembershipProposer(String database, ReplicatedLog log, Replica replica) {
    this.database = database;
    this.log = log;
    this.replica = replica;
  }

  /** Makes the new list of the one that is agreed on. */
  interface Change {
    /**
     * @return null to leave it as it is
     * @throws MemberChangeException if the change makes no sense
     */
    List<ClusterMember> of(MemberList agreed) throws MemberChangeException;
  }

  /**
   * Changes the list; it is stored on a majority, and applied here, when this returns.
   *
   * @param clusterId id of the cluster from now on
   * @throws MemberChangeException if this node does not lead, or the change fails
   */
  synchronized void write(String clusterId, Change change) throws MemberChangeException {
    long term = termToWrite();
    List<ClusterMember> members = change.of(replica.members());
    if (members != null) {
      write(term, new SetMembers(database, clusterId, members));
    }
  }

  /**
   * Raises the format; all members have it when this returns, or will. Nothing is done if the list
   * has changed since they were asked whether they read it: the next look is soon.
   *
   * @param listVersion of the list whose members read the format
   * @throws MemberChangeException if this node does not lead, or the change fails
   */
  synchronized void raise(int format, long listVersion) throws MemberChangeException {
    long term = termToWrite();
    if (replica.members().version() == listVersion) {
      write(term, new RaiseFormat(database, format, RandomKey.draw()));
    }
  }

  /** The format that is agreed on; within a {@link Change} it does not change. */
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
      return end.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new LogFailure(Kind.UNKNOWN, "the node stops");
    } catch (ExecutionException | TimeoutException e) {
      return new LogFailure(
          Kind.UNKNOWN,
          "no majority of the members has confirmed the change yet; it may still take effect");
    }
  }

  /** What is to be agreed on, on its way through the log. */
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
