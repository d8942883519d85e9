package dev.lockstep.sql.ddl.temporary;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tracks the {@link TemporaryObjects} through the statements of one request. The other stages see
 * only ordinary tables and views. This one puts the changes of the markers around their result.
 *
 * <p>A marker must never name a permanent table, which the commit would drop. So it is created only
 * with a statement that fails if the name is in use, and it is dropped with its object.
 */
public final class TemporarySchema {
  private static final Pattern DEFINITION = Pattern.compile("(?i)CREATE|ALTER|DROP");
  private static final Pattern QUALIFIER = Pattern.compile("(?i)temp[\"`\\]]?\\s*\\.");

  /** The other stages, which also add their result to the workspace. */
  public interface Translator {
    List<AnalyzedStatement> translate(String sql) throws StatementException, SQLException;
  }

  private final Catalog database;
  private final Workspace workspace;

  /** The lower-case names that have a marker; null until a statement needs them. */
  private Set<String> marked;

  /**
   * Begins a request.
   *
   * @param database has the schema from before the request
   */
  public TemporarySchema(Catalog database, Workspace workspace) {
    this.database = database;
    this.workspace = workspace;
  }

  /** Translates the request's next statement. */
  public List<AnalyzedStatement> translate(String sql, Translator rest)
      throws StatementException, SQLException {
    boolean defines = DEFINITION.matcher(sql).lookingAt();
    if (!defines && !QUALIFIER.matcher(sql).find()) {
      return rest.translate(sql);
    }
    if (marked == null) {
      marked = new TreeSet<>(database.schema().temporaryNames());
    }
    Creation creation = Creation.of(Words.of(sql));
    if (creation != null) {
      creation.check();
      if (creation.isTemporary()) {
        return createTemporary(creation, rest);
      } else if (marked.contains(creation.name())) {
        throw clash(creation.name());
      }
    }
    return defines && !marked.isEmpty()
        ? define(resolve(sql), Set.of(), rest)
        : rest.translate(resolve(sql));
  }

  private List<AnalyzedStatement> createTemporary(Creation creation, Translator rest)
      throws StatementException, SQLException {
    String name = creation.name();
    if (marked.contains(name)) {
      return define(resolve(creation.ordinary()), Set.of(), rest);
    } else if (relations().contains(name)) {
      throw clash(name);
    }
    List<AnalyzedStatement> statements =
        define(resolve(creation.unconditional()), Set.of(name), rest);
    if (!creation.dropsOnCommit()) {
      String warning = name + " is temporary, and ends with the transaction, not with the session";
      statements.set(
          0,
          statements
              .get(0)
              .withMode(ModeEffects.ofWarnings(List.of(warning), List.of()), List.of()));
    }
    return statements;
  }

  /** Translates a definition, and compares the schemas before and after it to move the markers. */
  private List<AnalyzedStatement> define(String sql, Set<String> created, Translator rest)
      throws StatementException, SQLException {
    Set<StoredDefinition> before = Set.copyOf(definitions());
    Set<String> oldNames = relations();
    List<AnalyzedStatement> translation = rest.translate(sql);
    Set<String> newNames = relations();

    Set<String> added = new TreeSet<>(created);
    marked.addAll(created);
    if (!created.isEmpty() || marked.contains(alteredBy(Words.of(sql)))) {
      // The table's new name after a rename, or else the sequences of its serial columns.
      added.addAll(newNames.containsAll(marked) ? sequences() : newNames);
      added.removeAll(oldNames);
    }
    marked.addAll(added);
    List<AnalyzedStatement> first = added.stream().map(TemporarySchema::createMarker).toList();
    List<AnalyzedStatement> last =
        marked.stream()
            .filter(name -> !newNames.contains(name))
            .map(TemporarySchema::dropMarker)
            .toList();
    marked.retainAll(newNames);

    for (StoredDefinition definition : definitions()) {
      // An old foreign key may lack its parent, and so come to refer to a new table.
      if (!before.contains(definition)
          || added.stream().anyMatch(SqlNames.lower(definition.sql())::contains)) {
        checkReferences(definition);
      }
    }
    // A search path finds a temporary object by its marker.
    workspace.assume(first);
    workspace.assume(last);
    List<AnalyzedStatement> statements = new ArrayList<>(first);
    statements.addAll(translation);
    statements.addAll(last);
    return statements;
  }

  /** Returns the lower-case name of the object that an ALTER changes, or the empty text. */
  private static String alteredBy(Words words) {
    int name = words.are(2, "IF", "EXISTS") ? 4 : 2;
    name += words.are(name, "ONLY") ? 1 : 0;
    name += words.isSymbol(name + 1, '.') ? 2 : 0;
    return words.are(0, "ALTER") && name < words.size() ? SqlNames.lower(words.unquoted(name)) : "";
  }

  private void checkReferences(StoredDefinition definition)
      throws StatementException, SQLException {
    RoutineView view = RoutineView.parse(definition.sql());
    if (view != null
        && view.isTrigger()
        && marked.contains(SqlNames.lower(view.trigger().table()))) {
      throw Refusal.unsupported(
          "a temporary table cannot have a trigger function; use an ordinary table");
    }
    Catalog catalog = workspace.catalog();
    Set<String> used =
        MentionBinder.ofStored(catalog.schema().object(definition), catalog).tables();
    boolean isTemporary = marked.contains(SqlNames.lower(definition.table()));
    boolean outlivesUsed = !isTemporary && !Collections.disjoint(used, marked);
    if (definition.type().equals("table")
        && (outlivesUsed || (isTemporary && !marked.containsAll(used)))) {
      throw Refusal.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "a foreign key cannot connect a temporary table with a permanent one");
    } else if (outlivesUsed) {
      throw Refusal.unsupported(
          "the permanent %s cannot use a temporary table or view; %s"
              .formatted(
                  definition.label(),
                  definition.type().equals("view")
                      ? "use CREATE TEMP VIEW"
                      : "use an ordinary table"));
    }
  }

  private String resolve(String sql) throws StatementException, SQLException {
    Words words = new Words(sql, ClientTokens.of(sql));
    if (!Qualifiers.areIn(words)) {
      return sql;
    }
    Set<String> temporary = new HashSet<>();
    Schema schema = workspace.model();
    for (String table : marked) {
      if (schema.relation(table) != null) {
        temporary.add(table);
      }
      workspace
          .catalog()
          .indexesOf(table)
          .forEach(index -> temporary.add(lowerName(index.stored())));
    }
    return Qualifiers.resolve(words, temporary);
  }

  private List<StoredDefinition> definitions() throws StatementException, SQLException {
    return workspace.model().stored("table", "view", "trigger");
  }

  private Set<String> relations() throws StatementException, SQLException {
    return workspace.model().stored("table", "view").stream()
        .map(TemporarySchema::lowerName)
        .collect(Collectors.toSet());
  }

  private Set<String> sequences() throws StatementException, SQLException {
    return workspace.model().objects(SchemaObject.Kind.SEQUENCE).stream()
        .map(sequence -> lowerName(sequence.stored()))
        .collect(Collectors.toSet());
  }

  private static String lowerName(StoredDefinition object) {
    return SqlNames.lower(object.name());
  }

  private static AnalyzedStatement createMarker(String name) {
    return AnalyzedStatement.ofDefinition(
        "CREATE VIEW %s AS %s SELECT 1"
            .formatted(TemporaryObjects.markerOf(name), FormatGate.mark("CREATE TEMPORARY")));
  }

  private static AnalyzedStatement dropMarker(String name) {
    return AnalyzedStatement.ofDefinition("DROP VIEW " + TemporaryObjects.markerOf(name));
  }

  private static StatementException clash(String name) {
    return Refusal.of(
        SqlState.DUPLICATE_TABLE,
        "a temporary and a permanent object cannot share the name " + name + "; choose another");
  }
}
