package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Objects;

/** Finds the objects that names mean under one search path. All results are stored names. */
public final class Namespace {
  /** The kinds of object among which a name is unique within its schema. */
  public enum Space {
    /** Tables, views, sequences and indexes. */
    RELATION,
    TYPE,
    ROUTINE,
    /** Triggers with a body in SQLite's style. */
    TRIGGER
  }

  /** The kind of text whose names are looked up. */
  private enum Text {
    /** One that is translated for its session. */
    WRITTEN,
    /** One that is resolved already, so that each name means itself. */
    RESOLVED,
    /** A body that becomes part of a stored form. */
    STORED
  }

  private final Schema schema;
  private final ClientOptions options;
  private final Text text;

  /** The view or table whose definition has the text, or null. */
  private final String definition;

  private final List<String> path;

  Namespace(Schema schema, ClientOptions options) {
    this(schema, options, Text.WRITTEN, null);
  }

  private Namespace(Schema schema, ClientOptions options, Text text, String definition) {
    this.schema = schema;
    this.options = options;
    this.text = text;
    this.definition = definition;
    this.path = existing(text == Text.RESOLVED ? SearchPath.PUBLIC : options.searchPath());
  }

  private List<String> existing(SearchPath schemas) {
    return schemas.expanded().stream()
        .filter(name -> !options.closedSchemas().contains(name))
        .map(schema::schemaNamed)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Returns the namespace of a routine's body, if this is that of its caller. */
  public Namespace inside(Routine routine) {
    return inside(routine, null);
  }

  /** Like {@link #inside(Routine)}, for the function of a trigger, which may be null. */
  public Namespace inside(Routine routine, FunctionTrigger trigger) {
    List<String> declared = schema.pathOf(routine);
    SearchPath caller = options.searchPath();
    ClientOptions acting = routine.isSecurityDefiner() ? options.ofOwner() : options;
    Text body = text == Text.STORED ? text : Text.WRITTEN;
    if (declared == null) {
      // A definition cannot know its users' paths. They are likely to have the routine's schema.
      SearchPath same =
          text == Text.STORED
              ? caller.with(SearchPath.joined(caller.names(), List.of(schemaOf(routine.name()))))
              : caller;
      return new Namespace(schema, acting.with(same), body, definition);
    }
    List<String> names =
        declared.stream()
            .map(name ->
                trigger != null && name.equals(SearchPath.TABLE) ? schemaOf(trigger.table()) : name)
            .toList();
    SearchPath outer = definition == null ? caller : homeOf(definition);
    return new Namespace(schema, acting.with(outer.inside(names)), body, null);
  }

  private static String schemaOf(String stored) {
    return QualifiedName.ofStored(stored).schema();
  }

  private SearchPath homeOf(String stored) {
    return options.searchPath().with(List.of(schemaOf(stored), Schema.PUBLIC));
  }

  /**
   * Returns the namespace in which routines are folded into the stored form of a view or table. It
   * is the same for all sessions, because any of them may translate the object again.
   */
  public Namespace ofDefinition(String stored) {
    return new Namespace(schema, options.ofOwner().with(homeOf(stored)), Text.STORED, stored);
  }

  /** Returns the namespace that PostgreSQL gives those routines: that of the object's user. */
  public Namespace using(String stored) {
    return new Namespace(schema, options, Text.WRITTEN, stored);
  }

  /** Whether {@link #using} an object may find other objects than its stored form has. */
  public boolean mayDifferFromDefinitions() {
    return text != Text.STORED
        && !schema.routines().isEmpty()
        && (schema.schemas().size() > 1 || !isPublicOnly());
  }

  public Schema schema() {
    return schema;
  }

  public ClientOptions options() {
    return options;
  }

  /** Returns the schemas of the search path that exist, as {@link Schema#schemas} names them. */
  public List<String> path() {
    return path;
  }

  /** Returns the schemas that {@code current_schemas} shows, with the second name of public. */
  public List<String> shownPath() {
    SearchPath all = options.searchPath();
    return existing(all.with(all.afterCaller())).stream()
        .map(each -> each.equals(Schema.PUBLIC) ? schema.name() : each)
        .toList();
  }

  /** Whether every name without a schema is its own stored name. */
  public boolean isPublicOnly() {
    return path.equals(List.of(Schema.PUBLIC));
  }

  /** Returns the schema in which new objects are created, or null if there is none. */
  public String current() {
    return path.isEmpty() ? null : path.get(0);
  }

  /**
   * Returns the object that a name means, or null if there is none. Overloads in several schemas
   * have a {@linkplain Routines#jointName joint name}.
   *
   * @param qualifier null to search the path
   */
  public String find(Space space, String qualifier, String name) {
    if (qualifier != null) {
      String named =
          SqlNames.same(qualifier, "main") ? Schema.PUBLIC : schema.schemaNamed(qualifier);
      String stored = named == null ? null : new QualifiedName(named, name).stored();
      return stored != null && exists(space, stored) ? stored : null;
    } else if (space == Space.RELATION && schema.temporaryNames().contains(SqlNames.lower(name))) {
      return name;
    } else if (space == Space.ROUTINE && path.size() > 1) {
      // A caller must not add a better overload to those that a routine's own schemas have.
      SearchPath all = options.searchPath();
      String own = schema.routines().jointName(existing(all.with(all.beforeCaller())), name);
      return own != null ? own : schema.routines().jointName(path, name);
    }
    return path.stream()
        .map(each -> new QualifiedName(each, name).stored())
        .filter(stored -> exists(space, stored))
        .findFirst()
        .orElse(null);
  }

  /** Like {@link #find}, for the name that ends at a token. Scans of a routine's body use this. */
  public String findAt(Space space, Words words, int last) {
    boolean isQualified = last > 1 && words.isSymbol(last - 1, '.');
    return find(space, isQualified ? words.unquoted(last - 2) : null, words.unquoted(last));
  }

  /** Returns the routines that the name at a token means. */
  public List<Routine> routinesAt(Words words, int last) {
    String stored = findAt(Space.ROUTINE, words, last);
    return stored == null ? List.of() : schema.routines().named(stored);
  }

  /**
   * Returns the namespace of a text that has stored names, each of which means itself. The routines
   * that it calls still inherit the path.
   */
  public Namespace ofStoredNames() {
    return new Namespace(schema, options, Text.RESOLVED, definition);
  }

  /** Whether an object's name finds it without its schema. */
  public boolean isVisible(Space space, String stored) {
    String found = find(space, null, QualifiedName.localPart(stored));
    return space == Space.ROUTINE && found != null
        ? Routines.partsOf(found).stream().anyMatch(each -> SqlNames.same(stored, each))
        : SqlNames.same(stored, found);
  }

  /** Whether an object has this stored name. */
  public boolean exists(Space space, String stored) {
    return switch (space) {
      case RELATION -> schema.relation(stored) != null || isImplicit(stored);
      case TYPE -> schema.types().contains(stored);
      case ROUTINE -> schema.routines().has(stored);
      case TRIGGER -> schema.object(ObjectId.ofTrigger(stored)) != null;
    };
  }

  /** Whether this is the counter of a table, or the index of a key, which SQLite does not name. */
  private boolean isImplicit(String stored) {
    TableModel table = schema.tableWithConstraint(stored);
    TableModel.Kind kind =
        table == null
            ? null
            : new ConstraintNames(table).find(QualifiedName.localPart(stored)).kind();
    return kind == TableModel.Kind.PRIMARY_KEY
        || kind == TableModel.Kind.UNIQUE
        || schema.sequences().find(stored) != null;
  }
}
