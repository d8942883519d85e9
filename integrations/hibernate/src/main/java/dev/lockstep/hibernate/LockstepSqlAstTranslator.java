package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import java.lang.reflect.Method;
import java.util.List;
import org.hibernate.HibernateException;
import org.hibernate.LockOptions;
import org.hibernate.community.dialect.SQLiteSqlAstTranslator;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.sqm.function.SelfRenderingFunctionSqlAstExpression;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.DurationUnit;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.ExtractUnit;
import org.hibernate.sql.ast.tree.expression.Format;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Renders date functions and row locks. The date functions are not in the dialect because its
 * method signatures differ between Hibernate 6 and 7, so that one class cannot override both.
 */
final class LockstepSqlAstTranslator<T extends JdbcOperation> extends SQLiteSqlAstTranslator<T> {
  private static final Method EXTRACTED = unitOf(ExtractUnit.class);
  private static final Method OF_DURATION = unitOf(DurationUnit.class);

  LockstepSqlAstTranslator(SessionFactoryImplementor sessions, Statement statement) {
    super(sessions, statement);
  }

  private static Method unitOf(Class<?> node) {
    try {
      return node.getMethod("getUnit");
    } catch (NoSuchMethodException e) {
      throw new HibernateException("This version of Hibernate is not supported", e);
    }
  }

  /**
   * Renders FOR UPDATE for pessimistic locks, which the SQLite dialect omits. Queries with DISTINCT
   * or grouping take no locks.
   */
  @Override
  protected void visitForUpdateClause(QuerySpec query) {
    LockOptions options = getLockOptions();
    boolean lockable =
        options != null
            && query.isRoot()
            && !query.getSelectClause().isDistinct()
            && query.getGroupByClauseExpressions().isEmpty()
            && query.getHavingClauseRestrictions() == null;
    if (!lockable) {
      return;
    }
    switch (options.getLockMode()) {
      case PESSIMISTIC_WRITE, PESSIMISTIC_FORCE_INCREMENT ->
          appendSql(
              " for update"
                  + switch (options.getTimeOut()) {
                    case LockOptions.NO_WAIT -> " nowait";
                    case LockOptions.SKIP_LOCKED -> " skip locked";
                    default -> "";
                  });
      case UPGRADE_NOWAIT -> appendSql(" for update nowait");
      case UPGRADE_SKIPLOCKED -> appendSql(" for update skip locked");
      default -> {}
    }
  }

  @Override
  public void visitSelfRenderingExpression(SelfRenderingExpression expression) {
    String pattern =
        expression instanceof SelfRenderingFunctionSqlAstExpression function
            ? pattern(function.getFunctionName(), function.getArguments())
            : null;
    if (pattern == null) {
      super.visitSelfRenderingExpression(expression);
    } else {
      List<? extends SqlAstNode> arguments =
          ((SelfRenderingFunctionSqlAstExpression) expression).getArguments();
      new PatternRenderer(pattern).render(this, arguments, this);
    }
  }

  /** Returns the SQL pattern for a function that this class translates, otherwise null. */
  private static String pattern(String function, List<? extends SqlAstNode> arguments) {
    SqlAstNode first = arguments.isEmpty() ? null : arguments.get(0);
    SqlAstNode second = arguments.size() < 2 ? null : arguments.get(1);
    if (second instanceof Format format) {
      return DateFormatSql.of(format.getFormat(), type(first));
    }
    if (first instanceof ExtractUnit unit) {
      return DateSql.extract(name(EXTRACTED, unit));
    }
    if (second instanceof ExtractUnit unit) {
      return DateSql.truncate(name(EXTRACTED, unit), type(first));
    }
    if (first instanceof DurationUnit unit && arguments.size() == 3) {
      String name = name(OF_DURATION, unit);
      return function.equals("timestampadd")
          ? DateSql.add(name, type(arguments.get(2)), isWhole(second))
          : DateSql.difference(name, type(second), type(arguments.get(2)));
    }
    // Emulate trunc(number, digits), because SQLite's trunc() has no second argument.
    return function.equals("trunc") && second != null
        ? "(trunc(round((?1)*power(10,?2),9))/power(10,?2))"
        : null;
  }

  private static String name(Method getter, SqlAstNode unit) {
    try {
      return ((Enum<?>) getter.invoke(unit)).name();
    } catch (ReflectiveOperationException e) {
      throw new HibernateException("This version of Hibernate is not supported", e);
    }
  }

  private static TemporalType type(SqlAstNode value) {
    TemporalType type =
        TypeConfiguration.getSqlTemporalType(((Expression) value).getExpressionType());
    return type == null ? TemporalType.TIMESTAMP : type;
  }

  private static boolean isWhole(SqlAstNode number) {
    return ((Expression) number)
        .getExpressionType()
        .getSingleJdbcMapping()
        .getJdbcType()
        .isInteger();
  }
}
