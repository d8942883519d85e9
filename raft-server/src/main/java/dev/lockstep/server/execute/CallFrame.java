package dev.lockstep.server.execute;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The state of one call of a routine: its registers, open blocks and emitted rows. */
final class CallFrame {

  /** Rows that were read in advance. */
  static final class Cursor {
    private final RowBatch rows;
    private final WireReader in;
    private final int width;
    private final int bytes;
    private int left;

    Cursor(RowBatch rows, int width) {
      this.rows = rows;
      this.in = rows.reader();
      this.width = width;
      this.bytes = rows.byteCount();
      this.left = rows.rowCount();
    }

    /** Returns the next row, or null. */
    Object[] next() {
      if (left == 0) {
        return null;
      }
      left--;
      return Values.readRow(in, width);
    }

    /** Returns all rows as one text. */
    String packed() {
      PackedRows packed = new PackedRows();
      WireReader all = rows.reader();
      for (int i = 0; i < rows.rowCount(); i++) {
        packed.add(Values.readRow(all, width));
      }
      return packed.text();
    }
  }

  static final Object[] NO_VALUES = {};

  final RoutineProgram.Routine routine;

  /** Null for the first routine. */
  final CallFrame caller;

  final int depth;

  /** The open blocks with handlers, the innermost first. */
  final Deque<Op.Try> blocks = new ArrayDeque<>(0);

  /** The index of the next instruction. */
  int next;

  int line;
  Object[] returned = NO_VALUES;

  private final Object[] registers;
  private final ProgramMemory memory;
  private long bytes;

  private WireWriter emitted;
  private int emittedCount;
  private int emittedWidth;

  CallFrame(RoutineProgram.Routine routine, CallFrame caller, ProgramMemory memory) {
    this.routine = routine;
    this.caller = caller;
    this.depth = caller == null ? 0 : caller.depth + 1;
    this.registers = new Object[routine.registers()];
    this.memory = memory;
  }

  Object get(int register) {
    return register == Op.NONE ? null : registers[register];
  }

  /** Returns a register that must hold one of SQLite's values. */
  Object value(int register) throws StatementRefused {
    Object value = get(register);
    if (value instanceof Cursor || value instanceof RoutineError) {
      throw malformed();
    }
    return value;
  }

  /** Returns a register as the value of a statement's parameter. */
  Object argument(int register) throws StatementRefused {
    return get(register) instanceof Cursor cursor ? cursor.packed() : value(register);
  }

  Object[] values(List<Integer> from) throws StatementRefused {
    Object[] values = new Object[from.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = value(from.get(i));
    }
    return values;
  }

  /** Returns a register as a text for a message. */
  String text(int register, String ifNull) throws StatementRefused {
    Object value = value(register);
    // Java's versions print other types differently.
    return value instanceof String || value instanceof Long ? value.toString() : ifNull;
  }

  void set(int register, Object value) throws StatementRefused {
    if (register != Op.NONE) {
      hold(bytesOf(value) - bytesOf(registers[register]));
      registers[register] = value;
    }
  }

  /** Stores values, and NULL for those that are missing. */
  void setAll(List<Integer> into, Object[] values) throws StatementRefused {
    for (int i = 0; i < into.size(); i++) {
      set(into.get(i), i < values.length ? values[i] : null);
    }
  }

  private void hold(long more) throws StatementRefused {
    bytes += more;
    memory.take(more);
  }

  private static long bytesOf(Object value) {
    if (value instanceof String text) {
      return text.length();
    }
    if (value instanceof Cursor cursor) {
      return cursor.bytes;
    }
    return value instanceof byte[] blob ? blob.length : 0;
  }

  void emit(Object[] row) throws StatementRefused {
    if (emitted == null) {
      emitted = new WireWriter(64, ProgramMemory.ROWS_BYTES_MAX);
      emittedWidth = row.length;
    }
    if (row.length != emittedWidth) {
      throw malformed();
    }
    if (++emittedCount > Limits.ROWS_MAX) {
      throw ProgramMemory.exceeded();
    }
    int before = emitted.size();
    try {
      Values.writeRow(emitted, row);
    } catch (ProtocolException tooLarge) {
      throw ProgramMemory.exceeded();
    }
    hold((long) emitted.size() - before);
  }

  RowBatch emitted() {
    return emitted == null
        ? RowBatch.EMPTY
        : new RowBatch(emittedCount, emitted.buffer(), 0, emitted.size());
  }

  Cursor emittedAsCursor() {
    return new Cursor(emitted(), emittedWidth);
  }

  void release() {
    memory.release(bytes);
  }

  /** Names this routine and its callers, each with its current line. */
  String stack() {
    List<String> lines = new ArrayList<>();
    for (CallFrame frame = this; frame != null; frame = frame.caller) {
      if (!frame.routine.name().isEmpty()) {
        lines.add(frame.routine.name() + (frame.line == 0 ? "" : " line " + frame.line));
      }
    }
    return String.join("\n", lines);
  }

  /** A mistake of the translator must fail the call, and not stop the replicas. */
  static StatementRefused malformed() {
    return new StatementRefused(SqlState.INTERNAL_ERROR.code(), "the call's program is malformed");
  }
}
