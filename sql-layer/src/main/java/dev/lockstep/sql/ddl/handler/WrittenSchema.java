package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.dependency.HiddenRowChecks;
import dev.lockstep.sql.ddl.dependency.KeptNames;
import dev.lockstep.sql.ddl.dependency.NewColumn;
import dev.lockstep.sql.ddl.dependency.Recompilation;
import dev.lockstep.sql.ddl.dependency.Rename;
import dev.lockstep.sql.ddl.dependency.RenamedObject;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.TypeChange;
import dev.lockstep.sql.ddl.dependency.UpsertRepair;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.dependency.WrittenObjects;
import dev.lockstep.sql.ddl.plan.CompoundDefinition;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TableMerge;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.split.DefinitionSteps;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Has the DDL of one request translated, and works out how it changes the written texts. CREATE
 * records its own text. After any other change, the stored forms before and after it show which
 * texts must follow.
 */
public final class WrittenSchema {
  private final Workspace workspace;
  private final TextChanges texts;
  private final UserTypeChanges types;
  private final Numbering numbering;
  private final RoutineChanges routines;
  private final RoutineDependencies dependencies;

  /**
   * Begins a request.
   *
   * @param database has the schema and the texts from before the request
   */
  public WrittenSchema(Connection database, Workspace workspace) {
    this.workspace = workspace;
    this.texts = new TextChanges(database);
    SchemaPatch patch = new SchemaPatch(texts, workspace);
    this.numbering = new Numbering(patch, this::define);
    this.routines = new RoutineChanges(patch);
    this.dependencies = new RoutineDependencies(new RoutineStore(workspace), this::defineRoutine);
    this.types = new UserTypeChanges(patch, this::define, dependencies);
  }

  /** Returns an object's written text after the statements so far, or null. */
  public String textOf(StoredDefinition object) throws SQLException {
    return texts.find(object);
  }

  /** Returns the {@code WrittenTexts} updates for the statements since the last call. */
  public List<String> takeUpdates() {
    return texts.takeUpdates();
  }

  /** Adds a statement on routines or function triggers. Returns false for any other statement. */
  public boolean defineRoutine(String sql) throws StatementException, SQLException {
    try {
      return routines.define(sql);
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /** Adds the translation of a DDL statement of the standard mode to the workspace. */
  public void define(String sql) throws StatementException, SQLException {
    StatementTree tree = SqlTexts.tryParse(sql, Dialect.EXTENDED);
    if (!(tree instanceof Definition definition)) {
      defineObject(sql, tree);
      return;
    }
    texts.addOlderTables();
    dependencies.before(definition);
    Rename rename = dependencies.renameIn(definition, sql);
    if (!types.define(sql, definition)) {
      numbering.define(sql, definition, text -> defineObject(text, definition));
    }
    if (rename != null) {
      dependencies.follow(rename);
    }
  }

  private void defineObject(String sql, StatementTree tree)
      throws StatementException, SQLException {
    CreateText created = CreateText.of(sql, tree);
    List<String> steps =
        DefinitionSteps.of(sql, tree, new WrittenObjects(workspace.schema(), texts));
    if (!steps.isEmpty()) {
      defineAll(steps);
    } else if (created != null && created.head().orReplace()) {
      replaceView(sql, created);
    } else if (created != null) {
      create(sql, created, tree instanceof Definition.CreateTableAs);
    } else if (tree instanceof Definition.AlterTable alter) {
      alter(sql, alter);
    } else if (tree instanceof StatementTree.Update) {
      workspace.add(List.of(workspace.compileWithoutTriggers(sql)));
    } else if (tree instanceof Definition.Comment) {
      change(sql, null);
    } else {
      workspace.add(workspace.compile(sql));
      if (tree instanceof Definition.Drop) {
        texts.prune();
      }
    }
  }

  /** Adds the switch to the standard mode. The definitions from before it become the texts. */
  public void switchMode(List<AnalyzedStatement> statements)
      throws StatementException, SQLException {
    Map<String, StoredDefinition> before = objects();
    workspace.add(statements);
    objectsUnlessFailed()
        .forEach(
            (key, now) -> {
              StoredDefinition old = before.get(key);
              if (old != null
                  && SqlTexts.hasOneReading(old.sql())
                  && CreateText.of(old.sql(), Dialect.SQLITE) != null
                  && !Feed.isView(old.sql())) {
                texts.record(now.sql(), TableText.withoutTypeChecks(old.sql()));
              } else {
                texts.recordDerived(now.sql());
              }
            });
  }

  private void create(String sql, CreateText written, boolean fromQuery)
      throws StatementException, SQLException {
    List<AnalyzedStatement> translation = workspace.compile(sql);
    if (!written.head().ifNotExists() || written.name().isEmpty() || !exists(written)) {
      CreateText text = fromQuery ? written.translationIn(translation) : written;
      if (text != null) {
        texts.record(text, translation);
      }
    }
    workspace.add(translation);
  }

  private void replaceView(String sql, CreateText written) throws StatementException, SQLException {
    String view = written.head().name().name();
    Recompilation triggers = new Recompilation("replace view " + view, texts, workspace);
    Recompilation users = new Recompilation("replace view " + view, texts, workspace);
    triggers.dropTriggersOf(view);
    users.dropUsersOf(view);
    create(sql, written, false);
    triggers.create();
    users.create();
    texts.prune();
  }

  private boolean exists(CreateText object) throws StatementException, SQLException {
    try (PreparedStatement lookup =
        workspace
            .schema()
            .prepareStatement(
                "SELECT 1 FROM sqlite_schema WHERE name = ? COLLATE NOCASE AND (type = 'trigger') ="
                    + " ?")) {
      lookup.setString(1, object.head().name().name());
      lookup.setBoolean(2, object.kind().equals("TRIGGER"));
      try (ResultSet row = lookup.executeQuery()) {
        return row.next();
      }
    }
  }

  private void alter(String sql, Definition.AlterTable alter)
      throws StatementException, SQLException {
    Alteration action = alter.actions().get(0);
    if (alter.actions().size() > 1) {
      defineAll(
          CompoundDefinition.split(
              new ParsedStatement(sql, alter), new Catalog(workspace.schema())));
    } else if (action instanceof Alteration.SetType type) {
      changeType(sql, alter, type);
    } else if (!(action instanceof Alteration.RenameTable)
        || !new RenamedObject(Rename.of(alter, sql), texts, workspace).run()) {
      change(sql, alter);
    }
  }

  private void defineAll(List<String> steps) throws StatementException, SQLException {
    try {
      for (String step : steps) {
        define(step);
        // Reports a step that fails even on empty tables.
        workspace.schema();
      }
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  private void changeType(String sql, Definition.AlterTable alter, Alteration.SetType action)
      throws StatementException, SQLException {
    String table = alter.name().name();
    StoredDefinition old = objects().get(key("table", table));
    if (old == null || !TypeChange.isNeeded(old, action)) {
      change(sql, alter);
      return;
    }
    String text = new TypeChange(old, action, texts, workspace).run(sql);
    StoredDefinition now = objectsUnlessFailed().get(key("table", table));
    texts.supersede(old.sql());
    if (now != null) {
      texts.record(now.sql(), new TableMerge(old.sql(), text, now.sql()).text());
    }
  }

  /** Adds an ALTER TABLE with one action, or a COMMENT ON if {@code alter} is null. */
  private void change(String sql, Definition.AlterTable alter)
      throws StatementException, SQLException {
    Alteration action = alter == null ? null : alter.actions().get(0);
    Rename rename = alter == null ? null : Rename.of(alter, sql);
    if (rename != null) {
      new KeptNames(rename, texts, workspace).pin();
    }
    Map<String, StoredDefinition> before = objects();
    if (rename == null) {
      workspace.add(workspace.compile(sql));
    } else {
      HiddenRowChecks.around(workspace.compile(sql), rename.oldName(), workspace);
    }
    Map<String, StoredDefinition> after = objectsUnlessFailed();
    if (rename != null && rename.column() == null && !SqlNames.same("excluded", rename.table())) {
      UpsertRepair.statements(before, after).forEach(workspace::addVerbatim);
      after = objectsUnlessFailed();
    }
    texts.prune();
    for (StoredDefinition old : before.values()) {
      StoredDefinition now =
          after.get(key(old.type(), rename == null ? old.name() : rename.nameOf(old)));
      if (now == null || (now.sql().equals(old.sql()) && !respells(alter, old))) {
        continue;
      }
      String text = texts.find(old);
      if (rename == null && SqlParser.tryParse(now.sql()) instanceof Definition.CreateTable) {
        text = new TableMerge(old.sql(), text, now.sql()).with(action, sql).text();
      } else if (text != null) {
        text = rename == null ? withNewHead(text, old, now) : rename.applyTo(text, now, workspace);
      }
      texts.supersede(old.sql());
      if (text == null) {
        texts.recordDerived(now.sql());
      } else {
        texts.record(now.sql(), text);
      }
    }
    String column = newColumn(action, rename);
    if (column != null && !after.equals(before)) {
      List<StoredDefinition> unchanged =
          after.values().stream().filter(Set.copyOf(before.values())::contains).toList();
      NewColumn.recompileUsers(alter.name().name(), column, unchanged, texts, workspace);
    }
  }

  /** Returns the name that an action gives to a column, or null. */
  private static String newColumn(Alteration action, Rename rename) {
    if (action instanceof Alteration.AddColumn add) {
      return add.column().name();
    }
    return action instanceof Alteration.RenameColumn ? rename.newName() : null;
  }

  /** Whether an ALTER may give a table another text with the same stored form. */
  private static boolean respells(Definition.AlterTable alter, StoredDefinition object) {
    Alteration action = alter == null ? null : alter.actions().get(0);
    return (action instanceof Alteration.SetDefault || action instanceof Alteration.Redefine)
        && key("table", alter.name().name()).equals(key(object.type(), object.name()));
  }

  /** Follows a new comment after an object's name. Returns null after any other change. */
  private static String withNewHead(String text, StoredDefinition old, StoredDefinition now) {
    return SqlTexts.areAlike(old.sql(), now.sql())
        ? CreateText.of(now.sql(), Dialect.SQLITE)
            .withBody(CreateText.of(text, Dialect.EXTENDED).body())
        : null;
  }

  /** Returns no objects if the added statements fail. Running them will report the error. */
  private Map<String, StoredDefinition> objectsUnlessFailed() throws SQLException {
    try {
      return objects();
    } catch (StatementException e) {
      return Map.of();
    }
  }

  private Map<String, StoredDefinition> objects() throws StatementException, SQLException {
    Map<String, StoredDefinition> objects = new LinkedHashMap<>();
    for (StoredDefinition each : workspace.objects()) {
      objects.put(key(each.type(), each.name()), each);
    }
    return objects;
  }

  private static String key(String type, String name) {
    return type + " " + SqlNames.lower(name);
  }
}
