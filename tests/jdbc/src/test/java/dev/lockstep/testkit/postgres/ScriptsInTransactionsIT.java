package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.postgres.Script.Case;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the {@link Script}s with a transaction for each write. Every second one is SERIALIZABLE, so
 * that both forms of a commit occur: listed rows, and a script. The answers must be the recorded
 * ones.
 */
@Tag("slow")
@ExtendWith(InUtc.class)
final class ScriptsInTransactionsIT {
  private static final Pattern WRITES =
      Pattern.compile("(?i)^(INSERT|UPDATE|DELETE|MERGE|WITH|CALL|DO)\\b|\\bFOR (UPDATE|SHARE)\\b");
  private static final Pattern BEGINS =
      Pattern.compile("(?i)^(BEGIN|START TRANSACTION)\\b|; *BEGIN *;");
  private static final Pattern ENDS = Pattern.compile("(?i)(^|; *)(COMMIT|ROLLBACK) *(;|$)|^END$");

  /** These stay in autocommit mode, since a transaction would leave a gap in their serial keys. */
  private static final Pattern SKIPS_KEYS =
      Pattern.compile("INSERT INTO (page \\(body\\) (SELECT|VALUES \\('d')|visit VALUES)");

  private static PublishedDifferences known;
  private static ScriptNode node;

  private final List<String> unexpected = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    known = PublishedDifferences.read();
    node = new ScriptNode(directory);
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  @ParameterizedTest
  @MethodSource("dev.lockstep.testkit.postgres.Script#chosen")
  void answersAreTheRecordedOnes(Script script) throws SQLException {
    node.withEmptyDatabase("", connection -> run(script, connection));

    assertThat(String.join("\n", unexpected)).as("unexpected answers").isEmpty();
  }

  private void run(Script script, Connection connection) throws SQLException {
    boolean isInOwnTransaction = false;
    int transactions = 0;
    for (Case asked : script.cases()) {
      isInOwnTransaction |= has(asked, BEGINS);
      Answer answer =
          has(asked, WRITES) && !isInOwnTransaction && !has(asked, SKIPS_KEYS)
              ? inTransaction(connection, asked, transactions++ % 2 == 0)
              : Answer.of(connection, asked, Reading.EXACT);
      unexpected.addAll(known.unexpected(asked, Zone.UTC, answer));
      isInOwnTransaction &= !has(asked, ENDS);
    }
  }

  private static boolean has(Case asked, Pattern pattern) {
    return pattern.matcher(asked.sql()).find();
  }

  private static Answer inTransaction(Connection connection, Case asked, boolean isSerializable)
      throws SQLException {
    int usualLevel = connection.getTransactionIsolation();
    if (isSerializable) {
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    }
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      Answer answer = Answer.of(connection, asked, Reading.EXACT);
      if (!answer.failed()) {
        connection.commit();
      }
      return answer;
    } catch (SQLException e) {
      return Answer.failure(String.valueOf(e.getSQLState()), "at the commit: " + e.getMessage());
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
      connection.setTransactionIsolation(usualLevel);
    }
  }
}
