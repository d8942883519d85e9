package dev.lockstep.parsers;

import static dev.lockstep.parsers.Growth.CLASSES;
import static dev.lockstep.parsers.Growth.check;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/**
 * A text that is ten times as long costs each parser at most twelve times the steps, whatever is
 * repeated in it. So no long text can block a thread of the application or of a node.
 */
@Tag("slow")
final class LongTextPropertyTest {
  private static final int TRIES = 200;

  private static final String[] SQL =
      Stream.of(
              List.of("(", ")", "'", "''", "\"", "`", "[", "]", "/*", "*/", "--", "\n", " ", ","),
              List.of(";", ".", "?", "?1", ":", ":a", "::", "@", "$", "$a(", "a", "a ", "é", "x'"),
              List.of("1", "1e", "1e-", "-", "/", "*", "{", "}", "{fn abs(", "{fn left(", "{d '"),
              List.of("date(", "date('now')", "sum(", " OVER ", " FILTER ", " AS ", " FROM "),
              List.of(
                  "SELECT ", "WITH ", "INSERT INTO ", "PRAGMA foreign_keys=", "on", "ROLLBACK "),
              List.of("CREATE TABLE t(", "CREATE INDEX i ON t(", "CREATE TRIGGER ", " BEGIN "),
              List.of(" END ", " CASE ", " DEFAULT ", " CHECK(", " REFERENCES ", " CONSTRAINT "),
              List.of("GRANT ", "CREATE USER ", " TO ", " ON "))
          .flatMap(List::stream)
          .toArray(String[]::new);

  @Provide
  Arbitrary<RepeatedText> statements() {
    return RepeatedText.of(SQL);
  }

  @Provide
  Arbitrary<RepeatedText> moments() {
    return RepeatedText.of(
        " ", "\t", "2026", "-01", "2026-01-31", "12", ":30", ".", "5", "T", "Z", "+", "-", "x");
  }

  @Provide
  Arbitrary<RepeatedText> urls() {
    return RepeatedText.of(
            "//",
            "db",
            "db1:7400",
            ",",
            ":",
            "[::1]",
            "[",
            "/",
            "shop",
            "?",
            "&",
            "=",
            "@",
            "%",
            "%41",
            "%c3",
            "é",
            "user=a",
            "&ApplicationName=",
            "&sslmode=x",
            "embedded:",
            "sqlite:")
        .map(
            text -> new RepeatedText("jdbc:lockstep:" + text.before(), text.piece(), text.after()));
  }

  @Property(tries = TRIES)
  void tokensAndStatements(@ForAll("statements") RepeatedText text) throws Exception {
    check(text, sql -> CLASSES.call("sql.syntax.text.StatementSplitter", "split", sql));
  }

  /** Covers the checks that a node runs before SQLite sees the text. */
  @Property(tries = TRIES)
  void rulesOfDefinitions(@ForAll("statements") RepeatedText text) throws Exception {
    RepeatedText definition =
        new RepeatedText("CREATE TABLE t(a " + text.before(), text.piece(), text.after());
    for (RepeatedText each : List.of(text, definition)) {
      check(
          each,
          sql -> {
            Object shape = CLASSES.call("sql.syntax.text.StatementShape", "of", sql);
            CLASSES.call("sql.facts.determinism.TextRules", "check", shape);
            CLASSES.call("sql.facts.determinism.DateRules", "check", shape);
          });
    }
  }

  @Property(tries = TRIES)
  void parametersOfTheDriver(@ForAll("statements") RepeatedText text) throws Exception {
    check(text, sql -> CLASSES.call("jdbc.text.SqlText", "countParameters", sql));
  }

  @Property(tries = TRIES)
  void escapesOfJdbc(@ForAll("statements") RepeatedText text) throws Exception {
    Object moments = CLASSES.call("jdbc.value.MomentFormat", "text", ZoneOffset.UTC);
    Object context = CLASSES.make("jdbc.text.Escapes$Context", true, moments, "shop", "ann");
    check(text, sql -> CLASSES.call("jdbc.text.Escapes", "replacedIn", sql, context));
  }

  /** Covers the code that reads a statement for type inference. */
  @Property(tries = TRIES)
  void otherReadersOfStatements(@ForAll("statements") RepeatedText text) throws Exception {
    check(text, sql -> CLASSES.call("sql.pipeline.inference.NumberedText", "of", sql));
  }

  @Property(tries = TRIES)
  void whatTheDriverSeesInAStatement(@ForAll("statements") RepeatedText text) throws Exception {
    check(text, sql -> CLASSES.call("jdbc.text.TransactionControl", "of", sql));
    check(text, sql -> CLASSES.call("jdbc.text.ForeignKeysText", "of", sql));
    check(text, sql -> CLASSES.call("jdbc.result.SelectedTable", "of", sql));
  }

  @Property(tries = TRIES)
  void declarationsInTheSchema(@ForAll("statements") RepeatedText text) throws Exception {
    check(text, sql -> CLASSES.call("jdbc.metadata.TableDeclaration", "of", sql));
    check(text, sql -> CLASSES.call("jdbc.metadata.IndexDeclaration", "of", sql));
    check(text, sql -> CLASSES.call("jdbc.metadata.DeclaredType", "read", sql));
  }

  @Property(tries = TRIES)
  void datesAndTimes(@ForAll("moments") RepeatedText text) throws Exception {
    check(text, moment -> CLASSES.call("jdbc.value.Moment", "of", moment));
    check(text, moment -> CLASSES.make("sql.runtime.function.ZoneModifiers", moment, false, null));
  }

  @Property(tries = TRIES)
  void urlsOfConnections(@ForAll("urls") RepeatedText text) throws Exception {
    check(text, url -> CLASSES.call("jdbc.config.ConnectionUrl", "parse", url, new Properties()));
  }
}
