package dev.lockstep.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Consumers rely on the records and offsets of 0.5.0, which {@code records-0.5.0.txt} has. They
 * stay the same outside UTC, and behind the guard on timestamps.
 */
final class ReleasedRecordsIT {
  private static final String TABLE =
      """
      CREATE TABLE "Kinds" (
        "Id" INT PRIMARY KEY, flag BOOLEAN DEFAULT true, small SMALLINT DEFAULT 2, big BIGINT,
        price NUMERIC(10,2) DEFAULT 1.50, exact NUMERIC, huge NUMERIC(38,18), cash MONEY,
        narrow REAL DEFAULT 0.1, wide DOUBLE PRECISION, code CHAR(4), words TEXT DEFAULT 'it''s',
        day DATE DEFAULT '2026-01-31', noon TIME, seen TIMESTAMP DEFAULT '2026-07-01 10:00:00',
        fine TIMESTAMP(9), sold TIMESTAMPTZ DEFAULT '2026-07-01 10:00:00+00', span INTERVAL,
        token UUID, bytes BYTEA, doc JSON, docb JSONB, mail CITEXT, feels mood, host INET,
        stay TSTZRANGE, days DATERANGE, tags TEXT[], numbers INT[], flags BOOLEAN[],
        ratios REAL[], prices NUMERIC(6,2)[], times TIMESTAMP[], instants TIMESTAMPTZ[],
        spans INTERVAL[], blobs BYTEA[], moods mood[], codes CHAR(3)[], anything, content OID)
      """;

  private static final String ROW =
      """
      INSERT INTO "Kinds" VALUES (%d, true, 2, 5000000000, 19.9, 0.1250, 10.000000000000000001, 3.5,
        0.123456789012, 1e300, 'ab', 'ä', '2026-03-29', '12:00:00.5', '2026-03-29 02:30:00.123456',
        '2026-07-01 10:00:00.123456789', '2026-07-01 23:30:00+00', '1 year 2 days 03:00:00.5',
        'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '\\x00ff', '{"b": 1,  "a": 2}', '{"b": 1.50, "a": 2}',
        'Ann', 'glad', '10.0.0.1', '[2026-01-31 09:00+00,2026-02-01 09:00+00)', '[2026-01-31,)',
        '{"a,b",NULL}', '{1,2}', '{t,f}', '{0.1}', '{1.5}', '{"2026-03-29 02:30:00"}',
        '{"2026-07-01 10:00:00+00"}', '{"1 day"}', '{"\\\\x00ff"}', '{sad}', '{a}', 1.0, 7)
      """;

  @Test
  void recordsAreThoseOfTheRelease(@TempDir Path directory) throws Exception {
    TimeZone usual = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        // The dialect lets the writer pass the guard.
        Connection connection =
            DriverManager.getConnection(cluster.jdbcUrl() + "?dialect=postgresql15");
        Statement sql = connection.createStatement()) {
      create(sql);
      sql.execute("ALTER DATABASE SET timestamps = utc");

      assertThat(records(cluster.jdbcUrl(), sql))
          .containsExactlyElementsOf(
              Files.readAllLines(Path.of("src/test/resources/records-0.5.0.txt")));
    } finally {
      TimeZone.setDefault(usual);
    }
  }

  static void create(Statement sql) throws Exception {
    sql.execute("CREATE TYPE mood AS ENUM ('sad', 'glad')");
    sql.execute(TABLE);
    sql.execute("CREATE FEED f ON \"Kinds\" KEEP 1 DAY");
  }

  /** Describes a copied row and an inserted one, in each format. */
  static List<String> records(String url, Statement sql) throws Exception {
    List<String> lines = new ArrayList<>();
    for (String format : List.of("1", "2")) {
      sql.execute("DELETE FROM \"Kinds\"");
      sql.execute(ROW.formatted(1));
      LockstepSourceTask task = new LockstepSourceTask();
      task.start(
          Map.of("database.url", url, "feed", "f", "topic.prefix", "p", "record.format", format),
          null);
      try {
        SourceRecord copied = nextRow(task);
        sql.execute(ROW.formatted(2));
        SourceRecord inserted = nextRow(task);
        lines.add(
            "format "
                + format
                + ", "
                + copied.topic()
                + ", "
                + inserted.sourceOffset().get("tables"));
        for (Field field : after(copied).schema().fields()) {
          lines.add(
              "%s %s: %s | %s"
                  .formatted(
                      field.name(),
                      text(field.schema()),
                      text(after(copied).get(field)),
                      text(after(inserted).get(field.name()))));
        }
      } finally {
        task.stop();
      }
    }
    return lines;
  }

  private static SourceRecord nextRow(LockstepSourceTask task) throws InterruptedException {
    while (true) {
      for (SourceRecord record : task.nextPage().records()) {
        if (!record.topic().equals("p")) {
          return record;
        }
      }
    }
  }

  private static Struct after(SourceRecord record) {
    return ((Struct) record.value()).getStruct("after");
  }

  private static String text(Object value) {
    if (value instanceof Schema schema) {
      return schema + (schema.defaultValue() == null ? "" : " = " + schema.defaultValue());
    }
    return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
  }
}
