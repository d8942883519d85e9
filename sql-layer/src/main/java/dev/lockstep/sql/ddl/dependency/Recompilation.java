package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drops the views, triggers and indexes that rely on changing types, and creates them again from
 * their written texts. Grants belong to names and comments to texts, so both survive.
 */
public final class Recompilation {
  /** What causes the recompilation, in the words of an error message. */
  private final String change;

  private final TextChanges texts;
  private final Workspace workspace;

  /** The written texts of the objects to recompile. */
  private final Map<StoredDefinition, String> outdated = new HashMap<>();

  /** The time zones in which the indexes among them were written. */
  private final Map<StoredDefinition, ZoneId> zones = new HashMap<>();

  /** The dropped objects, in the order in which they are created again. */
  private final List<StoredDefinition> dropped = new ArrayList<>();

  public Recompilation(String change, TextChanges texts, Workspace workspace) {
    this.change = change;
    this.texts = texts;
    this.workspace = workspace;
  }

  /**
   * Drops the objects that rely on a column's type.
   *
   * @param keepsIndexes whether all expressions keep their meaning
   * @throws StatementException with 2BP01 if one of them has no written text
   */
  public void dropUsersOf(String table, String column, boolean keepsIndexes)
      throws StatementException, SQLException {
    List<StoredDefinition> all = workspace.model().stored("view", "trigger", "index");
    for (StoredDefinition object : all) {
      if (keepsIndexes && object.type().equals("index")) {
        continue;
      }
      if (dependents().reliesOn(object, table, column)
          || (computesIndex(object, table, column) && sourceOf(object) != null)) {
        visit(object, all);
      }
    }
    dropOutdated(all);
  }

  /** Drops the views that read a view, and the triggers of other objects that use it. */
  public void dropUsersOf(String view) throws StatementException, SQLException {
    List<StoredDefinition> all = workspace.model().stored("view", "trigger");
    for (StoredDefinition user : all) {
      if (!SqlNames.same(view, user.table()) && dependents().uses(user, view)) {
        visit(user, all);
      }
    }
    dropOutdated(all);
  }

  /** Drops a view and all that use it, and gives it a new name in their texts. */
  void dropForRename(StoredDefinition view, Rename rename) throws StatementException, SQLException {
    List<StoredDefinition> all = workspace.model().stored("view", "trigger");
    visit(view, all);
    Catalog catalog = workspace.catalog();
    for (Map.Entry<StoredDefinition, String> text : outdated.entrySet()) {
      Mentions mentions =
          MentionBinder.ofDefinition(catalog.schema().object(text.getKey()), catalog);
      text.setValue(new RenamedText(text.getValue(), mentions, rename, catalog).text(false));
      if (text.getValue() == null) {
        throw refusal(text.getKey().label());
      }
    }
    outdated.put(
        view, CreateText.of(outdated.get(view), Dialect.EXTENDED).withName(rename.newName()));
    dropOutdated(all);
  }

  /** Drops some views, triggers and indexes, and all that use them. */
  public void drop(List<StoredDefinition> objects) throws StatementException, SQLException {
    List<StoredDefinition> all = workspace.model().stored("view", "trigger", "index");
    for (StoredDefinition object : objects) {
      visit(object, all);
    }
    dropOutdated(all);
  }

  /** Creates only those triggers again that were dropped for the sake of their order. */
  void abandon() throws StatementException, SQLException {
    if (dropped.removeIf(outdated::containsKey)) {
      create();
      texts.prune();
    }
  }

  private void dropOutdated(List<StoredDefinition> all) {
    // A view may name an index.
    dropped.addAll(0, ofType(all, "index").filter(outdated::containsKey).toList());
    // The triggers of a table fire in an order that follows from their creation, so all must go.
    Set<String> tables =
        ofType(all, "trigger")
            .filter(outdated::containsKey)
            .map(trigger -> SqlNames.lower(trigger.table()))
            .collect(Collectors.toSet());
    ofType(all, "trigger")
        .filter(trigger -> tables.contains(SqlNames.lower(trigger.table())))
        .forEach(dropped::add);
    for (int i = dropped.size() - 1; i >= 0; i--) {
      if (dropped.get(i).type().equals("index")) {
        workspace.addVerbatim(requireUnchanged(dropped.get(i)));
      }
      workspace.addVerbatim(dropped.get(i).drop());
    }
  }

  /** Drops the triggers of a view, provided that all have a written text. */
  public void dropTriggersOf(String view) throws StatementException, SQLException {
    for (StoredDefinition trigger : workspace.model().stored("trigger")) {
      if (SqlNames.same(view, trigger.table())) {
        outdated.put(trigger, sourceOf(trigger));
        dropped.add(trigger);
      }
    }
    if (outdated.containsValue(null)) {
      dropped.clear();
    }
    for (StoredDefinition trigger : dropped) {
      Retranslation.requirePresentMeaning(trigger, outdated.get(trigger), workspace);
    }
    dropped.forEach(trigger -> workspace.addVerbatim(trigger.drop()));
  }

  private static Stream<StoredDefinition> ofType(List<StoredDefinition> objects, String type) {
    return objects.stream().filter(object -> object.type().equals(type));
  }

  /** Whether an index has the column in an expression, which queries may now lower otherwise. */
  private static boolean computesIndex(StoredDefinition object, String table, String column) {
    return SqlNames.same(table, object.table())
        && SqlParser.tryParse(object.sql()) instanceof Definition.CreateIndex index
        && index.key().expressions().stream()
            .filter(key -> key.bare().form() != Form.COLUMN)
            .anyMatch(key ->
                key.contains(
                    node -> node.form() == Form.COLUMN && SqlNames.same(column, node.name())));
  }

  /** Marks an object and its users as outdated. Sorts the views topologically, depth first. */
  private void visit(StoredDefinition object, List<StoredDefinition> all)
      throws StatementException, SQLException {
    String text = sourceOf(object);
    if (text == null) {
      throw refusal(object.label());
    }
    if (outdated.put(object, text) != null) {
      return;
    }
    Retranslation.requirePresentMeaning(object, text, workspace);
    if (object.type().equals("index")) {
      zones.put(object, WrittenZone.ofIndex(object, text, workspace));
    }
    if (!object.type().equals("view")) {
      return;
    }
    for (StoredDefinition user : all) {
      if (SqlNames.same(user.table(), object.name()) || dependents().uses(user, object.name())) {
        visit(user, all);
      }
    }
    dropped.add(0, object);
  }

  private Dependents dependents() throws StatementException, SQLException {
    return new Dependents(workspace.catalog());
  }

  private String sourceOf(StoredDefinition object) throws SQLException {
    String text = texts.find(object);
    return text == null || SqlTexts.hasGeneratedCode(text) ? null : text;
  }

  /** Guards against concurrent DDL. The schema digest of the log entry covers all but indexes. */
  static String requireUnchanged(StoredDefinition index) {
    String error =
        new InvalidValueException(
                SqlState.SERIALIZATION_FAILURE.code(),
                index.label() + " was changed meanwhile; try again")
            .encoded();
    return "SELECT iif(count(*) = 1, 0, lockstep_error(%s)) FROM sqlite_schema WHERE sql = %s"
        .formatted(Words.string(error), Words.string(index.sql()));
  }

  /** Creates the dropped objects again. */
  public void create() throws StatementException, SQLException {
    for (StoredDefinition object : dropped) {
      String text = outdated.get(object);
      if (text == null) {
        workspace.addVerbatim(object.sql());
        continue;
      }
      // An error of the statements so far is not this object's fault.
      workspace.schema();
      try {
        List<AnalyzedStatement> translation =
            workspace.inZone(
                zones.getOrDefault(object, workspace.zone()), () -> workspace.compile(text));
        texts.supersede(object.sql());
        texts.record(CreateText.of(text, Dialect.EXTENDED), translation);
        workspace.add(translation);
      } catch (StatementException e) {
        throw misfit(object.label(), e);
      }
    }
  }

  /** Returns the error for a dependent that cannot be recompiled. */
  public StatementException refusal(String dependent) {
    return Dependents.refusal(change, dependent);
  }

  /** Returns the error for a dependent whose text is invalid with the new type. */
  StatementException misfit(String dependent, StatementException cause) {
    return Refusal.of(
        cause.error().sqlState(),
        "cannot %s, because %s would be invalid: %s"
            .formatted(change, dependent, cause.error().message()));
  }
}
