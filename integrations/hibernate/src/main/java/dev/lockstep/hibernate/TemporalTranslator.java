package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.sqm.function.SelfRenderingFunctionSqlAstExpression;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.spi.AbstractSqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlSelection;
import org.hibernate.sql.ast.spi.StringBuilderSqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.Any;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.CaseSimpleExpression;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Every;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.expression.SqlTuple;
import org.hibernate.sql.ast.tree.expression.SqlTupleContainer;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.predicate.BetweenPredicate;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.ExistsPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.predicate.InSubQueryPredicate;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.ast.tree.update.Assignment;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.model.ast.ColumnWriteFragment;

/**
 * Renders dates and times. Stored timestamps carry no zone: by default, a {@link LocalDateTime} is
 * local time and an {@link Instant} is UTC. So each comparison, assignment and function chooses one
 * zone, and its operands are converted to that zone. A JVM in UTC needs no conversion.
 */
abstract class TemporalTranslator<T extends JdbcOperation> extends AbstractSqlAstTranslator<T> {
  private final StorageZones zones;

  /** The zones of the columns that an INSERT's values go to. */
  private final Map<Expression, ZoneId> insertedZones = new IdentityHashMap<>();

  /** The zone in which timestamps are being rendered, or null for the zone of their own type. */
  private ZoneId wanted;

  /** How often the clock's timestamp has been rendered. */
  private int clockReadings;

  /** The rendered columns that Hibernate fills with local time, and their default with UTC. */
  private final List<String> mixedColumns = new ArrayList<>();

  TemporalTranslator(
      SessionFactoryImplementor sessions, Statement statement, ZoneId connectionZone) {
    super(sessions, statement);
    zones = new StorageZones(sessions.getSessionFactoryOptions().getJdbcTimeZone(), connectionZone);
  }

  // ---- constructs that choose a zone

  private void inZone(ZoneId zone, Runnable rendering) {
    ZoneId outer = wanted;
    wanted = zone;
    try {
      rendering.run();
    } finally {
      wanted = outer;
    }
  }

  /** Renders a comparison, unless its result would depend on who has written a row. */
  private void compare(ZoneId zone, Runnable rendering) {
    int readings = clockReadings;
    int columns = mixedColumns.size();
    inZone(zone, rendering);
    if (clockReadings > readings && mixedColumns.size() > columns) {
      throw new IllegalArgumentException(
          "cannot compare the column "
              + mixedColumns.get(columns)
              + " with the clock, because its default is UTC and its attribute is local time. Map"
              + " it as an Instant, set hibernate.jdbc.time_zone=UTC, or drop the default");
    }
  }

  private void noteIfMixed(ColumnReference column) {
    String name = column.getColumnExpression();
    if (differ(zones.of(column), ZoneOffset.UTC)
        && getDialect() instanceof LockstepDialect dialect
        && getAffectedTableNames().stream()
            .anyMatch(table -> dialect.hasClockDefault(table, name))) {
      mixedColumns.add(name);
    }
  }

  private ZoneId zoneFor(Expression value) {
    return wanted != null ? wanted : insertedZones.getOrDefault(value, zones.of(value));
  }

  @Override
  public void visitRelationalPredicate(ComparisonPredicate comparison) {
    Expression right = comparison.getRightHandExpression();
    ZoneId zone;
    // The rows of a subquery cannot be converted, so the other operand adapts to them.
    if (right instanceof Any any) {
      zone = zoneOfValue(any.getSubquery());
    } else if (right instanceof Every every) {
      zone = zoneOfValue(every.getSubquery());
    } else {
      zone = zones.common(List.of(comparison.getLeftHandExpression(), right));
    }
    compare(zone, () -> super.visitRelationalPredicate(comparison));
  }

  @Override
  public void visitBetweenPredicate(BetweenPredicate between) {
    compare(
        zones.common(
            List.of(between.getExpression(), between.getLowerBound(), between.getUpperBound())),
        () -> super.visitBetweenPredicate(between));
  }

  @Override
  public void visitInListPredicate(InListPredicate in) {
    inZone(zones.of(in.getTestExpression()), () -> super.visitInListPredicate(in));
  }

  @Override
  public void visitInSubQueryPredicate(InSubQueryPredicate in) {
    inZone(zoneOfValue(in.getSubQuery()), () -> super.visitInSubQueryPredicate(in));
  }

  @Override
  public void visitExistsPredicate(ExistsPredicate exists) {
    inZone(null, () -> super.visitExistsPredicate(exists));
  }

  @Override
  protected void visitCaseSearchedExpression(CaseSearchedExpression choice, boolean inSelect) {
    inZone(zoneFor(choice), () -> super.visitCaseSearchedExpression(choice, inSelect));
  }

  @Override
  protected void visitCaseSimpleExpression(CaseSimpleExpression choice, boolean inSelect) {
    inZone(zoneFor(choice), () -> super.visitCaseSimpleExpression(choice, inSelect));
  }

  @Override
  protected void visitSetAssignment(Assignment assignment) {
    List<ColumnReference> columns = assignment.getAssignable().getColumnReferences();
    inZone(
        columns.size() == 1 ? zoneOfValue(columns.get(0)) : null,
        () -> super.visitSetAssignment(assignment));
  }

  @Override
  protected void visitInsertStatementOnly(InsertSelectStatement insert) {
    if (insert.getSourceSelectStatement() == null) {
      insert.getValuesList().forEach(row -> noteInserted(row.getExpressions(), insert));
    } else {
      insert
          .getSourceSelectStatement()
          .visitQuerySpecs(query ->
              noteInserted(
                  query.getSelectClause().getSqlSelections().stream()
                      .map(SqlSelection::getExpression)
                      .toList(),
                  insert));
    }
    super.visitInsertStatementOnly(insert);
  }

  private void noteInserted(List<Expression> row, InsertSelectStatement insert) {
    Iterator<ColumnReference> columns = insert.getTargetColumns().iterator();
    for (Expression item : row) {
      SqlTuple tuple = SqlTupleContainer.getSqlTuple(item);
      for (Expression value : tuple == null ? List.of(item) : tuple.getExpressions()) {
        if (columns.hasNext()) {
          insertedZones.put(value, zoneOfValue(columns.next()));
        }
      }
    }
  }

  // ---- values that are converted

  /** Returns the zone of a timestamp or of a date's midnight, or null for other values. */
  private ZoneId zoneOfValue(Expression value) {
    return StorageZones.isDate(value) ? zones.local() : zones.of(value);
  }

  private static boolean differ(ZoneId from, ZoneId to) {
    return from != null && to != null && !from.equals(to);
  }

  /** Converts any expression. A subquery names its value, so that it is computed only once. */
  private void convert(ZoneId from, ZoneId to, Runnable value) {
    if (differ(from, to)) {
      appendSql("(select " + new ZoneShift(from, to, Instant.MIN).apply("v_") + " from (select ");
      value.run();
      appendSql(" as v_))");
    } else {
      value.run();
    }
  }

  @Override
  public void visitColumnReference(ColumnReference column) {
    noteIfMixed(column);
    if (wanted != null && differ(zoneOfValue(column), wanted)) {
      StringBuilderSqlAppender name = new StringBuilderSqlAppender();
      column.appendReadExpression(name, determineColumnReferenceQualifier(column));
      appendSql(new ZoneShift(zoneOfValue(column), wanted, Instant.MIN).apply(name.toString()));
    } else {
      super.visitColumnReference(column);
    }
  }

  @Override
  public void visitParameter(JdbcParameter parameter) {
    convert(
        zoneOfValue(parameter), wanted, () -> inZone(null, () -> super.visitParameter(parameter)));
  }

  @Override
  public void visitSelectStatement(SelectStatement query) {
    convert(
        wanted == null ? null : zoneOfValue(query),
        wanted,
        () -> inZone(null, () -> super.visitSelectStatement(query)));
  }

  @Override
  protected void renderLiteral(Literal literal, boolean castParameter) {
    ZoneId zone = zoneFor(literal);
    boolean isTimestamp =
        zone != null && (zones.of(literal) != null || differ(zoneOfValue(literal), zone));
    LocalDateTime time = isTimestamp ? zones.timeIn(zone, literal.getLiteralValue()) : null;
    if (time == null) {
      super.renderLiteral(literal, castParameter);
    } else {
      getDialect().appendDateTimeLiteral(this, time, TemporalType.TIMESTAMP, null);
    }
  }

  /** Renders the value of an attribute with {@code @CurrentTimestamp} in that attribute's zone. */
  @Override
  public void visitColumnWriteFragment(ColumnWriteFragment value) {
    if (getDialect().currentTimestamp().equals(value.getFragment()) && zoneOfValue(value) != null) {
      appendSql(StorageZones.isDate(value) ? today() : now(zones.of(value)));
    } else {
      super.visitColumnWriteFragment(value);
    }
  }

  private String now(ZoneId zone) {
    clockReadings++;
    // The node's clock may be behind that of this JVM.
    Instant earliest = Instant.now().minus(Duration.ofDays(1));
    String utc = getDialect().currentTimestamp();
    // The subquery is computed once, and not for each row.
    return zone.equals(ZoneOffset.UTC)
        ? utc
        : "(select " + new ZoneShift(ZoneOffset.UTC, zone, earliest).apply(utc) + ")";
  }

  private String today() {
    return "date(" + now(ZoneId.systemDefault().normalized()) + ")";
  }

  // ---- functions

  @Override
  public void visitSelfRenderingExpression(SelfRenderingExpression expression) {
    if (!(expression instanceof SelfRenderingFunctionSqlAstExpression call)) {
      super.visitSelfRenderingExpression(expression);
      return;
    }
    ZoneId zone = zoneFor(call);
    switch (call.getFunctionName()) {
      case "current_timestamp", "local_datetime", "offset_datetime", "instant" ->
          appendSql(now(zone == null ? zones.local() : zone));
      case "current_date", "local_date" -> convert(zones.local(), zone, () -> appendSql(today()));
      case "current_time", "local_time" -> appendSql("substr(" + now(zones.local()) + ",12)");
      default -> {
        ZoneId ofArguments = zoneOfArguments(call);
        convert(
            zoneOfValue(call) == null ? null : ofArguments,
            zone,
            () -> inZone(ofArguments, () -> render(call)));
      }
    }
  }

  /** Returns the zone in which a function computes, or null if its arguments stay as they are. */
  private ZoneId zoneOfArguments(SelfRenderingFunctionSqlAstExpression call) {
    List<? extends SqlAstNode> arguments = call.getArguments();
    if (DateFunctions.extractsEpoch(arguments)) {
      return null;
    }
    boolean needsCalendar = arguments.stream().anyMatch(DateFunctions::needsCalendar);
    boolean changesKind =
        arguments.stream().anyMatch(CastTarget.class::isInstance)
            && (zones.of(call) == null || zones.of(arguments.get(0)) == null);
    if (needsCalendar || changesKind || StorageZones.isDate(call)) {
      return zones.local();
    }
    return zones.of(call) == null ? zones.common(arguments) : zoneFor(call);
  }

  private void render(SelfRenderingFunctionSqlAstExpression call) {
    String pattern = DateFunctions.pattern(call.getFunctionName(), call.getArguments());
    if (pattern == null) {
      super.visitSelfRenderingExpression(call);
    } else {
      new PatternRenderer(pattern).render(this, call.getArguments(), this);
    }
  }
}
