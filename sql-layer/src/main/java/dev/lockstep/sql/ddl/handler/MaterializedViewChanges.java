package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.ddl.dependency.Rename;
import dev.lockstep.sql.ddl.dependency.RenamedObject;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.dependency.WrittenSchema;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Creates, refreshes and drops materialized views, and keeps the two parts of each together. */
final class MaterializedViewChanges {
  /** Makes the name of a query's view easy to recognise in an error. Nothing relies on it. */
  private static final String QUERY_SUFFIX = " (materialized)";

  private static final String MARK =
      FormatGate.mark(FirstFormat.STORED_CATALOG, "a materialized view");

  private final Definer steps;
  private final WrittenSchema written;
  private final SchemaPatch patch;
  private final Workspace workspace;

  MaterializedViewChanges(Definer steps, WrittenSchema written, SchemaPatch patch) {
    this.steps = steps;
    this.written = written;
    this.patch = patch;
    this.workspace = patch.workspace();
  }

  void create(String sql, Definition.CreateMaterializedView view)
      throws StatementException, SQLException {
    String name = view.head().name().name();
    if (view.head().ifNotExists() && workspace.catalog().isUsed(name)) {
      patch.doNothing();
      return;
    }
    int start = view.head().name().span().start();
    Words words = Words.of(sql);
    int next = view.head().name().span().endToken(words.tokens());
    String columns = view.columns().isEmpty() ? "" : " " + words.text(next, words.close(next) + 1);
    String table =
        "CREATE TABLE " + sql.substring(start, view.query().span().end()) + " WITH NO DATA";
    try {
      written.createWithoutRows(table, (Definition) SqlTexts.tryParse(table, Dialect.EXTENDED));
    } catch (StatementException e) {
      throw e.tracedBack(table, sql);
    }
    String query = workspace.catalog().unusedName(name + QUERY_SUFFIX);
    try {
      new FixedColumns(workspace, steps).createView(query, columns, view.query().span().in(sql));
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
    workspace
        .catalogChanges()
        .describe(
            ObjectId.ofRelation(query),
            row -> row.withKind(kindOf(view.withData())).withOwner(ObjectId.ofRelation(name)));
    replaceRows(workspace.model().materializedView(name), view.withData());
  }

  void refresh(Definition.Refresh refresh) throws StatementException, SQLException {
    MaterializedView view = MaterializedViewRules.refreshedBy(refresh, workspace.catalog());
    // Emptying never relies on the present state, which another client may be about to change.
    if (!view.isPopulated() || !refresh.withData()) {
      patch.raiseVersion();
      workspace
          .catalogChanges()
          .describe(view.query().id(), row -> row.withKind(kindOf(refresh.withData())));
    }
    replaceRows(view, refresh.withData());
  }

  private static Kind kindOf(boolean isPopulated) {
    return isPopulated ? Kind.MATERIALIZED_QUERY : Kind.UNPOPULATED_QUERY;
  }

  /** The writes count as DDL, so that they need its right, and run at the commit as they are. */
  private void replaceRows(MaterializedView view, boolean withData)
      throws StatementException, SQLException {
    List<AnalyzedStatement> writes = new ArrayList<>();
    writes.add(AnalyzedStatement.ofDefinition(view.emptying() + " " + MARK));
    if (withData) {
      // Refuses a query that reads an unpopulated view.
      workspace.compile(view.reading());
      AnalyzedStatement insert = workspace.compileWithoutTriggers(view.filling());
      writes.add(
          AnalyzedStatement.ofDefinition(insert.sql(), insert.usesSettings())
              .withPlain(insert.plain()));
    }
    workspace.addWrites(writes);
  }

  void drop(Definition.Drop drop) throws StatementException, SQLException {
    List<MaterializedView> views = new ArrayList<>();
    for (ObjectName name : drop.names()) {
      if (drop.ifExists() && workspace.model().materializedView(name.name()) == null) {
        patch.warn("nothing is dropped: there is no materialized view " + name.name());
      } else {
        views.add(MaterializedViewRules.require(name, workspace.catalog()));
      }
    }
    if (!views.isEmpty()) {
      views.stream().distinct().forEach(view -> workspace.addVerbatim(view.query().drop()));
      dropTables(views, drop.behavior() == Definition.DropBehavior.CASCADE);
    }
  }

  private void dropTables(List<MaterializedView> views, boolean cascades)
      throws StatementException, SQLException {
    steps.define(
        views.stream()
            .map(view -> SqlNames.quoted(view.name()))
            .collect(Collectors.joining(", ", "DROP TABLE ", cascades ? " CASCADE" : " RESTRICT")));
  }

  /** Drops the table of each of these views whose query has been dropped, as by CASCADE. */
  void dropOrphans(List<MaterializedView> before) throws StatementException, SQLException {
    for (MaterializedView view : before) {
      if (workspace.model().object(view.query().id()) == null
          && workspace.model().object(view.table().id()) != null) {
        dropTables(List.of(view), true);
        dropOrphans(before);
        return;
      }
    }
  }

  /** Lets the query of a renamed view follow it, also to another schema. */
  private void followRename(String newName) throws StatementException, SQLException {
    MaterializedView view = workspace.model().materializedView(newName);
    if (view != null && !SqlNames.same(view.query().name(), newName + QUERY_SUFFIX)) {
      String name = workspace.catalog().unusedName(newName + QUERY_SUFFIX);
      Rename rename = new Rename(view.query().name(), null, SqlNames.quoted(name));
      new RenamedObject(rename, written.texts(), workspace).run();
    }
  }

  /** Adds a client's definition, with what it means for the materialized views. */
  void around(String sql, StatementTree tree, Definer definer)
      throws StatementException, SQLException {
    List<MaterializedView> views = workspace.model().materializedViews();
    Map<MaterializedView, String> columns = new LinkedHashMap<>();
    for (MaterializedView view : mayChangeTypes(tree) ? views : List.<MaterializedView>of()) {
      columns.put(view, columnsOf(view));
    }
    definer.define(sql);
    for (Map.Entry<MaterializedView, String> old : columns.entrySet()) {
      if (old.getValue() != null && !old.getValue().equals(columnsOf(old.getKey()))) {
        throw Refusal.of(
            SqlState.NOT_SUPPORTED,
            ("this would change the columns of materialized view %s; drop that first, and create"
                    + " it again afterwards")
                .formatted(old.getKey().name()));
      }
    }
    if (tree instanceof Definition.Refresh || views.isEmpty()) {
      return;
    }
    dropOrphans(views);
    if (tree instanceof Definition.AlterTable alter
        && alter.action() instanceof Alteration.RenameTable rename) {
      followRename(rename.newName());
    }
  }

  private static boolean mayChangeTypes(StatementTree tree) {
    return tree instanceof Definition.AlterTable alter
        ? alter.actions().stream().anyMatch(Alteration.SetType.class::isInstance)
        : tree instanceof Definition.CreateView view && view.head().orReplace();
  }

  /** Returns the definition of a table for a view's query, or null if the query is invalid. */
  private String columnsOf(MaterializedView view) throws StatementException, SQLException {
    String table = Words.name(workspace.catalog().scratchName("columns"));
    try {
      return workspace.compile("CREATE TABLE " + table + " AS " + view.reading()).get(0).sql();
    } catch (StatementException e) {
      if (e.isGivenUp()) {
        throw e;
      }
      return null;
    }
  }
}
