package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.legacy.schema.SchemaView;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Carries out CREATE, ALTER and DROP SCHEMA, and SET SCHEMA, through simpler statements on the
 * objects.
 */
public final class SchemaChanges {
  private static final Pattern MENTION = Pattern.compile("(?is)(?:CREATE|ALTER|DROP)\\b.*?SCHEMA");

  /** Among these is {@code main}, which is SQLite's name for public. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?is)(pg|sqlite|pragma|lockstep)_.*|information_schema|lockstep|main|sqlite|temp");

  /** The kinds of object that the user sees in no schema. */
  private static final Set<Kind> BOOKKEEPING =
      Set.of(
          Kind.SCHEMA,
          Kind.SCHEMA_NAME,
          Kind.COLLATION,
          Kind.TEMPORARY_MARKER,
          Kind.DERIVED_TRIGGER,
          Kind.LIMIT_TRIGGER,
          Kind.INTERNAL);

  /** The tables that migration tools create before the first migration runs. */
  private static final Set<String> HISTORY =
      Set.of("flyway_schema_history", "databasechangelog", "databasechangeloglock");

  /** Takes the steps. Their names are stored names. */
  public interface Steps {
    /** Translates a statement with all that follows from it, as if a client had sent it. */
    void define(String sql) throws StatementException, SQLException;

    /** Adds a statement of SQLite. */
    void addVerbatim(String sql);

    void warn(String warning);
  }

  private final Workspace workspace;
  private final Namespace namespace;
  private final Steps steps;

  public SchemaChanges(Workspace workspace, Namespace namespace, Steps steps) {
    this.workspace = workspace;
    this.namespace = namespace;
    this.steps = steps;
  }

  /** Returns null for any other statement. */
  public static Utility.OnSchemas commandIn(String sql) throws StatementException {
    if (!MENTION.matcher(sql).lookingAt()) {
      return null;
    }
    Words words = Words.of(sql);
    boolean mayBe =
        words.are(1, "SCHEMA") || words.are(Math.max(0, words.size() - 3), "SET", "SCHEMA");
    return mayBe
            && new SqlParser(sql, Dialect.EXTENDED).parseUtility()
                instanceof Utility.OnSchemas command
        ? command
        : null;
  }

  public void carryOut(Utility.OnSchemas command) throws StatementException, SQLException {
    switch (command) {
      case Utility.CreateSchema create -> create(create);
      case Utility.DropSchema drop -> drop(drop);
      case Utility.EmptySchema empty -> dropObjects(existing(empty.name()));
      case Utility.RenameSchema rename -> rename(rename);
      case Utility.SetSchema move ->
          new SchemaMove(workspace, steps, existing(move.schema())).of(move, namespace);
    }
  }

  /**
   * Refuses to drop the view that stores a schema. A tool that drops all views thus fails, and
   * wipes no other schema.
   */
  static void refuseDropOfView(String name, Schema model) throws StatementException {
    SchemaObject view = model.relation(name);
    if (view != null && view.kind() == Kind.SCHEMA) {
      throw Refusal.of(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "this would drop the schema %s; use DROP SCHEMA, or a plug-in that knows schemas"
              .formatted(view.name()));
    }
  }

  private String existing(String name) throws StatementException, SQLException {
    String schema =
        SqlNames.same(name, "main") ? Schema.PUBLIC : workspace.model().schemaNamed(name);
    if (schema == null) {
      throw missing(name);
    }
    return schema;
  }

  private static StatementException missing(String name) {
    return Refusal.of(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + name);
  }

  private void create(Utility.CreateSchema create) throws StatementException, SQLException {
    boolean isNew = workspace.model().schemaNamed(create.name()) == null;
    create(create.name(), create.ifNotExists());
    if (isNew && create.owner() != null) {
      steps.define(
          "ALTER SCHEMA %s OWNER TO %s".formatted(SqlNames.quoted(create.name()), create.owner()));
    }
  }

  private void create(String name, boolean ifNotExists) throws StatementException, SQLException {
    String existing = workspace.model().schemaNamed(name);
    if (existing != null) {
      // DROP SCHEMA leaves public in place, and scripts then create it again.
      boolean isHarmless =
          SqlNames.same(name, Schema.PUBLIC)
              || (existing.equals(Schema.PUBLIC) && firstObject() == null);
      if (!ifNotExists && !isHarmless) {
        throw Refusal.of(SqlState.DUPLICATE_SCHEMA, "the schema " + name + " exists already");
      }
      steps.warn("the schema " + name + " exists already");
    } else if (RESERVED.matcher(name).matches()) {
      throw Refusal.of(
          SqlState.RESERVED_NAME, "the name " + name + " is reserved; give the schema another");
    } else if (name.isEmpty() || name.indexOf(QualifiedName.SEPARATOR) >= 0) {
      throw Refusal.of(
          Refusal.SYNTAX, "the name of a schema cannot be empty, or contain the character U+2237");
    } else {
      refuseAdoption(name);
      steps.addVerbatim(SchemaView.sql(name));
    }
  }

  /** An object whose name contains the separator would join a new schema, and get its grants. */
  private void refuseAdoption(String schema) throws StatementException, SQLException {
    List<SchemaObject> objects = objectsOf(workspace.model(), schema, Kind.values());
    if (!objects.isEmpty()) {
      throw Refusal.of(
          SqlState.DUPLICATE_OBJECT,
          "the name of %s begins with %s and the character U+2237; rename it first"
              .formatted(objects.get(0).name(), schema));
    }
  }

  private void drop(Utility.DropSchema drop) throws StatementException, SQLException {
    for (String name : drop.names()) {
      String schema = workspace.model().schemaNamed(name);
      if (schema == null && drop.ifExists()) {
        steps.warn("nothing is dropped: there is no schema " + name);
        continue;
      } else if (schema == null) {
        throw missing(name);
      } else if (schema.equals(Schema.PUBLIC) && !SqlNames.same(name, Schema.PUBLIC)) {
        dropSecondName(name, drop.cascades());
        continue;
      } else if (drop.cascades()) {
        dropObjects(schema);
      }
      dropEmpty(schema);
    }
  }

  /**
   * Nothing tells under which of its names an object of public was created. So CASCADE could remove
   * those of another application too.
   */
  private void dropSecondName(String name, boolean cascades)
      throws StatementException, SQLException {
    String object = firstObject();
    if (object != null) {
      String problem = "the schema " + name + " still has " + object;
      throw cascades
          ? Refusal.unsupported(
              problem
                  + ", and CASCADE would drop all of public with it; drop the objects by name, or"
                  + " the database")
          : Refusal.of(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, problem);
    }
    steps.addVerbatim("DROP VIEW " + SchemaNameView.NAME);
  }

  /** Returns an object of public that no migration tool has created for itself, or null. */
  private String firstObject() throws StatementException, SQLException {
    return objectsOf(workspace.model(), Schema.PUBLIC, Kind.values()).stream()
        .filter(object -> !BOOKKEEPING.contains(object.kind()))
        .map(object -> object.owner() == null ? object.name() : object.owner().storedName())
        .filter(name -> !HISTORY.contains(SqlNames.lower(name)))
        .sorted()
        .findFirst()
        .orElse(null);
  }

  private void dropObjects(String schema) throws StatementException, SQLException {
    for (SchemaObject feed : objectsOf(workspace.model(), schema, Kind.FEED)) {
      steps.define("DROP FEED " + SqlNames.quoted(feed.name()));
    }
    dropAll("VIEW", schema, Kind.VIEW, Kind.MATERIALIZED_QUERY, Kind.UNPOPULATED_QUERY);
    dropAll("TABLE", schema, Kind.TABLE, Kind.VIRTUAL_TABLE);
    dropAll("ROUTINE", schema, Kind.ROUTINE);
    dropAll("SEQUENCE", schema, Kind.SEQUENCE);
    dropAll("TYPE", schema, Kind.TYPE);
    for (SchemaObject collation : objectsOf(workspace.model(), schema, Kind.COLLATION)) {
      if (!collation.name().equals(CollationView.DEFAULT)) {
        steps.define("DROP COLLATION " + referenceTo(collation));
      }
    }
  }

  private void dropAll(String keyword, String schema, Kind... kinds)
      throws StatementException, SQLException {
    List<SchemaObject> objects = objectsOf(workspace.model(), schema, kinds);
    if (!objects.isEmpty()) {
      steps.define(
          objects.stream()
              .map(SchemaChanges::referenceTo)
              .collect(Collectors.joining(", ", "DROP " + keyword + " IF EXISTS ", " CASCADE")));
    }
  }

  /** Returns an object's name for DROP or ALTER, with the parameters of a routine. */
  static String referenceTo(SchemaObject object) {
    return SqlNames.quoted(object.name())
        + (object.kind() == Kind.ROUTINE
            ? "(" + new RoutineText(object.routine()).parameters() + ")"
            : "");
  }

  static List<SchemaObject> objectsOf(Schema model, String schema, Kind... kinds) {
    return model.objects(kinds).stream()
        .filter(object -> SqlNames.same(object.schema(), schema) && !model.isTemporary(object))
        .filter(object -> !object.name().equals(SqlMode.MARKER_VIEW))
        .toList();
  }

  private void dropEmpty(String schema) throws StatementException, SQLException {
    Schema model = workspace.model();
    for (SchemaObject object : objectsOf(model, schema, Kind.values())) {
      if (!BOOKKEEPING.contains(object.kind())) {
        throw Refusal.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "the schema %s still has %s".formatted(schema, object.qualifiedName().name()));
      }
    }
    if (schema.equals(Schema.PUBLIC)) {
      steps.warn("the schema public is empty, and stays: every database has it");
    } else {
      steps.addVerbatim(model.relation(SchemaView.PREFIX + schema).drop());
    }
  }

  private void rename(Utility.RenameSchema rename) throws StatementException, SQLException {
    String schema = existing(rename.name());
    if (schema.equals(Schema.PUBLIC)) {
      throw Refusal.unsupported(
          "the schema public cannot be renamed; move its objects with SET SCHEMA");
    } else if (SqlNames.same(rename.newName(), Schema.PUBLIC)) {
      throw Refusal.of(SqlState.DUPLICATE_SCHEMA, "the schema public exists already");
    }
    create(rename.newName(), false);
    new SchemaMove(workspace, steps, rename.newName()).ofAll(schema);
    renameInPaths(schema, rename.newName());
    dropEmpty(schema);
    workspace
        .catalogChanges()
        .rename(
            ObjectId.ofRelation(SchemaView.PREFIX + schema), SchemaView.PREFIX + rename.newName());
  }

  /** A routine would otherwise find the objects of the next schema on its path. */
  private void renameInPaths(String schema, String newName)
      throws StatementException, SQLException {
    for (SchemaObject routine : workspace.model().objects(Kind.ROUTINE)) {
      List<String> path = routine.routine().searchPath();
      if (path != null && path.stream().anyMatch(each -> SqlNames.same(each, schema))) {
        steps.define(
            path.stream()
                .map(each -> Words.string(SqlNames.same(each, schema) ? newName : each))
                .collect(
                    Collectors.joining(
                        ", ",
                        "ALTER ROUTINE " + referenceTo(routine) + " SET search_path TO ",
                        "")));
      }
    }
  }
}
