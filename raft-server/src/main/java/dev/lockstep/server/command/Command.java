package dev.lockstep.server.command;

import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * An entry of a database's log. Its encoding begins with the format version, a type byte and the
 * database name. The name lets a replica detect an entry meant for another database.
 */
public sealed interface Command
    permits OpenSession,
        RenewSession,
        CloseSession,
        ExecuteCommand,
        TransactionCommand,
        Checkpoint,
        FixContent,
        SetMembers,
        RaiseFormat,
        SetClock,
        TrimFeed,
        RestartFeeds,
        VoidedWrite,
        RecordHistory,
        UploadPart,
        RestoreUpload,
        BuildIndex,
        FoundDatabase,
        NoteLockHolders {

  /**
   * The newest log format that this code can read. The cluster switches to a format once all
   * members can read it ({@link RaiseFormat}); until then, no entry may use that format.
   */
  int FORMAT_VERSION = FirstFormat.NEWEST;

  /**
   * The maximum size of an encoded command. It is large enough for any request that fits in a frame
   * of the client protocol.
   */
  int BYTES_MAX = Limits.FRAME_BYTES_MAX + (1 << 20);

  String database();

  /**
   * The leader's clock when it made the command, in milliseconds since 1970; 0 if the command does
   * not depend on time.
   */
  long clockMillis();

  /** Returns the replica's clock after this command. Only {@link SetClock} can move it back. */
  default long clockAfter(long beforeMillis) {
    return Math.max(beforeMillis, clockMillis());
  }

  /**
   * Returns a hash of the database's triggers and views, taken when the leader checked how
   * expensive this command is; 0 if there is no hash. Replicas do not run the command if the
   * triggers or views have changed since then, because they could run SQL whose cost was never
   * checked. From {@link FirstFormat#WHOLE_TRIGGER_DIGEST} on, a commit has a hash of all
   * definitions instead, so that DDL which overtakes the commit returns it to the leader, and does
   * not fail it.
   */
  default int triggerDigest() {
    return 0;
  }

  /** Returns the named locks without which the command's session must not write. */
  default HeldLocks locks() {
    return HeldLocks.NONE;
  }

  CommandType type();

  /** Returns the mark that this command's statements need, or null. The leader adds the voters. */
  default Mark mark() {
    return null;
  }

  /**
   * Returns the log format version in which this command is encoded. The oldest sufficient format
   * is chosen, so that older nodes can read every command that uses no new feature.
   */
  default int entryFormat() {
    return 1;
  }

  /** Writes the fields after the common header. */
  void encodeBody(WireWriter out);

  /**
   * Encodes this command as a log entry.
   *
   * @throws ProtocolException if the entry would exceed {@link #BYTES_MAX}
   */
  default byte[] encode() {
    return encode(256);
  }

  /**
   * Encodes this command like {@link #encode()}, with a presized buffer.
   *
   * @param expectedBytes the initial buffer size; a buffer that has to grow needs several times as
   *     much memory
   */
  default byte[] encode(int expectedBytes) {
    WireWriter out = new WireWriter(expectedBytes, BYTES_MAX);
    Mark mark = mark();
    if (mark != null) {
      mark.encode(out);
    }
    out.writeByte(entryFormat());
    out.writeByte(type().code());
    out.writeString(database());
    encodeBody(out);
    return out.toByteArray();
  }

  /**
   * Reads a log entry.
   *
   * @throws ProtocolException if the bytes are malformed or use a newer format version
   */
  static Command decode(byte[] entry) {
    return decode(entry, FORMAT_VERSION);
  }

  /**
   * Decodes a log entry like {@link #decode(byte[])}, but rejects formats newer than {@code
   * formatMax}.
   */
  static Command decode(byte[] entry, int formatMax) {
    WireReader in = new WireReader(entry);
    if (Mark.isOn(entry) && formatMax >= FirstFormat.MARKS) {
      Mark.decode(in);
    }
    int version = in.readByte();
    if (version < 1 || version > formatMax) {
      throw new ProtocolException(
          "command of format version "
              + version
              + "; this node reads up to version "
              + formatMax
              + ": it needs a newer Lockstep");
    }
    CommandType type = CommandType.ofCode(in.readByte());
    String database = in.readString(Limits.NAME_BYTES_MAX, "bytes of a database name");
    Command command =
        switch (type) {
          case OPEN_SESSION -> OpenSession.decode(database, in);
          case RENEW_SESSION -> RenewSession.decode(database, in);
          case CLOSE_SESSION -> CloseSession.decode(database, in);
          case EXECUTE -> ExecuteCommand.decode(database, version, in);
          case TRANSACTION -> TransactionCommand.decode(database, version, in);
          case CHECKPOINT -> Checkpoint.decode(database, in);
          case FIX_CONTENT -> FixContent.decode(database, in);
          case SET_MEMBERS -> SetMembers.decode(database, in);
          case RAISE_FORMAT -> RaiseFormat.decode(database, in);
          case SET_CLOCK -> SetClock.decode(database, in);
          case TRIM_FEED -> TrimFeed.decode(database, in);
          case RESTART_FEEDS -> RestartFeeds.decode(database, in);
          case VOIDED_WRITE -> VoidedWrite.decode(database, in);
          case RECORD_HISTORY -> RecordHistory.decode(database, in);
          case UPLOAD_PART -> UploadPart.decode(database, in);
          case BUILD_INDEX -> BuildIndex.decode(database, in);
          case FOUND_DATABASE -> FoundDatabase.decode(database, version, in);
          case NOTE_LOCK_HOLDERS -> NoteLockHolders.decode(database, in);
          case RESTORE_UPLOAD -> RestoreUpload.decode(database, in);
        };
    in.expectEnd();
    return command;
  }

  /** Returns the format version in a log entry's first byte. */
  static int formatOf(byte[] entry) {
    return new WireReader(entry).readByte();
  }
}
