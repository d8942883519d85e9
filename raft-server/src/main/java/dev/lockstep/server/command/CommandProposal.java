package dev.lockstep.server.command;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * A proposed {@link Command}. Completes with exactly one call of {@link #applied} or {@link
 * #failed}.
 */
public interface CommandProposal extends Proposal {
  /**
   * The command's entry was committed and given to this member, which applies it next. Called on
   * the thread that applies; must not block.
   *
   * @param nanoTime the {@link System#nanoTime} of now
   */
  default void committed(long nanoTime) {}

  /**
   * The command was applied and is stored on this member. Called on the thread that applies; must
   * not block.
   *
   * @param index index of the command's entry
   */
  void applied(long index, CommandResult result);

  /**
   * Creates a proposal from two callbacks, which must not block.
   *
   * @param onApplied is given the result, and the index of the entry
   */
  static CommandProposal of(
      Command command, ObjLongConsumer<CommandResult> onApplied, Consumer<LogFailure> onFailed) {
    byte[] entry = command.encode();
    return new CommandProposal() {
      @Override
      public byte[] command() {
        return entry;
      }

      @Override
      public void applied(long index, CommandResult result) {
        onApplied.accept(result, index);
      }

      @Override
      public void failed(LogFailure failure) {
        onFailed.accept(failure);
      }
    };
  }
}
