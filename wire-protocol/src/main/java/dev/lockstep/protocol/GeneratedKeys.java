package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * Specifies which generated keys of inserted rows to return.
 *
 * @param wanted whether to return any keys
 * @param columns the names of the columns to return; empty for the table's key
 */
public record GeneratedKeys(boolean wanted, List<String> columns) {
  public static final GeneratedKeys NONE = new GeneratedKeys(false, List.of());
  public static final GeneratedKeys KEY = new GeneratedKeys(true, List.of());

  public GeneratedKeys {
    columns = List.copyOf(columns);
    if (!wanted && !columns.isEmpty()) {
      throw new IllegalArgumentException("columns of keys that are not wanted: " + columns);
    }
  }

  void encode(WireWriter out) {
    out.writeBoolean(wanted);
    encodeColumns(out);
  }

  /** Writes the column names only, for callers that encode {@code wanted} themselves. */
  void encodeColumns(WireWriter out) {
    if (wanted) {
      out.writeVarInt(columns.size());
      columns.forEach(out::writeString);
    }
  }

  static GeneratedKeys decode(WireReader in) {
    return decodeColumns(in, in.readBoolean());
  }

  static GeneratedKeys decodeColumns(WireReader in, boolean wanted) {
    if (!wanted) {
      return NONE;
    }
    int count = in.readCount(Limits.COLUMNS_MAX, "key columns");
    List<String> columns = new ArrayList<>(Math.min(count, 16));
    for (int i = 0; i < count; i++) {
      columns.add(in.readString(Limits.NAME_BYTES_MAX, "bytes of a column name"));
    }
    return new GeneratedKeys(true, columns);
  }
}
