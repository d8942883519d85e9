package dev.lockstep.protocol;

import dev.lockstep.protocol.scram.ScramClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * A request from a client. The node answers each request with one {@link ServerMessage} that has
 * the same request id.
 */
public sealed interface ClientMessage extends Message {

  static ClientMessage decode(MessageType type, WireReader in) {
    ClientMessage message =
        switch (type) {
          case HELLO -> Hello.decode(in);
          case OPEN_SESSION -> OpenSession.decode(in);
          case CLOSE_SESSION -> CloseSession.decode(in);
          case EXECUTE -> Execute.decode(in);
          case FETCH -> Fetch.decode(in);
          case CLOSE_CURSOR -> CloseCursor.decode(in);
          case COMMIT -> Commit.decode(in);
          case ROLLBACK -> Rollback.decode(in);
          case DESCRIBE -> Describe.decode(in);
          case CANCEL -> Cancel.decode(in);
          case PING -> new Ping();
          case GET_STATUS -> new GetStatus();
          case RESUME -> Resume.decode(in);
          case OUTCOME -> Outcome.decode(in);
          case READ_STATE -> ReadState.decode(in);
          case FIX_STATE -> new FixState();
          case READ_CONTENT -> ReadContent.decode(in);
          case RENEW_SESSION -> RenewSession.decode(in);
          case END_CONNECTION -> EndConnection.decode(in);
          case DIAGNOSE -> new Diagnose();
          case GET_CONNECTIONS -> GetConnections.decode(in);
          case GET_HISTORY -> GetHistory.decode(in);
          case UPLOAD -> Upload.decode(in);
          case RESTORE -> Restore.decode(in);
          case GET_MEMBERS -> new GetMembers();
          case CHANGE_MEMBER -> ChangeMember.decode(in);
          case CONFIGURE -> Configure.decode(in);
          case RESET_CLOCK -> new ResetClock();
          case LOGIN -> Login.decode(in);
          case WELCOME,
              TOPOLOGY,
              FEED_MOVED,
              DONE,
              EXECUTED,
              ROWS,
              DESCRIBED,
              FAILURE,
              STATUS_REPORT,
              STEPPED,
              STATE_PART,
              CONTENT,
              MEMBERS,
              CONNECTIONS,
              CHALLENGE ->
              throw new ProtocolException(type + " sent by a client");
        };
    in.expectEnd();
    return message;
  }

  /**
   * The first message of a connection. Begins with {@link #MAGIC}, so that a node detects other
   * protocols from the first bytes. Answered by {@link ServerMessage.Welcome}.
   *
   * @param versionMin the oldest protocol version that the client supports
   * @param versionMax the newest protocol version that the client supports
   * @param database the database for all later requests of the connection
   * @param properties information about the client, for status reports and logs
   */
  record Hello(
      int versionMin, int versionMax, String database, String user, Map<String, String> properties)
      implements ClientMessage {
    /** The ASCII bytes of "LKST". */
    public static final int MAGIC = 0x4C4B5354;

    /** The property in which a returning client repeats the cluster id of its first Welcome. */
    public static final String KNOWN_CLUSTER = "knownCluster";

    public Hello {
      properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    }

    @Override
    public MessageType type() {
      return MessageType.HELLO;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeInt(MAGIC);
      out.writeVarInt(versionMin);
      out.writeVarInt(versionMax);
      out.writeString(database);
      out.writeString(user);
      Properties.encode(out, properties);
    }

    static Hello decode(WireReader in) {
      int magic = in.readInt();
      if (magic != MAGIC) {
        throw new ProtocolException("not a Lockstep client: " + Integer.toHexString(magic));
      }
      return new Hello(
          in.readNonNegativeInt(Frame.VERSION_MAX, "protocol version"),
          in.readNonNegativeInt(Frame.VERSION_MAX, "protocol version"),
          in.readString(Limits.NAME_BYTES_MAX, "bytes of a database name"),
          in.readString(Limits.NAME_BYTES_MAX, "bytes of a user name"),
          Properties.decode(in));
    }
  }

  /**
   * A message of the SCRAM login (see {@link ScramClient}), sent in response to a {@link
   * ServerMessage.Challenge}. The node answers the last login message with {@link
   * ServerMessage.Welcome}.
   */
  record Login(String text) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.LOGIN;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(text);
    }

    static Login decode(WireReader in) {
      return new Login(in.readString(Limits.NAME_BYTES_MAX, "bytes of a login"));
    }
  }

  /**
   * Opens a session, which the cluster needs to detect retried writes. The session is replicated
   * through the Raft log. Idempotent. Answered by {@code Done}.
   */
  record OpenSession(SessionId session) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.OPEN_SESSION;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
    }

    static OpenSession decode(WireReader in) {
      SessionId session = SessionId.decode(in);
      if (session.isNone()) {
        throw new ProtocolException("a session without an id cannot be opened");
      }
      return new OpenSession(session);
    }
  }

  /**
   * Keeps a session's named locks (from the SQL function {@code lockstep_lock}) alive by restarting
   * their expiry timer. A late or duplicate request is harmless, because it never reopens a closed
   * session. Answered by {@code Done}, or a failure of kind SESSION_UNKNOWN.
   */
  record RenewSession(SessionId session) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.RENEW_SESSION;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
    }

    static RenewSession decode(WireReader in) {
      return new RenewSession(SessionId.decode(in));
    }
  }

  /** Deletes a session that the client will not use again. Answered by {@code Done}. */
  record CloseSession(SessionId session) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.CLOSE_SESSION;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
    }

    static CloseSession decode(WireReader in) {
      return new CloseSession(SessionId.decode(in));
    }
  }

  /**
   * Runs SQL statements. If any statement writes, all are replicated as one Raft log entry;
   * otherwise they run as reads. Answered by {@code Executed}, or by {@code Stepped} if the request
   * is a step (one request within a transaction).
   *
   * @param session the connection's session, or {@link SessionId#NONE} before the first write; a
   *     write without a session fails with SESSION_REQUIRED
   * @param sequence the session's next sequence number; a retry of a write repeats its number
   * @param transaction the client's number for the transaction, or 0 in autocommit mode
   * @param begin the options to begin the transaction with, if its number exceeds all earlier ones;
   *     null in autocommit mode, and if the transaction must already exist
   * @param readOnly whether the connection is read-only, so that writes are refused
   * @param expectation the kind of result that the application's call accepts
   * @param keys which generated keys to return
   * @param fetchSize the number of rows in the first batch of a result, or 0 for as many as fit
   * @param maxRows the maximum number of rows of a result, or 0 for no limit
   * @param timeoutMillis the statement timeout, or 0 for none
   * @param consistency how fresh a read must be
   * @param appliedIndexMin the log index that a read with SESSION consistency must have seen
   * @param seen the rows of a single query that the client already received from another node. The
   *     node returns the remaining rows, or 40001 if its first rows differ. In a read-write
   *     transaction, the fingerprint is taken from the step's receipt
   * @param fitsAnswer whether this step's rows must fit into one response, even if the transaction
   *     allows results of any size. Since protocol version 2
   * @param waitsForRows whether a write in autocommit mode waits for the rows that open
   *     transactions at READ COMMITTED have written. Since protocol version 5
   * @param settings the settings that the session has changed. Since protocol version 5
   */
  record Execute(
      SessionId session,
      long sequence,
      long transaction,
      TransactionParameters begin,
      boolean readOnly,
      Expectation expectation,
      GeneratedKeys keys,
      int fetchSize,
      long maxRows,
      int timeoutMillis,
      Consistency consistency,
      long appliedIndexMin,
      int maxStalenessMillis,
      RowsSeen seen,
      List<StatementCall> calls,
      boolean fitsAnswer,
      boolean waitsForRows,
      SessionSettings settings)
      implements ClientMessage {
    /**
     * The first protocol version with the flag {@code fitsAnswer}, which requires all result rows
     * to fit into one response.
     */
    public static final int FITS_ANSWER_VERSION = 2;

    private static final int BEGINS = 1;
    private static final int FITS_ANSWER = 2;

    // The flags of the byte that follows a step's own fields.
    private static final int READ_ONLY = 1;
    private static final int WAITS_FOR_ROWS = 2;
    private static final int HAS_SETTINGS = 4;

    public Execute {
      if (transaction == 0 && fitsAnswer) {
        throw new IllegalArgumentException("only a step can be limited to one answer");
      }
      calls = List.copyOf(calls);
      if (transaction == 0 && begin != null) {
        throw new IllegalArgumentException("a transaction without a number begins");
      }
      if (calls.isEmpty()) {
        throw new IllegalArgumentException("no statement to execute");
      }
    }

    /** Creates a request without settings. */
    public Execute(
        SessionId session,
        long sequence,
        long transaction,
        TransactionParameters begin,
        boolean readOnly,
        Expectation expectation,
        GeneratedKeys keys,
        int fetchSize,
        long maxRows,
        int timeoutMillis,
        Consistency consistency,
        long appliedIndexMin,
        int maxStalenessMillis,
        RowsSeen seen,
        List<StatementCall> calls,
        boolean fitsAnswer,
        boolean waitsForRows) {
      this(
          session,
          sequence,
          transaction,
          begin,
          readOnly,
          expectation,
          keys,
          fetchSize,
          maxRows,
          timeoutMillis,
          consistency,
          appliedIndexMin,
          maxStalenessMillis,
          seen,
          calls,
          fitsAnswer,
          waitsForRows,
          SessionSettings.NONE);
    }

    /** Creates a request without settings, {@code fitsAnswer} and {@code waitsForRows}. */
    public Execute(
        SessionId session,
        long sequence,
        long transaction,
        TransactionParameters begin,
        boolean readOnly,
        Expectation expectation,
        GeneratedKeys keys,
        int fetchSize,
        long maxRows,
        int timeoutMillis,
        Consistency consistency,
        long appliedIndexMin,
        int maxStalenessMillis,
        RowsSeen seen,
        List<StatementCall> calls) {
      this(
          session,
          sequence,
          transaction,
          begin,
          readOnly,
          expectation,
          keys,
          fetchSize,
          maxRows,
          timeoutMillis,
          consistency,
          appliedIndexMin,
          maxStalenessMillis,
          seen,
          calls,
          false,
          false,
          SessionSettings.NONE);
    }

    @Override
    public MessageType type() {
      return MessageType.EXECUTE;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(sequence);
      out.writeVarLong(transaction);
      if (transaction != 0) {
        out.writeByte((begin == null ? 0 : BEGINS) | (fitsAnswer ? FITS_ANSWER : 0));
        if (begin != null) {
          begin.encode(out);
        }
      }
      boolean waits = waitsForRows && out.version() >= Isolation.VERSION;
      boolean hasSettings = settings.areSentBy(out);
      out.writeByte(
          (readOnly ? READ_ONLY : 0)
              | (waits ? WAITS_FOR_ROWS : 0)
              | (hasSettings ? HAS_SETTINGS : 0));
      if (hasSettings) {
        settings.encode(out);
      }
      expectation.encode(out);
      keys.encode(out);
      out.writeVarInt(fetchSize);
      out.writeVarLong(maxRows);
      out.writeVarInt(timeoutMillis);
      consistency.encode(out);
      out.writeVarLong(appliedIndexMin);
      out.writeVarInt(maxStalenessMillis);
      seen.encode(out);
      StatementCall.encodeAll(out, calls);
    }

    static Execute decode(WireReader in) {
      SessionId session = SessionId.decode(in);
      long sequence = in.readNonNegativeLong("sequence");
      long transaction = in.readNonNegativeLong("transaction");
      int flags = transaction == 0 ? 0 : in.readByte();
      if ((flags & ~(BEGINS | FITS_ANSWER)) != 0) {
        throw new ProtocolException("unknown flags of a step: " + flags);
      }
      TransactionParameters begin = (flags & BEGINS) == 0 ? null : TransactionParameters.decode(in);
      int access = in.readByte();
      if ((access & ~(READ_ONLY | WAITS_FOR_ROWS | HAS_SETTINGS)) != 0) {
        throw new ProtocolException("unknown flags of a request: " + access);
      }
      boolean readOnly = (access & READ_ONLY) != 0;
      SessionSettings settings =
          (access & HAS_SETTINGS) == 0 ? SessionSettings.NONE : SessionSettings.decode(in);
      Expectation expectation = Expectation.decode(in);
      GeneratedKeys keys = GeneratedKeys.decode(in);
      int fetchSize = in.readNonNegativeInt(Integer.MAX_VALUE, "fetch size");
      long maxRows = in.readNonNegativeLong("row limit");
      int timeoutMillis = in.readNonNegativeInt(Integer.MAX_VALUE, "timeout");
      Consistency consistency = Consistency.decode(in);
      long appliedIndexMin = in.readNonNegativeLong("log index");
      int maxStalenessMillis = in.readNonNegativeInt(Integer.MAX_VALUE, "staleness");
      RowsSeen seen = RowsSeen.decode(in);
      List<StatementCall> calls = StatementCall.decodeAll(in);
      return new Execute(
          session,
          sequence,
          transaction,
          begin,
          readOnly,
          expectation,
          keys,
          fetchSize,
          maxRows,
          timeoutMillis,
          consistency,
          appliedIndexMin,
          maxStalenessMillis,
          seen,
          calls,
          (flags & FITS_ANSWER) != 0,
          (access & WAITS_FOR_ROWS) != 0,
          settings);
    }
  }

  /**
   * Changes settings for the later requests of this connection. An open transaction keeps the
   * settings that it began with. Since protocol version 2. Answered by {@code Done}.
   *
   * @param foreignKeys whether foreign keys are enforced; true on a new connection
   */
  record Configure(boolean foreignKeys) implements ClientMessage {
    /** The first protocol version that supports this message. */
    public static final int VERSION = 2;

    @Override
    public MessageType type() {
      return MessageType.CONFIGURE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeBoolean(foreignKeys);
    }

    static Configure decode(WireReader in) {
      return new Configure(in.readBoolean());
    }
  }

  /** Requests more rows of a result. Answered by {@code Rows}. */
  record Fetch(long cursor, int fetchSize) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.FETCH;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(cursor);
      out.writeVarInt(fetchSize);
    }

    static Fetch decode(WireReader in) {
      return new Fetch(
          in.readNonNegativeLong("cursor"), in.readNonNegativeInt(Integer.MAX_VALUE, "fetch size"));
    }
  }

  /** Closes a cursor early. Answered by {@code Done}, even if the cursor no longer exists. */
  record CloseCursor(long cursor) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.CLOSE_CURSOR;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(cursor);
    }

    static CloseCursor decode(WireReader in) {
      return new CloseCursor(in.readNonNegativeLong("cursor"));
    }
  }

  /**
   * Commits a transaction. Like any write, the commit carries a session and a sequence number, so
   * that a retry is not applied twice. Answered by {@code Done}.
   */
  record Commit(SessionId session, long sequence, long transaction) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.COMMIT;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(sequence);
      out.writeVarLong(transaction);
    }

    static Commit decode(WireReader in) {
      return new Commit(
          SessionId.decode(in),
          in.readNonNegativeLong("sequence"),
          in.readNonNegativeLong("transaction"));
    }
  }

  /**
   * Continues a transaction that began on another node or connection. The node replays the
   * transaction's earlier requests (its steps) and answers {@code Done} if they give the same
   * results as before, otherwise TRANSACTION_LOST.
   *
   * @param transaction the transaction's number on this connection, greater than all earlier ones
   * @param readOnly whether the transaction only reads a snapshot
   * @param clockMillis the transaction's clock, from the steps' receipts
   * @param seed the transaction's random seed, from the steps' receipts
   * @param timeoutMillis the timeout of the replay, or 0 for none
   * @param consistency how fresh the snapshot of a read-only transaction must be, together with
   *     {@code appliedIndexMin} and {@code maxStalenessMillis}
   * @param steps the steps to replay; may be empty for a read-write transaction since version 2
   */
  record Resume(
      SessionId session,
      long transaction,
      boolean readOnly,
      TransactionParameters options,
      long clockMillis,
      long seed,
      int timeoutMillis,
      Consistency consistency,
      long appliedIndexMin,
      int maxStalenessMillis,
      List<ScriptStep> steps)
      implements ClientMessage {
    /** The first protocol version that can resume a transaction with no requests to replay. */
    public static final int NO_STEPS_VERSION = 2;

    public Resume {
      steps = List.copyOf(steps);
      if (transaction == 0 || (readOnly && steps.isEmpty())) {
        throw new IllegalArgumentException("nothing to resume");
      }
    }

    @Override
    public MessageType type() {
      return MessageType.RESUME;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(transaction);
      out.writeBoolean(readOnly);
      options.encode(out);
      out.writeVarLong(clockMillis);
      out.writeLong(seed);
      out.writeVarInt(timeoutMillis);
      consistency.encode(out);
      out.writeVarLong(appliedIndexMin);
      out.writeVarInt(maxStalenessMillis);
      out.writeVarInt(steps.size());
      steps.forEach(step -> step.encode(out));
    }

    /**
     * Returns a copy for protocol versions 1 and 2. The copy omits the rows that each request
     * locked with SKIP LOCKED, because these versions cannot encode them.
     */
    Resume withoutLockedRows() {
      return new Resume(
          session,
          transaction,
          readOnly,
          options,
          clockMillis,
          seed,
          timeoutMillis,
          consistency,
          appliedIndexMin,
          maxStalenessMillis,
          steps.stream().map(ScriptStep::withoutLockedRows).toList());
    }

    static Resume decode(WireReader in) {
      SessionId session = SessionId.decode(in);
      long transaction = in.readNonNegativeLong("transaction");
      boolean readOnly = in.readBoolean();
      TransactionParameters options = TransactionParameters.decode(in);
      long clockMillis = in.readNonNegativeLong("clock");
      long seed = in.readLong();
      int timeoutMillis = in.readNonNegativeInt(Integer.MAX_VALUE, "timeout");
      Consistency consistency = Consistency.decode(in);
      long appliedIndexMin = in.readNonNegativeLong("log index");
      int maxStalenessMillis = in.readNonNegativeInt(Integer.MAX_VALUE, "staleness");
      int count = in.readCount(Limits.STEPS_MAX, "steps");
      if (transaction == 0 || (readOnly && count == 0)) {
        throw new ProtocolException("nothing to resume");
      }
      List<ScriptStep> steps = new ArrayList<>(Math.min(count, 64));
      for (int i = 0; i < count; i++) {
        steps.add(ScriptStep.decode(in));
      }
      return new Resume(
          session,
          transaction,
          readOnly,
          options,
          clockMillis,
          seed,
          timeoutMillis,
          consistency,
          appliedIndexMin,
          maxStalenessMillis,
          steps);
    }
  }

  /**
   * Asks the leader whether a write was applied. A client sends this if it never received the
   * write's response. If the write was applied, the leader repeats that response. Otherwise it
   * answers with a failure of kind NOT_APPLIED.
   *
   * @param decide whether to make the outcome final. If the write has not been applied, the leader
   *     then uses up its sequence number, so that it never can be applied, and answers
   *     TRANSACTION_LOST
   */
  record Outcome(SessionId session, long sequence, boolean decide) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.OUTCOME;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(sequence);
      out.writeBoolean(decide);
    }

    static Outcome decode(WireReader in) {
      return new Outcome(
          SessionId.decode(in), in.readNonNegativeLong("sequence"), in.readBoolean());
    }
  }

  /** Rolls back a transaction. Answered by {@code Done}, even if the transaction is unknown. */
  record Rollback(SessionId session, long transaction) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.ROLLBACK;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(transaction);
    }

    static Rollback decode(WireReader in) {
      return new Rollback(SessionId.decode(in), in.readNonNegativeLong("transaction"));
    }
  }

  /**
   * Requests a statement's parameters and columns without running it. Answered by {@code
   * Described}.
   *
   * @param statement the zero-based index of the statement in {@code sql}
   */
  record Describe(String sql, int statement) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.DESCRIBE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(sql);
      out.writeVarInt(statement);
    }

    static Describe decode(WireReader in) {
      return new Describe(
          in.readString(Limits.SQL_BYTES_MAX, "bytes of a statement"),
          in.readNonNegativeInt(Limits.STATEMENTS_MAX, "number of a statement"));
    }
  }

  /**
   * Cancels the running request of another connection to the same node. Answered by {@code Done},
   * even if no request was running.
   */
  record Cancel(long connection, long cancelKey) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.CANCEL;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(connection);
      out.writeLong(cancelKey);
    }

    static Cancel decode(WireReader in) {
      return new Cancel(in.readLong(), in.readLong());
    }
  }

  /**
   * Cancels the running request of a connection, or closes the connection. Sent between nodes on
   * behalf of an operator. Answered by {@code Done}, or by 02000 if the connection does not exist.
   *
   * @param connection the connection's number, from its {@code Welcome}
   * @param whole whether to close the connection too
   */
  record EndConnection(long connection, boolean whole) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.END_CONNECTION;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(connection);
      out.writeBoolean(whole);
    }

    static EndConnection decode(WireReader in) {
      return new EndConnection(in.readLong(), in.readBoolean());
    }
  }

  /**
   * Requests the node's diagnostic files. Answered by a {@code StatusReport} that maps file names
   * to contents. A file above 64 KiB is split into parts: {@code name#1} and so on.
   */
  record Diagnose() implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.DIAGNOSE;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests the next page of the node's client connections. Answered by {@code Connections}, which
   * is empty after the last page.
   *
   * @param after the number of the last connection received, or 0 for the first page
   */
  record GetConnections(long after) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.GET_CONNECTIONS;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(after);
    }

    static GetConnections decode(WireReader in) {
      return new GetConnections(in.readNonNegativeLong("number of a connection"));
    }
  }

  /** Checks that the node responds. Answered by {@code Done}. */
  record Ping() implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.PING;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests the cluster's recent load and events. Answered by {@code StatusReport}. Send it only
   * to a node whose status has {@code history.sinceMillis}, because older versions do not know it.
   *
   * @param afterMillis the time of the last load sample received, or 0 for all samples
   */
  record GetHistory(long afterMillis) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.GET_HISTORY;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(afterMillis);
    }

    static GetHistory decode(WireReader in) {
      return new GetHistory(in.readNonNegativeLong("time of a sample"));
    }
  }

  /** Requests the node's status as name-value pairs. Answered by {@code StatusReport}. */
  record GetStatus() implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.GET_STATUS;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests one chunk of the node's database, to build another replica from it. The request for
   * offset 0 makes the node copy its database, and later requests on the same connection read from
   * that copy. Answered by {@code StatePart}.
   *
   * @param appliedIndexMin the log index that the copy must include
   * @param offset the chunk's offset in the copy
   * @param bytesMax the maximum size of the chunk
   */
  record ReadState(long appliedIndexMin, long offset, int bytesMax) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.READ_STATE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(appliedIndexMin);
      out.writeVarLong(offset);
      out.writeVarInt(bytesMax);
    }

    static ReadState decode(WireReader in) {
      ReadState request =
          new ReadState(
              in.readNonNegativeLong("log index"),
              in.readNonNegativeLong("offset"),
              in.readNonNegativeInt(Limits.STATE_PART_BYTES_MAX, "bytes of a part"));
      if (request.bytesMax() == 0) {
        throw new ProtocolException("a part of no bytes");
      }
      return request;
    }
  }

  /**
   * Sends the next part of a file from which a database is to be created. The node keeps the file
   * until the connection closes. Answered by {@code Done}; since version 4.
   *
   * @param token the file's random name
   * @param checksum the CRC-32C of the file up to the end of this part
   */
  record Upload(UUID token, long totalBytes, long offset, byte[] bytes, int checksum)
      implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.UPLOAD;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(token.getMostSignificantBits());
      out.writeLong(token.getLeastSignificantBits());
      out.writeVarLong(totalBytes);
      out.writeVarLong(offset);
      out.writeBytes(bytes);
      out.writeInt(checksum);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Upload part
          && token.equals(part.token)
          && totalBytes == part.totalBytes
          && offset == part.offset
          && Arrays.equals(bytes, part.bytes)
          && checksum == part.checksum;
    }

    @Override
    public int hashCode() {
      return Objects.hash(token, offset, checksum);
    }

    static Upload decode(WireReader in) {
      return new Upload(
          new UUID(in.readLong(), in.readLong()),
          in.readNonNegativeLong("size of a file"),
          in.readNonNegativeLong("offset"),
          in.readBytes(Limits.STATE_PART_BYTES_MAX, "part of a file"),
          in.readInt());
    }
  }

  /**
   * Makes every replica keep a snapshot of its database at the same log index, so that the replicas
   * can be compared with {@link ReadContent}. The leader answers {@code Done} with that index.
   */
  record FixState() implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.FIX_STATE;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests a hash of a range of rows, in order to compare replicas. The rows are read from the
   * snapshot that {@link FixState} created. Answered by {@code Content}.
   *
   * @param fixedIndex the log index that {@code FixState} returned
   * @param place the start of the range, from the previous {@code Content}; empty for the first
   * @param rowsMax the maximum number of rows in the range, or 0 to let the node choose
   * @param text whether to return the last row of the range as text
   */
  record ReadContent(long fixedIndex, byte[] place, int rowsMax, boolean text)
      implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.READ_CONTENT;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(fixedIndex);
      out.writeBytes(place);
      out.writeVarInt(rowsMax);
      out.writeBoolean(text);
    }

    static ReadContent decode(WireReader in) {
      return new ReadContent(
          in.readNonNegativeLong("log index"),
          in.readBytes(Limits.PLACE_BYTES_MAX, "bytes of a place"),
          in.readNonNegativeInt(Limits.ROWS_MAX, "row limit"),
          in.readBoolean());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof ReadContent that
          && fixedIndex == that.fixedIndex
          && Arrays.equals(place, that.place)
          && rowsMax == that.rowsMax
          && text == that.text;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(fixedIndex) * 31 + Arrays.hashCode(place);
    }
  }

  /**
   * Resets the database's clock to the nodes' current time. Use it when a node with a fast system
   * clock has pushed the database's clock into the future. The request must go to the leader; the
   * connection need not name a database. Since protocol version 2. Answered by {@code Done}.
   */
  record ResetClock() implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.RESET_CLOCK;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Replaces the content of the connection's database by the file that this connection has
   * uploaded. Only the leader does it. Answered by {@code Done}.
   *
   * @param setBack whether a database that is not empty may be replaced
   */
  record Restore(UUID token, boolean setBack) implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.RESTORE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(token.getMostSignificantBits());
      out.writeLong(token.getLeastSignificantBits());
      out.writeBoolean(setBack);
    }

    static Restore decode(WireReader in) {
      return new Restore(new UUID(in.readLong(), in.readLong()), in.readBoolean());
    }
  }

  /**
   * Requests the cluster's members. The connection need not name a database. Answered by {@code
   * Members}.
   */
  record GetMembers() implements ClientMessage {
    @Override
    public MessageType type() {
      return MessageType.GET_MEMBERS;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Changes one member of the cluster. Must go to the leader; the connection need not name a
   * database. Answered by {@code Done} once the change is agreed, before it takes effect. {@link
   * GetMembers} reports the progress.
   *
   * @param clusterId the id of the expected cluster, or empty to accept any
   * @param member the member to change, with its new address if there is one
   * @param force whether to proceed even if other members do not respond. With {@code REPLACE},
   *     whether the member's own running process asks, which keeps its other databases
   */
  record ChangeMember(String clusterId, Change change, ClusterMember member, boolean force)
      implements ClientMessage {
    /** The kind of change. The ordinals are the wire codes and must never change. */
    public enum Change {
      /** Adds the member as a voter or learner, according to its role. */
      ADD,
      /** Removes the member. */
      REMOVE,
      /** Promotes a non-voting member (a learner) to a voting member. */
      PROMOTE,
      /** Changes the member's address. */
      MOVE,
      /** Transfers leadership to the member, or to any other member if the id is empty. */
      LEAD,
      /**
       * Removes the member with this incarnation, whose node has lost its disk and will join again.
       * Its databases are not moved away. Since version 5.
       */
      REPLACE,
      /**
       * Tells a node that the member's cluster may have it as a member too. The node asks that
       * member, and stops serving if so. Since version 5.
       */
      CLAIM;

      private static final Change[] VALUES = values();
    }

    @Override
    public MessageType type() {
      return MessageType.CHANGE_MEMBER;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(clusterId);
      out.writeByte(change.ordinal());
      member.encode(out);
      out.writeBoolean(force);
    }

    static ChangeMember decode(WireReader in) {
      String clusterId = in.readString(Limits.NAME_BYTES_MAX, "bytes of a cluster's id");
      int code = in.readByte();
      if (code >= Change.VALUES.length) {
        throw new ProtocolException("unknown change of a member: " + code);
      }
      return new ChangeMember(
          clusterId, Change.VALUES[code], ClusterMember.decode(in), in.readBoolean());
    }
  }
}
