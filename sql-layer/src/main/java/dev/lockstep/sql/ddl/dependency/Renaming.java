package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Renames a table or column. SQLite renames it in tables and indexes. But SQLite misses names in
 * views and triggers, and changes their meaning, so those are dropped before and created again
 * afterwards. Both forms of each are edited, and not translated again: an expression that an index
 * serves stays the same.
 */
final class Renaming {
  private final Rename rename;
  private final TextChanges texts;
  private final Workspace workspace;

  /** The catalog from before the rename. It must not be used after a statement is added. */
  private final Catalog catalog;

  /** The new stored forms of the views and triggers that change. */
  private final Map<SchemaObject, String> storedForms = new HashMap<>();

  /** The new texts of all objects that may mention the table; null where one is lost. */
  private final Map<SchemaObject, String> writtenTexts = new LinkedHashMap<>();

  /** The objects that show the column's name in a whole row. */
  private final Set<SchemaObject> rowUsers = new HashSet<>();

  Renaming(Rename rename, TextChanges texts, Workspace workspace)
      throws StatementException, SQLException {
    this.rename = rename;
    this.texts = texts;
    this.workspace = workspace;
    this.catalog = workspace.catalog();
  }

  /** Adds the statements for an ALTER TABLE that does the rename. */
  void run(String alter) throws StatementException, SQLException {
    List<AnalyzedStatement> renaming = workspace.compile(alter);
    SchemaObject table = catalog.schema().relation(rename.table());
    if (table == null) {
      workspace.add(renaming);
      return;
    }
    for (SchemaObject object : catalog.schema().objects()) {
      if (object.equals(table) || object.usedNames().contains(SqlNames.lower(table.name()))) {
        edit(object);
      }
    }
    List<SchemaObject> dropped = dropped();
    Map<SchemaObject, String> trials = trialsThatCompile(dropped);
    for (int i = dropped.size() - 1; i >= 0; i--) {
      workspace.addVerbatim(dropped.get(i).drop());
    }
    workspace.add(renaming);
    workspace.catalogChanges().rename(table.id(), rename.nameOf(table.stored()));
    for (SchemaObject object : dropped) {
      workspace.addVerbatim(storedForms.getOrDefault(object, object.stored().sql()));
    }
    Catalog renamed = workspace.catalog();
    for (Map.Entry<SchemaObject, String> trial : trials.entrySet()) {
      if (!renamed.compiles(trial.getValue())) {
        throw refusal(trial.getKey());
      }
    }
    recordTexts(renamed.schema());
    translateRowUsers(renamed.schema());
  }

  /** The stored form of {@code to_jsonb(t)} has the columns' names as strings. */
  private void translateRowUsers(Schema renamed) throws SQLException {
    Overwrite overwrite = new Overwrite();
    for (Map.Entry<SchemaObject, String> written : writtenTexts.entrySet()) {
      String text = written.getValue();
      if (rowUsers.contains(written.getKey()) && text != null) {
        StoredDefinition object = renamed.object(written.getKey().id()).stored();
        String stored = Retranslation.of(object, text, workspace);
        if (stored != null && !stored.equals(object.sql())) {
          overwrite.set(object, Words.string(stored));
          texts.supersede(object.sql());
          texts.record(stored, text);
        }
      }
    }
    overwrite.addTo(workspace);
  }

  private void edit(SchemaObject object) throws StatementException, SQLException {
    String old = object.stored().sql();
    if (isViewOrTrigger(object)) {
      Mentions mentions = MentionBinder.ofStored(object, catalog);
      String stored = new RenamedText(old, mentions, rename, catalog).text(false);
      // A definition that does not bind is left to SQLite.
      if (stored == null && mentions.isExact()) {
        throw refusal(object);
      } else if (stored != null && !stored.equals(old)) {
        storedForms.put(object, stored);
      }
    }
    if (!object.hasOwnText()) {
      writtenTexts.put(object, object.writtenText() == null ? null : renamedText(object));
    }
  }

  private String renamedText(SchemaObject object) throws StatementException, SQLException {
    Mentions mentions = MentionBinder.ofDefinition(object, catalog);
    if (rename.column() != null
        && mentions.layout().doubtful().contains(SqlNames.lower(rename.column()))) {
      return null;
    }
    if (isViewOrTrigger(object)
        && mentions.waysOf(rename.table(), rename.column()).contains(Mention.Way.ROW)
        && !SqlTexts.hasGeneratedCode(object.writtenText())) {
      Retranslation.requirePresentMeaning(object.stored(), object.writtenText(), workspace);
      rowUsers.add(object);
    }
    return new RenamedText(object.writtenText(), mentions, rename, catalog)
        .text(usesImpliedLabel(object, mentions));
  }

  /** Whether the old name has become a label, or means a result where it means no column. */
  private boolean usesImpliedLabel(SchemaObject object, Mentions mentions) {
    List<String> label = List.of("as", SqlNames.lower(rename.oldName()));
    Set<Span> columns =
        mentions.of(Mention.Column.class).map(Mention::span).collect(Collectors.toSet());
    return Collections.indexOfSubList(SqlTexts.tokens(object.stored().sql()), label) >= 0
        || mentions.layout().bareNames().stream()
            .filter(name -> SqlNames.same(rename.oldName(), name.name()))
            .anyMatch(name -> !columns.contains(name.span()));
  }

  private static boolean isViewOrTrigger(SchemaObject object) {
    return object.kind().isQuery() || object.stored().type().equals("trigger");
  }

  /**
   * Returns the changed views and triggers in the order of their creation, with those that cannot
   * stay without them. All triggers of a table go together, which keeps the order of their firing.
   */
  private List<SchemaObject> dropped() throws SQLException {
    List<SchemaObject> all =
        catalog.schema().objects().stream().filter(Renaming::isViewOrTrigger).toList();
    List<SchemaObject> found = new ArrayList<>(storedForms.keySet());
    Set<SchemaObject> dropped = new HashSet<>(found);
    for (int i = 0; i < found.size(); i++) {
      SchemaObject gone = found.get(i);
      for (SchemaObject other : all) {
        if (!dropped.contains(other) && goesWith(other, gone)) {
          dropped.add(other);
          found.add(other);
        }
      }
    }
    // A view may be younger than a trigger that uses it, but not than one of its own.
    return all.stream().filter(dropped::contains).toList();
  }

  private boolean goesWith(SchemaObject other, SchemaObject gone) throws SQLException {
    return gone.kind().isQuery()
        ? gone.id().equals(other.owner())
            || new Dependents(catalog).uses(other.stored(), gone.name())
        : gone.owner().equals(other.owner());
  }

  /** Returns a statement for each object that SQLite compiles now, and must compile afterwards. */
  private Map<SchemaObject, String> trialsThatCompile(List<SchemaObject> objects)
      throws SQLException {
    Map<SchemaObject, String> trials = new LinkedHashMap<>();
    for (SchemaObject object : objects) {
      if (object.parsedStored() != null && catalog.compiles(trialOf(object, false))) {
        trials.put(object, trialOf(object, true));
      }
    }
    return trials;
  }

  /** Returns a statement that reads a view or fires a trigger, before or after the rename. */
  private String trialOf(SchemaObject object, boolean isAfter) throws SQLException {
    if (!(object.parsedStored().tree() instanceof Definition.CreateTrigger trigger)) {
      return "SELECT * FROM " + Words.name(object.name());
    }
    String owner = trigger.table().name();
    boolean isRenamed = isAfter && SqlNames.same(rename.table(), owner);
    String table = Words.name(isRenamed && rename.column() == null ? rename.newName() : owner);
    return switch (trigger.event()) {
      case INSERT -> "INSERT INTO " + table + " DEFAULT VALUES";
      case DELETE -> "DELETE FROM " + table;
      case UPDATE -> {
        String column = trigger.columns().isEmpty() ? anyColumnOf(owner) : trigger.columns().get(0);
        String name =
            isRenamed && SqlNames.same(column, rename.column()) ? rename.newName() : column;
        yield "UPDATE %s SET %2$s = %2$s".formatted(table, Words.name(name));
      }
    };
  }

  private String anyColumnOf(String table) throws SQLException {
    return catalog.compiles("SELECT * FROM " + Words.name(table))
        ? catalog.table(table).insertable().get(0).name()
        : "rowid";
  }

  private void recordTexts(Schema renamed) {
    texts.prune();
    writtenTexts.forEach((old, text) -> {
      SchemaObject now =
          renamed.object(new ObjectId(old.id().isTrigger(), rename.nameOf(old.stored())));
      boolean isSame = now == null || now.stored().sql().equals(old.stored().sql());
      if (now == null || (isSame && (text == null || text.equals(old.writtenText())))) {
        return;
      }
      texts.supersede(old.stored().sql());
      if (text == null) {
        texts.recordDerived(now.stored().sql());
      } else {
        texts.record(now.stored().sql(), text);
      }
    });
  }

  private StatementException refusal(SchemaObject dependent) {
    String column = rename.column() == null ? "" : "." + rename.column();
    return Dependents.refusal("rename " + rename.table() + column, dependent.stored().label());
  }
}
