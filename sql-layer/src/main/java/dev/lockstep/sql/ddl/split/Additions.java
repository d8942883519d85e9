package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The steps of {@code ALTER TABLE … ADD}. */
public record Additions(SourceText text, TableModel table, Catalog catalog) {
  public List<Step> ofConstraint(Constraint added) throws StatementException, SQLException {
    return added.rule() instanceof Constraint.Exclusion rule
        ? List.of(new ExclusionSteps(table, catalog).added(text.sql(), added, rule))
        : named(added.span(), List.of(added));
  }

  /** Adds a column's key after the column, because SQLite cannot add both at once. */
  public List<Step> ofColumn(Definition.Column column) throws StatementException, SQLException {
    if (catalog.table(table.name()).column(column.name()) != null) {
      return List.of();
    }
    for (Constraint constraint : column.constraints()) {
      String key = keyWords(constraint);
      if (key != null
          && !SqlNames.same("DEFERRABLE", text.of(text.tokenAfter(constraint.span())))) {
        String rule = key + " (" + text.of(text.firstToken(column.span())) + ")";
        return List.of(
            new Step.Written(text.replace(text.withLeadingSpace(constraint.span()), "")),
            add(constraint.name(), rule));
      }
    }
    return named(column.span(), column.constraints());
  }

  /** Returns the words of a plain key, or null for any other constraint. */
  private static String keyWords(Constraint constraint) {
    if (constraint.rule() instanceof Constraint.Unique
        && constraint.clauses().equals(List.of(Flag.NULLS_NOT_DISTINCT))) {
      return "UNIQUE " + EqualNulls.CLAUSE;
    } else if (!constraint.clauses().isEmpty()) {
      return null;
    }
    if (constraint.rule() instanceof Constraint.PrimaryKey key) {
      return key.onConflict() == null && !key.autoincrement() ? "PRIMARY KEY" : null;
    }
    return constraint.rule() instanceof Constraint.Unique key && key.onConflict() == null
        ? "UNIQUE"
        : null;
  }

  /** Numbers the names of a new element's constraints, where the plain names are taken. */
  private List<Step> named(Span element, List<Constraint> constraints)
      throws StatementException, SQLException {
    if (constraints.stream().allMatch(each -> each.name() != null)) {
      return List.of();
    }
    String head =
        table.columns().stream()
            .map(column -> Words.name(column.name()))
            .collect(
                Collectors.joining(", ", "CREATE TABLE " + Words.name(table.name()) + " (", ", "));
    TableModel alone = TableModel.parse(head + text.of(element) + ")", Dialect.EXTENDED);
    String named = NewTable.withUnusedNames(alone, catalog);
    return named.equals(alone.sql())
        ? List.of()
        : List.of(
            new Step.Written(
                text.replace(element, named.substring(head.length(), named.length() - 1))));
  }

  /**
   * A unique key that ALTER TABLE adds is an index anyway, but a primary key replaces its index.
   */
  public List<Step> usingIndex(Alteration.AddKeyUsingIndex add)
      throws StatementException, SQLException {
    List<String> columns = catalog.uniqueIndexes(table.name()).get(add.index());
    if (columns == null || columns.contains("")) {
      throw Refusal.of(
          catalog.isUsed(add.index()) ? SqlState.WRONG_OBJECT_TYPE : SqlState.UNDEFINED_OBJECT,
          "%s is no unique index on plain columns and all rows of %s"
              .formatted(add.index(), table.name()));
    }
    String name = Objects.requireNonNullElse(add.name(), QualifiedName.localPart(add.index()));
    return add.primary()
        ? List.of(
            Step.Drop.of(Definition.ObjectKind.INDEX, add.index()),
            add(name, "PRIMARY KEY " + list(columns)))
        : List.of(new Step.RenameIndex(add.index(), QualifiedName.beside(table.name(), name)));
  }

  private Step add(String name, String rule) {
    String constraint = name == null ? rule : TableEditor.named(name, rule);
    return new Step.Written("ALTER TABLE " + Words.name(table.name()) + " ADD " + constraint);
  }

  /** Returns the columns of a key, in parentheses. */
  static String list(List<String> columns) {
    return columns.stream().map(SqlNames::quoted).collect(Collectors.joining(", ", "(", ")"));
  }
}
