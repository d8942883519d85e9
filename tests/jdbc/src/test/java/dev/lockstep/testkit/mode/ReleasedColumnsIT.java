package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts on a data directory in which 0.2.0, in the standard mode, has filled {@code old (id SERIAL
 * PRIMARY KEY, d JSONB, j JSON, b BYTEA, c CITEXT, t TEXT[], m mood)}.
 */
@Tag("slow")
final class ReleasedColumnsIT {
  private static final String ROWS =
      "SELECT quote(d), quote(j), quote(b), quote(c), quote(t), quote(m) FROM old ORDER BY id";

  // These are the answers of 0.2.0.
  private static final String FIRST = "'{\"b\":1,\"a\":2}' 'no JSON' '\\x41' 'Ann' '[\"a\"]' 'odd'";
  private static final String SECOND = "1.5 '[]' X'4142' '007' '{a, b}' NULL";

  @Test
  void columnsKeepTheirValuesAndStayWritable(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.stop("n1");
      Files.move(directory.resolve("n1"), directory.resolve("unused"));
      unpack("/columns-of-0.2.0.zip", directory.resolve("n1"));
      cluster.startElsewhere("n1");
      try (TypedSession sql = TypedSession.open(cluster.jdbcUrl())) {
        assertThat(sql.run(ROWS)).containsExactly(FIRST, SECOND);

        // This waits for log format 4. The new type must not affect the old column.
        await()
            .atMost(Duration.ofMinutes(3))
            .ignoreExceptionsInstanceOf(SQLException.class)
            .untilAsserted(() -> sql.run("CREATE TYPE mood AS ENUM ('ok')"));
        sql.run("ALTER TABLE old ADD fresh JSONB UNIQUE");
        sql.run(
            "INSERT INTO old (d, j, b, c, t, m) VALUES (?, ?, ?, ?, ?, ?)",
            "{\"b\":1,\"a\":2}",
            "no JSON",
            "\\x41",
            "Ann",
            "[\"a\"]",
            "odd");
        sql.run("UPDATE old SET d = d, j = j, b = b, c = c, t = t, m = m");

        assertThat(sql.run(ROWS)).containsExactly(FIRST, SECOND, FIRST);
        assertThat(sql.run("SELECT d ->> 'a', j, m FROM old WHERE id = 3 AND t = ?", "[\"a\"]"))
            .containsExactly("2 no JSON odd");
      }
    }
  }

  static void unpack(String resource, Path data) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(ReleasedColumnsIT.class.getResourceAsStream(resource))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = data.resolve(entry.getName());
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
  }
}
