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
   * Called on the apply thread when the command's entry is committed and about to be applied on
   * this member. Must not block.
   *
   * @param nanoTime the current {@link System#nanoTime}
   */
  default void committed(long nanoTime) {}

  /**
   * Called on the apply thread when the command has been applied and stored on this member. Must
   * not block.
   *
   * @param index the log index of the command's entry
   */
  void applied(long index, CommandResult result);

  /**
   * Creates a proposal from two callbacks, which must not block.
   *
   * @param onApplied receives the result and the entry's log index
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
