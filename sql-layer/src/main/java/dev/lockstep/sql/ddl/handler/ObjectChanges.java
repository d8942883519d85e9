package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.Recompilation;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.dependency.WrittenSchema;
import dev.lockstep.sql.ddl.split.Drops;
import dev.lockstep.sql.ddl.split.NewTable;
import dev.lockstep.sql.ddl.split.Step;
import dev.lockstep.sql.ddl.split.TruncatedTables;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Creates and drops tables, views, indexes and triggers, and empties tables. */
final class ObjectChanges {

  private final Dispatcher dispatcher;
  private final WrittenSchema written;
  private final Workspace workspace;
  private final SequenceChanges sequences;
  private final RoutineDependencies routines;

  ObjectChanges(
      Dispatcher dispatcher,
      WrittenSchema written,
      SchemaPatch patch,
      SequenceChanges sequences,
      RoutineDependencies routines) {
    this.dispatcher = dispatcher;
    this.written = written;
    this.workspace = patch.workspace();
    this.sequences = sequences;
    this.routines = routines;
  }

  void createTable(String sql, Definition.CreateTable table)
      throws StatementException, SQLException {
    sequences.prepareCalls(sql, table);
    List<Step> steps =
        new NewTable(new TableModel(new SourceText(sql), table), written.schema()).steps();
    if (steps.isEmpty()) {
      written.create(sql, table);
    } else {
      dispatcher.defineAll(steps);
    }
  }

  void createView(String sql, Definition.CreateView view) throws StatementException, SQLException {
    sequences.prepareCalls(sql, view);
    ParsedStatement named = new ViewColumns(workspace).completed(sql, view);
    if (view.head().orReplace()) {
      replaceView(named.sql(), (Definition.CreateView) named.tree());
    } else {
      written.create(named.sql(), (Definition) named.tree());
    }
  }

  private void replaceView(String sql, Definition.CreateView view)
      throws StatementException, SQLException {
    String name = view.head().name().name();
    SchemaChanges.refuseDropOfView(name, workspace.model());
    Recompilation triggers = new Recompilation("replace view " + name, written.texts(), workspace);
    Recompilation users = new Recompilation("replace view " + name, written.texts(), workspace);
    triggers.dropTriggersOf(name);
    users.dropUsersOf(name);
    written.create(sql, view);
    triggers.create();
    users.create();
    written.texts().prune();
  }

  /** Creates an object that concerns no other. */
  void create(String sql, Definition definition) throws StatementException, SQLException {
    sequences.prepareCalls(sql, definition);
    written.create(sql, definition);
  }

  void drop(String sql, Definition.Drop drop) throws StatementException, SQLException {
    if (drop.kind() == Definition.ObjectKind.SEQUENCE) {
      for (ObjectName name : drop.names()) {
        sequences.drop(sql, drop, name);
      }
      return;
    }
    for (ObjectName name : drop.names()) {
      SchemaChanges.refuseDropOfView(name.name(), workspace.model());
    }
    routines.before(drop);
    List<Sequence> owned = new ArrayList<>();
    if (drop.kind() == Definition.ObjectKind.TABLE) {
      for (ObjectName name : drop.names()) {
        owned.addAll(sequences.ownedBy(name.name()));
      }
    }
    List<Step> steps = new Drops(written.schema(), drop.behavior()).ofObjects(sql, drop);
    if (steps.isEmpty()) {
      workspace.add(workspace.compile(sql));
      written.texts().prune();
    } else {
      dispatcher.defineAll(steps);
    }
    sequences.dropOrphans(owned);
  }

  void truncate(String sql, StatementTree.Truncate truncate)
      throws StatementException, SQLException {
    List<Step> steps = new TruncatedTables(written.schema().catalog()).steps(truncate);
    if (steps.isEmpty()) {
      workspace.add(workspace.compile(sql));
    } else {
      dispatcher.defineAll(steps);
    }
  }
}
