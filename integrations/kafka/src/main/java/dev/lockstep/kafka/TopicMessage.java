package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import java.util.Locale;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The content of a Kafka record, before its Kafka Connect source offset is attached.
 *
 * @param key the row's primary key; null if the table has none, or if the record reports a
 *     truncation
 * @param value the payload; null for a tombstone, Kafka's marker for a deleted key
 */
record TopicMessage(String topic, Struct key, Struct value) {
  private static final Schema NOTICE_KEY =
      SchemaBuilder.struct()
          .name("dev.lockstep.kafka.NoticeKey")
          .field("feed", Schema.STRING_SCHEMA)
          .build();
  private static final Schema NOTICE =
      SchemaBuilder.struct()
          .name("dev.lockstep.kafka.Notice")
          .field("type", Schema.STRING_SCHEMA)
          .field("position", Schema.INT64_SCHEMA)
          .field("table", Schema.OPTIONAL_STRING_SCHEMA)
          .field("definition", Schema.OPTIONAL_STRING_SCHEMA)
          .build();

  /**
   * Returns a message without row data, such as a heartbeat, that advances the stored offset. Kafka
   * Connect stores an offset only together with a record. An offset that stopped advancing would
   * become unusable once the feed deletes its old changes.
   */
  static TopicMessage notice(SourceConfig config, String type, long position) {
    return new TopicMessage(
        config.topicPrefix(),
        new Struct(NOTICE_KEY).put("feed", config.feed()),
        new Struct(NOTICE).put("type", type).put("position", position));
  }

  /**
   * Returns a message that announces a schema change or a TRUNCATE on the connector's notice topic.
   */
  static TopicMessage notice(SourceConfig config, Change change) {
    TopicMessage notice =
        notice(config, change.operation().name().toLowerCase(Locale.ROOT), change.position());
    notice.value.put("table", change.table());
    notice.value.put("definition", change.newRow() == null ? null : change.newRow().json());
    return notice;
  }

  SourceRecord toRecord(SourceConfig config, SourceOffset offset) {
    return new SourceRecord(
        config.sourcePartition(),
        offset.toMap(),
        topic,
        schemaOf(key),
        key,
        schemaOf(value),
        value);
  }

  private static Schema schemaOf(Struct struct) {
    return struct == null ? null : struct.schema();
  }
}
