package dev.lockstep.protocol;

import dev.lockstep.protocol.scram.ScramClient;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A request from a client. The node answers each request with one {@link ServerMessage} that has
 * the same request id.
 *
 * <p>The requests that set up a connection and run statements stand here. The others are grouped in
 * {@link SessionRequest}, {@link TransactionRequest}, {@link AdminRequest} and {@link
 * StateRequest}.
 */
public sealed interface ClientMessage extends Message
    permits ClientMessage.Hello,
        ClientMessage.Login,
        ClientMessage.Execute,
        ClientMessage.Configure,
        ClientMessage.Fetch,
        ClientMessage.CloseCursor,
        ClientMessage.Describe,
        ClientMessage.Cancel,
        ClientMessage.Ping,
        SessionRequest,
        TransactionRequest,
        AdminRequest,
        StateRequest {

  static ClientMessage decode(MessageType type, WireReader in) {
    ClientMessage message =
        switch (type) {
          case HELLO -> Hello.decode(in);
          case OPEN_SESSION -> SessionRequest.OpenSession.decode(in);
          case CLOSE_SESSION -> SessionRequest.CloseSession.decode(in);
          case EXECUTE -> Execute.decode(in);
          case FETCH -> Fetch.decode(in);
          case CLOSE_CURSOR -> CloseCursor.decode(in);
          case COMMIT -> TransactionRequest.Commit.decode(in);
          case ROLLBACK -> TransactionRequest.Rollback.decode(in);
          case DESCRIBE -> Describe.decode(in);
          case CANCEL -> Cancel.decode(in);
          case PING -> Ping.decode(in);
          case GET_STATUS -> new AdminRequest.GetStatus();
          case RESUME -> TransactionRequest.Resume.decode(in);
          case OUTCOME -> SessionRequest.Outcome.decode(in);
          case READ_STATE -> StateRequest.ReadState.decode(in);
          case FIX_STATE -> new StateRequest.FixState();
          case READ_CONTENT -> StateRequest.ReadContent.decode(in);
          case RENEW_SESSION -> SessionRequest.RenewSession.decode(in);
          case END_CONNECTION -> AdminRequest.EndConnection.decode(in);
          case DIAGNOSE -> new AdminRequest.Diagnose();
          case GET_CONNECTIONS -> AdminRequest.GetConnections.decode(in);
          case GET_HISTORY -> AdminRequest.GetHistory.decode(in);
          case UPLOAD -> StateRequest.Upload.decode(in);
          case RESTORE -> StateRequest.Restore.decode(in);
          case GET_MEMBERS -> new AdminRequest.GetMembers();
          case CHANGE_MEMBER -> AdminRequest.ChangeMember.decode(in);
          case CONFIGURE -> Configure.decode(in);
          case RESET_CLOCK -> new AdminRequest.ResetClock();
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

    /**
     * The property with the {@link ServerMessage.Welcome#connectionKey} of an open connection to
     * the same node. It replaces the login, whose password may have changed since. The new
     * connection can then only cancel requests and renew sessions.
     */
    public static final String BESIDE = "beside";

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
   *     allows results of any size
   * @param waitsForRows whether a write in autocommit mode waits for the rows that open
   *     transactions at READ COMMITTED have written
   * @param settings the settings that the session has changed
   * @param locks the locks on which a write in autocommit mode relies
   * @param reliesOnRowLocks whether such a write need not be serializable if the node has to run it
   *     as a transaction. From {@link #ROW_LOCKS_VERSION} on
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
      SessionSettings settings,
      HeldLocks locks,
      boolean reliesOnRowLocks)
      implements ClientMessage {

    public static final int ROW_LOCKS_VERSION = 7;

    private static final int BEGINS = 1;
    private static final int FITS_ANSWER = 2;

    // The flags of the byte that follows a step's own fields.
    private static final int READ_ONLY = 1;
    private static final int WAITS_FOR_ROWS = 2;
    private static final int HAS_SETTINGS = 4;
    private static final int HAS_LOCKS = 8;
    private static final int RELIES_ON_ROW_LOCKS = 16;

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

    /** Creates a request that relies on no locks. */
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
        boolean waitsForRows,
        SessionSettings settings) {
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
          settings,
          HeldLocks.NONE,
          false);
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
      boolean hasSettings = !settings.isEmpty();
      out.writeByte(
          (readOnly ? READ_ONLY : 0)
              | (waitsForRows ? WAITS_FOR_ROWS : 0)
              | (hasSettings ? HAS_SETTINGS : 0)
              | (locks.isEmpty() ? 0 : HAS_LOCKS)
              | (reliesOnRowLocks ? RELIES_ON_ROW_LOCKS : 0));
      if (hasSettings) {
        settings.encode(out);
      }
      locks.encode(out);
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
      if ((access & ~(READ_ONLY | WAITS_FOR_ROWS | HAS_SETTINGS | HAS_LOCKS | RELIES_ON_ROW_LOCKS))
          != 0) {
        throw new ProtocolException("unknown flags of a request: " + access);
      }
      boolean readOnly = (access & READ_ONLY) != 0;
      SessionSettings settings =
          (access & HAS_SETTINGS) == 0 ? SessionSettings.NONE : SessionSettings.decode(in);
      HeldLocks locks = (access & HAS_LOCKS) == 0 ? HeldLocks.NONE : HeldLocks.decode(in);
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
          settings,
          locks,
          (access & RELIES_ON_ROW_LOCKS) != 0);
    }
  }

  /**
   * Changes settings for the later requests of this connection. An open transaction keeps the
   * settings that it began with. Answered by {@code Done}.
   *
   * @param foreignKeys whether foreign keys are enforced; true on a new connection
   */
  record Configure(boolean foreignKeys) implements ClientMessage {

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
   * Requests a statement's parameters and columns without running it. Answered by {@code
   * Described}.
   *
   * @param statement the zero-based index of the statement in {@code sql}
   * @param settings the settings that the session has changed; only sent if there are any
   */
  record Describe(String sql, int statement, SessionSettings settings) implements ClientMessage {
    public Describe(String sql, int statement) {
      this(sql, statement, SessionSettings.NONE);
    }

    @Override
    public MessageType type() {
      return MessageType.DESCRIBE;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(sql);
      out.writeVarInt(statement);
      if (!settings.isEmpty()) {
        settings.encode(out);
      }
    }

    static Describe decode(WireReader in) {
      return new Describe(
          in.readString(Limits.SQL_BYTES_MAX, "bytes of a statement"),
          in.readNonNegativeInt(Limits.STATEMENTS_MAX, "number of a statement"),
          in.remaining() > 0 ? someSettings(in) : SessionSettings.NONE);
    }

    private static SessionSettings someSettings(WireReader in) {
      SessionSettings settings = SessionSettings.decode(in);
      if (settings.isEmpty()) {
        throw new ProtocolException("a description has an empty list of settings");
      }
      return settings;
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
   * Checks that the node responds. Answered by {@code Done}.
   *
   * @param transaction 0, or since version 7 the number of a read-write transaction. If that has
   *     ended, the answer is the failure that its next step would get. It stays idle otherwise
   */
  record Ping(long transaction) implements ClientMessage {
    /** The first version of the protocol in which a ping can name a transaction. */
    public static final int TRANSACTION_VERSION = 7;

    public Ping() {
      this(0);
    }

    @Override
    public MessageType type() {
      return MessageType.PING;
    }

    @Override
    public void encode(WireWriter out) {
      if (transaction != 0) {
        out.writeVarLong(transaction);
      }
    }

    static Ping decode(WireReader in) {
      if (in.remaining() == 0) {
        return new Ping();
      }
      long transaction = in.readNonNegativeLong("transaction");
      if (transaction == 0) {
        throw new ProtocolException("a ping names the transaction 0");
      }
      return new Ping(transaction);
    }
  }
}
