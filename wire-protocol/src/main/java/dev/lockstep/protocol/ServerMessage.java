package dev.lockstep.protocol;

import dev.lockstep.protocol.scram.ScramClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A message from a node. The responses that a driver needs stand here. The other messages are
 * grouped in {@link ServerPush}, {@link AdminResponse} and {@link StateResponse}.
 */
public sealed interface ServerMessage extends Message
    permits ServerMessage.Welcome,
        ServerMessage.Challenge,
        ServerMessage.Done,
        ServerMessage.Executed,
        ServerMessage.Stepped,
        ServerMessage.Rows,
        ServerMessage.Described,
        ServerMessage.Failure,
        ServerPush,
        AdminResponse,
        StateResponse {

  static ServerMessage decode(MessageType type, WireReader in) {
    ServerMessage message =
        switch (type) {
          case WELCOME -> Welcome.decode(in);
          case TOPOLOGY -> ServerPush.TopologyChanged.decode(in);
          case FEED_MOVED -> ServerPush.FeedMoved.decode(in);
          case DONE -> Done.decode(in);
          case EXECUTED -> Executed.decode(in);
          case STEPPED -> Stepped.decode(in);
          case ROWS -> Rows.decode(in);
          case DESCRIBED -> Described.decode(in);
          case FAILURE -> Failure.decode(in);
          case STATUS_REPORT -> AdminResponse.StatusReport.decode(in);
          case STATE_PART -> StateResponse.StatePart.decode(in);
          case CONTENT -> StateResponse.Content.decode(in);
          case MEMBERS -> AdminResponse.Members.decode(in);
          case CONNECTIONS -> AdminResponse.Connections.decode(in);
          case CHALLENGE -> Challenge.decode(in);
          case HELLO,
              OPEN_SESSION,
              CLOSE_SESSION,
              EXECUTE,
              FETCH,
              CLOSE_CURSOR,
              COMMIT,
              ROLLBACK,
              DESCRIBE,
              CANCEL,
              PING,
              GET_STATUS,
              RESUME,
              OUTCOME,
              READ_STATE,
              FIX_STATE,
              READ_CONTENT,
              RENEW_SESSION,
              END_CONNECTION,
              DIAGNOSE,
              GET_CONNECTIONS,
              GET_HISTORY,
              UPLOAD,
              RESTORE,
              GET_MEMBERS,
              CHANGE_MEMBER,
              CONFIGURE,
              RESET_CLOCK,
              LOGIN ->
              throw new ProtocolException(type + " sent by a node");
        };
    in.expectEnd();
    return message;
  }

  /**
   * The response to {@code Hello}, or to the last {@code Login}.
   *
   * @param version the negotiated protocol version
   * @param clusterId the cluster's id; a driver must not continue if it knew a different cluster at
   *     this address
   * @param connection this connection's number on the node, for {@code Cancel}
   * @param cancelKey the secret that {@code Cancel} must present
   * @param proof the server signature for {@link ScramClient}; empty without a login
   * @param standardMode whether the database is in the standard SQL mode
   * @param history the database's history; null if the node names none
   * @param settings the values of the database's settings {@link #DEFAULT_ISOLATION} and {@link
   *     #TIMESTAMPS}; empty in version 6
   */
  record Welcome(
      int version,
      String nodeId,
      String clusterId,
      String productVersion,
      String sqliteVersion,
      long connection,
      long cancelKey,
      Topology topology,
      String proof,
      boolean standardMode,
      History history,
      Map<String, String> settings)
      implements ServerMessage {
    /** The setting with the {@link Isolation#sqlName} of the level that sessions begin with. */
    public static final String DEFAULT_ISOLATION = "default_transaction_isolation";

    /** The setting that says what timestamp columns hold: {@code local} times, or {@code utc}. */
    public static final String TIMESTAMPS = "timestamps";

    private static final int SETTINGS_VERSION = 7;

    public Welcome {
      settings = version >= SETTINGS_VERSION ? Map.copyOf(settings) : Map.of();
    }

    /** Creates a response that names no settings. */
    public Welcome(
        int version,
        String nodeId,
        String clusterId,
        String productVersion,
        String sqliteVersion,
        long connection,
        long cancelKey,
        Topology topology,
        String proof,
        boolean standardMode,
        History history) {
      this(
          version,
          nodeId,
          clusterId,
          productVersion,
          sqliteVersion,
          connection,
          cancelKey,
          topology,
          proof,
          standardMode,
          history,
          Map.of());
    }

    /** Creates a response that names no history. */
    public Welcome(
        int version,
        String nodeId,
        String clusterId,
        String productVersion,
        String sqliteVersion,
        long connection,
        long cancelKey,
        Topology topology,
        String proof,
        boolean standardMode) {
      this(
          version,
          nodeId,
          clusterId,
          productVersion,
          sqliteVersion,
          connection,
          cancelKey,
          topology,
          proof,
          standardMode,
          null);
    }

    /** Creates the response for a client that does not have to log in. */
    public Welcome(
        int version,
        String nodeId,
        String clusterId,
        String productVersion,
        String sqliteVersion,
        long connection,
        long cancelKey,
        Topology topology) {
      this(
          version,
          nodeId,
          clusterId,
          productVersion,
          sqliteVersion,
          connection,
          cancelKey,
          topology,
          "",
          false);
    }

    /** Returns the secret for {@link ClientMessage.Hello#BESIDE}. */
    public String connectionKey() {
      return connection + ":" + cancelKey;
    }

    @Override
    public MessageType type() {
      return MessageType.WELCOME;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarInt(version);
      out.writeString(nodeId);
      out.writeString(clusterId);
      out.writeString(productVersion);
      out.writeString(sqliteVersion);
      out.writeLong(connection);
      out.writeLong(cancelKey);
      topology.encode(out);
      out.writeString(proof);
      if (version >= SETTINGS_VERSION) {
        Properties.encode(out, new TreeMap<>(settings));
      }
      if (version >= SETTINGS_VERSION || standardMode || history != null) {
        out.writeBoolean(standardMode);
      }
      if (history != null) {
        history.encode(out);
      }
    }

    static Welcome decode(WireReader in) {
      int version = in.readNonNegativeInt(Frame.VERSION_MAX, "protocol version");
      String nodeId = in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id");
      String clusterId = in.readString(Limits.NAME_BYTES_MAX, "bytes of a cluster id");
      String productVersion = in.readString(Limits.NAME_BYTES_MAX, "bytes of a version");
      String sqliteVersion = in.readString(Limits.NAME_BYTES_MAX, "bytes of a version");
      long connection = in.readLong();
      long cancelKey = in.readLong();
      Topology topology = Topology.decode(in);
      String proof = in.readString(Limits.NAME_BYTES_MAX, "bytes of a proof");
      Map<String, String> settings = version >= SETTINGS_VERSION ? Properties.decode(in) : Map.of();
      boolean standardMode =
          version >= SETTINGS_VERSION ? in.readBoolean() : decodeStandardMode(in);
      History history = in.remaining() > 0 ? History.decode(in) : null;
      return new Welcome(
          version,
          nodeId,
          clusterId,
          productVersion,
          sqliteVersion,
          connection,
          cancelKey,
          topology,
          proof,
          standardMode,
          history,
          settings);
    }

    /**
     * Reads the flag that says whether the database is in the standard SQL mode. Version 6 omits it
     * if it is false and no history follows.
     */
    private static boolean decodeStandardMode(WireReader in) {
      if (in.remaining() == 0) {
        return false;
      }
      boolean standardMode = in.readBoolean();
      if (!standardMode && in.remaining() == 0) {
        throw new ProtocolException("the flag of the standard mode must be true or absent");
      }
      return standardMode;
    }
  }

  /**
   * Asks the client for a {@code Login} message. The first challenge names the mechanism, and the
   * second carries the SCRAM challenge.
   */
  record Challenge(String text) implements ServerMessage {
    @Override
    public MessageType type() {
      return MessageType.CHALLENGE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(text);
    }

    static Challenge decode(WireReader in) {
      return new Challenge(in.readString(Limits.NAME_BYTES_MAX, "bytes of a challenge"));
    }
  }

  /**
   * Acknowledges a request that has no result.
   *
   * @param appliedIndex the node's applied log index at that time
   */
  record Done(long appliedIndex) implements ServerMessage {
    @Override
    public MessageType type() {
      return MessageType.DONE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(appliedIndex);
    }

    static Done decode(WireReader in) {
      return new Done(in.readNonNegativeLong("log index"));
    }
  }

  /**
   * The results of an {@code Execute} request.
   *
   * @param appliedIndex the log index of the write, or the last index that the read has seen
   * @param wrote whether the request was a write. In autocommit mode it has then used up its
   *     sequence number.
   * @param results one result per statement, including each statement of a multi-statement text
   * @param warning what the application should know about its statements, or the empty text
   */
  record Executed(long appliedIndex, boolean wrote, List<StatementResult> results, String warning)
      implements ServerMessage {
    public Executed {
      results = List.copyOf(results);
    }

    public Executed(long appliedIndex, boolean wrote, List<StatementResult> results) {
      this(appliedIndex, wrote, results, "");
    }

    @Override
    public MessageType type() {
      return MessageType.EXECUTED;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(appliedIndex);
      out.writeBoolean(wrote);
      encodeResults(out, results);
      if (!warning.isEmpty()) {
        out.writeString(warning);
      }
    }

    static Executed decode(WireReader in) {
      return new Executed(
          in.readNonNegativeLong("log index"),
          in.readBoolean(),
          decodeResults(in),
          decodeWarning(in));
    }

    /**
     * Reads the warning, which is the message's optional last field. Returns an empty string if the
     * field is absent.
     */
    private static String decodeWarning(WireReader in) {
      if (in.remaining() == 0) {
        return "";
      }
      String warning = in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of a warning");
      if (warning.isEmpty()) {
        throw new ProtocolException("a warning must not be empty");
      }
      return warning;
    }

    /**
     * Writes a list of statement results without the message's other fields. The server also uses
     * this format to store the result of each session's last write.
     */
    public static void encodeResults(WireWriter out, List<StatementResult> results) {
      out.writeVarInt(results.size());
      results.forEach(result -> result.encode(out));
    }

    public static List<StatementResult> decodeResults(WireReader in) {
      int count = in.readCount(Limits.STATEMENTS_MAX, "results");
      List<StatementResult> results = new ArrayList<>(Math.min(count, 64));
      for (int i = 0; i < count; i++) {
        results.add(StatementResult.decode(in));
      }
      return results;
    }
  }

  /**
   * The response to a step (one request within a transaction), whether its statements succeeded or
   * failed.
   *
   * @param executed the results, or null if the statements failed
   * @param failure the error, of kind STATEMENT, or null if the statements succeeded
   * @param commitCertain whether the transaction could not fail to commit now. It has only read,
   *     from one snapshot that is fresh enough and not after the log index in {@code executed}. The
   *     client then need not wait for the answer to its {@code Commit} or {@code Rollback}
   * @param early whether the request was an early read at READ COMMITTED. It is then no step, and
   *     only the receipt's clock and seed count
   */
  record Stepped(
      Receipt receipt, Executed executed, Failure failure, boolean commitCertain, boolean early)
      implements ServerMessage {

    private static final int FAILED = 1;
    private static final int HAS_NUMBERS = 2;
    private static final int HAS_LOCKED_ROWS = 4;
    private static final int COMMIT_CERTAIN = 8;
    private static final int EARLY = 16;

    public Stepped {
      if ((executed == null) == (failure == null)) {
        throw new IllegalArgumentException("a step either fails or does not");
      }
      if (commitCertain && failure != null) {
        throw new ProtocolException("a failed step cannot make a commit certain");
      }
      if (early && failure != null) {
        throw new ProtocolException("a failed early read has no receipt");
      }
    }

    public Stepped(Receipt receipt, Executed executed, Failure failure, boolean commitCertain) {
      this(receipt, executed, failure, commitCertain, false);
    }

    public Stepped(Receipt receipt, Executed executed, Failure failure) {
      this(receipt, executed, failure, false);
    }

    /** Returns a copy of a successful step with other results. */
    public Stepped withExecuted(Executed other) {
      return new Stepped(receipt, other, null, commitCertain, early);
    }

    @Override
    public MessageType type() {
      return MessageType.STEPPED;
    }

    @Override
    public void encode(WireWriter out) {
      boolean numbered = !receipt.numbers().isEmpty();
      boolean locked = !receipt.lockedRows().isEmpty();
      receipt.encode(out);
      out.writeByte(
          (failure == null ? 0 : FAILED)
              | (numbered ? HAS_NUMBERS : 0)
              | (locked ? HAS_LOCKED_ROWS : 0)
              | (commitCertain ? COMMIT_CERTAIN : 0)
              | (early ? EARLY : 0));
      if (numbered) {
        NumberRange.encodeAll(out, receipt.numbers());
      }
      if (locked) {
        LockedRows.encodeAll(out, receipt.lockedRows());
      }
      if (failure != null) {
        failure.encode(out);
      } else {
        executed.encode(out);
      }
    }

    static Stepped decode(WireReader in) {
      Receipt receipt = Receipt.decode(in);
      int flags = in.readByte();
      if ((flags & ~(FAILED | HAS_NUMBERS | HAS_LOCKED_ROWS | COMMIT_CERTAIN | EARLY)) != 0) {
        throw new ProtocolException("unknown flags of a step: " + flags);
      }
      if ((flags & HAS_NUMBERS) != 0) {
        receipt = receipt.withNumbers(NumberRange.decodeAll(in));
      }
      if ((flags & HAS_LOCKED_ROWS) != 0) {
        receipt = receipt.withLockedRows(LockedRows.decodeAll(in));
      }
      boolean certain = (flags & COMMIT_CERTAIN) != 0;
      boolean early = (flags & EARLY) != 0;
      return (flags & FAILED) != 0
          ? new Stepped(receipt, null, Failure.decode(in), certain, early)
          : new Stepped(receipt, Executed.decode(in), null, certain, early);
    }
  }

  /**
   * The next batch of a result's rows, in response to {@code Fetch}.
   *
   * @param last whether this is the final batch, in which case the node has closed the cursor
   */
  record Rows(RowBatch batch, boolean last) implements ServerMessage {
    @Override
    public MessageType type() {
      return MessageType.ROWS;
    }

    @Override
    public void encode(WireWriter out) {
      batch.encode(out);
      out.writeBoolean(last);
    }

    static Rows decode(WireReader in) {
      return new Rows(RowBatch.decode(in), in.readBoolean());
    }
  }

  /**
   * The description of a statement, in response to {@code Describe}.
   *
   * @param writes whether the SQL text is a write, which goes through the log
   * @param parameters the statement's parameters, ordered by number
   * @param columns the result columns; empty if the statement returns no rows
   */
  record Described(boolean writes, List<ValueInfo> parameters, List<DescribedColumn> columns)
      implements ServerMessage {
    public Described {
      parameters = List.copyOf(parameters);
      columns = List.copyOf(columns);
    }

    @Override
    public MessageType type() {
      return MessageType.DESCRIBED;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeBoolean(writes);
      out.writeVarInt(parameters.size());
      parameters.forEach(parameter -> parameter.encode(out));
      out.writeVarInt(columns.size());
      columns.forEach(column -> column.encode(out));
    }

    static Described decode(WireReader in) {
      boolean writes = in.readBoolean();
      int parameterCount = in.readCount(Limits.PARAMETERS_MAX, "parameters");
      List<ValueInfo> parameters = new ArrayList<>(Math.min(parameterCount, 64));
      for (int i = 0; i < parameterCount; i++) {
        parameters.add(ValueInfo.decode(in));
      }
      int columnCount = in.readCount(Limits.COLUMNS_MAX, "columns");
      List<DescribedColumn> columns = new ArrayList<>(Math.min(columnCount, 64));
      for (int i = 0; i < columnCount; i++) {
        columns.add(DescribedColumn.decode(in));
      }
      return new Described(writes, parameters, columns);
    }
  }

  /**
   * Reports that a request was not carried out, or that a statement failed.
   *
   * @param kind how the client should react
   * @param sqlState five digits or capital letters: a code from SQL:2016 part 2, clause 24, or one
   *     of Lockstep's own
   * @param vendorCode SQLite's primary result code, or 0 if the error is not SQLite's
   * @param message tells the user what happened and what to do; truncated to {@link
   *     Limits#ERROR_MESSAGE_BYTES_MAX}
   * @param statement the zero-based index of the failing statement of an {@code Execute}
   * @param row the zero-based index of the failing parameter row
   * @param topology the current leader and members, as far as the node knows
   */
  record Failure(
      FailureKind kind,
      String sqlState,
      int vendorCode,
      String message,
      int statement,
      int row,
      Topology topology)
      implements ServerMessage {

    public Failure {
      if (!isSqlState(sqlState)) {
        throw new IllegalArgumentException("SQLSTATE of five characters expected: " + sqlState);
      }
      message = Texts.cut(message, Limits.ERROR_MESSAGE_BYTES_MAX);
    }

    public Failure(FailureKind kind, String sqlState, String message) {
      this(kind, sqlState, 0, message, 0, 0, Topology.UNKNOWN);
    }

    @Override
    public MessageType type() {
      return MessageType.FAILURE;
    }

    @Override
    public void encode(WireWriter out) {
      kind.encode(out);
      out.writeString(sqlState);
      out.writeVarInt(vendorCode);
      out.writeString(message);
      out.writeVarInt(statement);
      out.writeVarInt(row);
      topology.encode(out);
    }

    static Failure decode(WireReader in) {
      FailureKind kind = FailureKind.decode(in);
      String sqlState = in.readString(5, "bytes of an SQLSTATE");
      if (!isSqlState(sqlState)) {
        throw new ProtocolException("not an SQLSTATE: " + sqlState);
      }
      return new Failure(
          kind,
          sqlState,
          in.readNonNegativeInt(Integer.MAX_VALUE, "vendor code"),
          in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of an error message"),
          in.readNonNegativeInt(Limits.STATEMENTS_MAX, "statement number"),
          in.readNonNegativeInt(Limits.BATCH_ROWS_MAX, "row number"),
          Topology.decode(in));
    }

    private static boolean isSqlState(String text) {
      return text.length() == 5
          && text.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z'));
    }
  }
}
