package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Computes the written text of an altered table by a three-way merge. The new stored form gives the
 * columns, constraints and comments, so this class need not know what an ALTER does. The old text
 * and the ALTER give the spelling of declarations and expressions.
 */
public final class TableMerge {
  private final WrittenTable before;
  private final TableText after;
  private final EditedText merged;

  /** The expressions and column declarations that the ALTER has written. */
  private final Map<TableText.Place, String> newExpressions = new HashMap<>();

  private final Map<String, String> newDeclarations = new HashMap<>();

  /**
   * Begins a merge.
   *
   * @param oldText null if the table had no written text
   */
  public TableMerge(String oldStored, String oldText, String newStored) throws StatementException {
    before = new WrittenTable(TableText.withoutTypeChecks(oldStored), oldText);
    after = TableText.stored(TableText.withoutTypeChecks(newStored));
    merged = new EditedText(after.sql());
  }

  /** Takes over what an action of the statement {@code sql} has written. It may be null. */
  public TableMerge with(Alteration action, String sql) {
    if (action instanceof Alteration.AddColumn add) {
      declare(add.column(), sql);
    } else if (action instanceof Alteration.Redefine redefine) {
      declare(redefine.definition(), sql);
    } else if (action instanceof Alteration.AddConstraint add
        && add.constraint().rule() instanceof Constraint.Check check) {
      newExpressions.put(
          new TableText.Place(null, Constraint.Check.class), check.condition().span().in(sql));
    } else if (action instanceof Alteration.SetDefault set && set.value() != null) {
      String value = set.value().span().in(sql);
      boolean standsAlone =
          set.value().form() == Form.GROUP
              || set.value().form() == Form.NUMBER
              || Words.of(value).size() == 1;
      newExpressions.put(
          TableText.Place.ofDefault(set.column()), standsAlone ? value : "(" + value + ")");
    }
    return this;
  }

  private void declare(Definition.Column column, String sql) {
    newDeclarations.put(SqlNames.lower(column.name()), TableText.declaration(column).in(sql));
  }

  public String text() {
    String renamed = withNewNames();
    if (renamed != null) {
      return renamed;
    }
    after.computations().forEach(this::restoreExpressions);
    // A key is translated as a whole: it makes its columns NOT NULL, and takes over their
    // numbering.
    boolean keepsKey = keyOf(before.stored).equals(keyOf(after));
    if (keepsKey && after.tableKey() != null && before.written.tableKey() != null) {
      merged.replace(
          after.tableKey().span(), before.written.tableKey().span().in(before.written.sql()));
    }
    after.tree().columns().forEach(column -> restoreDeclaration(column, keepsKey));
    return merged.current();
  }

  /** Returns the old text with the new names of its constraints, or null if more has changed. */
  private String withNewNames() {
    String stored = namedLike(before.stored, after);
    return !before.stored.sql().equals(after.sql()) && after.sql().equals(stored)
        ? namedLike(before.written, after)
        : null;
  }

  /** Gives a table's constraints the names of another's. Returns null unless they pair up. */
  private static String namedLike(TableText table, TableText other) {
    TableModel model = new TableModel(new SourceText(table.sql()), table.tree());
    List<Clause> own = new ConstraintNames(model).constraints();
    List<Clause> named = new ConstraintNames(TableModel.of(other.sql())).constraints();
    if (!own.stream()
        .map(Clause::kind)
        .toList()
        .equals(named.stream().map(Clause::kind).toList())) {
      return null;
    }
    Map<Clause, String> names = new HashMap<>();
    for (int i = 0; i < own.size(); i++) {
      String name = named.get(i).name();
      if (name != null && !name.equals(own.get(i).name())) {
        names.put(own.get(i), name);
      }
    }
    return new TableEditor(model).withNames(names);
  }

  private void restoreExpressions(TableText.Place place, List<Constraint> constraints) {
    List<WrittenTable.Computation> old = before.at(place);
    for (int i = 0; i < constraints.size(); i++) {
      String stored = after.expressionText(constraints.get(i));
      String name = constraints.get(i).name();
      String written;
      if (i == constraints.size() - 1 && newExpressions.containsKey(place)) {
        written = newExpressions.get(place);
      } else if (old.size() == constraints.size()) {
        written = old.get(i).written();
      } else {
        written =
            old.stream()
                .filter(
                    each ->
                        each.constraint().name() == null || each.constraint().name().equals(name))
                .filter(each -> SqlTexts.areAlike(each.stored(), stored))
                .map(WrittenTable.Computation::written)
                .findFirst()
                .orElse(stored);
      }
      merged.replace(TableText.expression(constraints.get(i)).span(), written);
    }
  }

  private void restoreDeclaration(Definition.Column column, boolean keepsKey) {
    String declared = newDeclarations.get(SqlNames.lower(column.name()));
    if (declared != null) {
      merged.replace(TableText.declaration(column), declared);
      return;
    }
    Definition.Column stored = before.stored.column(column.name());
    Definition.Column written = before.written.column(column.name());
    if (stored == null || written == null || (!keepsKey && before.stored.isInKey(stored))) {
      return;
    }
    boolean hasNewDefault = newExpressions.containsKey(TableText.Place.ofDefault(column.name()));
    if (!hasNewDefault
        && SqlTexts.areAlike(declarationOf(stored, before.stored), declarationOf(column, after))) {
      merged.replace(TableText.declaration(column), declarationOf(written, before.written));
    } else if (stored.type().text().equals(column.type().text())) {
      merged.replace(column.type().span(), written.type().span().in(before.written.sql()));
    }
  }

  /** Returns the tokens that declare the primary key and its columns. */
  private static List<String> keyOf(TableText table) {
    return Stream.concat(
            table.tree().columns().stream().filter(table::isInKey).map(Definition.Column::span),
            Stream.ofNullable(table.tableKey()).map(Constraint::span))
        .flatMap(span -> SqlTexts.tokens(span.in(table.sql())).stream())
        .toList();
  }

  private static String declarationOf(Definition.Column column, TableText table) {
    return TableText.declaration(column).in(table.sql());
  }
}
