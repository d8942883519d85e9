package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.TypeNames;
import java.util.ArrayList;
import java.util.List;

/** Converts the collations of columns between the user's spelling and the stored one. */
public final class DeclaredCollations {
  /** The COLLATE of a column, or that in a key of the table, which has no type. */
  private record Clause(Span span, String name, TypeName type) {}

  private DeclaredCollations() {}

  /** Returns a statement with the {@linkplain Collations#storedClause stored clauses}. */
  public static String withStoredClauses(ParsedStatement statement, Catalog catalog)
      throws StatementException {
    EditedText text = new EditedText(statement.sql());
    for (Clause clause : clausesOf(statement.tree())) {
      if (Collations.isOfSqlite(clause.name())) {
        continue;
      }
      try {
        String stored = stored(clause, catalog);
        text.replace(
            stored.isEmpty() && clause.type() != null
                ? new SourceText(statement.sql()).withLeadingSpace(clause.span())
                : clause.span(),
            stored);
      } catch (StatementException e) {
        throw e.at(clause.span());
      }
    }
    return text.current();
  }

  /** Returns an empty text if the column sorts as it would without the clause. */
  private static String stored(Clause clause, Catalog catalog) throws StatementException {
    Collation collation = catalog.collations().named(clause.name());
    if (clause.type() == null && collation.isIcu()) {
      throw Refusal.unsupported("COLLATE in a key is not supported; declare it with the column");
    } else if (clause.type() == null) {
      return "";
    }
    ColumnType type = TypeNames.resolve(clause.type().text(), catalog);
    if (Collations.isDefault(clause.name())) {
      return "";
    } else if (type.kind() == ColumnType.Kind.TEXT) {
      return collation.isIcu() || catalog.collations().ofDatabase().isIcu()
          ? Collations.storedClause(collation)
          : "";
    } else if (!collation.isIcu()) {
      return "";
    }
    String name = SqlNames.lower(type.name());
    throw name.equals("citext") || name.endsWith("[]")
        ? Refusal.unsupported("COLLATE for " + name + " is not supported; use a column of TEXT")
        : Refusal.of(SqlState.DATATYPE_MISMATCH, "collations are not supported by type " + name);
  }

  /** Puts the names of collations in place of their stored clauses. */
  static void show(String sql, StatementTree tree, EditedText text) {
    for (Clause clause : clausesOf(tree)) {
      Collation collation = Collations.builtIn(clause.name());
      if (collation != null && clause.span().in(sql).equals(Collations.storedClause(collation))) {
        text.replace(clause.span(), "COLLATE " + SqlNames.quoted(collation.name()));
      }
    }
  }

  private static List<Clause> clausesOf(StatementTree tree) {
    List<Clause> clauses = new ArrayList<>();
    new TreeWalker<RuntimeException>() {
      @Override
      protected void column(Definition.Column column) {
        add(column.constraints(), column.type());
      }

      @Override
      protected void alteration(Alteration action) {
        if (action instanceof Alteration.SetType set) {
          add(set.constraints(), set.type());
        }
        super.alteration(action);
      }

      @Override
      protected void constraint(Constraint constraint) {
        List<Expression> keys =
            constraint.rule() instanceof Constraint.Unique key
                ? key.sortKeys()
                : constraint.rule() instanceof Constraint.PrimaryKey key
                    ? key.sortKeys()
                    : List.of();
        for (Expression key : keys) {
          Expression value = key.operand(0);
          if (value.form() == Expression.Form.COLLATE) {
            Span clause = new Span(value.operand(0).span().end(), value.span().end());
            clauses.add(new Clause(clause, value.name(), null));
          }
        }
      }

      private void add(List<Constraint> constraints, TypeName type) {
        for (Constraint constraint : constraints) {
          if (constraint.rule() instanceof Constraint.Collation collation) {
            clauses.add(new Clause(constraint.span(), collation.name(), type));
          }
        }
      }
    }.statement(tree);
    return clauses;
  }
}
