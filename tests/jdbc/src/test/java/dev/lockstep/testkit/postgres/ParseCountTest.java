package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.FoldedStatement;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.Parses;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the parses of each query and change of the {@link Script}s. The parser itself reports
 * them, so no wrapper can hide one. Nothing is executed but the definitions.
 */
final class ParseCountTest {
  private static final Pattern QUERY_OR_CHANGE =
      Pattern.compile("(?i)\\(|SELECT|VALUES|TABLE|WITH|INSERT|UPDATE|DELETE|MERGE");

  /** The steps that may parse besides the statement's one parse. This list may only shrink. */
  private static final Pattern FURTHER_PARSES =
      anyOf(
          // Stored definitions, and the definitions that the binder inlines.
          "catalog\\..*",
          "legacy\\..*",
          "syntax\\.Template#of",
          "pipeline\\.UtcDefinitions#.*",
          // The bodies of routines and triggers.
          "routine\\..*",
          // Steps that parse in order to edit the text.
          "ddl\\.hint\\..*",
          "resolve\\..*",
          // Stages that read the lowered text.
          "lower\\.analytical\\.QueryTranslation#translate",
          "pipeline\\.(LockingCompiler#lockRows|SubqueryLock#.*|StoredNowRules#.*)",
          "pipeline\\.sqlitemode\\.StandardSql#nextValue",
          "facts\\..*");

  /** The only ways from the binder to the parser. */
  private static final Pattern FOR_THE_BINDER =
      anyOf("catalog\\..*", "legacy\\..*", "syntax\\.Template#of");

  /** Parses the client's text, and each text that a step makes of it before the binder. */
  private static final Pattern CLIENT_TEXT = anyOf("pipeline\\.ClientText#.*");

  /** A text with a syntax error is tried in other spellings. SELECT INTO is a definition. */
  private static final Pattern NOT_COUNTED =
      anyOf("syntax\\.Respelling#of", "ddl\\.handler\\.Dispatcher#define");

  private static final Pattern BINDER = anyOf("bind\\..*");

  /** One parse, with the methods of the SQL layer that led to it, from the innermost on. */
  private record Parse(String text, List<String> callers) {
    boolean isBy(Pattern step) {
      return callers.stream().anyMatch(step.asMatchPredicate());
    }

    boolean isTheBindersOwn() {
      return isBy(BINDER)
          && callers.stream()
              .takeWhile(BINDER.asMatchPredicate().negate())
              .noneMatch(FOR_THE_BINDER.asMatchPredicate());
    }

    @Override
    public String toString() {
      return "\n    " + callers.stream().skip(3).limit(6).toList();
    }
  }

  private final List<String> faults = new ArrayList<>();
  private int parsedOnce;

  @Test
  void statementIsParsedOnce(@TempDir Path directory) throws Exception {
    for (Script script : Script.all()) {
      Path file = directory.resolve(script.name());
      try (SqliteWriter writer = SqliteWriter.open(file)) {
        writer.offerSequences();
        writer.offerAllFunctions();
        SqlMode.markStandard(writer.connection());
        try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
          count(script, analyzer, writer);
        }
      }
    }

    assertThat(String.join("\n", faults)).isEmpty();
    assertThat(parsedOnce).as("translations that were counted").isGreaterThan(2_000);
  }

  @Test
  void parseThatFoldsNamesGivesTheTreeOfTheFoldedText() throws IOException, StatementException {
    int compared = 0;
    for (Script script : Script.all()) {
      for (Script.Case each : script.cases()) {
        FoldedStatement folded = FoldedStatement.of(each.sql().toUpperCase(Locale.ROOT));
        if (folded.parsed() != null) {
          assertThat(folded.parsed()).isEqualTo(ParsedStatement.of(folded.sql(), Dialect.EXTENDED));
          compared++;
        }
      }
    }
    assertThat(compared).isGreaterThan(2_000);
  }

  private void count(Script script, StatementAnalyzer analyzer, SqliteWriter writer) {
    for (Script.Case each : script.cases()) {
      try {
        if (each.prefix().equals("fails") || each.prefix().equals("refused")) {
          continue;
        } else if (StatementShape.of(each.sql()).kind() == StatementKind.DDL) {
          define(each.sql(), analyzer, writer);
        } else if (QUERY_OR_CHANGE.matcher(each.sql()).lookingAt()) {
          String first = StatementSplitter.split(each.sql()).get(0);
          judge(each.title(), parsesOf(first, analyzer));
        }
      } catch (StatementException | SQLException needsANode) {
        // Some statements need a session or a program's effects. The test counts how many remain.
      }
    }
  }

  private void judge(String title, List<Parse> parses) {
    List<Parse> own = parses.stream().filter(parse -> !parse.isBy(FURTHER_PARSES)).toList();
    List<Parse> ofBinder = parses.stream().filter(Parse::isTheBindersOwn).toList();
    long texts = own.stream().map(parse -> SqlNames.lower(parse.text())).distinct().count();
    if (parses.stream().anyMatch(parse -> parse.isBy(NOT_COUNTED))) {
      return;
    } else if (own.size() > texts || !own.stream().allMatch(parse -> parse.isBy(CLIENT_TEXT))) {
      faults.add(title + " is parsed " + own.size() + " times: " + own);
    } else if (!ofBinder.isEmpty()) {
      faults.add(title + " makes the binder parse: " + ofBinder);
    }
    parsedOnce += own.size() == 1 ? 1 : 0;
  }

  private static List<Parse> parsesOf(String sql, StatementAnalyzer analyzer)
      throws StatementException, SQLException {
    List<Parse> parses = new ArrayList<>();
    try (Parses unused = Parses.observedBy(text -> parses.add(new Parse(text, callers())))) {
      analyzer.analyze(sql);
    }
    return parses;
  }

  private static List<String> callers() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(frame -> frame.getClassName() + "#" + frame.getMethodName())
                .filter(method -> method.startsWith("dev.lockstep.sql."))
                .map(method -> method.substring("dev.lockstep.sql.".length()))
                .toList());
  }

  private static void define(String sql, StatementAnalyzer analyzer, SqliteWriter writer)
      throws StatementException, SQLException {
    List<AnalyzedStatement> steps = analyzer.analyze(sql).statements();
    writer.control("BEGIN");
    try {
      for (AnalyzedStatement step : steps) {
        writer.beginStatement(0, 0, 0);
        writer.execute(step.sql());
      }
    } catch (SQLException e) {
      writer.control("ROLLBACK");
      throw e;
    }
    writer.commit();
    analyzer.schemaChanged(writer.schemaVersion());
  }

  private static Pattern anyOf(String... methods) {
    return Pattern.compile(String.join("|", methods));
  }
}
