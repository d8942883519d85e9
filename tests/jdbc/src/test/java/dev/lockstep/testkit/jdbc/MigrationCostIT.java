package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.sql.ddl.plan.MigrationCost;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the pages that a whole node reads and writes for a migration, as the kernel sees them. */
@Isolated
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class MigrationCostIT {
  private static final int PAGE_BYTES = 4096;

  /** The table has one page for each row, and more pages than the writer's cache holds. */
  private static final int TABLE_PAGES = 12_000;

  private static final int FEW_PAGES = 400;

  /** Background work counts too, so a migration may be repeated with another number for its #. */
  private static final int ATTEMPTS = 3;

  private static LocalCluster cluster;
  private static SqlSession sql;

  @BeforeAll
  static void fillTable(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    sql = SqlSession.open(cluster.jdbcUrl());
    StringBuilder columns = new StringBuilder();
    for (int i = 0; i < ATTEMPTS; i++) {
      columns.append(
          ", s# VARCHAR(9) DEFAULT 'a', v# VARCHAR(9), n# INT, d# DECIMAL(5,2), r# INT CHECK (r# > 0)"
              .replace("#", "" + i));
    }
    sql.run(
        // An automatic ANALYZE would scan the table, and be counted as part of the first migration.
        "ALTER DATABASE SET auto_analyze = off",
        "CREATE TABLE p (id INT PRIMARY KEY); INSERT INTO p VALUES (1)",
        "CREATE TYPE mood AS ENUM ('low')",
        "CREATE TABLE t (id SERIAL PRIMARY KEY, m mood DEFAULT 'low', filler TEXT" + columns + ")",
        "CREATE INDEX by_text ON t (lower(s0), lower(s1), lower(s2))",
        "CREATE VIEW v AS SELECT s0, d0, r0 FROM t",
        "WITH RECURSIVE c (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < "
            + TABLE_PAGES
            + ") INSERT INTO t (filler) SELECT hex(zeroblob(1500)) FROM c",
        "CREATE FEED f ON t KEEP 1 HOUR");
  }

  @AfterAll
  static void stopNode() throws Exception {
    sql.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NONE    | ALTER TABLE t ADD a# VARCHAR(20)
          NONE    | ALTER TABLE t ADD b# BOOLEAN NOT NULL DEFAULT FALSE, ADD c# DATE
          NONE    | ALTER TABLE t ADD e# NUMERIC(5,2) DEFAULT 0::numeric CHECK (e# >= 0)
          NONE    | ALTER TABLE t ADD f# INT REFERENCES p, ADD g# INT DEFAULT 1 REFERENCES p
          NONE    | ALTER TABLE t ADD j# JSONB NOT NULL DEFAULT '{}'::jsonb, ADD k# TEXT[] DEFAULT '{}'
          NONE    | ALTER TABLE t ALTER s# TYPE VARCHAR(99), ALTER v# TYPE TEXT
          NONE    | ALTER TABLE t ALTER n# TYPE BIGINT USING n#::bigint, ALTER d# TYPE DECIMAL(9,2)
          NONE    | ALTER TABLE t ALTER n# SET DEFAULT 1, ALTER s# DROP DEFAULT
          NONE    | ALTER TABLE t RENAME r# TO renamed#
          NONE    | ALTER TABLE t ADD CHECK (n# > 0) NOT VALID
          NONE    | ALTER TABLE t ADD FOREIGN KEY (n#) REFERENCES p NOT VALID
          NONE    | ALTER TABLE t DROP CONSTRAINT t_r#_check
          NONE    | ALTER INDEX by_text RENAME TO other; ALTER INDEX other RENAME TO by_text
          NONE    | ALTER TYPE mood ADD VALUE 'high#'
          NONE    | ALTER TABLE t ADD m# mood NOT NULL DEFAULT 'low'
          NONE    | COMMENT ON COLUMN t.n# IS 'a number'
          NONE    | ALTER TABLE t RENAME TO u; DROP FEED IF EXISTS f; ALTER TABLE u RENAME TO t
          READ    | ALTER TABLE t VALIDATE CONSTRAINT t_n0_check
          READ    | ALTER TABLE t ADD u INT UNIQUE
          REWRITE | ALTER TABLE t ALTER b0 DROP DEFAULT
          REWRITE | ALTER TABLE t DROP a0
          COPY    | ALTER TABLE t ADD created TIMESTAMP DEFAULT now()
          """)
  void migrationCostsWhatExplainSays(MigrationCost cost, String migration) throws Exception {
    String first = migration.replace("#", "0");
    assertThat(sql.query("EXPLAIN LOCKSTEP " + first.replaceFirst(";.*", "")))
        .contains("cost " + cost.description());

    long pages = pagesOf(first);
    if (cost != MigrationCost.NONE) {
      assertThat(pages).isGreaterThan(5 * FEW_PAGES);
      return;
    }
    for (int i = 1; i < ATTEMPTS && pages >= FEW_PAGES; i++) {
      awaitQuietNode();
      pages = pagesOf(migration.replace("#", "" + i));
    }
    assertThat(pages).isLessThan(FEW_PAGES);
  }

  /** Without this wait, one checkpoint in the background could spoil all attempts. */
  private static void awaitQuietNode() throws IOException {
    AtomicLong last = new AtomicLong(bytesTransferred());
    await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .until(() -> {
          long now = bytesTransferred();
          return now - last.getAndSet(now) < FEW_PAGES * PAGE_BYTES / 4;
        });
  }

  private static long pagesOf(String migration) throws Exception {
    long before = bytesTransferred();
    sql.run(migration);
    return (bytesTransferred() - before) / PAGE_BYTES;
  }

  private static long bytesTransferred() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/io")).stream()
        .filter(line -> line.matches("[rw]char: .*"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }
}
