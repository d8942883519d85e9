package dev.lockstep.server.execute;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.trigger.DeferredEvents;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.sql.SQLException;
import java.util.Arrays;

/**
 * Executes the instructions on deferred trigger events.
 *
 * @param rowEvents null if the program only reads
 */
record DeferredTriggers(RowEvents rowEvents, ScriptContext script, AfterTriggers.Invoker invoker) {
  void execute(Op.OnDeferred any, CallFrame frame)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    if (rowEvents == null) {
      throw CallFrame.malformed();
    }
    script.mayHaveDeferred = true;
    DeferredEvents events = rowEvents.deferred();
    if (any instanceof Op.Defer op && events.isDeferred(op.trigger(), op.byDefault())) {
      events.add(op.trigger(), op.form(), encode(frame.values(op.values())));
      frame.next = frame.routine.code().size();
    } else if (any instanceof Op.SetDeferred op) {
      events.set(op.trigger(), op.isDeferred());
    } else if (any instanceof Op.FireDeferred op && events.hasTable()) {
      fire(op, events);
    }
  }

  private void fire(Op.FireDeferred op, DeferredEvents events)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    long skipped = 0;
    for (DeferredEvents.Event event = events.after(skipped);
        event != null;
        event = events.after(skipped)) {
      script.fuel().use(1L + (event.values.length >> 10));
      Op.Receiver receiver = receiverOf(event, op);
      if (receiver != null) {
        events.remove(event);
        invoker.invoke(receiver.routine(), decode(event.values));
      } else if (op.isFinal()) {
        throw new StatementRefused(
            SqlState.OBJECT_IN_USE.code(),
            "a deferred trigger or its table was altered while it had pending trigger events; fire"
                + " them first with SET CONSTRAINTS");
      } else {
        skipped = event.position;
      }
    }
    if (op.isFinal()) {
      events.forgetSettings();
    }
  }

  private static Op.Receiver receiverOf(DeferredEvents.Event event, Op.FireDeferred op) {
    return op.receivers().stream()
        .filter(each -> each.trigger().equals(event.trigger) && each.form().equals(event.form))
        .findFirst()
        .orElse(null);
  }

  private byte[] encode(Object[] values) throws StatementRefused {
    script.fuel().useBytes(RowEncoder.bytesOf(values));
    WireWriter out = new WireWriter(64, ProgramMemory.ROWS_BYTES_MAX);
    try {
      out.writeVarLong(values.length);
      Values.writeRow(out, values);
    } catch (ProtocolException tooLarge) {
      throw ProgramMemory.exceeded();
    }
    return Arrays.copyOf(out.buffer(), out.size());
  }

  private static Object[] decode(byte[] bytes) {
    WireReader in = new WireReader(bytes, 0, bytes.length);
    return Values.readRow(in, (int) in.readVarLong());
  }
}
