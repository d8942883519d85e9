package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.syntax.text.Words;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A consumer of all feeds. It checks that each {@code old_row} is a row that it has, and that
 * replaying the changes gives the tables.
 */
final class FeedReplay {
  private static final Pattern REAL = Pattern.compile("(?<==)-?\\d+\\.\\d+(E-?\\d+)?");

  /** The rows of a feed's tables as of a position. */
  private record Copy(long position, Map<String, List<String>> tables) {}

  private final Connection connection;
  private final GeneratorCounts counts;
  private Map<String, Copy> copies = Map.of();

  /** Tables that have had a BEFORE trigger, whose changes to its own row {@code old_row} lacks. */
  private final Set<String> inexact = new HashSet<>();

  FeedReplay(Connection connection, GeneratorCounts counts) {
    this.connection = connection;
    this.counts = counts;
  }

  /** Replays what was committed since the last call. */
  void check() throws SQLException {
    inexact.addAll(query("SELECT tbl_name FROM sqlite_schema WHERE sql GLOB '* BEFORE [UD]*'"));
    Map<String, Copy> present = new HashMap<>();
    for (Feed feed : Feeds.read(connection)) {
      FeedStorage.Extent extent = new FeedStorage(connection, feed).extent();
      Copy now = new Copy(extent.end(), tablesOf(feed));
      Copy before = copies.get(feed.name());
      if (before != null && extent.start() <= before.position()) {
        replay(feed, before, now);
      }
      present.put(feed.name(), now);
    }
    copies = present;
  }

  private void replay(Feed feed, Copy copy, Copy expected) throws SQLException {
    Set<String> unchecked = new HashSet<>(inexact);
    Set<String> altered = new HashSet<>();
    String sql = "SELECT * FROM " + feed.name() + " WHERE position > " + copy.position();
    try (Statement statement = connection.createStatement();
        ResultSet change = statement.executeQuery(sql + " ORDER BY position")) {
      while (change.next()) {
        String table = change.getString("table_name");
        String operation = change.getString("op");
        boolean copied = change.getMetaData().getColumnCount() > 7 && change.getBoolean("copied");
        counts.add("replayed " + (copied ? "copy" : operation));
        if (operation.equals("truncate")) {
          assertThat(copy.tables().remove(table)).isNotNull();
        } else if (operation.equals("schema")) {
          List<String> rows = copy.tables().putIfAbsent(table, new ArrayList<>());
          if (rows != null && haveColumnsOf(change.getString("new_row"), rows)) {
            altered.add(table);
            rows.replaceAll(FeedReplay::byValue);
          } else if (rows != null) {
            // After a change of columns, the feed does not send the existing rows again.
            unchecked.add(table);
          }
        } else if (!unchecked.contains(table)) {
          counts.add(altered.contains(table) ? "checked after ALTER" : "checked");
          apply(change, copy.tables().get(table), spelling(altered.contains(table)));
        }
      }
    }
    assertThat(copy.tables().keySet()).isEqualTo(expected.tables().keySet());
    copy.tables().keySet().removeAll(unchecked);
    copy.tables()
        .forEach((table, rows) ->
            assertThat(rows)
                .as(table)
                .containsExactlyInAnyOrderElementsOf(
                    expected.tables().get(table).stream()
                        .map(spelling(altered.contains(table)))
                        .toList()));
  }

  private boolean haveColumnsOf(String schema, List<String> rows) throws SQLException {
    String names =
        String.join(
            " ",
            query(
                "SELECT value ->> 'name' FROM json_each("
                    + Words.string(schema)
                    + ", '$.columns')"));
    return rows.stream().allMatch(row -> row.replaceAll("=\\S*", "").strip().equals(names));
  }

  private static UnaryOperator<String> spelling(boolean altered) {
    return altered ? FeedReplay::byValue : row -> row;
  }

  /** Spells equal numbers alike, since an ALTER that turns 1 into 1.0 gives no update. */
  private static String byValue(String row) {
    return REAL.matcher(row)
        .replaceAll(real -> {
          double value = Double.parseDouble(real.group());
          return value == Math.rint(value) ? new BigDecimal(value).toPlainString() : real.group();
        });
  }

  private void apply(ResultSet change, List<String> rows, UnaryOperator<String> spelling)
      throws SQLException {
    if (change.getBytes("old_row") != null) {
      String old = spelling.apply(parse(change.getBytes("old_row")));
      assertThat(rows).as("old row of " + change.getString("table_name")).contains(old);
      rows.remove(old);
    }
    if (change.getBytes("new_row") != null) {
      rows.add(spelling.apply(parse(change.getBytes("new_row"))));
    }
  }

  private String parse(byte[] json) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT key, iif(type = 'object', ifnull(unhex(value ->> 'hex'), zeroblob(value ->>"
                + " 'omitted')), value) FROM json_each(CAST(? AS TEXT))")) {
      query.setBytes(1, json);
      StringBuilder row = new StringBuilder();
      try (ResultSet field = query.executeQuery()) {
        while (field.next()) {
          row.append(field.getString(1)).append('=').append(value(field, 2)).append(' ');
        }
      }
      return row.toString();
    }
  }

  private Map<String, List<String>> tablesOf(Feed feed) throws SQLException {
    Map<String, List<String>> tables = new HashMap<>();
    for (String table :
        query(
            "SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT GLOB"
                + " 'sqlite_*'")) {
      if (feed.covers(table)) {
        tables.put(table, rowsOf(table));
      }
    }
    return tables;
  }

  private List<String> rowsOf(String table) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet stored = statement.executeQuery("SELECT * FROM " + table + " NOT INDEXED")) {
      while (stored.next()) {
        StringBuilder row = new StringBuilder();
        for (int i = 1; i <= stored.getMetaData().getColumnCount(); i++) {
          row.append(stored.getMetaData().getColumnName(i))
              .append('=')
              .append(value(stored, i))
              .append(' ');
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  private static String value(ResultSet row, int column) throws SQLException {
    Object value = row.getObject(column);
    if (value == null || value instanceof Number) {
      // A REAL column stores -0.0 as 0.
      return String.valueOf(value instanceof Double real ? (Object) (real + 0.0) : value);
    }
    byte[] bytes = Objects.requireNonNullElse(row.getBytes(column), new byte[0]);
    return bytes.length > 1 << 20
        ? "omitted:" + bytes.length
        : (value instanceof String ? "text:" : "blob:") + HexFormat.of().formatHex(bytes);
  }

  private List<String> query(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return TestReplica.query(statement, sql);
    }
  }
}
