package dev.lockstep.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Parses generated statements, with SQLite as the reference. For other or more cases, set {@code
 * lockstep.parser.seed} and {@code lockstep.parser.cases}.
 */
final class ParserPropertyTest {
  private static final long SEED = Long.getLong("lockstep.parser.seed", 1);
  private static final int CASES = Integer.getInteger("lockstep.parser.cases", 3_000);

  private final Random random = new Random(SEED);
  private final TreePrinter printer = new TreePrinter(false);
  private Connection sqlite;

  @BeforeEach
  void open() throws SQLException {
    System.out.println("lockstep.parser.seed=" + SEED);
    sqlite = DriverManager.getConnection("jdbc:sqlite::memory:");
    try (Statement statement = sqlite.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, a, b)");
      statement.execute("CREATE TABLE u (id, c)");
      statement.execute("CREATE INDEX i ON t (a)");
    }
  }

  @AfterEach
  void close() throws SQLException {
    sqlite.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"SQLITE", "EXTENDED"})
  void printedTreeHasEveryWordAndParsesToTheSameTree(Dialect dialect) throws Exception {
    Grammar grammar = new Grammar(dialect, random);
    for (int i = 0; i < CASES; i++) {
      String sql = grammar.statement();
      StatementTree tree = parse(sql, dialect);

      String printed = printer.print(tree);

      assertThat(wordsOf(printed)).as(sql).isEqualTo(wordsOf(sql));
      assertThat(withoutSpans(parse(printed, dialect))).as(sql).isEqualTo(withoutSpans(tree));
    }
  }

  @Test
  void treeMeansWhatSqliteReads() throws Exception {
    Grammar grammar = new Grammar(Dialect.SQLITE, random);
    TreePrinter withParentheses = new TreePrinter(true);
    int compared = 0;
    for (int i = 0; i < 3 * CASES; i++) {
      String sql = i < CASES ? grammar.statement() : grammar.damagedStatement();
      List<String> program = bytecode(sql);
      StatementTree tree = program == null ? null : parse(sql, Dialect.SQLITE);
      // The bytecode of a definition contains its text.
      if (tree != null && !(tree instanceof Definition)) {
        assertThat(bytecode(withParentheses.print(tree))).as(sql).isEqualTo(program);
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(CASES / 4);
  }

  @Test
  void loweredTextIsGroupedAsTheTreeSays() throws Exception {
    Grammar grammar = new Grammar(Dialect.SQLITE, random);
    TreePrinter withParentheses = new TreePrinter(true);
    StandardTranslator translator = new StandardTranslator(SchemaReader.catalogOf(sqlite));
    ReplacedFunctions functions =
        ReplacedFunctions.register(
            sqlite, new StatementContext(), ReplacedFunctions.Session.OF_THE_CLIENT);
    int regrouped = 0;
    for (int i = 0; i < CASES / 3; i++) {
      String sql = "SELECT 1 FROM t WHERE " + grammar.text("<e>");
      List<String> asSqliteReads = bytecode(sql);
      String lowered = asSqliteReads == null ? null : lowered(sql, translator);
      if (lowered != null) {
        String explicit = withParentheses.print(parse(sql, Dialect.EXTENDED));
        assertThat(bytecode(lowered)).as(sql).isEqualTo(bytecode(lowered(explicit, translator)));
        regrouped += asSqliteReads.equals(bytecode(explicit)) ? 0 : 1;
      }
    }
    functions.close();
    assertThat(regrouped).isPositive();
  }

  /** Returns null if the standard mode refuses the statement. */
  private static String lowered(String sql, StandardTranslator translator) throws SQLException {
    try {
      return translator.translate(ParsedStatement.of(sql, Dialect.EXTENDED)).sql();
    } catch (StatementException e) {
      return null;
    }
  }

  @Test
  void damagedStatementIsRefusedOrPrintsAsValidSql() throws Exception {
    Grammar grammar = new Grammar(Dialect.EXTENDED, random);
    for (int i = 0; i < CASES; i++) {
      String sql = grammar.damagedStatement();
      try {
        String printed = printer.print(new SqlParser(sql, Dialect.EXTENDED).parseStatement());
        assertThat(printer.print(parse(printed, Dialect.EXTENDED))).as(sql).isEqualTo(printed);
      } catch (StatementException e) {
        // Damage can also give a form of PostgreSQL that the parser refuses by name.
        assertThat(e.error().sqlState()).as(sql).isIn("42601", "0AL01");
      }
    }
  }

  private static StatementTree parse(String sql, Dialect dialect) {
    try {
      return new SqlParser(sql, dialect).parseStatement();
    } catch (StatementException e) {
      throw new AssertionError(e.getMessage() + " in " + sql, e);
    }
  }

  /** Leaves out parentheses, because {@code IN ((query))} and {@code IN (query)} are one tree. */
  private static List<String> wordsOf(String sql) {
    return SqlTokens.withCasts(sql).stream()
        .map(token -> SqlNames.upper(token.unquoted(sql)))
        .filter(word -> !word.equals("(") && !word.equals(")"))
        .toList();
  }

  private static String withoutSpans(StatementTree tree) {
    return tree.toString().replaceAll("Span\\[.*?]", "").replace("Spelling=null", "Spelling=");
  }

  /** Returns null if SQLite refuses the statement. Nothing is executed. */
  private List<String> bytecode(String sql) {
    List<String> program = new ArrayList<>();
    try (Statement statement = sqlite.createStatement();
        ResultSet rows = statement.executeQuery(sql.startsWith("QUERY") ? sql : "EXPLAIN " + sql)) {
      while (rows.next()) {
        for (String column : List.of("opcode", "p1", "p2", "p3", "p4", "p5")) {
          program.add(rows.getString(column));
        }
      }
      return program;
    } catch (SQLException e) {
      return null;
    }
  }
}
