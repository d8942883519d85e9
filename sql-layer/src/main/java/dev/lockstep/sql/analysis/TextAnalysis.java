package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.StatementSplitter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Analyses statements in order. Each DDL statement is executed on a copy of the schema, so that the
 * later statements see its effects.
 */
public final class TextAnalysis implements AutoCloseable {
  /** The maximum number of statements in one SQL string. */
  static final int STATEMENTS_MAX = 10_000;

  private final Connection connection;
  private final StatementCompiler present;
  private final Cancellation cancellation;

  /** The schema after the statements so far; null until a statement follows DDL. */
  private SchemaCopy copy;

  /** The compiler for the {@link #copy}. */
  private StatementCompiler compiler;

  private TextAnalysis(
      Connection connection, StatementCompiler present, Cancellation cancellation) {
    this.connection = connection;
    this.present = present;
    this.cancellation = cancellation;
  }

  /** Analyses all statements of an SQL string. Cannot be cancelled. */
  public static Analysis of(String text, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    return of(text, connection, present, Cancellation.ENDLESS);
  }

  static Analysis of(
      String text, Connection connection, StatementCompiler present, Cancellation cancellation)
      throws StatementException, SQLException {
    return ofBatch(List.of(text), connection, present, cancellation).get(0);
  }

  /** Returns an analysis for each SQL string of a batch. An error names its {@code entry()}. */
  static List<Analysis> ofBatch(
      List<String> texts,
      Connection connection,
      StatementCompiler present,
      Cancellation cancellation)
      throws StatementException, SQLException {
    List<Analysis> analyses = new ArrayList<>(texts.size());
    try (TextAnalysis analysis = new TextAnalysis(connection, present, cancellation)) {
      for (String text : texts) {
        boolean isLast = analyses.size() == texts.size() - 1;
        analyses.add(analysis.nextText(SqlTokens.withoutVerticalTabs(text), isLast));
      }
    } catch (StatementException e) {
      throw e.inEntry(analyses.size());
    }
    return analyses;
  }

  /** Analyses the DDL statements into which one statement was split. */
  static List<AnalyzedStatement> ofParts(
      List<String> parts, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    List<AnalyzedStatement> statements = new ArrayList<>();
    try (TextAnalysis analysis = new TextAnalysis(connection, present, Cancellation.ENDLESS)) {
      for (String part : parts) {
        statements.addAll(analysis.nextPiece(part, false));
      }
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
    return statements;
  }

  private Analysis nextText(String text, boolean isLast) throws StatementException, SQLException {
    if (text.indexOf('\0') >= 0) {
      // SQLite would silently cut off the statement at the NUL character.
      throw Refusal.of(Refusal.SYNTAX, "the text holds a NUL character; bind it as a parameter");
    }
    List<String> pieces = StatementSplitter.split(text);
    if (pieces.size() > STATEMENTS_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          pieces.size() + " statements in one text, at most " + STATEMENTS_MAX);
    }
    List<AnalyzedStatement> statements = new ArrayList<>(pieces.size());
    Map<String, Integer> tableDigests = new HashMap<>(0);
    for (int i = 0; i < pieces.size(); i++) {
      try {
        List<AnalyzedStatement> analyzed =
            nextPiece(pieces.get(i), isLast && i == pieces.size() - 1);
        statements.addAll(analyzed);
        // Replicas check digests before a request's first statement, so the copy does not count.
        int digest = present.mode().tableDigest(pieces.get(i), analyzed.get(0));
        if (digest != 0) {
          tableDigests.put(analyzed.get(0).sql(), digest);
        }
      } catch (StatementException e) {
        throw e.located(text, i);
      }
    }
    return new Analysis(
        statements, Analysis.NO_VERSION, present.mode().schemaDigest(statements), tableDigests);
  }

  private List<AnalyzedStatement> nextPiece(String piece, boolean isLast)
      throws StatementException, SQLException {
    if (cancellation.isOver()) {
      throw Refusal.cancelled();
    }
    List<AnalyzedStatement> analyzed = copy == null ? present.analyze(piece) : analyzeOnCopy(piece);
    if (analyzed.get(0).kind() == StatementKind.DDL && (copy != null || !isLast)) {
      define(analyzed);
    }
    return analyzed;
  }

  /** Executes DDL on the copy of the schema, and replaces the compiler if that outdates it. */
  private void define(List<AnalyzedStatement> definition) throws StatementException, SQLException {
    if (copy == null) {
      copy = SchemaCopy.of(connection, cancellation);
      compiler = copy.compiler(present.mode().warnings());
    }
    boolean known = true;
    for (AnalyzedStatement statement : definition) {
      StatementShape shape = StatementShape.of(statement.sql());
      if (statement.access() == null) {
        execute(shape);
        compiler.sqlite().noteExecuted(shape);
      }
      known &= compiler.sqlite().knows(shape);
    }
    if (!known) {
      compiler = copy.compiler(compiler.mode().warnings());
    }
  }

  /**
   * Analyses a statement against the copy of the schema.
   *
   * <p>An analysis error normally includes a "probe", an EXPLAIN statement that reproduces the
   * error. Errors from this method have none, because the real schema differs from the copy.
   */
  private List<AnalyzedStatement> analyzeOnCopy(String piece)
      throws StatementException, SQLException {
    StatementShape shape = StatementShape.of(piece);
    boolean ordinary =
        switch (shape.kind()) {
          case QUERY, DML -> true;
          case DDL ->
              TextRules.onlyAdds(shape)
                  && !shape.word(1).equals("OR")
                  && !AccessStatements.isMeantBy(shape);
          default -> false;
        };
    // For speed, the schema copy removes rows from its sqlite_schema table. Put them back unless
    // this is an ordinary statement that can do without them. The standard SQL mode always needs
    // them, to read view definitions.
    if (!ordinary || compiler.mode().isStandard()) {
      copy.list();
    }
    try {
      return compiler.analyze(piece);
    } catch (StatementException e) {
      if (copy.list()) {
        return analyzeOnCopy(piece);
      }
      throw e.withoutProbe();
    }
  }

  private void execute(StatementShape definition) throws StatementException, SQLException {
    try {
      if (TextRules.onlyAdds(definition)) {
        copy.create(withoutRows(definition));
      } else if (FeedStatement.isMeantBy(definition.sql())) {
        copy.list();
        FeedStatement.parse(definition.sql()).define(copy.connection());
      } else {
        copy.list();
        // Run DROP with foreign keys off. The client may have turned them off, and must then be
        // able to drop a parent table.
        copy.execute("PRAGMA foreign_keys = " + !definition.word(0).equals("DROP"));
        copy.execute(definition.sql());
        copy.execute("PRAGMA foreign_keys = ON");
      }
    } catch (SQLException failure) {
      SqlFailure classified = SqlErrors.classify(failure);
      if (classified.isStatementError()) {
        throw new StatementException(classified.error());
      }
      throw failure;
    }
  }

  /** Keeps CREATE TABLE … AS from running its query, which could fail on the empty copy. */
  private static String withoutRows(StatementShape create) {
    int name = create.word(2).equals("IF") && create.word(3).equals("NOT") ? 5 : 2;
    int as = name + (create.isSymbol(name + 1, '.') ? 3 : 1);
    if (!create.word(1).equals("TABLE") || !create.word(as).equals("AS")) {
      return create.sql();
    }
    int[] ends = create.endsOfParentheses();
    boolean endsWithValues = false;
    int at = as;
    while (at < create.tokens().size() && !create.word(at).equals("LIMIT")) {
      endsWithValues =
          create.word(at).equals("VALUES") || (endsWithValues && !create.word(at).equals("SELECT"));
      at = create.isSymbol(at, '(') ? ends[at] + 1 : at + 1;
    }
    // VALUES takes no LIMIT, and a subquery would name its columns differently.
    return endsWithValues
        ? create.sql()
        : create.sql().substring(0, create.tokens().get(at - 1).end()) + " LIMIT 0";
  }

  @Override
  public void close() throws SQLException {
    if (copy != null) {
      copy.close();
    }
  }
}
