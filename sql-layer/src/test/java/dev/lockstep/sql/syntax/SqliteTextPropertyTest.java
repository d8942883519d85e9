package dev.lockstep.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * SQLite compiles a complete statement before it reports a syntax error in what follows. The limits
 * that protect its compiler therefore need a tree for such a text too.
 */
final class SqliteTextPropertyTest {
  private static final long SEED = Long.getLong("lockstep.parser.seed", 1);
  private static final int CASES = Integer.getInteger("lockstep.parser.cases", 200);
  private static final String ENDINGS =
      "ORDER BY/GROUP BY/LIMIT/OFFSET/WHERE/HAVING/FROM/AS/ON/ON CONFLICT/USING/RETURNING/JOIN"
          + "/LEFT/UNION/INDEXED BY/NOT/IS/IN/COLLATE/ESCAPE/NULLS/FILTER (/OVER (/WINDOW w AS"
          + "/FOR UPDATE/FETCH/x/'x'/1/?0/(/,/./+/~/) '/) [/) ?0/) #/) 1x";

  @Test
  void completeStatementHasATreeWhateverFollows() throws Exception {
    System.out.println("lockstep.parser.seed=" + SEED);
    Grammar grammar = new Grammar(Dialect.SQLITE, new Random(SEED));
    List<String> unguarded = new ArrayList<>();
    try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      for (int i = 0; i < CASES; i++) {
        String sql = grammar.statement();
        StatementTree tree = SqlParser.tryParse(sql);
        if (!(tree instanceof Command)
            && !(tree instanceof Definition)
            && !errorOf(sql, sqlite).contains("syntax error")) {
          unguarded.addAll(continuationsWithoutTree(sql, sqlite));
        }
      }
    }
    unguarded.sort(Comparator.comparingInt(String::length));
    assertThat(unguarded).isEmpty();
  }

  private static List<String> continuationsWithoutTree(String sql, Connection sqlite) {
    List<String> texts = new ArrayList<>();
    for (String ending : ENDINGS.split("/", -1)) {
      String text = sql + " " + ending + " %";
      if (new SqliteText(StatementShape.of(text)).tree() == null
          && errorOf(text, sqlite).contains("near \"" + ending.split(" ", -1)[0] + "\"")) {
        texts.add(text);
      }
    }
    return texts;
  }

  private static String errorOf(String sql, Connection sqlite) {
    try {
      sqlite.prepareStatement(sql).close();
      return "";
    } catch (SQLException e) {
      return e.getMessage();
    }
  }
}
