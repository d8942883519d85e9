package dev.lockstep.protocol;

/**
 * Describes a column of a query result.
 *
 * @param label the column's alias, or the name that SQLite assigns
 * @param table the column's source table, or an empty string for an expression
 * @param declaredType the type in the table's declaration, or an empty string if there is none
 */
public record Column(String label, String table, String declaredType) {
  void encode(WireWriter out) {
    out.writeString(label);
    out.writeString(table);
    out.writeString(declaredType);
  }

  static Column decode(WireReader in) {
    return new Column(
        in.readString(Limits.SQL_BYTES_MAX, "bytes of a column label"),
        in.readString(Limits.SQL_BYTES_MAX, "bytes of a table name"),
        in.readString(Limits.SQL_BYTES_MAX, "bytes of a declared type"));
  }
}
