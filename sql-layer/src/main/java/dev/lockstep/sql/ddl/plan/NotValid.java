package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates {@code NOT VALID} and {@code VALIDATE CONSTRAINT}. SQLite checks only the rows that
 * are written, so such a constraint is an ordinary one that was added without a look at the old
 * rows. A comment after its first parenthesis marks it.
 */
public final class NotValid {
  private static final String MARK = "/* NOT VALID */ ";

  private NotValid() {}

  /**
   * Returns an ADD CONSTRAINT with the mark in place of NOT VALID, and other statements unchanged.
   */
  static String marked(SourceText text, StatementTree tree) {
    if (!(tree instanceof Definition.AlterTable alter
        && alter.actions().get(0) instanceof Alteration.AddConstraint add)) {
      return text.sql();
    }
    Constraint added = add.constraint();
    boolean isCheck = added.rule() instanceof Constraint.Check;
    if (!added.clauses().contains(Flag.NOT_VALID)
        || !(isCheck || added.rule() instanceof Constraint.ForeignKey)) {
      return text.sql();
    }
    Span valid = text.lastToken(added.span());
    while (!SqlNames.same("VALID", text.of(valid))) {
      valid = text.tokenBefore(valid);
    }
    EditedText edited = new EditedText(text.sql());
    edited.replace(text.withLeadingSpace(text.tokenBefore(valid).through(valid)), "");
    edited.replace(
        text.token(added.span(), (added.name() == null ? 0 : 2) + (isCheck ? 1 : 2)), "(" + MARK);
    return edited.current();
  }

  /** Whether old rows may violate the constraint with this text. */
  public static boolean isMarked(String constraint) {
    return constraint.contains("(" + MARK);
  }

  /** Returns a table's definition without the checks that its rows may violate. */
  public static String withoutChecks(String createTable) {
    return markedChecks(createTable)
        .findFirst()
        .map(check -> withoutChecks(new TableEditor(TableModel.of(createTable)).without(check)))
        .orElse(createTable);
  }

  /** Returns the texts of the checks that a table's rows may violate, with their marks. */
  public static List<String> checks(String createTable) {
    return markedChecks(createTable).map(check -> check.span().in(createTable)).toList();
  }

  private static Stream<Clause> markedChecks(String createTable) {
    return !isMarked(createTable)
        ? Stream.empty()
        : TableModel.of(createTable).clauses().stream()
            .filter(each ->
                each.rule() instanceof Constraint.Check && isMarked(each.span().in(createTable)));
  }

  /** Returns the statements that check all rows, and remove the constraint's mark. */
  static List<String> validate(TableDefinition present, String name, Catalog catalog)
      throws InvalidStatementException, SQLException {
    TableModel table = TableModel.of(present.sql());
    Clause constraint = present.constraint(name);
    String text = table.text(constraint.span());
    if (!isMarked(text)) {
      return List.of(AlterConditions.nothing(present.name()));
    }
    List<String> statements = new ArrayList<>(present.requireUnchanged(catalog));
    statements.addAll(new RowChecks(table, catalog).of(constraint, RowChecks.Rows.ALL));
    statements.addAll(
        present.replacedBy(
            table.source().replace(constraint.span(), text.replaceFirst(Pattern.quote(MARK), ""))));
    return statements;
  }
}
