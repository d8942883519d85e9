package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.lower.barrier.Barriers;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Gives the views and triggers of earlier releases, and of SQLite's kind, the present translation.
 * The stored forms are overwritten in place, so that order, OIDs, grants and comments stay. Of a
 * table, only the texts of its {@link UtcDefault}s change. A routine gets the search path that it
 * has had as a clause. No row is visited.
 */
public final class Migration {
  /** The two forms of a view or trigger after its migration. */
  private record Forms(String stored, String written) {}

  /** Finds every stored form that reads the clock, which saves parsing the other tables. */
  private static final Pattern CLOCK = Pattern.compile("(?i)'now'|current_(date|time)");

  private final Workspace workspace;
  private final SchemaPatch patch;

  public Migration(TextChanges texts, Workspace workspace) {
    this.workspace = workspace;
    this.patch = new SchemaPatch(texts, workspace);
  }

  /** Returns a statement for each object that awaits its migration. */
  public static List<String> statements(Catalog catalog) throws SQLException {
    return outdated(catalog).stream()
        .map(object ->
            "ALTER %s %s MIGRATE"
                .formatted(
                    SqlNames.upper(object.stored().type()),
                    SqlNames.quoted(object.stored().name())))
        .toList();
  }

  /** Returns the object that one of the {@link #statements} names, and null for any other SQL. */
  public static ObjectId objectIn(String sql) {
    if (!sql.endsWith(" MIGRATE")) {
      return null;
    }
    Words words = Words.of(sql);
    return words.size() == 4
            && words.are(0, "ALTER")
            && words.isOneOf(1, "TABLE", "VIEW", "TRIGGER")
        ? new ObjectId(words.are(1, "TRIGGER"), words.unquoted(2))
        : null;
  }

  private static List<SchemaObject> outdated(Catalog catalog) throws SQLException {
    List<SchemaObject> outdated = new ArrayList<>();
    for (SchemaObject object : catalog.schema().objects()) {
      if (isOutdated(object, catalog)) {
        outdated.add(object);
      }
    }
    return outdated;
  }

  private static boolean isOutdated(SchemaObject object, Catalog catalog) throws SQLException {
    if (!catalog.convertsValues()) {
      return false;
    }
    return object.kind() == Kind.TABLE
        ? CLOCK.matcher(object.stored().sql()).find()
            && !truthfulDefaults(object, catalog).isEmpty()
        : object.hasOldPath()
            || ((!object.row().hasPresentDialect() || lacksBarriers(object, catalog))
                && hasSource(object))
            || ignoresRole(object);
  }

  /** Up to 0.5.0, {@code current_user} was translated like {@code session_user}. */
  private static boolean ignoresRole(SchemaObject object) {
    String stored = object.stored().sql();
    if (!Paraphrases.readsLogin(stored) || Paraphrases.readsUser(stored) || !hasSource(object)) {
      return false;
    }
    Words words = Words.of(object.writtenText());
    return IntStream.range(0, words.size())
        .anyMatch(i -> words.isOneOf(i, "CURRENT_USER", "CURRENT_ROLE", "USER"));
  }

  /** An object of 0.5.0 has none, and one that relied on an index may need them once it is gone. */
  private static boolean lacksBarriers(SchemaObject object, Catalog catalog) throws SQLException {
    return (object.kind().isQuery() || object.kind() == Kind.TRIGGER)
        && Barriers.areMissingIn(object, catalog);
  }

  private static boolean hasSource(SchemaObject object) {
    return (object.kind().isQuery() || object.kind() == Kind.TRIGGER)
        && object.writtenText() != null
        && !SqlTexts.hasGeneratedCode(object.writtenText());
  }

  /**
   * Migrates an object.
   *
   * @throws StatementException if it is gone, needs no migration, or must stay as it is stored
   */
  public void migrate(ObjectId id) throws StatementException, SQLException {
    if (!awaitsMigration(id)) {
      throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such object awaits a migration");
    }
    String obstacle = tryToMigrate(id);
    if (obstacle != null) {
      throw Refusal.unsupported(obstacle);
    }
    patch.raiseVersion();
  }

  private boolean awaitsMigration(ObjectId id) throws StatementException, SQLException {
    SchemaObject object = workspace.model().object(id);
    return object != null && isOutdated(object, workspace.catalog());
  }

  /** Migrates all objects that can be. */
  public void migrateAll() throws StatementException, SQLException {
    for (SchemaObject object : outdated(workspace.catalog())) {
      tryToMigrate(object.id());
    }
  }

  /** Returns null, or why the object must stay. Then nothing was added to the workspace. */
  private String tryToMigrate(ObjectId id) throws StatementException, SQLException {
    SchemaObject object = workspace.model().object(id);
    if (!awaitsMigration(id)) {
      return null;
    } else if (object.kind() == Kind.TABLE) {
      return migrateDefaults(object);
    } else if (object.hasOldPath()) {
      List<String> path = workspace.model().pathOf(object.routine());
      patch.set(object.stored(), RoutineView.of(object).withPath(path).sql(), null);
      return null;
    }
    Forms forms = translate(object);
    if (forms == null) {
      return object.stored().label()
          + " stays as it is stored: its text is invalid, or means something else";
    }
    if (object.row().hasPresentDialect() && forms.stored().equals(object.stored().sql())) {
      // Otherwise the leader would migrate it for ever.
      return object.stored().label() + " stays as it is stored: its translation is the same";
    }
    List<SchemaObject> users = new ArrayList<>();
    if (!SqlTexts.areAlike(forms.stored(), object.stored().sql())) {
      addUsers(object, users, new HashSet<>());
    }
    for (SchemaObject user : users) {
      if (translate(user) == null) {
        return "%s stays as it is stored: %s relies on its types"
            .formatted(object.stored().label(), user.stored().label());
      }
    }
    overwrite(object, forms);
    for (SchemaObject user : users.reversed()) {
      follow(workspace.model().object(user.id()), object);
    }
    return null;
  }

  /** A stored form holds for the types that the columns of its views had. */
  private void follow(SchemaObject user, SchemaObject view)
      throws StatementException, SQLException {
    Forms forms = translate(user);
    if (forms == null) {
      throw Dependents.refusal(
          "translate " + view.stored().label() + " again", user.stored().label());
    }
    overwrite(user, forms);
  }

  private void overwrite(SchemaObject object, Forms forms) throws StatementException, SQLException {
    patch.set(object.stored(), forms.stored(), forms.written());
    workspace.catalogChanges().describe(object.id(), CatalogRow::withPresentDialect);
  }

  /** Adds the views and triggers that use a view, each after all that use it in turn. */
  private void addUsers(SchemaObject view, List<SchemaObject> users, Set<ObjectId> seen)
      throws StatementException, SQLException {
    if (!view.kind().isQuery()) {
      return;
    }
    Dependents dependents = new Dependents(workspace.catalog());
    for (SchemaObject user : workspace.model().objects()) {
      if ((user.kind().isQuery() || user.kind() == Kind.TRIGGER)
          && (view.id().equals(user.owner()) || dependents.uses(user.stored(), view.name()))
          && seen.add(user.id())) {
        addUsers(user, users, seen);
        users.add(user);
      }
    }
  }

  /** Returns null unless the present translation keeps a view's columns, or a trigger's values. */
  private Forms translate(SchemaObject object) throws StatementException, SQLException {
    String written =
        hasSource(object)
                && object.parsedWritten() != null
                && !OldText.dependsOnNameRules(object, workspace.catalog())
            ? OldText.withJoinOrder(object, workspace.catalog())
            : null;
    if (written == null) {
      return null;
    } else if (object.kind() == Kind.TRIGGER) {
      boolean readsClockInUtc =
          !object.row().hasPresentDialect() && !DateCalls.readsSessionZone(object.stored().sql());
      return formsOf(
          object,
          readsClockInUtc
              ? UtcClocks.pinned(
                  written,
                  object.stored().sql(),
                  text -> Retranslation.of(object.stored(), text, workspace))
              : written);
    }
    List<String> names = columnNames(object.stored().sql());
    if (names == null) {
      return null;
    }
    for (String text :
        List.of(
            written,
            OldText.withColumnNames(ParsedStatement.of(written, Dialect.EXTENDED), names))) {
      Forms forms = formsOf(object, text);
      if (forms != null && names.equals(columnNames(forms.stored()))) {
        return forms;
      }
    }
    return null;
  }

  private Forms formsOf(SchemaObject object, String text) throws SQLException {
    String stored = Retranslation.of(object.stored(), text, workspace);
    return stored == null ? null : new Forms(stored, text);
  }

  /** Returns the names of a stored view's columns, or null if SQLite refuses its query. */
  private List<String> columnNames(String stored) throws StatementException, SQLException {
    if (!(SqlParser.tryParse(stored) instanceof Definition.CreateView view)) {
      return null;
    }
    try {
      List<String> labels =
          workspace.catalog().labels("SELECT * FROM (" + view.query().span().in(stored) + ")");
      return view.columns().isEmpty() ? labels : view.columns();
    } catch (InvalidStatementException broken) {
      return null;
    }
  }

  /** Returns null, or why the table must stay. */
  private String migrateDefaults(SchemaObject table) throws StatementException, SQLException {
    TableText written =
        table.writtenText() == null
            ? TableText.stored(TableText.withoutTypeChecks(table.stored().sql()))
            : TableText.written(table.writtenText());
    Map<TableText.Place, List<Constraint>> computations = written.computations();
    EditedText text = new EditedText(written.sql());
    truthfulDefaults(table, workspace.catalog())
        .forEach((column, value) -> {
          List<Constraint> defaults =
              computations.getOrDefault(TableText.Place.ofDefault(column), List.of());
          defaults.forEach(old -> text.replace(TableText.expression(old).span(), value));
          if (defaults.isEmpty()) {
            // The column has the default of its domain.
            Span definition = written.column(column).span();
            text.replace(definition, text.original(definition) + " DEFAULT " + value);
          }
        });
    if (text.current().equals(table.writtenText())) {
      // The leader would otherwise send the statement again after each success.
      return table.stored().label() + " stays as it is stored: its text cannot name the zone";
    }
    patch.set(table.stored(), table.stored().sql(), text.current());
    return null;
  }

  /** Returns the new texts of a table's defaults, by their columns. */
  private static Map<String, String> truthfulDefaults(SchemaObject object, Catalog catalog)
      throws SQLException {
    Map<String, String> texts = new LinkedHashMap<>();
    CatalogTable table = catalog.table(object.name());
    for (CatalogTable.Column column : table.columns()) {
      UtcDefault old = UtcDefault.of(catalog, table, column);
      String text = old == null ? null : old.truthfulText();
      if (text != null) {
        texts.put(column.name(), text);
      }
    }
    return texts;
  }
}
