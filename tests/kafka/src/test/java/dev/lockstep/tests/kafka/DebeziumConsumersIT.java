package dev.lockstep.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.kafka.LockstepSourceTask;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import io.debezium.connector.jdbc.JdbcSinkConnectorTask;
import io.debezium.transforms.ExtractNewRecordState;
import io.debezium.transforms.outbox.EventRouter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.runtime.WorkerTransactionContext;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Debezium's JDBC sink and outbox router get the connector's records through migrations. The test
 * plays the worker, and passes the records through Kafka's JSON converter.
 */
@Tag("slow")
final class DebeziumConsumersIT {
  private final LockstepSourceTask source = new LockstepSourceTask();
  private final WorkerTransactionContext transactions = new WorkerTransactionContext();
  private LocalCluster node;
  private Connection connection;
  private Statement sql;
  private long position;
  private long sinkOffset;

  @BeforeEach
  void startNode(@TempDir Path directory) throws Exception {
    node = LocalCluster.start(directory, 1);
    connection = DriverManager.getConnection(node.jdbcUrl());
    sql = connection.createStatement();
  }

  @AfterEach
  void stopNode() throws SQLException {
    source.stop();
    connection.close();
    node.close();
  }

  @Test
  void sinkHasTheSameRowsAfterEachMigration(@TempDir Path data) throws Exception {
    sql.execute(
        """
        CREATE TYPE mood AS ENUM ('low', 'high');
        CREATE TABLE t (id INT PRIMARY KEY, n INT, name VARCHAR(3), price DECIMAL(5,2), ref UUID,
          seen TIMESTAMP, doc JSONB, image BYTEA, mail CITEXT, tags TEXT[], sizes INT[], m mood,
          flags BOOLEAN[]);
        INSERT INTO t VALUES (1, 1, 'pen', 1.5, gen_random_uuid(), '1969-05-01 08:00:00.123456',
          '{"b":1,"a":[null]}', '\\x00ff', 'A@b', '{"a b",NULL}', '{1,2}', 'high', '{t,f}');
        INSERT INTO t (id) VALUES (2)
        """);
    startSource("int64");
    JdbcSinkConnectorTask sink = new JdbcSinkConnectorTask();
    try (PostgresServer server = PostgresServer.start(data);
        Connection postgres = server.connect();
        AutoCloseable stop = sink::stop) {
      sink.start(
          Map.of(
              "name",
              "sink",
              "connection.url",
              server.jdbcUrl(),
              "connection.username",
              "test",
              "connection.password",
              "none",
              "insert.mode",
              "upsert",
              "primary.key.mode",
              "record_key",
              "delete.enabled",
              "true",
              "truncate.enabled",
              "true",
              "schema.evolution",
              "basic"));
      for (String migration :
          List.of(
              "SELECT 1",
              "ALTER TABLE t ADD active BOOLEAN NOT NULL DEFAULT TRUE, ADD note VARCHAR(9)",
              "ALTER TABLE t ADD plan VARCHAR(9) NOT NULL DEFAULT 'free', ALTER plan DROP DEFAULT",
              "ALTER TABLE t ADD fee DECIMAL(5,2) NOT NULL DEFAULT 1.5, ADD stars INT NOT NULL"
                  + " DEFAULT 3",
              "ALTER TABLE t ADD token UUID DEFAULT gen_random_uuid()",
              "ALTER TABLE t ADD since TIMESTAMP NOT NULL DEFAULT now()",
              "ALTER TABLE t ALTER name TYPE VARCHAR(50); UPDATE t SET name = 'pencil' WHERE id ="
                  + " 2",
              "ALTER TABLE t ALTER n TYPE BIGINT, ALTER id TYPE BIGINT; UPDATE t SET n ="
                  + " 9876543210",
              "ALTER TABLE t ALTER price TYPE DECIMAL(12,2); UPDATE t SET price = 1234567.89",
              "ALTER TABLE t ALTER name TYPE TEXT USING upper(name)",
              "ALTER TABLE t RENAME TO u; ALTER TABLE u RENAME TO t",
              "DELETE FROM t WHERE id = 1")) {
        sql.execute(migration);
        // A sink learns of a new column with the next row.
        sql.execute("UPDATE t SET n = n WHERE id = 2");
        sink.put(catchUp().stream().map(this::delivered).toList());
        // The sink reports a failure with the next call.
        sink.put(List.of());
        assertThat(rows(postgres, "p_t")).as(migration).isEqualTo(rows(connection, "t"));
      }
    }
  }

  @Test
  void routerPublishesEachMessageOnce() throws Exception {
    sql.execute(
        "CREATE TABLE t (id INT PRIMARY KEY, aggregatetype TEXT DEFAULT 'order', aggregateid"
            + " VARCHAR(5) DEFAULT 'a', payload JSONB, made TIMESTAMP DEFAULT '1970-01-01"
            + " 00:00:01', lane INT DEFAULT 2)");
    startSource("declared");
    catchUp();
    try (EventRouter<SourceRecord> router = new EventRouter<>();
        ExtractNewRecordState<SourceRecord> unwrap = new ExtractNewRecordState<>()) {
      router.configure(
          Map.of(
              "table.field.event.timestamp",
              "made",
              "table.fields.additional.placement",
              "lane:partition"));
      unwrap.configure(Map.of("add.fields", "source.db,ts_us"));
      int id = 0;
      for (String migration :
          List.of(
              "ADD note TEXT",
              "ALTER aggregateid TYPE VARCHAR(50)",
              "ALTER id TYPE BIGINT",
              "ADD token UUID DEFAULT gen_random_uuid()",
              "RENAME TO u; ALTER TABLE u RENAME TO t")) {
        sql.execute("ALTER TABLE t " + migration);
        sql.execute("INSERT INTO t (id, payload) VALUES (%1$s, '[%1$s]')".formatted(++id));
        List<SourceRecord> records = catchUp();

        assertThat(records.stream().map(router::apply).filter(Objects::nonNull))
            .as(migration)
            .extracting(SourceRecord::value, SourceRecord::timestamp, SourceRecord::kafkaPartition)
            .containsExactly(tuple("[" + id + "]", 1_000L, 2));
        assertThat(((Struct) unwrap.apply(records.get(0)).value()).getString("__source_db"))
            .isNotEmpty();
      }
    }
  }

  private void startSource(String integers) throws SQLException {
    sql.execute("CREATE FEED f ON t KEEP 1 HOUR");
    source.initialize(
        answering(
            SourceTaskContext.class,
            Map.of(
                "offsetStorageReader",
                answering(OffsetStorageReader.class, Map.of()),
                "transactionContext",
                transactions)));
    source.start(
        Map.of(
            "database.url",
            node.jdbcUrl(),
            "feed",
            "f",
            "topic.prefix",
            "p",
            "max.batch.size",
            "3",
            "column.integers",
            integers));
  }

  private static <T> T answering(Class<T> type, Map<String, Object> byMethod) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> byMethod.get(method.getName())));
  }

  /** Returns the table's records up to the feed's end, where the worker must commit. */
  private List<SourceRecord> catchUp() throws Exception {
    List<SourceRecord> records = new ArrayList<>();
    long end = ChangeFeed.endPosition(connection, "f");
    boolean commits = false;
    while (position < end) {
      for (SourceRecord record :
          Objects.requireNonNullElse(source.poll(), List.<SourceRecord>of())) {
        position = (Long) record.sourceOffset().get("position");
        if (record.topic().equals("p.t")) {
          records.add(record);
        }
      }
      commits = transactions.shouldCommitBatch();
    }
    assertThat(commits).isTrue();
    return records;
  }

  private SinkRecord delivered(SourceRecord record) {
    SchemaAndValue key = converted(record.keySchema(), record.key());
    SchemaAndValue value = converted(record.valueSchema(), record.value());
    return new SinkRecord(
        record.topic(), 0, key.schema(), key.value(), value.schema(), value.value(), sinkOffset++);
  }

  private static SchemaAndValue converted(Schema schema, Object value) {
    try (JsonConverter json = new JsonConverter()) {
      json.configure(Map.of(), false);
      return json.toConnectData("", json.fromConnectData("", schema, value));
    }
  }

  private static List<Map<String, String>> rows(Connection database, String table)
      throws SQLException {
    List<Map<String, String>> rows = new ArrayList<>();
    try (Statement statement = database.createStatement();
        ResultSet result = statement.executeQuery("SELECT * FROM " + table + " ORDER BY id")) {
      while (result.next()) {
        Map<String, String> row = new TreeMap<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          Object value = result.getObject(i);
          row.put(
              result.getMetaData().getColumnLabel(i),
              value instanceof byte[] bytes
                  ? HexFormat.of().formatHex(bytes)
                  : String.valueOf(value));
        }
        rows.add(row);
      }
    }
    return rows;
  }
}
