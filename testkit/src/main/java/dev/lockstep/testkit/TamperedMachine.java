package dev.lockstep.testkit;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.ForwardingStateMachine;
import dev.lockstep.server.log.StateMachine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A state machine wrapper that alters commands before applying them, to make a node diverge. */
final class TamperedMachine extends ForwardingStateMachine {
  private final Supplier<UnaryOperator<Command>> tampering;

  /**
   * Wraps a state machine.
   *
   * @param tampering supplies the current function for altering commands, which may return null to
   *     skip a command (on followers only)
   */
  TamperedMachine(StateMachine machine, Supplier<UnaryOperator<Command>> tampering) {
    super(machine);
    this.tampering = tampering;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void apply(Iterator<CommittedEntry> batch) {
    List<CommittedEntry> entries = new ArrayList<>();
    while (batch.hasNext()) {
      CommittedEntry entry = batch.next();
      Command command = Command.decode(entry.command());
      Command changed = tampering.get().apply(command);
      if (changed == command) {
        entries.add(entry);
      } else if (changed != null) {
        entries.add(
            new CommittedEntry(entry.index(), entry.term(), changed.encode(), entry.proposal()));
      }
    }
    if (!entries.isEmpty()) {
      super.apply(entries.iterator());
    }
  }
}
