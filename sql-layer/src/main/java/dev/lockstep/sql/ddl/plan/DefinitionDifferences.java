package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.LocalTimeLiterals;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Warns a client that expects PostgreSQL's answers of the parts of a table that will behave
 * otherwise. Each has a row in {@code DIFFERENCES.md}.
 */
public final class DefinitionDifferences extends TreeWalker<SQLException> {
  private static final Set<String> OF_LOCAL_TIMES =
      Set.of("date", "date_part", "date_trunc", "extract", "to_char");

  private final Catalog catalog;

  /** The types of the table's columns, by their names in lower case. */
  private final Map<String, String> declarations = new HashMap<>();

  private final Set<String> warnings = new LinkedHashSet<>();

  /** The table that ALTER TABLE changes; otherwise null. */
  private final String altered;

  private DefinitionDifferences(StatementTree definition, Catalog catalog) throws SQLException {
    this.catalog = catalog;
    this.altered = definition instanceof Definition.AlterTable alter ? alter.name().name() : null;
    if (definition instanceof Definition.CreateTable table) {
      table.columns().forEach(this::declare);
    } else if (altered != null) {
      for (CatalogTable.Column column : catalog.columnsOf(altered)) {
        declarations.put(SqlNames.lower(column.name()), column.declaration());
      }
    }
  }

  private void declare(Definition.Column column) {
    declarations.put(SqlNames.lower(column.name()), column.type().text());
  }

  /** Returns the warnings for a definition of the standard mode. */
  public static List<String> warnings(StatementTree definition, Catalog catalog)
      throws SQLException {
    DefinitionDifferences found = new DefinitionDifferences(definition, catalog);
    found.statement(definition);
    return List.copyOf(found.warnings);
  }

  @Override
  public void expression(Expression node) {}

  @Override
  protected void column(Definition.Column column) throws SQLException {
    declare(column);
    checkType(column.type().text());
    for (Constraint constraint : column.constraints()) {
      if (constraint.rule() instanceof Constraint.Default given) {
        checkDefault(given.value(), column.type().text());
      }
    }
    super.column(column);
  }

  @Override
  protected void constraint(Constraint constraint) {
    if (!(constraint.rule() instanceof Constraint.Check check)) {
      return;
    }
    Expression condition = check.condition();
    if (condition.contains(DefinitionDifferences::readsClock)) {
      warnings.add("in a CHECK, the clock has whole seconds");
    }
    if (condition.contains(this::isInstant)
        && condition.contains(this::needsLocalTime)
        && !condition.contains(DefinitionDifferences::namesZone)) {
      warnings.add(
          "the CHECK computes in the time zone of this session, not in the writer's; name the zone"
              + " with AT TIME ZONE");
    }
  }

  private static boolean namesZone(Expression node) {
    return node.isCallOf("timezone")
        || (node.form() == Form.OPERATOR && node.name().equals("AT TIME ZONE"));
  }

  private boolean isInstant(Expression node) {
    return readsClock(node) || typeOf(node).hasZone();
  }

  private boolean needsLocalTime(Expression node) {
    SqlType type = typeOf(node);
    return (type.isMoment() && !type.hasZone())
        || (node.form() == Form.CALL && OF_LOCAL_TIMES.contains(node.name()));
  }

  /** Returns the type of a column or a cast. */
  private SqlType typeOf(Expression node) {
    String declaration =
        switch (node.form()) {
          case COLUMN -> declarations.get(SqlNames.lower(node.name()));
          case CAST, POSTFIX_CAST -> node.name();
          default -> null;
        };
    return declaration == null ? SqlType.DYNAMIC : SqlType.of(ColumnType.of(declaration));
  }

  private static boolean readsClock(Expression node) {
    return node.form() == Form.NOW || node.isCallOf("now") || node.isWord("LOCALTIMESTAMP");
  }

  @Override
  protected void alteration(Alteration action) throws SQLException {
    if (action instanceof Alteration.AddColumn) {
      checkViews();
    } else if (action instanceof Alteration.SetType set) {
      checkType(set.type().text());
    } else if (action instanceof Alteration.SetDefault set && set.value() != null) {
      checkDefault(set.value(), declarations.getOrDefault(SqlNames.lower(set.column()), ""));
    }
    super.alteration(action);
  }

  private void checkType(String declaration) {
    if (SqlNames.same("MONEY", StoredTypeName.shown(declaration))) {
      warnings.add("MONEY is a decimal with the scale 2, without a currency");
    } else if (ColumnType.of(declaration).kind() == ColumnType.Kind.DECIMAL
        && declaration.contains("-")) {
      warnings.add(
          "a negative scale is ignored, and so is its precision; round the values with round(x,"
              + " -n)");
    } else if (ColumnType.of(declaration).custom() instanceof ArrayType array
        && hasSpellings(SqlType.of(array.element()))) {
      warnings.add(
          "unique keys and USING compare the text of an array, so they tell {1.5} from {1.50}, and"
              + " respect case in a CITEXT[]");
    }
  }

  /** Whether equal values of a type can have different texts. */
  private static boolean hasSpellings(SqlType type) {
    return (type.is(SqlType.Kind.DECIMAL) && type.scale() < 0)
        || type.custom() instanceof CitextType;
  }

  private void checkDefault(Expression value, String declaration) {
    if (value.contains(LocalTimeLiterals::isOne)
        && SqlType.of(ColumnType.of(declaration)).hasZone()) {
      warnings.add(LocalTimeLiterals.WARNING);
    }
  }

  /** Names the views whose {@code *} takes in a new column of the altered table. */
  private void checkViews() throws SQLException {
    for (SchemaObject object : catalog.schema().objects()) {
      if (object.kind() == SchemaObject.Kind.VIEW
          && object.stored().sql().contains("*")
          && SqlNames.lower(object.stored().sql()).contains(SqlNames.lower(altered))
          && selectsAllColumns(catalog.table(object.name()))) {
        warnings.add(
            QualifiedName.inMessage(
                "the * in the view %s includes the new column, unlike in PostgreSQL"
                    .formatted(object.name())));
      }
    }
  }

  private boolean selectsAllColumns(CatalogTable view) {
    try {
      return view != null && selectsAllColumns(view.viewQuery());
    } catch (StatementException unreadable) {
      return false;
    }
  }

  private boolean selectsAllColumns(QueryTree query) {
    return query.with().stream().anyMatch(table -> selectsAllColumns(table.query()))
        || query.selects().stream()
            .anyMatch(select ->
                select.outputs().stream()
                    .map(QueryTree.Output::expression)
                    .anyMatch(star -> star.form() == Form.STAR && covers(star, select.from())));
  }

  private boolean covers(Expression star, List<QueryTree.Join> from) {
    for (QueryTree.Join join : from) {
      boolean isMeant = star.qualifier() == null || SqlNames.same(star.qualifier(), join.name());
      if (join.source() instanceof QueryTree.Nested nested
          ? covers(star, nested.joins())
          : isMeant && givesAllColumns(join.source())) {
        return true;
      }
    }
    return false;
  }

  private boolean givesAllColumns(QueryTree.Source source) {
    return source instanceof QueryTree.Derived derived
        ? selectsAllColumns(derived.query())
        : source instanceof QueryTree.Named named && SqlNames.same(altered, named.name());
  }
}
