package dev.lockstep.hibernate;

import java.time.ZoneId;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.IllegalQueryOperationException;
import org.hibernate.query.SortDirection;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.cte.CteMaterialization;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.SelfRenderingSqlFragmentExpression;
import org.hibernate.sql.ast.tree.expression.UnparsedNumericLiteral;
import org.hibernate.sql.ast.tree.from.QueryPartTableReference;
import org.hibernate.sql.ast.tree.insert.ConflictClause;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.predicate.LikePredicate;
import org.hibernate.sql.ast.tree.predicate.SelfRenderingPredicate;
import org.hibernate.sql.ast.tree.select.QueryGroup;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.ast.tree.select.SortSpecification;
import org.hibernate.sql.exec.internal.JdbcOperationQueryInsertImpl;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.exec.spi.JdbcOperationQueryInsert;

/** Renders the predicates and clauses whose SQL differs from Hibernate's default. */
final class LockstepSqlAstTranslator<T extends JdbcOperation> extends TemporalTranslator<T> {
  private static final EnumGetter<SortSpecification> NULLS =
      new EnumGetter<>(SortSpecification.class, "getNullPrecedence");

  private final boolean sqliteMode;

  /**
   * @param sqliteMode whether the database is known to be in SQLite's mode
   */
  LockstepSqlAstTranslator(
      SessionFactoryImplementor sessions,
      Statement statement,
      ZoneId connectionZone,
      boolean sqliteMode) {
    super(sessions, statement, connectionZone);
    this.sqliteMode = sqliteMode;
  }

  /**
   * Renders FOR UPDATE. Queries with DISTINCT or grouping cannot have that clause, so Hibernate
   * locks their entities with further statements ("follow-on locking").
   */
  @Override
  protected void visitForUpdateClause(QuerySpec query) {
    String clause = query.isRoot() ? LockingClause.of(getLockOptions()) : "";
    boolean mergesRows =
        query.getSelectClause().isDistinct()
            || !query.getGroupByClauseExpressions().isEmpty()
            || query.getHavingClauseRestrictions() != null;
    if (clause.isEmpty() || !mergesRows) {
      appendSql(clause);
    } else if (clause.equals(LockingClause.SKIP_LOCKED)) {
      throw new IllegalQueryOperationException(
          "Skipping locked rows is not supported with DISTINCT or GROUP BY");
    } else {
      super.visitForUpdateClause(query);
    }
  }

  @Override
  public void visitQueryGroup(QueryGroup group) {
    if (group.isRoot() && !LockingClause.of(getLockOptions()).isEmpty()) {
      throw new IllegalQueryOperationException(
          "Locking is not supported with UNION, INTERSECT or EXCEPT");
    }
    withFetchClause(group, () -> super.visitQueryGroup(group));
  }

  @Override
  public void visitQuerySpec(QuerySpec query) {
    withFetchClause(query, () -> super.visitQuerySpec(query));
  }

  /** Numbers the rows for PERCENT and WITH TIES, which LIMIT cannot express. */
  private void withFetchClause(QueryPart query, Runnable plain) {
    if (isRowsOnlyFetchClauseType(query) || query.equals(getQueryPartForRowNumbering())) {
      plain.run();
    } else {
      emulateFetchOffsetWithWindowFunctions(query, true);
    }
  }

  @Override
  public void visitOffsetFetchClause(QueryPart query) {
    if (!isRowNumberingCurrentQueryPart()) {
      renderLimitOffsetClause(query);
    }
  }

  /** If the SQL mode is unknown, adds the NULLS clause that Hibernate omits as SQLite's default. */
  @Override
  public void visitSortSpecification(SortSpecification key) {
    super.visitSortSpecification(key);
    String omitted = key.getSortOrder() == SortDirection.DESCENDING ? "LAST" : "FIRST";
    if (!sqliteMode
        && getDialect().getNullOrdering() == NullOrdering.SMALLEST
        && NULLS.nameIn(key).equals(omitted)) {
      appendSql(" nulls " + omitted);
    }
  }

  /** Names a derived table's columns in its select list, since SQLite has no {@code t(a, b)}. */
  @Override
  public void visitQueryPartTableReference(QueryPartTableReference table) {
    emulateQueryPartTableReferenceColumnAliasing(table);
  }

  @Override
  protected void renderMaterializationHint(CteMaterialization hint) {
    appendSql(hint == CteMaterialization.NOT_MATERIALIZED ? "not materialized " : "materialized ");
  }

  @Override
  public boolean supportsFilterClause() {
    return true;
  }

  @Override
  protected boolean supportsSimpleQueryGrouping() {
    return false;
  }

  @Override
  protected void renderPartitionItem(Expression item) {
    if (item instanceof Literal) {
      // A number would mean a position in the select list.
      appendSql("'0'||'0'");
    } else {
      super.renderPartitionItem(item);
    }
  }

  /**
   * Keeps a backslash in the pattern an ordinary character. HQL has no default escape character,
   * but the standard mode has. The SQL means the same in both modes.
   */
  @Override
  public void visitLikePredicate(LikePredicate like) {
    if (sqliteMode || like.getEscapeCharacter() != null) {
      super.visitLikePredicate(like);
      return;
    }
    String open = like.isCaseSensitive() ? "" : "lower(";
    String close = like.isCaseSensitive() ? "" : ")";
    appendSql(open);
    like.getMatchExpression().accept(this);
    appendSql(close + (like.isNegated() ? " not like " : " like ") + open);
    renderBackslashEscapedLikePattern(like.getPattern(), null, true);
    appendSql(close + " escape '\\'");
  }

  @Override
  protected void renderLiteral(Literal literal, boolean castParameter) {
    widenFloat(literal, () -> super.renderLiteral(literal, castParameter));
  }

  @Override
  public <N extends Number> void visitUnparsedNumericLiteral(UnparsedNumericLiteral<N> literal) {
    widenFloat(literal, () -> super.visitUnparsedNumericLiteral(literal));
  }

  /** Widens a {@code float} as the driver does, so that {@code 0.1f} equals a stored 0.1f. */
  private void widenFloat(Literal literal, Runnable otherwise) {
    if (literal.getJdbcMapping().getJdbcJavaType().getJavaTypeClass() == Float.class
        && literal.getLiteralValue() instanceof Float number) {
      appendSql(Double.toString(number.doubleValue()));
    } else {
      otherwise.run();
    }
  }

  /** SQLite's ON CONFLICT cannot name a constraint. Hibernate emulates that form. */
  private static boolean isNative(ConflictClause conflict) {
    return conflict != null && conflict.getConstraintName() == null;
  }

  @Override
  protected JdbcOperationQueryInsert translateInsert(InsertSelectStatement insert) {
    if (!isNative(insert.getConflictClause())) {
      return super.translateInsert(insert);
    }
    if (insert.getSourceSelectStatement() != null) {
      // Without a WHERE, SQLite takes the ON of ON CONFLICT for a join condition.
      insert
          .getSourceSelectStatement()
          .getLastQuerySpec()
          .applyPredicate(
              new SelfRenderingPredicate(new SelfRenderingSqlFragmentExpression("true")));
    }
    visitInsertStatement(insert);
    return new JdbcOperationQueryInsertImpl(
        getSql(), getParameterBinders(), getAffectedTableNames(), null);
  }

  @Override
  protected void visitConflictClause(ConflictClause conflict) {
    if (isNative(conflict)) {
      visitStandardConflictClause(conflict);
    } else {
      super.visitConflictClause(conflict);
    }
  }
}
