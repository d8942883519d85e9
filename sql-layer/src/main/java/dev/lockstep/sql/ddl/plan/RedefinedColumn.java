package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Translates libSQL's {@code ALTER TABLE … ALTER COLUMN name TO name definition}, which replaces a
 * column's whole definition. libSQL only changes the stored text. Here the table is rebuilt, so its
 * rows must satisfy the new definition.
 */
final class RedefinedColumn {
  private final TableDefinition present;
  private final String column;
  private final TableModel before;
  private final TableModel after;
  private final Catalog catalog;

  RedefinedColumn(
      SourceText text,
      TableDefinition present,
      Definition.Column definition,
      Catalog catalog,
      ColumnTyping typing)
      throws InvalidStatementException, StatementException, SQLException {
    this.present = present;
    this.column = definition.name();
    this.catalog = catalog;
    this.before = TableModel.of(present.sql());
    String declaration = text.of(definition.span());
    if (catalog.convertsValues()) {
      String scope = withDeclaration(Skeleton.of(text.sql(), definition));
      present.checkSyntax(scope, catalog);
      declaration = typing.column(scope, text.sql(), definition.span());
    }
    String changed = withDeclaration(declaration);
    present.checkSyntax(changed, catalog);
    this.after = TableModel.of(changed);
  }

  private String withDeclaration(String declaration) throws InvalidStatementException {
    Words words = Words.of(declaration);
    return new TableEditor(before).withDefinition(column, words.text(1, words.size()));
  }

  /** Returns the equivalent SQLite statements. */
  List<String> translate(ColumnTyping typing) throws UntranslatableException, SQLException {
    checkSupported();
    String changed = after.sql();
    TableRebuild rebuild = new TableRebuild(present, changed, catalog, typing);
    // A needless check can fail, because drizzle-kit drops the parents' unique indexes beforehand.
    if (changesType() || mayAffectForeignKeys(before) || mayAffectForeignKeys(after)) {
      rebuild.checkForeignKeysOf(column);
    }
    // Only the first statement goes through the analyzer, so it must contain the new definition.
    String probe = catalog.scratchName(present.name() + "_probe");
    List<String> statements = new ArrayList<>();
    statements.add(new TableEditor(after).renamed(probe));
    statements.add("DROP TABLE " + Words.name(probe));
    statements.addAll(rebuild.statements());
    return statements;
  }

  private void checkSupported() throws UntranslatableException, SQLException {
    if (has(before, TableModel.Kind.GENERATED) || has(after, TableModel.Kind.GENERATED)) {
      throw new UntranslatableException("redefining a generated column; drop it and add it again");
    }
    if (has(before, TableModel.Kind.PRIMARY_KEY) != has(after, TableModel.Kind.PRIMARY_KEY)
        || !Objects.equals(before.integerKey(), after.integerKey())) {
      throw new UntranslatableException("changing the primary key with TO; rebuild the table");
    }
    if (catalog.convertsValues() && changesType()) {
      throw new UntranslatableException(
          "another type after TO in the standard mode; use ALTER COLUMN … TYPE");
    }
  }

  private boolean has(TableModel table, TableModel.Kind kind) {
    return table.clause(kind, column) != null;
  }

  private boolean changesType() throws InvalidStatementException {
    return !SqlNames.same(typeIn(before), typeIn(after));
  }

  private String typeIn(TableModel table) throws InvalidStatementException {
    return table.column(column).type().text().replace(" ", "");
  }

  private boolean mayAffectForeignKeys(TableModel table) throws InvalidStatementException {
    return table.column(column).constraints().stream()
        .map(Constraint::rule)
        .anyMatch(rule ->
            rule instanceof Constraint.ForeignKey
                || rule instanceof Constraint.Unique
                || rule instanceof Constraint.Collation);
  }
}
