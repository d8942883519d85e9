package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.Rename;
import dev.lockstep.sql.ddl.dependency.RenamedObject;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.dependency.WrittenSchema;
import dev.lockstep.sql.ddl.plan.CompoundDefinition;
import dev.lockstep.sql.ddl.split.Additions;
import dev.lockstep.sql.ddl.split.Drops;
import dev.lockstep.sql.ddl.split.KeyNames;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.ddl.split.Step;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SourceText;
import java.sql.SQLException;
import java.util.List;

/**
 * Carries out ALTER TABLE, with all that an action means for other objects: sequences, domains,
 * triggers, and whatever depends on a column. How the table itself changes is left to the planner.
 */
final class TableAlterations {

  /** Splits an action on an ordinary table. Returns no steps if it is simple enough. */
  private interface Splitter {
    List<Step> split(TableModel table, SchemaObjects schema)
        throws StatementException, SQLException;
  }

  private final Dispatcher dispatcher;
  private final WrittenSchema written;
  private final Workspace workspace;
  private final SequenceChanges sequences;
  private final Numbering numbering;
  private final UserTypeChanges types;
  private final RoutineDependencies routines;

  TableAlterations(
      Dispatcher dispatcher,
      WrittenSchema written,
      SchemaPatch patch,
      SequenceChanges sequences,
      UserTypeChanges types,
      RoutineDependencies routines) {
    this.dispatcher = dispatcher;
    this.written = written;
    this.workspace = patch.workspace();
    this.sequences = sequences;
    this.numbering = new Numbering(patch, sequences, dispatcher::dispatch);
    this.types = types;
    this.routines = routines;
  }

  void alter(String sql, Definition.AlterTable alter) throws StatementException, SQLException {
    sequences.prepareCalls(sql, alter);
    if (alter.actions().size() > 1) {
      List<String> parts = CompoundDefinition.split(new ParsedStatement(sql, alter), catalog());
      dispatcher.defineAll(parts.stream().<Step>map(Step.Written::new).toList());
      return;
    }
    String table = alter.name().name();
    if (alter.ifExists()
        && catalog().definition(table) == null
        && !(alter.action() instanceof Alteration.RenameTable)) {
      // The planner leaves a statement without effect.
      written.change(sql, alter);
      return;
    }
    Alteration action = alter.action();
    switch (action.tag()) {
      case ADD_COLUMN -> addColumn(sql, alter, (Alteration.AddColumn) action);
      case ADD_CONSTRAINT -> addConstraint(sql, alter, (Alteration.AddConstraint) action);
      case ADD_KEY_USING_INDEX -> addKey(sql, alter, (Alteration.AddKeyUsingIndex) action);
      case DROP_COLUMN -> dropColumn(sql, alter, (Alteration.DropColumn) action);
      case DROP_CONSTRAINT -> dropConstraint(sql, alter, (Alteration.DropConstraint) action);
      case RENAME_TABLE -> renameTable(sql, alter, (Alteration.RenameTable) action);
      case RENAME_COLUMN -> renameColumn(sql, alter, (Alteration.RenameColumn) action);
      case RENAME_CONSTRAINT -> renameConstraint(sql, alter, (Alteration.RenameConstraint) action);
      case SET_TYPE -> setType(sql, alter, (Alteration.SetType) action);
      case SET_DEFAULT -> setDefault(sql, alter, (Alteration.SetDefault) action);
      case ADD_IDENTITY -> numbering.addIdentity(table, (Alteration.AddIdentity) action);
      case DROP_IDENTITY -> numbering.dropIdentity(table, (Alteration.DropIdentity) action);
      case RESTART_IDENTITY -> numbering.restart(table, (Alteration.RestartIdentity) action);
      case SET_NULLABLE,
          REDEFINE,
          SET_VIEW_OPTIONS,
          VALIDATE_CONSTRAINT,
          UNPARSED_DEFAULT,
          ATTACH_PARTITION,
          SET_OWNER ->
          written.change(sql, alter);
    }
  }

  private void addColumn(String sql, Definition.AlterTable alter, Alteration.AddColumn add)
      throws StatementException, SQLException {
    SourceText text = new SourceText(sql);
    if (!numbering.addColumn(text, alter.name().name(), add.column())) {
      splitOrChange(
          sql,
          alter,
          (table, schema) -> new Additions(text, table, schema.catalog()).ofColumn(add.column()));
    }
  }

  private void addConstraint(String sql, Definition.AlterTable alter, Alteration.AddConstraint add)
      throws StatementException, SQLException {
    SourceText text = new SourceText(sql);
    if (!numbering.replaceImpliedKey(text, alter.name().name(), add.constraint())) {
      splitOrChange(
          sql,
          alter,
          (table, schema) ->
              new Additions(text, table, schema.catalog()).ofConstraint(add.constraint()));
    }
  }

  private void addKey(String sql, Definition.AlterTable alter, Alteration.AddKeyUsingIndex add)
      throws StatementException, SQLException {
    SourceText text = new SourceText(sql);
    splitOrChange(
        sql,
        alter,
        (table, schema) -> new Additions(text, table, schema.catalog()).usingIndex(add));
  }

  private void dropColumn(String sql, Definition.AlterTable alter, Alteration.DropColumn drop)
      throws StatementException, SQLException {
    routines.before(alter);
    List<Sequence> owned = sequences.ownedBy(alter.name().name());
    splitOrChange(
        sql, alter, (table, schema) -> new Drops(schema, drop.behavior()).ofColumn(table, drop));
    sequences.dropOrphans(owned);
  }

  private void dropConstraint(
      String sql, Definition.AlterTable alter, Alteration.DropConstraint drop)
      throws StatementException, SQLException {
    numbering.beforeDropConstraint(alter.name().name(), drop.name());
    splitOrChange(
        sql,
        alter,
        (table, schema) -> new Drops(schema, drop.behavior()).ofConstraint(table, drop.name()));
  }

  /** Renames a table, or else the sequence, key, index or view that has the name. */
  private void renameTable(String sql, Definition.AlterTable alter, Alteration.RenameTable action)
      throws StatementException, SQLException {
    String name = alter.name().name();
    Rename followed = routines.renameIn(alter, sql);
    if (sequences.isSequence(name)) {
      sequences.rename(SequenceNames.require(name, catalog()), action.newName());
    } else {
      numbering.beforeRename(name, null);
      List<Step> steps =
          alter.name().isInMain()
              ? new KeyNames(catalog()).ofRenamedIndex(name, action.newName())
              : List.of();
      if (!steps.isEmpty()) {
        dispatcher.defineAll(steps);
      } else if (!new RenamedObject(Rename.of(alter, sql), written.texts(), workspace).run()) {
        written.change(sql, alter);
      }
    }
    if (followed != null) {
      routines.follow(followed);
    }
  }

  private void renameColumn(String sql, Definition.AlterTable alter, Alteration.RenameColumn action)
      throws StatementException, SQLException {
    Rename followed = routines.renameIn(alter, sql);
    numbering.beforeRename(alter.name().name(), action.column());
    written.change(sql, alter);
    if (followed != null) {
      routines.follow(followed);
    }
  }

  private void renameConstraint(
      String sql, Definition.AlterTable alter, Alteration.RenameConstraint rename)
      throws StatementException, SQLException {
    splitOrChange(
        sql,
        alter,
        (table, schema) ->
            new KeyNames(schema.catalog()).ofRenamedConstraint(table.name(), rename));
  }

  private void setType(String sql, Definition.AlterTable alter, Alteration.SetType set)
      throws StatementException, SQLException {
    if (!types.alterColumn(sql, alter.name().name(), set)) {
      written.changeType(sql, alter, set);
    }
  }

  private void setDefault(String sql, Definition.AlterTable alter, Alteration.SetDefault set)
      throws StatementException, SQLException {
    if (!types.alterColumn(sql, alter.name().name(), set)) {
      numbering.beforeSetDefault(alter.name().name(), set.column());
      written.change(sql, alter);
    }
  }

  private void splitOrChange(String sql, Definition.AlterTable alter, Splitter splitter)
      throws StatementException, SQLException {
    SchemaObjects schema = written.schema();
    TableModel table = alter.name().isInMain() ? schema.table(alter.name().name()) : null;
    List<Step> steps = table == null ? List.of() : splitter.split(table, schema);
    if (steps.isEmpty()) {
      written.change(sql, alter);
    } else {
      dispatcher.defineAll(steps);
    }
  }

  private Catalog catalog() throws StatementException, SQLException {
    return workspace.catalog();
  }
}
