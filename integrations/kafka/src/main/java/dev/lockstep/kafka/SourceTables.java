package dev.lockstep.kafka;

import dev.lockstep.jdbc.ChangeFeed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The columns of a feed's tables as of one feed position. They are stored in the Kafka Connect
 * offset rather than read from the database, because a table may be altered or dropped while the
 * connector is stopped. Immutable.
 */
final class SourceTables {
  private final Map<String, List<SourceColumn>> tables;
  private final String encoded;

  private SourceTables(Map<String, List<SourceColumn>> tables) {
    this.tables = tables;
    this.encoded = encode(tables);
  }

  /** Reads the tables that a feed covers now. */
  static SourceTables read(Connection connection, String feed) throws SQLException {
    Map<String, List<SourceColumn>> tables = new TreeMap<>();
    for (String table : ChangeFeed.tables(connection, feed)) {
      tables.put(table, SourceColumn.ofTable(connection, table));
    }
    return new SourceTables(tables);
  }

  List<String> names() {
    return List.copyOf(tables.keySet());
  }

  List<SourceColumn> columns(String table) {
    return Objects.requireNonNull(tables.get(table), () -> "the offset lacks the table " + table);
  }

  SourceTables with(String table, List<SourceColumn> columns) {
    Map<String, List<SourceColumn>> changed = new TreeMap<>(tables);
    List<SourceColumn> earlier = tables.getOrDefault(table, List.of());
    changed.put(table, columns.stream().map(column -> column.withDefaultOf(earlier)).toList());
    return new SourceTables(changed);
  }

  SourceTables without(String table) {
    Map<String, List<SourceColumn>> changed = new TreeMap<>(tables);
    changed.remove(table);
    return new SourceTables(changed);
  }

  /**
   * Returns the tables' columns as a Base64 string for the Kafka Connect offset. The data is
   * compressed because every Kafka transaction stores an offset.
   */
  String encoded() {
    return encoded;
  }

  private static String encode(Map<String, List<SourceColumn>> tables) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
      out.writeInt(tables.size());
      for (Map.Entry<String, List<SourceColumn>> table : tables.entrySet()) {
        out.writeUTF(table.getKey());
        out.writeInt(table.getValue().size());
        for (SourceColumn column : table.getValue()) {
          out.writeUTF(column.name());
          out.writeUTF(column.type());
          out.writeInt(column.keyIndex());
          out.writeBoolean(column.notNull());
          out.writeBoolean(column.narrow());
          out.writeUTF(column.defaultLiteral());
        }
      }
    } catch (IOException e) {
      throw new ConnectException("a name in the schema is too long for an offset", e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** Decodes the tables. The columns in an offset of format 1 are not {@code detailed}. */
  static SourceTables decode(String encoded, boolean detailed) {
    Map<String, List<SourceColumn>> tables = new TreeMap<>();
    try (DataInputStream in =
        new DataInputStream(
            new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(encoded))))) {
      for (int tablesLeft = in.readInt(); tablesLeft > 0; tablesLeft--) {
        List<SourceColumn> columns = new ArrayList<>();
        tables.put(in.readUTF(), columns);
        for (int columnsLeft = in.readInt(); columnsLeft > 0; columnsLeft--) {
          columns.add(
              new SourceColumn(
                  in.readUTF(),
                  in.readUTF(),
                  in.readInt(),
                  detailed && in.readBoolean(),
                  detailed && in.readBoolean(),
                  detailed ? in.readUTF() : ""));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new ConnectException("the tables in the stored offset are damaged", e);
    }
    return new SourceTables(tables);
  }
}
