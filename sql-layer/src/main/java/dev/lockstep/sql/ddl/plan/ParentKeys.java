package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The unique keys of a table, and the foreign keys that need them. */
public record ParentKeys(TableModel table, Catalog catalog) {
  /** Whether a foreign key to these columns would lose its key. No columns mean the primary key. */
  public Predicate<List<String>> needOf(List<String> key, boolean primary) throws SQLException {
    boolean isLast = count(key) == 1;
    return parentColumns ->
        parentColumns.isEmpty() ? primary : isLast && sorted(key).equals(sorted(parentColumns));
  }

  /**
   * Warns of the foreign keys of a definition whose parent is missing or lacks the key. They are
   * not refused, because migrations for SQLite may create either afterwards.
   */
  public static List<String> warnings(StatementTree definition, Catalog catalog)
      throws SQLException {
    String created =
        definition instanceof Definition.CreateTable table ? table.head().name().name() : "";
    List<String> warnings = new ArrayList<>();
    new TreeWalker<SQLException>() {
      @Override
      protected void constraint(Constraint constraint) throws SQLException {
        if (!(constraint.rule() instanceof Constraint.ForeignKey key)) {
          return;
        }
        String parent = key.parent().name();
        if (!SqlNames.same(created, parent) && !catalog.isUsed(parent)) {
          warnings.add(
              "the foreign key refers to table %s, which does not exist; writes fail until it does"
                  .formatted(parent));
        } else if (lacksKey(key, catalog)) {
          warnings.add(
              "table %s has no unique key that matches the foreign key; writes fail until it has one"
                  .formatted(parent));
        }
      }
    }.statement(definition);
    return warnings;
  }

  private static boolean lacksKey(Constraint.ForeignKey key, Catalog catalog) throws SQLException {
    StoredDefinition stored = catalog.definition(key.parent().name());
    if (stored == null) {
      return false;
    }
    TableModel parent = TableModel.of(stored.sql());
    return key.parentColumns().isEmpty()
        ? parent.clauses(Kind.PRIMARY_KEY).isEmpty()
        : new ParentKeys(parent, catalog).count(key.parentColumns()) == 0;
  }

  private long count(List<String> columns) throws SQLException {
    List<List<String>> keys = new ArrayList<>(catalog.uniqueIndexes(table.name()).values());
    table.clauses(Kind.PRIMARY_KEY).forEach(clause -> keys.add(clause.columns()));
    table.clauses(Kind.UNIQUE).forEach(clause -> keys.add(clause.columns()));
    return keys.stream().map(ParentKeys::sorted).filter(sorted(columns)::equals).count();
  }

  private static List<String> sorted(List<String> columns) {
    return columns.stream().map(SqlNames::lower).sorted().toList();
  }
}
