package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * One completed request of a transaction (a step), with a hash of its result. After a failover the
 * client sends all steps to another node, which replays them and compares the results. {@code
 * keys}, {@code fetchSize}, {@code maxRows}, {@code calls} and {@code settings} come from the
 * step's {@link ClientMessage.Execute}; {@code seen}, {@code numbers} and {@code lockedRows} come
 * from its {@link Receipt}.
 *
 * @param fetched how far the client has read each result that has a cursor
 */
public record ScriptStep(
    GeneratedKeys keys,
    int fetchSize,
    long maxRows,
    List<StatementCall> calls,
    Fingerprint seen,
    List<NumberRange> numbers,
    List<LockedRows> lockedRows,
    List<Fetched> fetched,
    SessionSettings settings) {

  private static final int WANTS_KEYS = 1;
  private static final int HAS_NUMBERS = 2;
  private static final int HAS_LOCKED_ROWS = 4;
  private static final int HAS_SETTINGS = 8;

  /**
   * How much of a result the client has received.
   *
   * @param result the zero-based index of the result within its step
   * @param rows the rows received, including the first batch
   * @param complete whether all rows were received. In a read-write transaction, also true if the
   *     client has closed the result
   */
  public record Fetched(int result, RowsSeen rows, boolean complete) {
    void encode(WireWriter out) {
      out.writeVarInt(result);
      rows.encode(out);
      out.writeBoolean(complete);
    }

    static Fetched decode(WireReader in) {
      return new Fetched(
          in.readNonNegativeInt(Limits.STATEMENTS_MAX, "number of a result"),
          RowsSeen.decode(in),
          in.readBoolean());
    }
  }

  public ScriptStep {
    calls = List.copyOf(calls);
    numbers = List.copyOf(numbers);
    lockedRows = List.copyOf(lockedRows);
    fetched = List.copyOf(fetched);
    if (calls.isEmpty()) {
      throw new IllegalArgumentException("a step without a statement");
    }
  }

  /** Creates a step without settings. */
  public ScriptStep(
      GeneratedKeys keys,
      int fetchSize,
      long maxRows,
      List<StatementCall> calls,
      Fingerprint seen,
      List<NumberRange> numbers,
      List<LockedRows> lockedRows,
      List<Fetched> fetched) {
    this(keys, fetchSize, maxRows, calls, seen, numbers, lockedRows, fetched, SessionSettings.NONE);
  }

  /** Creates a step without sequence values, locked rows or settings. */
  public ScriptStep(
      GeneratedKeys keys,
      int fetchSize,
      long maxRows,
      List<StatementCall> calls,
      Fingerprint seen,
      List<Fetched> fetched) {
    this(
        keys, fetchSize, maxRows, calls, seen, List.of(), List.of(), fetched, SessionSettings.NONE);
  }

  public void encode(WireWriter out) {
    out.shareSql();
    boolean hasSettings = !settings.isEmpty();
    out.writeByte(
        (keys.wanted() ? WANTS_KEYS : 0)
            | (numbers.isEmpty() ? 0 : HAS_NUMBERS)
            | (lockedRows.isEmpty() ? 0 : HAS_LOCKED_ROWS)
            | (hasSettings ? HAS_SETTINGS : 0));
    keys.encodeColumns(out);
    if (!numbers.isEmpty()) {
      NumberRange.encodeAll(out, numbers);
    }
    if (!lockedRows.isEmpty()) {
      LockedRows.encodeAll(out, lockedRows);
    }
    if (hasSettings) {
      settings.encode(out);
    }
    out.writeVarInt(fetchSize);
    out.writeVarLong(maxRows);
    seen.encode(out);
    out.writeVarInt(fetched.size());
    fetched.forEach(each -> each.encode(out));
    StatementCall.encodeAll(out, calls);
  }

  public static ScriptStep decode(WireReader in) {
    in.shareSql();
    int flags = in.readByte();
    if ((flags & ~(WANTS_KEYS | HAS_NUMBERS | HAS_LOCKED_ROWS | HAS_SETTINGS)) != 0) {
      throw new ProtocolException("unknown flags of a step: " + flags);
    }
    GeneratedKeys keys = GeneratedKeys.decodeColumns(in, (flags & WANTS_KEYS) != 0);
    List<NumberRange> numbers = (flags & HAS_NUMBERS) == 0 ? List.of() : NumberRange.decodeAll(in);
    List<LockedRows> lockedRows =
        (flags & HAS_LOCKED_ROWS) == 0 ? List.of() : LockedRows.decodeAll(in);
    SessionSettings settings =
        (flags & HAS_SETTINGS) == 0 ? SessionSettings.NONE : SessionSettings.decode(in);
    int fetchSize = in.readNonNegativeInt(Integer.MAX_VALUE, "fetch size");
    long maxRows = in.readNonNegativeLong("row limit");
    Fingerprint seen = Fingerprint.decode(in);
    int count = in.readCount(Limits.STATEMENTS_MAX, "results");
    List<Fetched> fetched = new ArrayList<>(Math.min(count, 16));
    for (int i = 0; i < count; i++) {
      fetched.add(Fetched.decode(in));
    }
    return new ScriptStep(
        keys,
        fetchSize,
        maxRows,
        StatementCall.decodeAll(in),
        seen,
        numbers,
        lockedRows,
        fetched,
        settings);
  }
}
