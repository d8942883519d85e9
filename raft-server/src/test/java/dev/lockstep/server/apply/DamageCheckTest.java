package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

final class DamageCheckTest {
  private TestReplica test;

  @BeforeEach
  void makeAnIndexStale(@TempDir Path directory) {
    test = new TestReplica(directory);
    test.apply(
        open(SESSION),
        execute(
            1,
            "CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT, b INT)",
            "CREATE INDEX i ON t (b) WHERE json_array(a) = '[[1]]'",
            "CREATE TABLE other (v UNIQUE)",
            "INSERT INTO other VALUES ('needle')"),
        execute(2, "INSERT INTO t VALUES (1, json('[1]'), 7)", "DELETE FROM t WHERE id = 1"));
  }

  @AfterEach
  void close() {
    test.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE FROM doc", "DROP TABLE doc"})
  void staleIndexHidesNoDamageOfAnOrdinaryIndex(String changeOfContent) throws Exception {
    test.apply(
        execute(
            3,
            "CREATE TABLE doc (x)",
            "CREATE VIRTUAL TABLE words USING fts4(content=doc)",
            changeOfContent));
    Path file = test.replica.currentFile();
    test.close();
    Files.writeString(
        file, Files.readString(file, ISO_8859_1).replaceFirst("needle", "noodle"), ISO_8859_1);
    test.reopen();

    var unused =
        test.replica.staleIndexError(new SQLiteException("", SQLiteErrorCode.SQLITE_CORRUPT));

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> assertThat(test.replica.condemnation().orElse("")).contains("autoindex_other"));
  }

  @Test
  void entryThatMeetsCorruptionGetsNoResultAndIsNamed() {
    String failing = "INSERT INTO other SELECT a FROM t WHERE json_array(a) = '[[1]]' AND b = 7";

    assertThatThrownBy(() ->
            test.apply(execute(3, "DELETE FROM other"), execute(4, failing), execute(5, failing)))
        .hasMessageContaining("UNKNOWN");

    assertThat(test.replica.condemnation().orElseThrow()).endsWith("entry at index 5");
  }
}
