package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangedRow;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private static final Schema SOURCE =
      SchemaBuilder.struct()
          .name("dev.lockstep.kafka.Source")
          .field("version", Schema.STRING_SCHEMA)
          .field("connector", Schema.STRING_SCHEMA)
          .field("name", Schema.STRING_SCHEMA)
          .field("ts_ms", Schema.INT64_SCHEMA)
          .field("snapshot", Schema.STRING_SCHEMA)
          .field("table", Schema.STRING_SCHEMA)
          .field("position", Schema.INT64_SCHEMA)
          .field("txId", Schema.OPTIONAL_INT64_SCHEMA)
          .build();

  private final SourceConfig config;
  private final String table;
  private final String topic;
  private final Map<String, FieldType<?>> types = new HashMap<>();
  private final Schema keySchema;
  private final Schema rowSchema;
  private final Schema envelopeSchema;

  TableTopic(SourceConfig config, String table, List<SourceColumn> columns) {
    this.config = config;
    this.table = table;
    this.topic = config.topicPrefix() + "." + escaped(table);
    columns.forEach(column -> types.put(column.name(), FieldType.of(column.type())));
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
    // The schema name must end in ".Envelope", because Debezium's transformations recognize change
    // events by that suffix.
    this.envelopeSchema =
        SchemaBuilder.struct()
            .name(topic + ".Envelope")
            .field("before", rowSchema)
            .field("after", rowSchema)
            .field("source", SOURCE)
            .field("op", Schema.STRING_SCHEMA)
            .field("ts_ms", Schema.OPTIONAL_INT64_SCHEMA)
            .build();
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
    Struct source = source(position, Instant.now()).put("snapshot", "true");
    return new TopicMessage(
        topic, key(row), envelope("r", source).put("after", read(rowSchema, row)));
  }

  /** Returns the messages for a change; at least one. */
  List<TopicMessage> changed(Change change) {
    return switch (change.operation()) {
      case INSERT -> List.of(creation(change));
      case UPDATE -> update(change);
      case DELETE -> deletion(change);
      case TRUNCATE ->
          List.of(
              config.skipsTruncations()
                  ? TopicMessage.notice(config, change)
                  : new TopicMessage(topic, null, envelope("t", change, null, null)));
      case SCHEMA -> List.of(TopicMessage.notice(config, change));
    };
  }

  private TopicMessage creation(Change change) {
    return new TopicMessage(
        topic, key(change.newRow()::get), envelope("c", change, null, change.newRow()));
  }

  /**
   * Returns the messages for an UPDATE. A change of the primary key is sent as a delete and an
   * insert, because the new key may belong to another Kafka partition.
   */
  private List<TopicMessage> update(Change change) {
    Struct key = key(change.newRow()::get);
    if (Objects.equals(key, key(change.oldRow()::get))) {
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
    Struct key = key(change.oldRow()::get);
    TopicMessage delete =
        new TopicMessage(topic, key, envelope("d", change, change.oldRow(), null));
    return key == null ? List.of(delete) : List.of(delete, new TopicMessage(topic, key, null));
  }

  private Struct envelope(String operation, Change change, ChangedRow before, ChangedRow after) {
    return envelope(
            operation, source(change.position(), change.time()).put("txId", change.transaction()))
        .put("before", before == null ? null : read(rowSchema, before::get))
        .put("after", after == null ? null : read(rowSchema, after::get));
  }

  private Struct envelope(String operation, Struct source) {
    return new Struct(envelopeSchema)
        .put("source", source)
        .put("op", operation)
        .put("ts_ms", System.currentTimeMillis());
  }

  private Struct source(long position, Instant time) {
    return new Struct(SOURCE)
        .put("version", LockstepSourceConnector.VERSION)
        .put("connector", "lockstep")
        .put("name", config.topicPrefix())
        .put("ts_ms", time.toEpochMilli())
        .put("snapshot", "false")
        .put("table", table)
        .put("position", position);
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
