package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A prefix of a log entry, which says that no member may commit the entry to SQLite before a
 * majority has the same result.
 *
 * @param plain whether the statements are plain, and only the members' versions of SQLite differ
 * @param voters the ids of the members whose results count; empty if nobody needs to confirm. The
 *     entry names them so that all members count alike while the membership changes
 */
public record Mark(boolean plain, List<String> voters) {
  /** The first format with marks. */
  public static final int FORMAT = 4;

  /** Stands for an entry without a mark. */
  public static final Mark NONE = new Mark(true, List.of());

  /** The mark that a command gives itself. The leader adds the voters. */
  static final Mark NOT_PLAIN = new Mark(false, List.of());

  /** Takes the place of a {@link CommandType}'s code. */
  private static final int CODE = 0x7F;

  public Mark {
    voters = List.copyOf(voters);
  }

  public static Mark of(byte[] entry) {
    return isOn(entry) ? decode(new WireReader(entry)) : NONE;
  }

  public boolean needsConfirmation() {
    return !voters.isEmpty();
  }

  /** Returns a copy of the entry that has this mark in place of any other. */
  public byte[] putOn(byte[] entry) {
    WireReader command = new WireReader(entry);
    if (isOn(entry)) {
      decode(command);
    }
    WireWriter mark = new WireWriter();
    encode(mark);
    byte[] marked = Arrays.copyOf(mark.buffer(), mark.size() + command.remaining());
    System.arraycopy(entry, command.position(), marked, mark.size(), command.remaining());
    return marked;
  }

  static boolean isOn(byte[] entry) {
    return entry.length > 1 && entry[0] == FORMAT && entry[1] == CODE;
  }

  void encode(WireWriter out) {
    out.writeByte(FORMAT);
    out.writeByte(CODE);
    out.writeBoolean(plain);
    out.writeVarInt(voters.size());
    voters.forEach(out::writeString);
  }

  static Mark decode(WireReader in) {
    in.skip(2);
    boolean plain = in.readBoolean();
    List<String> voters = new ArrayList<>();
    for (int left = in.readCount(Limits.MEMBERS_MAX, "voters"); left > 0; left--) {
      voters.add(in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id"));
    }
    return new Mark(plain, voters);
  }
}
