package dev.lockstep.server.maintenance;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.log.LogFailure;
import java.util.concurrent.CompletableFuture;

/** A proposed command for which no client waits. */
final class BackgroundProposal implements CommandProposal {
  private final byte[] entry;
  private final CompletableFuture<Object> outcome = new CompletableFuture<>();
  private volatile long index;

  BackgroundProposal(Command command) {
    this.entry = command.encode();
  }

  /** Completes with the entry's {@link CommandResult} or a {@link LogFailure}. */
  CompletableFuture<Object> outcome() {
    return outcome;
  }

  /** Returns the entry's log index, or 0 if it has not been applied. */
  long index() {
    return index;
  }

  @Override
  public byte[] command() {
    return entry;
  }

  @Override
  public boolean isBackground() {
    return true;
  }

  @Override
  public void applied(long appliedIndex, CommandResult result) {
    index = appliedIndex;
    outcome.complete(result);
  }

  @Override
  public void failed(LogFailure failure) {
    outcome.complete(failure);
  }
}
