package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts on a data directory in which 0.4.0 has filled {@code visit (id INTEGER PRIMARY KEY, source
 * INET UNIQUE, net CIDR, hops INET[], imported TEXT)}. The view {@code local_visit} and the
 * function {@code visit_of(INET)} search its column {@code source}.
 */
@Tag("slow")
final class ReleasedAddressesIT {
  private static final String SOURCES = "SELECT source FROM visit ORDER BY source";

  /** How Java writes the address ::1. */
  private static final String LOCAL = "0:0:0:0:0:0:0:1";

  @Test
  void columnsStayUncheckedUntilTheirTypeIsAltered(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.stop("n1");
      Files.move(directory.resolve("n1"), directory.resolve("unused"));
      ReleasedColumnsIT.unpack("/addresses-of-0.4.0.zip", directory.resolve("n1"));
      cluster.startElsewhere("n1");
      try (TypedSession sql = TypedSession.open(cluster.jdbcUrl())) {
        await()
            .atMost(Duration.ofMinutes(3))
            .until(() -> agreedFormat(cluster) >= FirstFormat.NETWORK_TYPES);
        sql.run("ALTER TABLE visit ADD fresh INET UNIQUE");
        sql.run("ALTER TABLE visit ADD CHECK (id > 0)");
        sql.run("ALTER TABLE visit RENAME net TO network");

        valuesStayTexts(sql);
        choicesKeepTheTexts(sql);
        castsStillFindAndWriteTexts(sql);
        alteredColumnHasTheType(sql);
      }
    }
  }

  private static int agreedFormat(LocalCluster cluster) throws Exception {
    return Integer.parseInt(cluster.status("n1").values().get("format.agreed"));
  }

  private static void valuesStayTexts(TypedSession sql) throws SQLException {
    sql.run("UPDATE visit SET source = source, network = 'nowhere' WHERE id = 4");

    assertThat(sql.run(SOURCES)).containsExactly(LOCAL, "10.0.0.10", "10.0.0.9/32", "unknown");
    assertThat(sql.run("SELECT network, hops FROM visit WHERE id = 1"))
        .containsExactly("10.1 {10.0.0.1/32}");
    assertThat(sql.run("SELECT id FROM local_visit")).containsExactly("1");
    assertThat(sql.run("SELECT visit_of('10.0.0.10')")).containsExactly("2");

    assertThat(sql.run("SELECT source FROM visit WHERE id < 4 AND source << '10.0.0.0/8'::cidr"))
        .containsExactlyInAnyOrder("10.0.0.10", "10.0.0.9/32");
  }

  private static void choicesKeepTheTexts(TypedSession sql) throws SQLException {
    String texts = "SELECT source, imported FROM visit ORDER BY id";
    List<String> before = sql.run(texts);

    sql.run(
        "UPDATE visit SET source = coalesce(nullif(?, '')::inet, source),"
            + " imported = CASE WHEN id < 0 THEN ?::inet ELSE imported END",
        "",
        "::2");

    assertThat(sql.run(texts)).isEqualTo(before);
    assertThat(sql.run("SELECT id FROM visit WHERE source = coalesce(?::inet, source)", LOCAL))
        .containsExactly("1");
    assertThat(sql.run("SELECT nullif(source, ?::inet) FROM visit WHERE id = 4", LOCAL))
        .containsExactly("unknown");
    assertThat(sql.run("SELECT source FROM visit WHERE id = 4 UNION SELECT ?::inet", LOCAL))
        .containsExactlyInAnyOrder("unknown", LOCAL);
    assertThat(sql.run("SELECT least(source, '10.0.0.9'::inet) FROM visit WHERE id = 2"))
        .containsExactly("10.0.0.9");
  }

  private static void castsStillFindAndWriteTexts(TypedSession sql) throws SQLException {
    String search = "SELECT id FROM visit WHERE source = ?::inet";
    assertThat(sql.run(search, LOCAL)).containsExactly("1");
    assertThat(sql.run("EXPLAIN QUERY PLAN " + search, LOCAL).toString()).contains("SEARCH");
    assertThat(sql.run("SELECT id FROM visit WHERE imported IN (?::inet, '::2'::inet)", LOCAL))
        .containsExactly("1");

    for (String test : new String[] {"?::inet = ANY (hops)", "hops @> ARRAY[?::inet]"}) {
      assertThat(sql.run("SELECT id FROM visit WHERE " + test, "10.0.0.1/32")).containsExactly("1");
    }
    assertThat(
            sql.run("UPDATE visit SET hops = hops || ?::inet WHERE id = 2 RETURNING hops", "::2"))
        .containsExactly("{::2}");

    sql.run(
        "INSERT INTO visit (id, source, imported, fresh) VALUES (5, ?::inet, ?::inet, ?::inet)",
        "0::5",
        "10.0.0.5",
        "0::5");

    // The write calls no new function, so it needs no newer format during an upgrade.
    assertThat(sql.run("EXPLAIN LOCKSTEP UPDATE visit SET source = '0::6'::inet").toString())
        .contains("'0::6'")
        .doesNotContain("TYPE_INET");
    assertThat(sql.run("SELECT source, imported, fresh FROM visit WHERE id = 5"))
        .containsExactly("0::5 10.0.0.5 ::5");
  }

  private static void alteredColumnHasTheType(TypedSession sql) throws SQLException {
    String alter = "ALTER TABLE visit ALTER source TYPE INET";
    sql.assertRefused("22P02", alter);
    sql.run("DELETE FROM visit WHERE source = 'unknown'");

    sql.run(alter);

    assertThat(sql.run(SOURCES)).containsExactly("10.0.0.9", "10.0.0.10", "::1", "::5");
    assertThat(sql.run("SELECT id FROM local_visit")).containsExactly("1");
    assertThat(sql.run("SELECT visit_of(?)", LOCAL)).containsExactly("1");
    assertThat(sql.run("SELECT network FROM visit WHERE id = 1")).containsExactly("10.1");
    sql.assertRefused("23505", "INSERT INTO visit (id, source) VALUES (6, '0::1')");
    for (String test :
        new String[] {"source << '10.0.0.0/8'", "source > '::'", "source = '0::1'"}) {
      assertThat(sql.run("EXPLAIN QUERY PLAN SELECT * FROM visit WHERE " + test).toString())
          .contains("SEARCH");
    }
  }
}
