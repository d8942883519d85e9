package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;

/**
 * An SQL statement with its parameter values. A batch has several rows of values, and the statement
 * runs once per row. A statement without parameters has one empty row; only then may {@code sql}
 * contain several statements. In a large message, the rows stay encoded until they are accessed.
 *
 * @param sql the text as the application gave it
 * @param parameterRows values in the order of the parameters; all rows have the same length. {@link
 *     ParameterCodec} lists their classes; owned by this record
 * @param types the type of each parameter in all rows; empty if none has one. They only serve the
 *     translation, so the log holds none
 */
public record StatementCall(String sql, List<Object[]> parameterRows, List<BoundType> types) {
  /** In place of the number of rows, this announces the types. The number follows them. */
  private static final int HAS_TYPES = 0;

  /** The most bytes that a {@linkplain WireWriter#shareSql shared} text takes when it recurs. */
  private static final int SQL_REFERENCE_BYTES_MAX = 4;

  private static final List<Object[]> NO_PARAMETERS = List.<Object[]>of(new Object[0]);

  /**
   * The maximum size of the varint length prefix of an SQL string of up to {@link
   * Limits#SQL_BYTES_MAX} bytes.
   */
  private static final int LENGTH_BYTES_MAX = 3;

  /**
   * The maximum size of the two varints that count parameters and rows, and of {@link #HAS_TYPES}.
   */
  private static final int COUNTS_BYTES_MAX = 11;

  /**
   * The maximum size of a message whose parameters are decoded immediately. In larger messages the
   * parameters stay encoded until they are accessed.
   */
  private static final int SMALL_MESSAGE_BYTES = 1 << 10;

  public StatementCall {
    if (parameterRows.isEmpty()) {
      throw new IllegalArgumentException("a statement runs at least once");
    }
    if (!(parameterRows instanceof EncodedRows)) {
      int length = parameterRows.get(0).length;
      for (Object[] row : parameterRows) {
        if (row.length != length) {
          throw new IllegalArgumentException(
              "rows of " + length + " and of " + row.length + " parameters");
        }
      }
    }
    types = Collections.frequency(types, BoundType.NONE) == types.size() ? List.of() : types;
    if (!types.isEmpty() && types.size() != parameterCount(parameterRows)) {
      throw new IllegalArgumentException(
          types.size() + " types for " + parameterCount(parameterRows) + " parameters");
    }
  }

  public StatementCall(String sql, List<Object[]> parameterRows) {
    this(sql, parameterRows, List.of());
  }

  public StatementCall(String sql) {
    this(sql, NO_PARAMETERS);
  }

  /** Returns a copy with another text that has the same parameters. */
  public StatementCall withSql(String other) {
    return new StatementCall(other, parameterRows, types);
  }

  /** Returns a copy with the rows from {@code begin} to {@code end}, exclusive. */
  public StatementCall withRows(int begin, int end) {
    return new StatementCall(sql, parameterRows.subList(begin, end), types);
  }

  /**
   * Transforms a row of parameters, given with its zero-based index, into a row of the same length.
   */
  public interface RowMapper<E extends Exception> {
    Object[] map(Object[] row, int number) throws E;
  }

  /**
   * Returns a copy of this call with {@code mapper} applied to each parameter row. The rows of a
   * batch are encoded one by one, to save memory.
   *
   * @throws ProtocolException if the mapped rows exceed the maximum frame size
   */
  public <E extends Exception> StatementCall mapRows(RowMapper<E> mapper) throws E {
    if (parameterRows.size() == 1) {
      return new StatementCall(sql, List.<Object[]>of(mapper.map(parameterRows.get(0), 0)));
    }
    WireWriter out = new WireWriter(SMALL_MESSAGE_BYTES, Limits.FRAME_BYTES_MAX);
    int count = 0;
    for (Object[] row : parameterRows) {
      ParameterCodec.writeRow(out, mapper.map(row, count++));
    }
    return new StatementCall(
        sql,
        EncodedRows.read(new WireReader(out.buffer(), 0, out.size()), parameterCount(), count));
  }

  /** Returns whether a parameter is a typed value, which SQLite cannot bind without conversion. */
  public boolean hasTypedValues() {
    if (parameterRows instanceof EncodedRows encoded) {
      return encoded.hasTypedValues();
    }
    for (Object[] row : parameterRows) {
      for (Object value : row) {
        if (ParameterCodec.isTyped(value)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a checksum of the parameters in wire format. Large parameters are not decoded. */
  public long parameterChecksum() {
    if (parameterCount() == 0) {
      return 0;
    }
    CRC32 checksum = new CRC32();
    EncodedRows rows =
        parameterRows instanceof EncodedRows encoded ? encoded : EncodedRows.of(parameterRows);
    rows.addTo(checksum);
    return checksum.getValue();
  }

  public int parameterCount() {
    return parameterCount(parameterRows);
  }

  private static int parameterCount(List<Object[]> parameterRows) {
    return parameterRows instanceof EncodedRows encoded
        ? encoded.columns()
        : parameterRows.get(0).length;
  }

  /**
   * Returns an equal object whose parameter rows are already in wire format. Sending a batch in
   * several messages then encodes its rows only once.
   *
   * @throws ProtocolException if the rows are larger than a frame
   */
  public StatementCall encoded() {
    return parameterRows.size() == 1
            || parameterCount() == 0
            || parameterRows instanceof EncodedRows
        ? this
        : new StatementCall(sql, EncodedRows.of(parameterRows), types);
  }

  /**
   * Writes this statement and its parameters, without their types, as {@link #decode} reads them.
   *
   * @throws ProtocolException if the SQL exceeds the size limit. SQL that was within the limit can
   *     exceed it after the node has rewritten it
   */
  public void encode(WireWriter out) {
    encode(out, /* withTypes= */ false);
  }

  private void encode(WireWriter out, boolean withTypes) {
    int start = out.size();
    out.writeSql(sql);
    if (out.size() - start - LENGTH_BYTES_MAX > Limits.SQL_BYTES_MAX) {
      throw new ProtocolException(
          "statement of more than "
              + Limits.SQL_BYTES_MAX
              + " bytes after rewriting: "
              + abbreviated());
    }
    out.writeVarInt(parameterCount());
    if (withTypes && !types.isEmpty()) {
      out.writeVarInt(HAS_TYPES);
      types.forEach(type -> type.encode(out));
    }
    out.writeVarInt(parameterRows.size());
    if (parameterRows instanceof EncodedRows encoded) {
      encoded.encode(out);
      return;
    }
    for (Object[] row : parameterRows) {
      ParameterCodec.writeRow(out, row);
    }
  }

  /** Returns a lower bound for the bytes that a reference to this statement's text saves. */
  public int bytesSavedByReference() {
    return sql.length() + 1 - SQL_REFERENCE_BYTES_MAX;
  }

  /** Returns an upper bound for the bytes that {@link #encode} writes, without reading any text. */
  public long sizeBound() {
    long bytes = ParameterCodec.sizeBound(sql) + COUNTS_BYTES_MAX + types.size();
    for (Object[] row : parameterRows) {
      for (Object value : row) {
        bytes += ParameterCodec.sizeBound(value);
      }
    }
    return bytes;
  }

  public static StatementCall decode(WireReader in) {
    String sql = in.readSql();
    int parameters = in.readNonNegativeInt(Limits.PARAMETERS_MAX, "number of parameters");
    int rowCount = in.readNonNegativeInt(Limits.BATCH_ROWS_MAX, "number of rows");
    List<BoundType> types = List.of();
    if (rowCount == HAS_TYPES && parameters > 0 && parameters < in.remaining()) {
      types = new ArrayList<>(parameters);
      for (int i = 0; i < parameters; i++) {
        types.add(BoundType.decode(in));
      }
      rowCount = in.readNonNegativeInt(Limits.BATCH_ROWS_MAX, "number of rows");
    }
    if (rowCount == 0) {
      throw new ProtocolException("a statement with no row of parameters");
    }
    if (parameters == 0) {
      if (rowCount != 1) {
        throw new ProtocolException(rowCount + " rows of a statement without parameters");
      }
      return new StatementCall(sql);
    }
    if ((long) parameters * rowCount > in.remaining()) {
      throw new ProtocolException(
          (long) parameters * rowCount + " parameters in " + in.remaining() + " bytes");
    }
    if (in.buffer().length > SMALL_MESSAGE_BYTES) {
      return new StatementCall(sql, EncodedRows.read(in, parameters, rowCount), types);
    }
    List<Object[]> rows = new ArrayList<>(rowCount);
    for (int i = 0; i < rowCount; i++) {
      rows.add(ParameterCodec.readRow(in, parameters));
    }
    return new StatementCall(sql, rows, types);
  }

  static void encodeAll(WireWriter out, List<StatementCall> calls) {
    out.writeVarInt(calls.size());
    for (StatementCall call : calls) {
      call.encode(out, true);
    }
  }

  static List<StatementCall> decodeAll(WireReader in) {
    int count = in.readCount(Limits.STATEMENTS_MAX, "statements");
    if (count == 0) {
      throw new ProtocolException("no statement to execute");
    }
    List<StatementCall> calls = new ArrayList<>(Math.min(count, 64));
    for (int i = 0; i < count; i++) {
      calls.add(decode(in));
    }
    return calls;
  }

  /** Returns the SQL truncated to a readable length, for log and error messages. */
  public String abbreviated() {
    return sql.length() <= 200 ? sql : sql.substring(0, 200) + "…";
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StatementCall that
        && sql.equals(that.sql)
        && types.equals(that.types)
        && Arrays.deepEquals(parameterRows.toArray(), that.parameterRows.toArray());
  }

  @Override
  public int hashCode() {
    return 31 * sql.hashCode() + Arrays.deepHashCode(parameterRows.toArray());
  }
}
