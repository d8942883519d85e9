package dev.lockstep.server.execute;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the rows that one write has changed, until the write has ended and its AFTER triggers run.
 * SQLite reports a row after its cascade, but PostgreSQL fires parents first. So each depth of the
 * cascade has a queue of its own. The events are encoded, which makes them several times smaller.
 */
final class EventQueue implements RowEvents.Listener, AutoCloseable {

  /** A changed row or a statement, as the arguments of the routines that it fires. */
  record Event(Op.Reaction reaction, Object[] arguments) {}

  private final List<Op.Reaction> reactions;
  private final ProgramMemory memory;
  private final StatementEvents statements;
  private final TreeMap<Integer, WireWriter> byDepth = new TreeMap<>();

  /** How many deletions of each table that refers to itself wait for their cascade. */
  private final Map<String, Integer> deletions = new HashMap<>(0);

  private long bytes;
  private boolean hasOverflowed;
  private WireReader current;

  EventQueue(List<Op.Reaction> reactions, ProgramMemory memory) {
    this.reactions = reactions;
    this.memory = memory;
    this.statements = new StatementEvents(reactions);
  }

  @Override
  public void cascading(String table, String operation) {
    statements.cascading(table, operation);
  }

  @Override
  public void deleting(String table) {
    deletions.merge(table, 1, Integer::sum);
  }

  @Override
  public boolean changed(String table, String operation, List<Object> values) {
    int recursion = deletions.values().stream().mapToInt(open -> Math.max(0, open - 1)).sum();
    if (operation.equals("DELETE")) {
      deletions.computeIfPresent(table, (name, open) -> open - 1);
    }
    for (int i = 0; i < reactions.size(); i++) {
      Op.Reaction reaction = reactions.get(i);
      if (reaction.moment() == Op.Moment.AFTER_ROW
          && reaction.table().equals(table)
          && reaction.operation().equals(operation)) {
        if (!hasOverflowed) {
          take(statements.changed(table, operation, values));
        }
        if (!reaction.routines().isEmpty() && !hasOverflowed) {
          add(reaction.level() + recursion, i, values);
        }
        return true;
      }
    }
    return false;
  }

  private void add(int depth, int reaction, List<Object> values) {
    WireWriter out =
        byDepth.computeIfAbsent(depth, key -> new WireWriter(256, ProgramMemory.BYTES_MAX));
    int before = out.size();
    try {
      out.writeVarLong(reaction);
      out.writeVarLong(values.size());
      values.forEach(value -> Values.write(out, value));
      take(out.size() - before);
    } catch (ProtocolException tooLarge) {
      hasOverflowed = true;
    }
  }

  private void take(long more) {
    try {
      bytes += more;
      memory.take(more);
    } catch (StatementRefused tooLarge) {
      // This runs inside SQLite, which would turn an exception into an error that handlers catch.
      hasOverflowed = true;
    }
  }

  /** Returns the next event that precedes the write, or null. */
  Event nextBeforeWrite() {
    return statementBefore(-1);
  }

  private Event statementBefore(int depth) {
    StatementEvents.Pending due = statements.nextBefore(depth);
    return due == null ? null : new Event(due.reaction, due.arguments());
  }

  /** Returns the next event that follows the write, or null after the last. */
  Event next() throws StatementRefused {
    if (hasOverflowed) {
      throw new StatementRefused(
          StatementRefused.TOO_LARGE,
          "too many changed rows wait for their AFTER triggers: change fewer rows at once");
    }
    if (current == null || current.remaining() == 0) {
      Event statement = statementBefore(byDepth.isEmpty() ? Integer.MAX_VALUE : byDepth.firstKey());
      if (statement != null || byDepth.isEmpty()) {
        return statement;
      }
      WireWriter events = byDepth.pollFirstEntry().getValue();
      current = new WireReader(events.buffer(), 0, events.size());
    }
    Op.Reaction reaction = reactions.get((int) current.readVarLong());
    Object[] arguments = new Object[(int) current.readVarLong()];
    Arrays.setAll(arguments, i -> Values.read(current));
    return new Event(reaction, arguments);
  }

  @Override
  public void close() {
    memory.release(bytes);
  }
}
