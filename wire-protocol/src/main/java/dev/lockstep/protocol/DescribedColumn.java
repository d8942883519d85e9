package dev.lockstep.protocol;

/**
 * The metadata of one result column, obtained without executing the statement.
 *
 * @param column the column as a result would report it
 * @param info the column's type and nullability, available for expressions too
 * @param rowid whether the column is an INTEGER PRIMARY KEY, whose value is generated if omitted
 */
public record DescribedColumn(Column column, ValueInfo info, boolean rowid) {
  void encode(WireWriter out) {
    column.encode(out);
    info.encode(out);
    out.writeBoolean(rowid);
  }

  static DescribedColumn decode(WireReader in) {
    return new DescribedColumn(Column.decode(in), ValueInfo.decode(in), in.readBoolean());
  }
}
