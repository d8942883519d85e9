package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans an ALTER TABLE with one action. The table is changed in the cheapest of three ways that is
 * correct:
 *
 * <ol>
 *   <li>by SQLite's own statement;
 *   <li>by overwriting its {@link TableDefinition}, if the stored rows fit the new one;
 *   <li>by a {@link TableRebuild}.
 * </ol>
 */
public final class AlterationPlanner {

  private final SourceText text;
  private final Definition.AlterTable alter;
  private final String table;
  private final Catalog catalog;
  private final ColumnTyping typing;
  private final boolean standard;

  /** Takes a statement without IF EXISTS, whose types are in SQLite's dialect. */
  public AlterationPlanner(
      SourceText text, Definition.AlterTable alter, Catalog catalog, ColumnTyping typing) {
    this.text = text;
    this.alter = alter;
    this.table = alter.name().name();
    this.catalog = catalog;
    this.typing = typing;
    this.standard = catalog.convertsValues();
  }

  public Plan plan(ExpressionTranslator expressions)
      throws UntranslatableException, StatementException, SQLException {
    Alteration action = alter.action();
    Plan unchanged = Plan.Alter.of(text.sql());
    return switch (action.tag()) {
      case ADD_COLUMN -> own(() -> addColumn(((Alteration.AddColumn) action).column()));
      case ADD_CONSTRAINT -> addConstraint(((Alteration.AddConstraint) action).constraint());
      case DROP_COLUMN ->
          standard ? own(() -> dropColumn((Alteration.DropColumn) action)) : unchanged;
      case DROP_CONSTRAINT ->
          DroppedConstraint.translate(table, (Alteration.DropConstraint) action, catalog, typing);
      // SQLite reports why the name after ALTER INDEX or ALTER VIEW cannot be renamed.
      case RENAME_TABLE ->
          standard ? Plan.Alter.of(text.replace(text.token(1), "TABLE")) : unchanged;
      case RENAME_CONSTRAINT ->
          standard ? renameConstraint((Alteration.RenameConstraint) action) : unchanged;
      case VALIDATE_CONSTRAINT ->
          standard ? validate((Alteration.ValidateConstraint) action) : unchanged;
      case SET_NULLABLE ->
          standard ? own(() -> setNullable((Alteration.SetNullable) action)) : unchanged;
      case SET_TYPE -> setType((Alteration.SetType) action, expressions);
      case SET_DEFAULT -> setDefault((Alteration.SetDefault) action);
      case REDEFINE -> redefine((Alteration.Redefine) action);
      case SET_VIEW_OPTIONS ->
          new Plan.Script(
              ChangedViewOptions.altered(
                  table, ((Alteration.SetViewOptions) action).options(), catalog));
      case RENAME_COLUMN -> unchanged;
      // What the handlers have not replaced and nobody has refused by name, SQLite refuses.
      case ADD_KEY_USING_INDEX,
          ADD_IDENTITY,
          DROP_IDENTITY,
          RESTART_IDENTITY,
          UNPARSED_DEFAULT,
          ATTACH_PARTITION,
          SET_OWNER ->
          unchanged;
    };
  }

  private Plan own(Plan.Completion completion) {
    return new Plan.Alter(text.sql(), Skeleton.of(text.sql(), alter), completion);
  }

  private Plan.Completed addColumn(Definition.Column written)
      throws InvalidStatementException, StatementException, SQLException {
    if (!standard) {
      return new Plan.Completed(
          text.sql(),
          AddedColumn.translate(
              text.sql(), table, text.of(written.span()), written, catalog, typing));
    }
    // The conversions can turn a constant default into a computed one, so the typed column decides.
    String scope = definition().edit().withColumn(Skeleton.of(text.sql(), written));
    String declaration = typing.column(scope, text.sql(), written.span());
    Definition.Column column =
        TableModel.parse("CREATE TABLE t (" + declaration + ")", Dialect.SQLITE).columns().get(0);
    String lowered = text.replace(written.span(), declaration);
    catalog.check(lowered);
    return new Plan.Completed(
        lowered, AddedColumn.translate(lowered, table, declaration, column, catalog, typing));
  }

  private Plan addConstraint(Constraint added) throws UntranslatableException, SQLException {
    if (!(added.rule() instanceof Constraint.Check check)) {
      List<String> key = new AddedConstraint(text, alter.name(), added, catalog).translate(typing);
      return key == null ? Plan.Alter.of(text.sql()) : new Plan.Script(key);
    }
    return standard
        ? own(() -> addCheck(added, check.condition().span()))
        : Plan.Alter.of(text.sql());
  }

  private Plan.Completed addCheck(Constraint added, Span condition)
      throws InvalidStatementException, StatementException, SQLException {
    TableDefinition present = definition();
    String lowered =
        text.replace(condition, typing.condition(present.sql(), text.sql(), condition));
    catalog.check(lowered);
    int end = added.span().end() + lowered.length() - text.sql().length();
    String constraint = lowered.substring(added.span().start(), end);
    return new Plan.Completed(
        lowered, AddedConstraint.check(present, added.name(), constraint, catalog));
  }

  private Plan.Completed dropColumn(Alteration.DropColumn drop)
      throws InvalidStatementException, SQLException {
    TableDefinition present = definition();
    if (!FullRows.leavesFalseMark(TableModel.of(present.sql()), drop.column())) {
      return new Plan.Completed(text.sql(), null);
    }
    List<String> statements =
        new ArrayList<>(present.checkedAndReplacedBy(FullRows.unmarked(present.sql()), catalog));
    statements.add(text.sql());
    return new Plan.Completed(text.sql(), statements);
  }

  private Plan.Completed setNullable(Alteration.SetNullable set)
      throws InvalidStatementException, SQLException {
    boolean isPlain = set.rule().equals(new Constraint.Nullable(false, null));
    return new Plan.Completed(
        text.sql(), isPlain ? AddedConstraint.notNull(definition(), set.column(), catalog) : null);
  }

  private Plan renameConstraint(Alteration.RenameConstraint rename)
      throws UntranslatableException, SQLException {
    return new Plan.Script(RenamedConstraint.translate(definition(), rename, catalog));
  }

  private Plan validate(Alteration.ValidateConstraint validate)
      throws UntranslatableException, SQLException {
    return new Plan.Script(NotValid.validate(definition(), validate.name(), catalog));
  }

  private Plan setType(Alteration.SetType set, ExpressionTranslator expressions)
      throws UntranslatableException, SQLException {
    return new Plan.Script(
        new ChangedType(definition(), set.column(), catalog, typing)
            .translate(text, set, expressions));
  }

  private Plan setDefault(Alteration.SetDefault set)
      throws UntranslatableException, StatementException, SQLException {
    return new Plan.Script(ChangedDefault.translate(text, definition(), set, catalog, typing));
  }

  private Plan redefine(Alteration.Redefine redefine)
      throws UntranslatableException, StatementException, SQLException {
    return new Plan.Script(
        new RedefinedColumn(text, definition(), redefine.definition(), catalog, typing)
            .translate(typing));
  }

  private TableDefinition definition() throws InvalidStatementException, SQLException {
    return TableDefinition.of(catalog, table);
  }
}
