package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One version of a database's objects. It is immutable and thread-safe, and needs no connection.
 * Names are compared without case, and lists are in the order of the objects' creation.
 */
public final class Schema {
  /** The schema that every database has. */
  public static final String PUBLIC = QualifiedName.PUBLIC;

  public static final Schema EMPTY = new Schema(List.of());

  /** The kinds of object that a definition can name. */
  private static final Set<Kind> NAMED =
      Set.of(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW, Kind.SEQUENCE, Kind.ROUTINE, Kind.TYPE);

  /** Supplies a schema when it is needed. */
  public interface Source {
    Schema read() throws SQLException;
  }

  /** Finds what an object's stored form mentions in this schema. */
  public interface Binding {
    Mentions bind() throws SQLException;
  }

  private final Map<SchemaObject, Mentions> mentions = new ConcurrentHashMap<>();
  private final List<SchemaObject> objects;
  private final Map<ObjectId, SchemaObject> byId;
  private final Map<String, SchemaObject> byStoredForm;
  private final Supplier<Map<ObjectId, List<SchemaObject>>> byOwner = Lazy.of(this::groupByOwner);
  private final Supplier<Map<Integer, SchemaObject>> byOid = Lazy.of(this::indexByOid);
  private final Supplier<Set<String>> temporaryNames = Lazy.of(this::findTemporaryNames);
  private final Supplier<String> name = Lazy.of(this::findName);
  private final Supplier<List<String>> schemas = Lazy.of(this::findSchemas);
  private final Supplier<UserTypes> types = Lazy.of(() -> new UserTypes(objects(Kind.TYPE)));
  private final Supplier<Collations> collations =
      Lazy.of(() -> new Collations(objects(Kind.COLLATION)));
  private final Supplier<Routines> routines =
      Lazy.of(() -> new Routines(objects(Kind.ROUTINE, Kind.FUNCTION_TRIGGER)));
  private final Supplier<SequenceCatalog> sequences =
      Lazy.of(() -> new SequenceCatalog(objects(Kind.TABLE, Kind.SEQUENCE)));

  private final Supplier<List<MaterializedView>> materializedViews =
      Lazy.of(this::findMaterializedViews);

  private final Supplier<OldPaths> oldPaths = Lazy.of(() -> new OldPaths(this));

  public Schema(List<SchemaObject> objects) {
    this.objects = List.copyOf(objects);
    this.byId = new HashMap<>(objects.size() * 2);
    this.byStoredForm = new HashMap<>(objects.size() * 2);
    for (SchemaObject object : objects) {
      byId.put(object.id(), object);
      byStoredForm.put(object.stored().sql(), object);
    }
  }

  /** Returns {@code public}, or the second name that a migration has given to it. */
  public String name() {
    return name.get();
  }

  private String findName() {
    return objects(Kind.SCHEMA_NAME).stream().map(SchemaObject::name).findAny().orElse(PUBLIC);
  }

  /** Returns the names of the schemas. The first is {@code public}, whatever its second name. */
  public List<String> schemas() {
    return schemas.get();
  }

  private List<String> findSchemas() {
    return Stream.concat(Stream.of(PUBLIC), objects(Kind.SCHEMA).stream().map(SchemaObject::name))
        .toList();
  }

  /** Returns the one of the {@link #schemas} that a name means, or null. */
  public String schemaNamed(String name) {
    return SqlNames.same(name, name())
        ? PUBLIC
        : schemas().stream().filter(each -> SqlNames.same(each, name)).findAny().orElse(null);
  }

  public List<SchemaObject> objects() {
    return objects;
  }

  public List<SchemaObject> objects(Kind... kinds) {
    List<Kind> wanted = List.of(kinds);
    return objects.stream().filter(object -> wanted.contains(object.kind())).toList();
  }

  /** Returns an object, or null. */
  public SchemaObject object(ObjectId id) {
    return byId.get(id);
  }

  /** Returns the object that has this {@link SchemaObject#oid}, or null. */
  public SchemaObject byOid(int oid) {
    return byOid.get().get(oid);
  }

  private Map<Integer, SchemaObject> indexByOid() {
    return objects.stream()
        .filter(object -> object.kind() != Kind.INTERNAL)
        .collect(Collectors.toUnmodifiableMap(SchemaObject::oid, object -> object));
  }

  /** Returns what SQLite stores as a table, view or index of this name, or null. */
  public SchemaObject relation(String storedName) {
    return byId.get(ObjectId.ofRelation(storedName));
  }

  /** Returns the object that has this stored form, or null. */
  public SchemaObject object(StoredDefinition stored) {
    return byStoredForm.get(stored.sql());
  }

  /**
   * Returns what SQLite stores under the given types, such as {@code "view"}, except for internal
   * objects. Plans need this to change SQLite's schema.
   */
  public List<StoredDefinition> stored(String... types) {
    List<String> wanted = List.of(types);
    return objects.stream()
        .filter(object -> object.kind() != Kind.INTERNAL)
        .map(SchemaObject::stored)
        .filter(stored -> wanted.contains(stored.type()))
        .toList();
  }

  /**
   * Returns a table that has a constraint, or null.
   *
   * @param stored the constraint's name, with the schema as in a stored name
   */
  public TableModel tableWithConstraint(String stored) {
    QualifiedName wanted = QualifiedName.ofStored(stored);
    String name = SqlNames.lower(wanted.name());
    return objects(Kind.TABLE).stream()
        .filter(table -> SqlNames.same(table.schema(), wanted.schema()))
        .filter(table -> table.constraintNames().contains(name) || beginsLike(name, table))
        .map(SchemaObject::table)
        .filter(table -> new ConstraintNames(table).find(name) != null)
        .findFirst()
        .orElse(null);
  }

  /** A generated name begins with the table's name, of which it may keep as few as 7 characters. */
  private static boolean beginsLike(String name, SchemaObject table) {
    String start = SqlNames.lower(table.qualifiedName().name());
    boolean mayBeClipped = name.getBytes(StandardCharsets.UTF_8).length >= 57;
    return mayBeClipped
        ? name.regionMatches(0, start, 0, Math.min(7, start.length()))
        : name.startsWith(start) && name.startsWith("_", start.length());
  }

  /** Returns the indexes and triggers of a table or view. */
  public List<SchemaObject> ownedBy(ObjectId owner) {
    return byOwner.get().getOrDefault(owner, List.of());
  }

  private Map<ObjectId, List<SchemaObject>> groupByOwner() {
    return objects.stream()
        .filter(object -> object.owner() != null)
        .collect(Collectors.groupingBy(SchemaObject::owner, Collectors.toUnmodifiableList()));
  }

  /**
   * Returns the tables and columns on which an object's stored form depends. The binder finds them
   * when they are first needed in this version of the schema.
   */
  public Mentions mentionsOf(SchemaObject object, Binding binding) throws SQLException {
    Mentions known = mentions.get(object);
    if (known == null) {
      known = binding.bind();
      mentions.put(object, known);
    }
    return known;
  }

  /** Returns the objects that an object may depend on, by its {@link SchemaObject#usedNames}. */
  public List<SchemaObject> dependenciesOf(SchemaObject user) {
    return objects.stream().filter(used -> dependsOn(user, used)).toList();
  }

  /** Returns the objects that may depend on an object. */
  public List<SchemaObject> dependentsOf(SchemaObject used) {
    return objects.stream().filter(user -> dependsOn(user, used)).toList();
  }

  private static boolean dependsOn(SchemaObject user, SchemaObject used) {
    return NAMED.contains(used.kind())
        && !user.id().equals(used.id())
        && user.usedNames().contains(SqlNames.lower(used.name()));
  }

  /** Returns the lower-case names of the temporary tables, views and sequences. */
  public Set<String> temporaryNames() {
    return temporaryNames.get();
  }

  public boolean isTemporary(SchemaObject object) {
    return temporaryNames.get().contains(SqlNames.lower(object.stored().table()));
  }

  private Set<String> findTemporaryNames() {
    return objects(Kind.TEMPORARY_MARKER).stream()
        .map(SchemaObject::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  public List<MaterializedView> materializedViews() {
    return materializedViews.get();
  }

  /** Returns the materialized view of this name, or null. */
  public MaterializedView materializedView(String name) {
    return materializedViews().stream()
        .filter(view -> SqlNames.same(view.name(), name))
        .findAny()
        .orElse(null);
  }

  private List<MaterializedView> findMaterializedViews() {
    return objects(Kind.MATERIALIZED_QUERY, Kind.UNPOPULATED_QUERY).stream()
        .filter(query -> object(query.owner()) != null)
        .map(query -> new MaterializedView(object(query.owner()), query))
        .toList();
  }

  public UserTypes types() {
    return types.get();
  }

  public Collations collations() {
    return collations.get();
  }

  public Routines routines() {
    return routines.get();
  }

  /** Returns the search path of a routine's body, or null if it has that of its caller. */
  public List<String> pathOf(Routine routine) {
    boolean isOld =
        routine.kind() != Routine.Kind.DO
            && routines().objects(routine.name()).stream()
                .anyMatch(each -> each.hasOldPath() && each.routine().sql().equals(routine.sql()));
    return isOld ? oldPaths.get().of(routine) : routine.searchPath();
  }

  /** Returns all sequences, including the counters of tables. */
  public SequenceCatalog sequences() {
    return sequences.get();
  }

  /** Like {@link #sequences}, but may leave out the counters of other tables. */
  public SequenceCatalog sequencesAround(String table) {
    List<SchemaObject> near = new ArrayList<>(objects(Kind.TABLE, Kind.SEQUENCE));
    ObjectId id = ObjectId.ofRelation(table);
    near.removeIf(object ->
        object.kind() == Kind.TABLE
            && !object.id().equals(id)
            && object.sequencesByColumn().isEmpty());
    return new SequenceCatalog(near);
  }
}
