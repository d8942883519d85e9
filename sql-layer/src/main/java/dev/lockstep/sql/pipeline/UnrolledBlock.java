package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.pipeline.TextAnalysis.Piece;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.block.BlockUnroller;
import dev.lockstep.sql.routine.block.Handlers;
import dev.lockstep.sql.routine.block.Script;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.RolesFunction;
import dev.lockstep.sql.runtime.stored.IndexGuard;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.syntax.AccessCommand;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The statements that replace a DO block with DDL in its request. */
final class UnrolledBlock implements Script {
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
    if (!BlockUnroller.canUnroll(block, text.schema().namespace())) {
      throw Stepwise.needed();
    }
    Connection schema = text.schema().schema();
    try (ConstantQueries constants = new ConstantQueries(schema, cancellation)) {
      UnrolledBlock unrolled = new UnrolledBlock(text, constants);
      // As DDL, the guard also takes a block with nothing to do to the log, which checks the
      // schema.
      unrolled.add(AnalyzedStatement.ofDefinition(IndexGuard.of(schema)));
      BlockUnroller.unroll(block, unrolled);
      return unrolled.pieces;
    } catch (StatementException e) {
      // If a feature is missing altogether, its step fails with the same error.
      throw e.error().sqlState().equals(Refusal.UNSUPPORTED) ? Stepwise.needed() : e;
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
    if (translation.size() != 1) {
      return null;
    } else if (translation.get(0).sql().contains(RolesFunction.NAME)) {
      guard(constants.useRolesOf(text.schema()));
    }
    return constants.answer(translation.get(0));
  }

  private static boolean has(Piece piece, Predicate<String> statement) {
    return piece.statements().stream().map(AnalyzedStatement::sql).anyMatch(statement);
  }

  /** Roles are no part of the schema, so the schema's digest does not cover them. */
  private void guard(RoleList roles) {
    String guard = roles.guard();
    if (pieces.stream().noneMatch(piece -> has(piece, guard::equals))) {
      add(AnalyzedStatement.ofDefinition(guard));
    }
  }

  @Override
  public void define(String sql) throws StatementException, SQLException {
    if (Words.of(sql).are(0, "DO")) {
      throw Refusal.unsupported("DO blocks cannot be nested; write BEGIN … END");
    }
    String plain = text.normalized(sql);
    Piece piece;
    try {
      refuseExistingRole(plain);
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

  /** Fails now rather than when the statement runs, so that a handler can catch the error. */
  private void refuseExistingRole(String sql) throws StatementException, SQLException {
    Words words = Words.of(sql);
    if (!words.are(0, "CREATE") || !words.isOneOf(1, "ROLE", "USER")) {
      return;
    }
    StatementTree tree = new SqlParser(sql, Dialect.EXTENDED).parseStatement();
    if (tree instanceof AccessCommand.InPart part) {
      tree = part.command();
    }
    if (tree instanceof AccessCommand.CreateUser create && !create.ifNotExists()) {
      RoleList roles = constants.useRolesOf(text.schema());
      if (roles.has(create.name())) {
        guard(roles);
        throw Refusal.of(SqlState.DUPLICATE_OBJECT, "role " + create.name() + " already exists");
      }
    }
  }

  /** Refuses an unknown function or column of the catalog, because PostgreSQL may have it. */
  private static StatementException uncatchableIfMissing(String sql, StatementException e) {
    return Handlers.mayBeMissing(sql, e.error()) ? Refusal.unsupported(e.error().message()) : e;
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
      List<Piece> undone = pieces.subList(count, pieces.size());
      boolean hasReadRoles = undone.stream().anyMatch(piece -> has(piece, RoleList::isGuard));
      undone.clear();
      ofText.rollBack();
      if (hasReadRoles) {
        guard(constants.useRolesOf(text.schema()));
      }
    };
  }
}
