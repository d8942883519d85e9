package dev.lockstep.server.command;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.sql.facts.rows.KeyDigests;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import java.util.ArrayList;
import java.util.List;

/**
 * A single SQL statement as replicas run it. It carries the leader's analysis, so that no replica
 * decides on its own.
 *
 * @param call the SQL string and its parameter rows
 * @param kind the category of the statement
 * @param rows the meaning of the returned rows
 * @param maxRows the maximum number of returned rows, or 0 for no limit
 * @param session the time zone and the settings that the statement sees
 * @param numbers the reserved values that {@code nextval()} returns during a transaction step; set
 *     only on the step's first statement
 * @param schemaDigest the {@linkplain SqlMode#schemaDigest digest of the schema} for which the
 *     statements were rewritten, or 0; set only on the first statement of a command or step.
 *     Without it, an INSERT with a drawn key has the {@linkplain KeyDigests digest of that key},
 *     and a translated write may have that of its table
 * @param plain false if the statement's entry needs a {@link Mark}; not encoded itself
 */
public record StatementCommand(
    StatementCall call,
    Kind kind,
    Rows rows,
    long maxRows,
    SessionContext session,
    List<NumberRange> numbers,
    int schemaDigest,
    boolean plain) {

  /** A flag in the statement's first byte: a time zone follows. */
  private static final int HAS_ZONE = 8;

  /** A flag in the statement's first byte: reserved sequence values follow. */
  private static final int HAS_NUMBERS = 4;

  private static final int HAS_SCHEMA_DIGEST = 0x80;

  /** Stands before the first byte, which has no flag left, and is followed by settings. */
  private static final int SETTINGS_PREFIX = 0x70;

  /** The categories of statements that replicas execute differently. */
  public enum Kind {
    /** A query, which has no update count. */
    QUERY(0),
    /**
     * An INSERT, REPLACE, UPDATE or DELETE. The update count is the number of changed rows that
     * SQLite reports.
     */
    CHANGE(1),
    /**
     * A CREATE, ALTER, DROP, ANALYZE or REINDEX statement, or a PRAGMA that writes. The update
     * count is always 0.
     */
    DEFINITION(2),
    /**
     * SAVEPOINT, RELEASE or ROLLBACK TO. Allowed only in a transaction, as the sole statement of a
     * request.
     */
    SAVEPOINT(3),
    /** VACUUM: cannot run inside a transaction; only as the single statement of a command. */
    VACUUM(4);

    private static final Kind[] VALUES = values();
    private final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  /** The meaning of the rows that a statement returns. */
  public enum Rows {
    /** The statement returns no rows. */
    NONE(0),
    /** The rows are the ordinary result of a SELECT, a RETURNING clause or a PRAGMA. */
    RESULT(1),
    /**
     * The rows are generated keys, which the application requested in addition to the update count.
     */
    GENERATED_KEYS(2),
    /**
     * The rows are a result that may be of any size. Only their count and hash are kept in memory.
     * Used only in transactions.
     */
    ANY_SIZE(3);

    private static final Rows[] VALUES = values();
    private final int code;

    Rows(int code) {
      this.code = code;
    }
  }

  /** A statement that returns no rows. */
  public StatementCommand(StatementCall call, Kind kind) {
    this(call, kind, Rows.NONE, 0);
  }

  /** Creates a statement in UTC, without settings. */
  public StatementCommand(StatementCall call, Kind kind, Rows rows, long maxRows) {
    this(call, kind, rows, maxRows, SessionContext.NONE);
  }

  /** Creates a statement without reserved sequence values. */
  public StatementCommand(
      StatementCall call, Kind kind, Rows rows, long maxRows, SessionContext session) {
    this(call, kind, rows, maxRows, session, List.of(), 0, true);
  }

  /**
   * Returns the statements with the given sequence values attached to the first statement.
   *
   * @param step the statements of one request in a transaction
   * @param numbers the reserved sequence values that {@code nextval()} will return during that
   *     request
   */
  public static List<StatementCommand> withNumbers(
      List<StatementCommand> step, List<NumberRange> numbers) {
    if (numbers.isEmpty()) {
      return step;
    }
    StatementCommand first = step.get(0);
    List<StatementCommand> numbered = new ArrayList<>(step);
    numbered.set(
        0,
        new StatementCommand(
            first.call,
            first.kind,
            first.rows,
            first.maxRows,
            first.session,
            List.copyOf(numbers),
            first.schemaDigest,
            first.plain));
    return numbered;
  }

  public StatementCommand withCall(StatementCall other) {
    return new StatementCommand(other, kind, rows, maxRows, session, numbers, schemaDigest, plain);
  }

  public StatementCommand withRows(Rows other) {
    return new StatementCommand(call, kind, other, maxRows, session, numbers, schemaDigest, plain);
  }

  public StatementCommand withSchemaDigest(int digest) {
    return new StatementCommand(call, kind, rows, maxRows, session, numbers, digest, plain);
  }

  public StatementCommand withPlain(boolean isPlain) {
    return isPlain == plain
        ? this
        : new StatementCommand(call, kind, rows, maxRows, session, numbers, schemaDigest, isPlain);
  }

  /**
   * Returns this write, to be refused unless a table still has this digest of its key or
   * definition. Returns it unchanged if it already has a digest, which then covers the key.
   */
  public StatementCommand withTableDigest(int digest) {
    return digest != 0 && schemaDigest == 0 ? withSchemaDigest(digest) : this;
  }

  /** Whether the leader has added this statement to a client's DDL. It has no result of its own. */
  public boolean updatesCatalog() {
    return kind == Kind.DEFINITION
        && (WrittenTexts.isUpdate(call.sql())
            || ObjectTable.isUpdate(call.sql())
            || Ownership.isUpdate(call.sql()));
  }

  /** Whether the text is a {@link RoutineProgram}, and no SQL. */
  public boolean isProgram() {
    return RoutineProgram.isProgram(call.sql());
  }

  /** Returns the oldest log format in which replicas can run this statement. */
  int format() {
    if (!session.settings().isEmpty() || (session.zone() != null && session.zone().isComplete())) {
      return FirstFormat.SESSION_SETTINGS;
    }
    if (isProgram()) {
      return FirstFormat.PROGRAMS;
    }
    if (Ownership.isUpdate(call.sql())) {
      return FirstFormat.OWNERS;
    }
    if (updatesCatalog()) {
      return ObjectTable.isUpdate(call.sql())
          ? FirstFormat.STORED_CATALOG
          : FirstFormat.WRITTEN_TEXTS;
    }
    if (schemaDigest != 0) {
      return FirstFormat.STANDARD_MODE;
    }
    if (rows == Rows.ANY_SIZE) {
      return FirstFormat.RESULTS_OF_ANY_SIZE;
    }
    if (session.zone() != null) {
      return FirstFormat.LOCAL_TIME;
    }
    if (!numbers.isEmpty()) {
      return FirstFormat.NEXTVAL;
    }
    boolean changes = kind == Kind.CHANGE || kind == Kind.DEFINITION;
    return changes && NextValueFunction.isCalledBy(call.sql()) ? FirstFormat.NEXTVAL : 1;
  }

  /** Returns the lowest log format version that supports all of these statements. */
  public static int format(List<StatementCommand> statements) {
    int format = 1;
    for (StatementCommand statement : statements) {
      format = Math.max(format, statement.format());
    }
    return format;
  }

  public void encode(WireWriter out) {
    if (!session.settings().isEmpty()) {
      out.writeByte(SETTINGS_PREFIX);
      session.settings().encode(out);
    }
    ZoneOffsets zone = session.zone();
    out.writeByte(
        kind.code << 4
            | rows.code
            | (zone == null ? 0 : HAS_ZONE)
            | (numbers.isEmpty() ? 0 : HAS_NUMBERS)
            | (schemaDigest == 0 ? 0 : HAS_SCHEMA_DIGEST));
    out.writeVarLong(maxRows);
    if (zone != null) {
      zone.encode(out);
    }
    if (!numbers.isEmpty()) {
      NumberRange.encodeAll(out, numbers);
    }
    call.encode(out);
    if (schemaDigest != 0) {
      out.writeInt(schemaDigest);
    }
  }

  public static StatementCommand decode(WireReader in) {
    int shape = in.readByte();
    SessionSettings settings = SessionSettings.NONE;
    if (shape == SETTINGS_PREFIX) {
      settings = SessionSettings.decodeOfEntry(in);
      shape = in.readByte();
    }
    int kind = (shape & ~HAS_SCHEMA_DIGEST) >>> 4;
    int rows = shape & 0xF & ~(HAS_ZONE | HAS_NUMBERS);
    if (kind >= Kind.VALUES.length || rows >= Rows.VALUES.length) {
      throw new ProtocolException("unknown shape of a statement: " + shape);
    }
    long maxRows = in.readVarLong();
    ZoneOffsets zone = (shape & HAS_ZONE) == 0 ? null : ZoneOffsets.decode(in);
    List<NumberRange> numbers = (shape & HAS_NUMBERS) == 0 ? List.of() : NumberRange.decodeAll(in);
    return new StatementCommand(
        StatementCall.decode(in),
        Kind.VALUES[kind],
        Rows.VALUES[rows],
        maxRows,
        zone == null && settings.isEmpty()
            ? SessionContext.NONE
            : new SessionContext(zone, settings),
        numbers,
        (shape & HAS_SCHEMA_DIGEST) == 0 ? 0 : in.readInt(),
        true);
  }
}
