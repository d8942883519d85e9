package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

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

  private final Schema schema;
  private final ClientOptions options;
  private final List<String> path;

  Namespace(Schema schema, ClientOptions options) {
    this.schema = schema;
    this.options = options;
    Set<String> existing = new LinkedHashSet<>();
    options.searchPath().expanded().stream()
        .filter(name -> !options.closedSchemas().contains(name))
        .map(schema::schemaNamed)
        .filter(Objects::nonNull)
        .forEach(existing::add);
    this.path = List.copyOf(existing);
  }

  /** Returns the namespace of the same session under another path. */
  public Namespace under(List<String> schemas) {
    return new Namespace(schema, options.with(options.searchPath().with(schemas)));
  }

  /**
   * Returns the namespace of a routine's body, if this is that of its caller. The routine's own
   * schema is always searched. A routine with more rights than its caller searches it and {@code
   * public} first, so that the caller cannot turn it against the tables of another schema.
   */
  public Namespace inside(Routine routine) {
    if (routine.kind() == Routine.Kind.DO) {
      return this;
    }
    if (routine.isSecurityDefiner() && !options.closedSchemas().isEmpty()) {
      return new Namespace(schema, options.ofOwner()).inside(routine);
    }
    String own = QualifiedName.ofStored(routine.name()).schema();
    if (routine.searchPath() != null) {
      return under(concat(routine.searchPath(), List.of(own)));
    }
    return under(
        routine.isSecurityDefiner() && !routine.isTriggerFunction()
            ? concat(List.of(own, Schema.PUBLIC), path)
            : concat(path, List.of(own)));
  }

  /** Returns the caller's namespace for a trigger's function, which has all rights. */
  public Namespace firing(FunctionTrigger trigger) {
    List<String> first =
        List.of(
            QualifiedName.ofStored(trigger.table()).schema(),
            QualifiedName.ofStored(trigger.function()).schema(),
            Schema.PUBLIC);
    return under(concat(first, path));
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /**
   * Returns the namespace of the routines that are folded into a stored object. It is the same for
   * all sessions, because any of them may translate the object again.
   */
  public Namespace ofDefinition(String stored) {
    return new Namespace(schema, options.ofOwner())
        .under(List.of(QualifiedName.ofStored(stored).schema(), Schema.PUBLIC));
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

  /** Whether every name without a schema is its own stored name. */
  public boolean isPublicOnly() {
    return path.equals(List.of(Schema.PUBLIC));
  }

  /** Returns the schema in which new objects are created, or null if there is none. */
  public String current() {
    return path.isEmpty() ? null : path.get(0);
  }

  /**
   * Returns the object that a name means, or null if there is none.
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

  /** Returns the namespace of a text that has stored names, each of which means itself. */
  public Namespace ofStoredNames() {
    return under(List.of(Schema.PUBLIC));
  }

  /** Whether an object's name finds it without its schema. */
  public boolean isVisible(Space space, String stored) {
    return SqlNames.same(stored, find(space, null, QualifiedName.localPart(stored)));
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
