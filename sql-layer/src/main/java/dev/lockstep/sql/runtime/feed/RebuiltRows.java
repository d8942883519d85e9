package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.feed.CapturedTable.Field;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the rows whose values an ALTER TABLE has changed while it copied them to a new table.
 *
 * <p>Old and new rows are paired by the new table's key. Rows whose key has changed are paired in
 * storage order. Since none of their new keys is an old key, a consumer can apply the updates one
 * by one without a collision.
 */
final class RebuiltRows {
  private final Connection connection;
  private final Side before;
  private final Side after;

  /** The condition that an old and a new row have the same key. */
  private final String sameKey;

  private final boolean keysChanged;
  private final boolean paired;

  /** One of the two tables, under its alias in the generated queries. */
  private record Side(String table, String alias, List<Field> columns, List<String> locator) {
    static Side of(Connection connection, CapturedTable table, String alias) throws SQLException {
      List<Field> columns = table.columns(connection);
      return new Side(table.name(), alias, columns, table.locator(connection, columns));
    }

    String source() {
      return "main." + SqlNames.quoted(table) + " AS " + alias;
    }

    String order() {
      return locator.stream().map(name -> alias + "." + name).collect(Collectors.joining(", "));
    }

    boolean has(String column) {
      return columns.stream().anyMatch(each -> SqlNames.same(each.name(), column));
    }

    String value(String column) {
      return has(column) ? alias + "." + SqlNames.quoted(column) : "NULL";
    }
  }

  RebuiltRows(Connection connection, CapturedTable oldTable, CapturedTable newTable)
      throws SQLException {
    this.connection = connection;
    this.before = Side.of(connection, oldTable, "o");
    this.after = Side.of(connection, newTable, "n");
    this.sameKey = keyCondition();
    long rows = count("FROM " + before.source());
    this.keysChanged = count(pairs()) < rows;
    this.paired =
        !before.locator.isEmpty()
            && !after.locator.isEmpty()
            && (keysChanged
                ? count(unpaired(before)) == count(unpaired(after))
                : count("FROM " + after.source()) == rows);
  }

  private String keyCondition() {
    List<String> terms = new ArrayList<>();
    for (Field column : after.columns) {
      if (column.key() > 0) {
        // The first term finds the row by the new key's index, and the second ignores its
        // collation.
        terms.add(
            "%1$s = +%2$s AND CAST(%1$s AS TEXT) = CAST(%2$s AS TEXT) COLLATE BINARY"
                .formatted(after.value(column.name()), before.value(column.name())));
      }
    }
    if (!terms.isEmpty()) {
      return String.join(" AND ", terms);
    }
    // A rebuild keeps the rowids of a table without a key.
    return after.locator.size() == 1 && after.locator.equals(before.locator)
        ? after.order() + " = " + before.order()
        : "0";
  }

  /** Whether each old row has exactly one new row. Only then can updates describe the rebuild. */
  boolean arePaired() {
    return paired;
  }

  /** Appends the updates. Both rows of an update have the columns of the new table. */
  void appendTo(FeedStorage storage) throws SQLException {
    long end = storage.endPosition();
    storage.appendUpdates(
        after.table,
        json(before),
        json(after),
        "%s WHERE %s IS NOT %s ORDER BY %s"
            .formatted(pairs(), values(before), values(after), before.order()));
    if (keysChanged) {
      appendChangedKeys(storage);
    }
    storage.checkSizesAfter(after.table, end);
  }

  private void appendChangedKeys(FeedStorage storage) throws SQLException {
    String text = "CAST(? AS TEXT)";
    try (PreparedStatement oldQuery = prepareUnpaired(before);
        PreparedStatement newQuery = prepareUnpaired(after);
        PreparedStatement insert =
            connection.prepareStatement(storage.insertion(after.table, "update", text, text));
        ResultSet oldRows = oldQuery.executeQuery();
        ResultSet newRows = newQuery.executeQuery()) {
      while (oldRows.next() && newRows.next()) {
        // Bytes keep a text that is not valid UTF-8.
        byte[] oldRow = oldRows.getBytes(1);
        byte[] newRow = newRows.getBytes(1);
        if (!Arrays.equals(oldRow, newRow)) {
          insert.setBytes(1, oldRow);
          insert.setBytes(2, newRow);
          insert.execute();
        }
      }
    }
  }

  private PreparedStatement prepareUnpaired(Side side) throws SQLException {
    return connection.prepareStatement(
        "SELECT %s %s ORDER BY %s".formatted(json(side), unpaired(side), side.order()));
  }

  private String pairs() {
    return "FROM %s CROSS JOIN %s ON %s".formatted(before.source(), after.source(), sameKey);
  }

  private String unpaired(Side side) {
    // With a key of several columns, NOT IN would scan all pairs for each row that has none.
    return "FROM %1$s WHERE CASE WHEN (%2$s) IN (SELECT %2$s %3$s) THEN 0 ELSE 1 END"
        .formatted(side.source(), side.order(), pairs());
  }

  private String json(Side side) {
    return RowJson.expression(after.columns, side::value);
  }

  /** Returns a row value that compares without affinity and collation. */
  private String values(Side side) {
    return after.columns.stream()
        .map(column -> "+" + side.value(column.name()) + " COLLATE BINARY")
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private long count(String source) throws SQLException {
    return Long.parseLong(Feeds.texts(connection, "SELECT count(*) " + source).get(0));
  }
}
