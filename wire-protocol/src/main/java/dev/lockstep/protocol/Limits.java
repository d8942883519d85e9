package dev.lockstep.protocol;

/**
 * The protocol's size limits. Decoders check every length and count against its limit, and against
 * the bytes left in the frame, before they allocate memory.
 */
public final class Limits {
  /** The largest string, BLOB or row that is guaranteed to be writable and readable: 32 MiB. */
  public static final int ROW_BYTES_MAX = 32 << 20;

  /** The maximum size of a transaction's statements and parameters: the largest row plus 1 MiB. */
  public static final int SCRIPT_BYTES_MAX = ROW_BYTES_MAX + (1 << 20);

  /** The maximum frame size without the length field: 34 MiB, enough for any transaction. */
  public static final int FRAME_BYTES_MAX = SCRIPT_BYTES_MAX + (1 << 20);

  /** The maximum size of a connection's first frame, sent before the peer is known: 64 KiB. */
  public static final int HELLO_BYTES_MAX = 64 << 10;

  /** The maximum size of one statement's text in UTF-8: 1 MiB. */
  public static final int SQL_BYTES_MAX = 1 << 20;

  /** The maximum size of the name of a database, node, user, property or key column. */
  public static final int NAME_BYTES_MAX = 1 << 12;

  /**
   * The maximum size of the type name of an expression or parameter. Small enough for the types of
   * {@link #PARAMETERS_MAX} parameters to fit into one frame.
   */
  public static final int TYPE_BYTES_MAX = 255;

  public static final int ERROR_MESSAGE_BYTES_MAX = 1 << 16;

  /**
   * The maximum number of parameters of a statement: SQLite's default SQLITE_MAX_VARIABLE_NUMBER.
   */
  public static final int PARAMETERS_MAX = 32_766;

  /** The maximum number of result columns: SQLite's hard limit for SQLITE_MAX_COLUMN. */
  public static final int COLUMNS_MAX = 32_767;

  /** The maximum number of statements in one {@link ClientMessage.Execute}. */
  public static final int STATEMENTS_MAX = 65_536;

  /** The maximum number of parameter rows per statement in a {@link ClientMessage.Execute}. */
  public static final int BATCH_ROWS_MAX = 1_048_576;

  /**
   * The maximum number of steps (requests) in one transaction. Each has a digest of 16 bytes, so
   * {@link #SCRIPT_BYTES_MAX} is reached first.
   */
  public static final int STEPS_MAX = SCRIPT_BYTES_MAX / 16;

  /** The maximum number of rows in one batch of a result. */
  public static final int ROWS_MAX = 1_048_576;

  /** The maximum number of cluster members. */
  public static final int MEMBERS_MAX = 1_024;

  /** The maximum number of connections in one {@link AdminResponse.Connections}. */
  public static final int CONNECTIONS_MAX = 65_536;

  /**
   * The maximum number of properties in a {@link ClientMessage.Hello} or {@link
   * AdminResponse.StatusReport}.
   */
  public static final int PROPERTIES_MAX = 1_024;

  /** The maximum chunk size when a node's state is copied to another node: 4 MiB. */
  public static final int STATE_PART_BYTES_MAX = 4 << 20;

  /**
   * The maximum size of an encoded scan position (table name and row key): 64 KiB. Replicas are
   * compared one range of rows at a time, and the position says where the next range starts.
   */
  public static final int PLACE_BYTES_MAX = 1 << 16;

  /** The SQLSTATE with which a TLS-only node rejects a plaintext client. */
  public static final String TLS_REQUIRED = "28L01";

  /**
   * The vendor code, with SQLSTATE 54000, for a write whose log entry would exceed the node's
   * limit. Nothing was changed, and the client may retry in smaller writes. SQLite does not use
   * this code.
   */
  public static final int ENTRY_TOO_LARGE = 540_001;

  /**
   * The vendor code, with SQLSTATE 54000 or 53100, for a result that is too large for a read-write
   * transaction. Read-only transactions allow results of any size.
   */
  public static final int RESULT_TOO_LARGE = 540_002;

  private Limits() {}
}
