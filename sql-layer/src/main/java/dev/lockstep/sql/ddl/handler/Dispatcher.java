package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.dependency.WrittenSchema;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.split.OwnColumns;
import dev.lockstep.sql.ddl.split.Step;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import java.sql.SQLException;
import java.util.List;

/**
 * The entrance for the definitions of one request in the standard mode. It passes each statement to
 * its handler, which adds SQLite's statements to the {@link Workspace}. A handler may pass simpler
 * statements back.
 */
public final class Dispatcher {

  private final Workspace workspace;
  private final WrittenSchema written;
  private final RoutineChanges routines;
  private final SequenceChanges sequences;
  private final UserTypeChanges types;
  private final ObjectChanges objects;
  private final TableAlterations alterations;
  private final CompanionIndexes companions;
  private final MaterializedViewChanges materialized;

  /** Begins a request. */
  public Dispatcher(WrittenSchema written, Workspace workspace) {
    this.workspace = workspace;
    this.written = written;
    SchemaPatch patch = new SchemaPatch(written.texts(), workspace);
    RoutineDependencies dependents =
        new RoutineDependencies(new RoutineStore(workspace), this::defineRoutine);
    this.routines = new RoutineChanges(patch, this::dispatch);
    this.sequences = new SequenceChanges(patch, this::dispatch);
    this.types = new UserTypeChanges(patch, this::dispatch, dependents);
    this.objects = new ObjectChanges(this, written, patch, sequences, dependents);
    this.alterations = new TableAlterations(this, written, patch, sequences, types, dependents);
    this.companions = new CompanionIndexes(workspace, this::dispatch);
    this.materialized = new MaterializedViewChanges(this::dispatch, written, patch);
  }

  /** Adds a statement on routines or function triggers. Returns false for any other statement. */
  public boolean defineRoutine(String sql) throws StatementException, SQLException {
    try {
      Schema before = workspace.model();
      List<MaterializedView> views = before.materializedViews();
      if (!views.isEmpty()
          && RoutineCommandParser.parse(sql) instanceof RoutineCommand.CreateTrigger create) {
        MaterializedViewRules.checkTrigger(create.trigger().table(), workspace.model());
      }
      boolean isOnRoutines = routines.define(sql);
      if (isOnRoutines) {
        materialized.dropOrphans(views);
        // An index that calls a function may have changed with it.
        if (!before.objects(Kind.COMPANION_INDEX).isEmpty()) {
          companions.renew(null, before);
        }
      }
      return isOnRoutines;
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /**
   * Adds a client's definition or TRUNCATE.
   *
   * @param parsed its tree, or null if the caller has none
   */
  public void define(String sql, StatementTree parsed) throws StatementException, SQLException {
    StatementTree tree = parsed == null ? SqlTexts.tryParse(sql, Dialect.EXTENDED) : parsed;
    // Without a tree, a definition would keep no text. The parser reads no named arguments.
    String plain =
        tree == null
            ? RoutineCall.withPositionalArguments(sql, workspace.model().routines())
            : OwnColumns.withoutQualifiers(sql, tree);
    if (plain.equals(sql)) {
      plain = EqualNulls.withOneMoved(sql, tree);
    }
    if (!plain.equals(sql)) {
      try {
        define(plain, null);
        return;
      } catch (StatementException e) {
        throw e.tracedBack(plain, sql);
      }
    }
    Schema before = workspace.model();
    boolean concernsCompanions = CompanionIndexes.mayBeAffectedBy(sql, before);
    if (concernsCompanions) {
      companions.makeRoomFor(tree);
    }
    MaterializedViewRules.check(sql, tree, workspace);
    materialized.around(sql, tree, same -> dispatch(same, tree));
    if (concernsCompanions) {
      companions.renew(tree, before);
    }
    if (LimitTriggers.mayBeMissingAfter(sql, tree)) {
      new LimitTriggers(workspace).createMissing();
    }
  }

  /** Adds the steps into which a handler has split a statement. */
  void defineAll(List<Step> steps) throws StatementException, SQLException {
    try {
      for (Step step : steps) {
        ParsedStatement statement = step.statement();
        workspace.inZone(
            step instanceof Step.InZone copy ? copy.zone() : workspace.zone(),
            () -> {
              dispatch(statement.sql(), statement.tree());
              return null;
            });
        // Reports a step that fails even on empty tables.
        workspace.schema();
      }
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  void dispatch(String sql) throws StatementException, SQLException {
    dispatch(sql, SqlTexts.tryParse(sql, Dialect.EXTENDED));
  }

  private void dispatch(String sql, StatementTree tree) throws StatementException, SQLException {
    if (tree instanceof Definition definition) {
      written.texts().addOlderTables();
      handle(sql, definition);
    } else if (tree instanceof StatementTree.Truncate truncate) {
      objects.truncate(sql, truncate);
    } else if (tree instanceof StatementTree.Update) {
      // A step of TRUNCATE, which fires no function.
      workspace.add(List.of(workspace.compileWithoutTriggers(sql)));
    } else {
      // The compiler words a syntax error, and knows the statements on users and feeds.
      workspace.add(workspace.compile(sql));
    }
  }

  private void drop(String sql, Definition.Drop drop) throws StatementException, SQLException {
    if (drop.kind() == Definition.ObjectKind.MATERIALIZED_VIEW) {
      materialized.drop(drop);
    } else {
      objects.drop(sql, drop);
    }
  }

  private void handle(String sql, Definition definition) throws StatementException, SQLException {
    switch (definition.tag()) {
      case CREATE_TABLE -> objects.createTable(sql, (Definition.CreateTable) definition);
      case CREATE_VIEW -> objects.createView(sql, (Definition.CreateView) definition);
      case CREATE_MATERIALIZED_VIEW ->
          materialized.create(sql, (Definition.CreateMaterializedView) definition);
      case REFRESH -> materialized.refresh((Definition.Refresh) definition);
      case CREATE_TABLE_AS, CREATE_INDEX, CREATE_TRIGGER -> objects.create(sql, definition);
      case ALTER_TABLE -> alterations.alter(sql, (Definition.AlterTable) definition);
      case DROP -> drop(sql, (Definition.Drop) definition);
      case COMMENT -> written.change(sql, null);
      case CREATE_SEQUENCE -> sequences.create(sql, (Definition.CreateSequence) definition);
      case ALTER_SEQUENCE -> sequences.alter(sql, (Definition.AlterSequence) definition);
      case RENAME_SEQUENCE -> sequences.rename((Definition.RenameSequence) definition);
      case CREATE_ENUM -> types.createEnum(sql, (Definition.CreateEnum) definition);
      case CREATE_DOMAIN -> types.createDomain(sql, (Definition.CreateDomain) definition);
      case CHANGE_TYPE -> types.change(sql, (Definition.ChangeType) definition);
      case CREATE_VIRTUAL_TABLE, FEED -> workspace.add(workspace.compile(sql));
    }
  }
}
