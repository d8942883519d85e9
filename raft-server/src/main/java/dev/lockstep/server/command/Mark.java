package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A prefix of a log entry, which says that no member may commit the entry to SQLite before a
 * majority has the same result.
 *
 * @param plainWrites whether only queries, the members' versions of SQLite, or the setting {@code
 *     confirm_all_writes} cause the mark
 * @param voters the ids of the members whose results count; empty if nobody needs to confirm. The
 *     entry names them so that all members count alike while the membership changes
 */
public record Mark(boolean plainWrites, List<String> voters) {

  /** Stands for an entry without a mark. */
  public static final Mark NONE = new Mark(true, List.of());

  /** Takes the place of a {@link CommandType}'s code. */
  private static final int CODE = 0x7F;

  public Mark {
    voters = List.copyOf(voters);
  }

  public static Mark of(byte[] entry) {
    return isOn(entry) ? decode(new WireReader(entry)) : NONE;
  }

  /** Returns the mark for a command with these statements, or null if all are plain. */
  static Mark forStatements(Iterable<StatementCommand> statements) {
    Mark mark = null;
    for (StatementCommand statement : statements) {
      if (!statement.plain() && (mark == null || mark.plainWrites)) {
        mark = new Mark(statement.kind() == StatementCommand.Kind.QUERY, List.of());
      }
    }
    return mark;
  }

  /** Whether two entries are equal but for their marks. */
  public static boolean haveSameCommand(byte[] one, byte[] other) {
    return Arrays.equals(one, lengthOn(one), one.length, other, lengthOn(other), other.length);
  }

  private static int lengthOn(byte[] entry) {
    if (!isOn(entry)) {
      return 0;
    }
    WireReader in = new WireReader(entry);
    decode(in);
    return in.position();
  }

  public boolean needsConfirmation() {
    return !voters.isEmpty();
  }

  /** Returns a copy of the entry that has this mark in place of any other. */
  public byte[] putOn(byte[] entry) {
    int start = lengthOn(entry);
    WireWriter mark = new WireWriter();
    encode(mark);
    byte[] marked = Arrays.copyOf(mark.buffer(), mark.size() + entry.length - start);
    System.arraycopy(entry, start, marked, mark.size(), entry.length - start);
    return marked;
  }

  public static boolean isOn(byte[] entry) {
    return entry.length > 1 && entry[0] == FirstFormat.MARKS && entry[1] == CODE;
  }

  void encode(WireWriter out) {
    out.writeByte(FirstFormat.MARKS);
    out.writeByte(CODE);
    out.writeBoolean(plainWrites);
    out.writeVarInt(voters.size());
    voters.forEach(out::writeString);
  }

  static Mark decode(WireReader in) {
    in.skip(2);
    boolean plainWrites = in.readBoolean();
    List<String> voters = new ArrayList<>();
    for (int left = in.readCount(Limits.MEMBERS_MAX, "voters"); left > 0; left--) {
      voters.add(in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id"));
    }
    return new Mark(plainWrites, voters);
  }
}
