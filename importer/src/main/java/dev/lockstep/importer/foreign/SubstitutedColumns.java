package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a query from computing with columns whose type the import has replaced. An enum that became
 * TEXT would be sorted alphabetically, and an interval compared as a text. Columns are told apart
 * by name alone, which errs on the side of refusing.
 */
public final class SubstitutedColumns extends TreeWalker<NotImportable> {
  /** For each such column and its aliases, whether it can still be compared for equality. */
  private final Map<String, Boolean> keepsEquality = new TreeMap<>(SqlNames.ORDER);

  /** Whether a select list may have passed on such a column. */
  private boolean isPassedOn;

  void addAll(DumpTable table) {
    for (DumpColumn column : table.columns()) {
      ColumnKind kind = column.type.kind();
      if (column.type.isSubstitute()) {
        add(column.name, column.type.equals(DumpType.ENUM));
      } else if (kind == ColumnKind.BLOB || column.collation.equals("NOCASE")) {
        add(column.name, true);
      } else if (kind == ColumnKind.TIMESTAMP) {
        // In SQLite's mode a timestamp is a text, which never equals that of a date.
        add(column.name, false);
      }
    }
  }

  public void addAll(SubstitutedColumns ofView) {
    ofView.keepsEquality.forEach(this::add);
  }

  public boolean isEmpty() {
    return keepsEquality.isEmpty();
  }

  public boolean contains(String column) {
    return keepsEquality.containsKey(column);
  }

  public void add(String name, boolean hasEquality) {
    keepsEquality.merge(name, hasEquality, Boolean::logicalAnd);
  }

  /** Notes the names in a list such as {@code v (a, b)}, any of which may be such a column. */
  void rename(List<String> names) {
    if (!keepsEquality.isEmpty()) {
      boolean hasEquality = !keepsEquality.containsValue(false);
      names.forEach(name -> add(name, hasEquality));
    }
  }

  /**
   * Checks a query until no further alias turns up, since an alias may be used before it is met.
   */
  public void check(QueryTree query) throws NotImportable {
    Map<String, Boolean> known;
    do {
      known = new HashMap<>(keepsEquality);
      query(query);
    } while (!known.equals(keepsEquality));
  }

  @Override
  public void query(QueryTree query) throws NotImportable {
    query.with().forEach(table -> rename(table.columns()));
    super.query(query);
    boolean sortsByPosition =
        query.orderBy().stream().anyMatch(key -> key.operand(0).form() == Form.NUMBER);
    if (isPassedOn && (sortsByPosition || query.selects().size() > 1)) {
      throw new NotImportable("it combines or sorts columns whose type has changed");
    }
  }

  @Override
  protected void select(QueryTree.Select select) throws NotImportable {
    for (QueryTree.Join join : select.from()) {
      join(join);
    }
    for (QueryTree.Output output : select.outputs()) {
      Expression value = output.expression();
      isPassedOn |= isSubstituted(value) || (value.form() == Form.STAR && !keepsEquality.isEmpty());
      if (!isSubstituted(value) || select.distinct()) {
        compared(value);
      }
      if (isSubstituted(value) && output.alias() != null) {
        add(output.alias(), keepsEquality.get(value.name()));
      }
    }
    // A whole clause that is such a column can only be a key of GROUP BY.
    for (Expression clause : select.clauses()) {
      compared(clause);
    }
  }

  @Override
  protected void join(QueryTree.Join join) throws NotImportable {
    rename(join.columns());
    for (String column : join.natural() ? keepsEquality.keySet() : join.using()) {
      if (!keepsEquality.getOrDefault(column, true)) {
        throw changed(column);
      }
    }
    super.join(join);
  }

  @Override
  public void expression(Expression node) throws NotImportable {
    if (isSubstituted(node)) {
      throw changed(node.name());
    } else if (node.form() == Form.SUBQUERY) {
      // The result of a subquery is an operand, and so is not merely passed on.
      for (QueryTree.Output output : node.query().selects().get(0).outputs()) {
        if (isSubstituted(output.expression())) {
          throw changed(output.expression().name());
        }
      }
      super.expression(node);
    } else if (node.form() == Form.COMPARISON && node.name().matches("=|<>|!=|IS|(?:NOT )?IN")) {
      boolean testsNull = node.name().equals("IS") && node.operand(1).form() == Form.NULL;
      for (Expression operand :
          testsNull && isSubstituted(node.operand(0)) ? List.<Expression>of() : node.operands()) {
        compared(operand);
      }
    } else {
      super.expression(node);
    }
  }

  /** Checks an operand that is only compared for equality. */
  private void compared(Expression node) throws NotImportable {
    if (!isSubstituted(node) || !keepsEquality.get(node.name())) {
      expression(node);
    }
  }

  private boolean isSubstituted(Expression node) {
    return node.form() == Form.COLUMN && keepsEquality.containsKey(node.name());
  }

  private static NotImportable changed(String column) {
    return new NotImportable("it computes with " + column + ", whose type has changed");
  }
}
