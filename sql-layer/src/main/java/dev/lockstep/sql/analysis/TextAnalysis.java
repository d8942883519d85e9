package dev.lockstep.sql.analysis;

import dev.lockstep.sql.connection.Cancellation;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.feed.FeedStatement;
import dev.lockstep.sql.mode.ModeWarnings;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.StatementSplitter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Analyses an SQL string of several statements, in which later statements may use objects that
 * earlier statements create.
 */
public final class TextAnalysis {
  /** The maximum number of statements in one SQL string. */
  static final int STATEMENTS_MAX = 10_000;

  private TextAnalysis() {}

  /** Analyses all statements of an SQL string. Cannot be cancelled. */
  public static Analysis of(String text, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    return of(text, connection, present, Cancellation.ENDLESS);
  }

  static Analysis of(
      String text, Connection connection, StatementCompiler present, Cancellation cancellation)
      throws StatementException, SQLException {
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
    List<List<AnalyzedStatement>> byPiece = new ArrayList<>(pieces.size());
    try {
      for (int i = 0; i < pieces.size(); i++) {
        check(cancellation);
        List<AnalyzedStatement> analyzed = present.analyze(pieces.get(i));
        byPiece.add(analyzed);
        if (analyzed.get(0).kind() == StatementKind.DDL && i + 1 < pieces.size()) {
          analyzeOnCopy(pieces, connection, byPiece, cancellation, present.mode().warnings());
          break;
        }
      }
    } catch (StatementException e) {
      throw e.located(text, byPiece.size());
    }
    List<AnalyzedStatement> statements = byPiece.stream().flatMap(List::stream).toList();
    return new Analysis(statements, Analysis.NO_VERSION, present.mode().schemaDigest(statements));
  }

  /** Analyses the DDL statements into which one statement was split. */
  static List<AnalyzedStatement> ofParts(
      List<String> parts, Connection connection, StatementCompiler present)
      throws StatementException, SQLException {
    List<List<AnalyzedStatement>> byPart = new ArrayList<>();
    try {
      byPart.add(present.analyze(parts.get(0)));
      analyzeOnCopy(parts, connection, byPart, Cancellation.ENDLESS, present.mode().warnings());
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
    return byPart.stream().flatMap(List::stream).toList();
  }

  private static void check(Cancellation cancellation) throws StatementException {
    if (cancellation.isOver()) {
      throw Refusal.cancelled();
    }
  }

  /**
   * Analyses the statements that follow a DDL statement in the same SQL string. The DDL is executed
   * on a copy of the schema, so that later statements see its effects.
   *
   * @param byPiece the results so far, which must end with the DDL statement; new results are
   *     appended
   */
  private static void analyzeOnCopy(
      List<String> pieces,
      Connection connection,
      List<List<AnalyzedStatement>> byPiece,
      Cancellation cancellation,
      ModeWarnings warnings)
      throws StatementException, SQLException {
    try (SchemaCopy copy = SchemaCopy.of(connection, cancellation)) {
      StatementCompiler compiler = copy.compiler(warnings);
      while (true) {
        check(cancellation);
        // A piece counts as done only once its DDL has run, so that an error names the right piece.
        List<AnalyzedStatement> analyzed = byPiece.remove(byPiece.size() - 1);
        if (analyzed.get(0).kind() == StatementKind.DDL) {
          compiler = define(copy, analyzed, compiler);
        }
        byPiece.add(analyzed);
        if (byPiece.size() == pieces.size()) {
          return;
        }
        byPiece.add(analyze(copy, compiler, pieces.get(byPiece.size())));
      }
    }
  }

  /**
   * Executes DDL on the copy of the schema. Returns the compiler for the statements that follow:
   * {@code compiler} if it is still valid after the DDL, otherwise a new one.
   */
  private static StatementCompiler define(
      SchemaCopy copy, List<AnalyzedStatement> definition, StatementCompiler compiler)
      throws StatementException, SQLException {
    boolean known = true;
    for (AnalyzedStatement statement : definition) {
      StatementShape shape = StatementShape.of(statement.sql());
      if (statement.access() == null) {
        execute(copy, shape);
        compiler.noteExecuted(shape);
      }
      known &= compiler.knows(shape);
    }
    return known ? compiler : copy.compiler(compiler.mode().warnings());
  }

  /**
   * Analyses a statement against the copy of the schema.
   *
   * <p>An analysis error normally includes a "probe", an EXPLAIN statement that reproduces the
   * error. Errors from this method have none, because the real schema differs from the copy.
   */
  private static List<AnalyzedStatement> analyze(
      SchemaCopy copy, StatementCompiler compiler, String piece)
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
        return analyze(copy, compiler, piece);
      }
      throw e.withoutProbe();
    }
  }

  private static void execute(SchemaCopy copy, StatementShape definition)
      throws StatementException, SQLException {
    try {
      if (TextRules.onlyAdds(definition)) {
        copy.create(definition.sql());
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
}
