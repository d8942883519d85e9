package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.TableName;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;

/**
 * One change from a {@link ChangeFeed}.
 *
 * @param position the place in the feed, the same on every node. Positions are consecutive
 * @param transaction identifies the transaction, whose changes are adjacent in the feed
 * @param time when the transaction began, so a later change may have an earlier time
 * @param table the changed table, by the name under which SQLite stores it. Outside {@code public},
 *     that includes the schema: see {@link #schemaName} and {@link #tableName}
 * @param operation what happened
 * @param oldRow the row before an update or a delete, otherwise null
 * @param newRow the row after an insert or an update, or the definition for {@link
 *     Operation#SCHEMA}; otherwise null
 * @param endsTransaction whether this is the last change of its transaction
 * @param copied whether an insert only repeats an existing row, because its table has joined the
 *     feed or was rebuilt by hand
 */
public record Change(
    long position,
    long transaction,
    Instant time,
    String table,
    Operation operation,
    ChangedRow oldRow,
    ChangedRow newRow,
    boolean endsTransaction,
    boolean copied) {

  /** Creates a change that is not a copied row. */
  public Change(
      long position,
      long transaction,
      Instant time,
      String table,
      Operation operation,
      ChangedRow oldRow,
      ChangedRow newRow,
      boolean endsTransaction) {
    this(position, transaction, time, table, operation, oldRow, newRow, endsTransaction, false);
  }

  /** Returns the schema of the changed table. */
  public String schemaName() {
    return TableName.ofStored(table).schema();
  }

  /** Returns the name of the changed table, without its schema. */
  public String tableName() {
    return TableName.ofStored(table).name();
  }

  /**
   * Returns one line of JSON with the feed's columns and {@code ends_tx}. The position and the
   * transaction are strings, because many JSON parsers round integers of 64 bits.
   */
  public String toJson() {
    return ("{\"position\":\"" + position + "\",\"tx\":\"" + transaction)
        + ("\",\"time\":\""
            + time
            + "\",\"table_name\":\""
            + escaped(TableName.ofStored(table).toString()))
        + ("\",\"op\":\"" + operation.name().toLowerCase(Locale.ROOT))
        + ("\",\"old_row\":" + oldRow + ",\"new_row\":" + newRow)
        + (copied ? ",\"copied\":true" : "")
        + (",\"ends_tx\":" + endsTransaction + "}");
  }

  private static String escaped(String text) {
    StringBuilder json = new StringBuilder();
    for (char c : text.toCharArray()) {
      if (c < ' ' || c == '"' || c == '\\') {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        json.append(c);
      }
    }
    return json.toString();
  }

  /** The kinds of changes. */
  public enum Operation {
    INSERT,
    UPDATE,
    DELETE,
    /** The table was dropped, renamed or removed from the feed: discard all its rows. */
    TRUNCATE,
    /** The table's schema has changed, or the table has been added to the feed. */
    SCHEMA
  }
}
