package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bound Float and its literal are one value in a REAL column, whoever has stored them. */
final class LiteralFloatsIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  /** Rows 2 and 5 are widened, as earlier releases stored them. That lowers 4.2 and raises 4.3. */
  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    sql = TypedSession.open(cluster.jdbcUrl() + "?loginTimeout=3m");
    // With statistics, the planner would know that a few rows are quickly scanned.
    sql.run("ALTER DATABASE SET auto_analyze = off");
    sql.run("CREATE TABLE film (id INT PRIMARY KEY, stars REAL)");
    sql.run("CREATE INDEX by_stars ON film (stars, id)");
    sql.run("CREATE VIEW rated AS SELECT id, stars AS rating FROM film");
    sql.run(
        "CREATE FUNCTION count_of(r REAL) RETURNS BIGINT AS 'SELECT count(*) FROM film WHERE stars"
            + " = r' LANGUAGE sql");
    sql.run(
        "INSERT INTO film VALUES (1, 4.2), (2, ?), (4, 4.3), (5, ?)", (double) 4.2f, (double) 4.3f);
    sql.run("INSERT INTO film VALUES (3, ?), (6, ?), (7, NULL)", 4.2f, 4.3f);
  }

  @AfterAll
  static void stop() throws SQLException {
    sql.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          film WHERE stars = ?; 4.2; 1 2 3
          film WHERE ? = stars; 4.3; 4 5 6
          film WHERE stars = ?::real; 4.2; 1 2 3
          film WHERE stars <> ?; 4.2; 4 5 6
          film WHERE stars IN (?, 3.3); 4.2; 1 2 3
          film WHERE stars NOT IN (?, 3.3); 4.3; 1 2 3
          film WHERE stars = ANY (ARRAY[?, 3.3]); 4.2; 1 2 3
          film WHERE stars > ?; 4.2; 4 5 6
          film WHERE stars >= ?; 4.2; 1 2 3 4 5 6
          film WHERE stars < ?; 4.3; 1 2 3
          film WHERE stars <= ?; 4.3; 1 2 3 4 5 6
          film WHERE ? < stars; 4.2; 4 5 6
          film WHERE ? >= stars; 4.3; 1 2 3 4 5 6
          film WHERE stars BETWEEN ? AND ?; 4.2; 1 2 3
          film WHERE stars NOT BETWEEN ? AND ?; 4.3; 1 2 3
          film WHERE ? BETWEEN stars AND stars; 4.3; 4 5 6
          film WHERE stars IS DISTINCT FROM ?; 4.2; 4 5 6 7
          film WHERE coalesce(stars, 0) = ?; 4.2; 1 2 3
          film WHERE -stars = -4.2 AND stars = ?; 4.2; 1 2 3
          film WHERE nullif(stars, ?) IS NULL; 4.2; 1 2 3 7
          film WHERE CASE stars WHEN ? THEN TRUE END; 4.2; 1 2 3
          film WHERE (stars, id) > (?, 1); 4.2; 2 3 4 5 6
          film WHERE stars > ? OR (stars = ? AND id > 1); 4.2; 2 3 4 5 6
          film WHERE stars < ? OR (stars = ? AND id < 6); 4.3; 1 2 3 4 5
          film WHERE ?::real IS NULL OR stars = ?; 4.2; 1 2 3
          film f WHERE EXISTS (SELECT 1 FROM film WHERE id = f.id AND stars = ?); 4.2; 1 2 3
          film f WHERE (SELECT stars FROM film WHERE id = f.id) = ?; 4.2; 1 2 3
          film f WHERE ? IN (SELECT stars FROM film WHERE id = f.id); 4.2; 1 2 3
          film GROUP BY ROLLUP (id) HAVING max(stars) = ? AND id > 0; 4.2; 1 2 3
          film WHERE id <= count_of(?); 4.2; 1 2 3
          rated WHERE rating = ?; 4.2; 1 2 3
          """)
  void constantMatchesBothForms(String clauses, String number, String ids) throws SQLException {
    String query = "SELECT id FROM " + clauses + " ORDER BY id";

    assertThat(withFloats(query, Float.valueOf(number))).containsExactly(ids.split(" "));
    assertThat(sql.run(query.replace("?", number))).containsExactly(ids.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM film JOIN (VALUES (?::real)) v (x) ON stars = x",
        "SELECT id FROM film, (SELECT ? AS x) v WHERE stars = x",
        "SELECT id FROM film WHERE stars IN (SELECT ?::real)",
        "SELECT id FROM film WHERE stars = coalesce(?, stars)",
        "SELECT * FROM ids_of(?)"
      })
  void boundValueMatchesBothFormsFromAfar(String query) throws SQLException {
    sql.run(
        "CREATE OR REPLACE FUNCTION ids_of(r REAL) RETURNS SETOF INT LANGUAGE plpgsql AS"
            + " 'BEGIN RETURN QUERY SELECT id FROM film WHERE stars = r; END'");

    assertThat(sql.run(query, 4.2f)).containsExactlyInAnyOrder("1", "2", "3");
  }

  @Test
  void arrayMatchesBothForms() throws SQLException {
    assertThat(sql.run("SELECT id FROM film WHERE stars = ANY ('{4.3,NULL}')"))
        .containsExactlyInAnyOrder("4", "5", "6");
    assertThat(sql.run("SELECT id FROM film WHERE stars = ANY (?)", (Object) new Float[] {4.2f}))
        .containsExactlyInAnyOrder("1", "2", "3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stars = ?",
        "stars IN (?, 3.3)",
        "stars > ?",
        "stars BETWEEN ? AND ?",
        "(stars, id) > (?, 1)"
      })
  void indexServes(String condition) throws SQLException {
    assertThat(withFloats("EXPLAIN QUERY PLAN SELECT id FROM film WHERE " + condition, 4.2f))
        .anyMatch(step -> step.contains("SEARCH film USING COVERING INDEX by_stars"));
  }

  @Test
  void floatIsStoredAsItsLiteralAndNothingIsRounded() throws SQLException {
    sql.run("CREATE TABLE sample (narrow REAL DEFAULT 4.2, wide DOUBLE PRECISION)");
    sql.run("INSERT INTO sample (wide) VALUES (?)", 4.2f);
    sql.run("INSERT INTO sample (narrow) VALUES (4.2), (?), (?::real), (0)", 4.2f, 4.2f);
    sql.run("UPDATE sample SET narrow = ? WHERE narrow = 0", 4.2f);
    sql.run("INSERT INTO sample (narrow) VALUES (?)", 0.123456789012);

    assertThat(sql.run("SELECT narrow::float8, count(*) FROM sample GROUP BY narrow ORDER BY 1"))
        .containsExactly("0.123456789012 1", "4.2 5");
    assertThat(sql.run("SELECT wide FROM sample WHERE wide = ? AND wide <> 4.2", 4.2f))
        .containsExactly("4.199999809265137");
  }

  @Test
  void keysStillFindTheirDuplicatesAndParents() throws SQLException {
    sql.run("CREATE TABLE size (inches REAL PRIMARY KEY)");
    sql.run("CREATE TABLE shoe (inches REAL REFERENCES size)");
    sql.run("INSERT INTO size VALUES (?)", (double) 4.2f);

    sql.assertRefused("23505", "INSERT INTO size VALUES (?)", 4.2f);
    assertThat(sql.run("INSERT INTO shoe VALUES (?) RETURNING inches", 4.2f))
        .containsExactly("4.2");
  }

  @Test
  void upsertFindsItsPartialIndex() throws SQLException {
    sql.run("CREATE TABLE hit (id INT, stars REAL)");
    sql.run("CREATE UNIQUE INDEX ON hit (id) WHERE stars > 4.2");
    String upsert = "INSERT INTO hit VALUES (1, 5) ON CONFLICT (id) WHERE stars > 4.2 DO NOTHING";

    sql.run(upsert);
    sql.run(upsert);

    assertThat(sql.run("SELECT id FROM hit")).containsExactly("1");
  }

  @Test
  void updateFromTheManualLeavesOneForm() throws SQLException {
    sql.run("CREATE TABLE old AS SELECT * FROM film");

    sql.run("UPDATE old SET stars = lockstep_real_literal(stars)");

    assertThat(sql.run("SELECT DISTINCT stars::float8 FROM old WHERE id < 7 ORDER BY 1"))
        .containsExactly("4.2", "4.3");
  }

  private static List<String> withFloats(String query, Float value) throws SQLException {
    int count = (int) query.chars().filter(each -> each == '?').count();
    return sql.run(query, Collections.nCopies(count, value).toArray());
  }
}
