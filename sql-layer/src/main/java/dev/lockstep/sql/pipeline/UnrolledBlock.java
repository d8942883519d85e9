package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.pipeline.TextAnalysis.Piece;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.block.BlockUnroller;
import dev.lockstep.sql.routine.block.Script;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.IndexGuard;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The statements that replace a DO block with DDL in its request. */
final class UnrolledBlock implements Script {
  private static final Pattern CATALOG = Pattern.compile("(?i)\\b(pg_|information_schema)");

  private final TextAnalysis text;
  private final ConstantQueries constants;
  private final List<Piece> pieces = new ArrayList<>();

  private UnrolledBlock(TextAnalysis text, ConstantQueries constants) {
    this.text = text;
    this.constants = constants;
  }

  /** Returns the block if the statement is a DO that must be unrolled, or else null. */
  static Routine blockIn(String sql) throws StatementException {
    if (!sql.regionMatches(true, 0, "DO", 0, 2) || !Words.of(sql).are(0, "DO")) {
      return null;
    }
    Routine block = RoutineParser.routine(sql);
    return BlockUnroller.isNeededFor(block) ? block : null;
  }

  static List<Piece> of(Routine block, TextAnalysis text, Cancellation cancellation)
      throws StatementException, SQLException {
    Connection schema = text.schema().schema();
    try (ConstantQueries constants = new ConstantQueries(schema, cancellation)) {
      UnrolledBlock unrolled = new UnrolledBlock(text, constants);
      // As DDL, the guard also takes a block with nothing to do to the log, which checks the
      // schema.
      unrolled.add(AnalyzedStatement.ofDefinition(IndexGuard.of(schema)));
      BlockUnroller.unroll(block, unrolled);
      return unrolled.pieces;
    }
  }

  private void add(AnalyzedStatement statement) {
    pieces.add(new Piece(List.of(statement), List.of()));
  }

  @Override
  public Catalog catalog() throws StatementException, SQLException {
    return text.schema().calls().compiler().mode().catalog();
  }

  @Override
  public Rows evaluate(String sql) throws StatementException, SQLException {

    List<AnalyzedStatement> translation;
    try {
      translation = text.schema().compile(sql);
    } catch (StatementException e) {
      throw uncatchableIfMissing(sql, MissingFeatures.explain(sql, e));
    }
    return translation.size() == 1 ? constants.answer(translation.get(0)) : null;
  }

  @Override
  public void define(String sql) throws StatementException, SQLException {
    if (Words.of(sql).are(0, "DO")) {
      throw Refusal.unsupported("DO blocks cannot be nested; write BEGIN … END");
    }
    String plain = text.normalized(sql);
    Piece piece;
    try {
      piece = text.piece(plain, false);
    } catch (StatementException e) {
      throw RoutineCommandParser.parse(plain) == null ? uncatchableIfMissing(sql, e) : e;
    }
    for (AnalyzedStatement each : piece.statements()) {
      if (each.returnsRows()
          || each.kind() == StatementKind.TRANSACTION_CONTROL
          || each.kind() == StatementKind.SAVEPOINT_CONTROL) {
        throw Refusal.unsupported(
            "a DO block cannot use " + Words.of(sql).text(0, 1) + "; send that statement itself");
      }
    }
    text.schema().catchUp();
    pieces.add(piece);
  }

  /** Refuses an unknown function or column of the catalog, because PostgreSQL may have it. */
  private static StatementException uncatchableIfMissing(String sql, StatementException e) {
    String state = e.error().sqlState();
    boolean mayBeMissing =
        state.equals(SqlState.UNDEFINED_FUNCTION.code())
            || (state.equals(Refusal.NO_SUCH_COLUMN) && CATALOG.matcher(sql).find());
    return mayBeMissing ? Refusal.unsupported(e.error().message()) : e;
  }

  @Override
  public void run(Routine block) throws StatementException, SQLException {

    add(text.schema().calls().block(block));
  }

  @Override
  public Savepoint savepoint() {
    int count = pieces.size();
    Savepoint ofText = text.savepoint();
    return () -> {
      pieces.subList(count, pieces.size()).clear();
      ofText.rollBack();
    };
  }
}
