package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.metadata.TableName;
import java.time.Instant;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** Builds Debezium's envelope around the rows of one table. */
final class Envelopes {
  private final SourceConfig config;
  private final String database;
  private final TableName table;
  private final boolean detailed;
  private final Schema sourceSchema;
  private final Schema schema;

  Envelopes(
      SourceConfig config,
      RecordFormat format,
      String database,
      TableName table,
      String topic,
      Schema row) {
    this.config = config;
    this.database = database;
    this.table = table;
    this.detailed = format != RecordFormat.V1;
    SchemaBuilder source =
        SchemaBuilder.struct()
            .name("dev.lockstep.kafka.Source")
            .field("version", Schema.STRING_SCHEMA)
            .field("connector", Schema.STRING_SCHEMA)
            .field("name", Schema.STRING_SCHEMA)
            .field("ts_ms", Schema.INT64_SCHEMA)
            .field("snapshot", Schema.STRING_SCHEMA)
            .field("table", Schema.STRING_SCHEMA)
            .field("position", Schema.INT64_SCHEMA)
            .field("txId", Schema.OPTIONAL_INT64_SCHEMA);
    if (detailed) {
      source.field("db", Schema.OPTIONAL_STRING_SCHEMA).field("schema", Schema.STRING_SCHEMA);
    }
    this.sourceSchema = withFinerTimes(source);
    // Debezium's transformations recognise a change by the suffix ".Envelope".
    this.schema =
        withFinerTimes(
            SchemaBuilder.struct()
                .name(topic + ".Envelope")
                .field("before", row)
                .field("after", row)
                .field("source", sourceSchema)
                .field("op", Schema.STRING_SCHEMA)
                .field("ts_ms", Schema.OPTIONAL_INT64_SCHEMA));
  }

  private Schema withFinerTimes(SchemaBuilder struct) {
    if (detailed) {
      struct
          .field("ts_us", Schema.OPTIONAL_INT64_SCHEMA)
          .field("ts_ns", Schema.OPTIONAL_INT64_SCHEMA);
    }
    return struct.build();
  }

  Struct ofInitialCopy(long position, Struct row) {
    return envelope("r", source(position, Instant.now(), true)).put("after", row);
  }

  Struct ofChange(String operation, Change change, Struct before, Struct after) {
    Struct source =
        source(change.position(), change.time(), change.copied()).put("txId", change.transaction());
    return envelope(operation, source).put("before", before).put("after", after);
  }

  private Struct envelope(String operation, Struct source) {
    return dated(schema, Instant.now()).put("source", source).put("op", operation);
  }

  private Struct source(long position, Instant time, boolean copied) {
    Struct source =
        dated(sourceSchema, time)
            .put("version", LockstepSourceConnector.VERSION)
            .put("connector", "lockstep")
            .put("name", config.topicPrefix())
            .put("snapshot", String.valueOf(copied))
            .put("table", table.name())
            .put("position", position);
    return detailed ? source.put("db", database).put("schema", table.schema()) : source;
  }

  private Struct dated(Schema struct, Instant time) {
    long millis = time.toEpochMilli();
    Struct dated = new Struct(struct).put("ts_ms", millis);
    return detailed ? dated.put("ts_us", millis * 1_000).put("ts_ns", millis * 1_000_000) : dated;
  }
}
