package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangedRow;
import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.metadata.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Turns the rows and changes of one table into messages with Debezium's envelope. */
final class TableTopic {
  private static final Pattern ILLEGAL_IN_TOPIC = Pattern.compile("[^\\w.-]");

  private final SourceConfig config;
  private final String table;
  private final String topic;
  private final Map<String, FieldType<?>> types = new HashMap<>();
  private final Schema keySchema;
  private final Schema rowSchema;
  private final RecordFormat format;
  private final Envelopes envelopes;

  TableTopic(
      SourceConfig config,
      RecordFormat format,
      Connection connection,
      String stored,
      List<SourceColumn> columns)
      throws SQLException {
    this.format = format;
    this.config = config;
    TableName name = TableName.ofStored(stored);
    this.table = name.toString();
    this.topic =
        config.topicPrefix()
            + (name.isInPublic() ? "" : "." + escaped(name.schema()))
            + "."
            + escaped(name.name());
    for (SourceColumn column : columns) {
      types.put(column.name(), typeOf(column, connection));
    }
    this.keySchema =
        struct(
                "Key",
                columns.stream()
                    .filter(column -> column.keyIndex() > 0)
                    .sorted(Comparator.comparingInt(SourceColumn::keyIndex)))
            .build();
    this.rowSchema =
        struct("Value", columns.stream().filter(column -> !config.excludes(table, column.name())))
            .optional()
            .build();
    this.envelopes = new Envelopes(config, format, databaseOf(connection), name, topic, rowSchema);
  }

  private static String databaseOf(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT {fn database()}")) {
      row.next();
      return row.getString(1);
    }
  }

  private FieldType<?> typeOf(SourceColumn column, Connection connection) throws SQLException {
    if (format == RecordFormat.V1) {
      return FieldType.of(DeclaredType.of(column.type()));
    }
    FieldType<?> type = DebeziumTypes.of(config, table, column);
    return config.sendsDefaultOf(column)
        ? type.withDefault(column.defaultValue(connection, type))
        : type;
  }

  /**
   * Escapes the characters that Kafka forbids in topic names: "a b" becomes "a_u0020b". Including
   * the code point keeps tables such as "a b" and "a/b" in separate topics.
   */
  private static String escaped(String table) {
    return ILLEGAL_IN_TOPIC
        .matcher(table)
        .replaceAll(found -> "_u%04x".formatted(found.group().codePointAt(0)));
  }

  private SchemaBuilder struct(String suffix, Stream<SourceColumn> columns) {
    SchemaBuilder struct = SchemaBuilder.struct().name(topic + "." + suffix);
    columns.forEachOrdered(
        column -> struct.field(column.name(), types.get(column.name()).schema()));
    return struct;
  }

  /** Returns the message for a row of the initial copy. */
  TopicMessage copied(FieldType.Values row, long position) {
    return new TopicMessage(
        topic, key(row), envelopes.ofInitialCopy(position, read(rowSchema, row)));
  }

  /** Returns the messages for a change; at least one. */
  List<TopicMessage> changed(Change change) {
    return switch (change.operation()) {
      case INSERT -> List.of(creation(change));
      case UPDATE -> update(change);
      case DELETE -> deletion(change);
      case TRUNCATE -> List.of(new TopicMessage(topic, null, envelope("t", change, null, null)));
      case SCHEMA -> List.of(TopicMessage.notice(config, change));
    };
  }

  /** A copied row is sent as an update: sinks store it, and the outbox router passes over it. */
  private TopicMessage creation(Change change) {
    String operation = change.copied() && format != RecordFormat.V1 ? "u" : "c";
    return new TopicMessage(
        topic, key(change.newRow()::get), envelope(operation, change, null, change.newRow()));
  }

  /**
   * Returns the messages for an UPDATE. A change of the primary key is sent as a delete and an
   * insert, because the new key may belong to another Kafka partition.
   */
  private List<TopicMessage> update(Change change) {
    Struct key = key(change.newRow()::get);
    Struct oldKey = readOld(keySchema, change);
    if (key == null || key.equals(oldKey) || oldKey.equals(new Struct(keySchema))) {
      return List.of(
          new TopicMessage(topic, key, envelope("u", change, change.oldRow(), change.newRow())));
    }
    return Stream.concat(deletion(change).stream(), Stream.of(creation(change))).toList();
  }

  /**
   * Returns the messages for a DELETE: the delete event and, if the table has a primary key, a
   * tombstone that lets Kafka's log compaction remove the key.
   */
  private List<TopicMessage> deletion(Change change) {
    Struct key = keySchema.fields().isEmpty() ? null : readOld(keySchema, change);
    TopicMessage delete =
        new TopicMessage(topic, key, envelope("d", change, change.oldRow(), null));
    return key == null ? List.of(delete) : List.of(delete, new TopicMessage(topic, key, null));
  }

  private Struct envelope(String operation, Change change, ChangedRow before, ChangedRow after) {
    return envelopes.ofChange(
        operation,
        change,
        before == null ? null : readOld(rowSchema, change),
        after == null ? null : read(rowSchema, after::get));
  }

  /**
   * Reads the old row. If a migration has converted a value, the old one may not fit, and is null.
   */
  private Struct readOld(Schema schema, Change change) {
    ChangedRow row = change.oldRow();
    if (change.operation() != Change.Operation.UPDATE) {
      return read(schema, row::get);
    }
    Struct struct = new Struct(schema);
    for (Field field : schema.fields()) {
      try {
        struct.put(field, types.get(field.name()).read(row::get, field.name()));
      } catch (SQLException | ArithmeticException | DataException unfit) {
        struct.put(field, null);
      }
    }
    return struct;
  }

  private Struct key(FieldType.Values row) {
    return keySchema.fields().isEmpty() ? null : read(keySchema, row);
  }

  private Struct read(Schema schema, FieldType.Values row) {
    Struct struct = new Struct(schema);
    for (Field field : schema.fields()) {
      try {
        struct.put(field, types.get(field.name()).read(row, field.name()));
      } catch (SQLException | ArithmeticException | DataException e) {
        throw new DataException(
            "a value of %s.%s cannot be sent as its declared type (%s); %s leaves a column out"
                .formatted(table, field.name(), e.getMessage(), SourceConfig.EXCLUDED_COLUMNS),
            e);
      }
    }
    return struct;
  }
}
