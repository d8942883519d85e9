package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TableMerge;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.ViewOptions;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adds the translation of a simple definition to the workspace, and works out how it changes the
 * written texts. CREATE records its own text. After any other change, the stored forms before and
 * after it show which texts must follow.
 */
public final class WrittenSchema {
  private final Workspace workspace;
  private final TextChanges texts;

  public WrittenSchema(Workspace workspace, TextChanges texts) {
    this.workspace = workspace;
    this.texts = texts;
  }

  /** Returns the {@code WrittenTexts} updates for the statements since the last call. */
  public List<String> takeUpdates() {
    return texts.takeUpdates();
  }

  public TextChanges texts() {
    return texts;
  }

  /** Returns the schema as the statements so far leave it. */
  public SchemaObjects schema() throws StatementException, SQLException {
    return new WrittenObjects(workspace.catalog(), texts, workspace);
  }

  /**
   * Adds the switch to the standard mode. The definitions from before it become the texts, and get
   * their {@link Migration}.
   */
  public void switchMode(List<AnalyzedStatement> statements)
      throws StatementException, SQLException {
    Map<String, StoredDefinition> before = objects();
    workspace.add(statements);
    Map<String, StoredDefinition> after = objectsUnlessFailed();
    after.forEach((key, now) -> {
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
    if (!after.isEmpty()) {
      new Migration(texts, workspace).migrateAll();
    }
  }

  /** Adds the creation of a table, view, index or trigger. */
  public void create(String sql, Definition tree) throws StatementException, SQLException {
    create(sql, tree, workspace.compile(sql));
  }

  /** Adds a CREATE TABLE … AS without the INSERT that ends its translation. */
  public void createWithoutRows(String sql, Definition tree)
      throws StatementException, SQLException {
    create(sql, tree, workspace.compile(sql).subList(0, 1));
  }

  private void create(String sql, Definition tree, List<AnalyzedStatement> translation)
      throws StatementException, SQLException {
    CreateText written = CreateText.of(sql, tree);
    if (!written.head().ifNotExists() || written.name().isEmpty() || !exists(written)) {
      CreateText text =
          tree instanceof Definition.CreateTableAs ? written.translationIn(translation) : written;
      if (text != null) {
        texts.record(text, translation);
        recordDialect(text.translationIn(translation));
      }
    }
    workspace.add(translation);
  }

  /** A table has no dialect, because its clauses may be of different ages. */
  private void recordDialect(CreateText stored) throws SQLException {
    if (stored != null && !stored.kind().equals("TABLE")) {
      workspace.catalogChanges().describe(idOf(stored), CatalogRow::withPresentDialect);
    }
  }

  private static ObjectId idOf(CreateText object) {
    return new ObjectId(object.kind().equals("TRIGGER"), object.head().name().name());
  }

  private boolean exists(CreateText object) throws StatementException, SQLException {
    return workspace.model().object(idOf(object)) != null;
  }

  /** Adds ALTER COLUMN … TYPE, and recompiles what relies on the old type. */
  public void changeType(String sql, Definition.AlterTable alter, Alteration.SetType action)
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
      texts.record(now.sql(), new TableMerge(old.sql(), text, now.sql()).with(action, sql).text());
    }
  }

  /** Adds an ALTER TABLE with one action, or a COMMENT ON if {@code alter} is null. */
  public void change(String sql, Definition.AlterTable alter)
      throws StatementException, SQLException {
    Alteration action = alter == null ? null : alter.action();
    Rename rename = alter == null ? null : Rename.of(alter, sql);
    if (rename != null) {
      new KeptNames(rename, texts, workspace).pin();
    }
    Map<String, StoredDefinition> before = objects();
    if (rename == null) {
      workspace.add(workspace.compile(sql));
    } else {
      new Renaming(rename, texts, workspace).run(sql);
    }
    Map<String, StoredDefinition> after = objectsUnlessFailed();
    if (rename == null) {
      follow(sql, alter, before.values(), after);
    }
    String column = newColumn(action, rename);
    if (column != null && !after.equals(before)) {
      List<StoredDefinition> unchanged =
          after.values().stream().filter(Set.copyOf(before.values())::contains).toList();
      NewColumn.recompileUsers(alter.name().name(), column, unchanged, texts, workspace);
    }
  }

  /** Gives each object whose stored form a statement has changed its new text. */
  private void follow(
      String sql,
      Definition.AlterTable alter,
      Collection<StoredDefinition> before,
      Map<String, StoredDefinition> after)
      throws StatementException, SQLException {
    texts.prune();
    for (StoredDefinition old : before) {
      StoredDefinition now = after.get(key(old.type(), old.name()));
      if (now == null || (now.sql().equals(old.sql()) && !respells(alter, old))) {
        continue;
      }
      String text = texts.find(old);
      if (SqlParser.tryParse(now.sql()) instanceof Definition.CreateTable) {
        Alteration action = alter == null ? null : alter.action();
        text = new TableMerge(old.sql(), text, now.sql()).with(action, sql).text();
      } else if (text != null) {
        text = withNewHead(text, old, now);
      }
      texts.supersede(old.sql());
      if (text == null) {
        texts.recordDerived(now.sql());
      } else {
        texts.record(now.sql(), text);
      }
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
    Alteration action = alter == null ? null : alter.action();
    return (action instanceof Alteration.SetDefault
            || action instanceof Alteration.SetType
            || action instanceof Alteration.Redefine)
        && key("table", alter.name().name()).equals(key(object.type(), object.name()));
  }

  /**
   * Follows a new comment after an object's name, or new options of a view. Returns null after any
   * other change.
   */
  private static String withNewHead(String text, StoredDefinition old, StoredDefinition now) {
    if (!SqlTexts.areAlike(old.sql(), now.sql())) {
      return null;
    }
    String renewed =
        CreateText.of(now.sql(), Dialect.SQLITE)
            .withBody(CreateText.of(text, Dialect.EXTENDED).body());
    ViewOptions options = ViewOptions.ofStored(now.sql());
    return options.equals(ViewOptions.ofStored(old.sql())) ? renewed : options.writtenIn(renewed);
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
