package dev.lockstep.sql.runtime.access;

import static dev.lockstep.sql.runtime.access.Privilege.CONNECT;
import static dev.lockstep.sql.runtime.access.Privilege.CREATE;
import static dev.lockstep.sql.runtime.access.Privilege.EXECUTE;
import static dev.lockstep.sql.runtime.access.Privilege.FOLLOW;
import static dev.lockstep.sql.runtime.access.Privilege.REFERENCES;
import static dev.lockstep.sql.runtime.access.Privilege.SELECT;
import static dev.lockstep.sql.runtime.access.Privilege.TEMPORARY;
import static dev.lockstep.sql.runtime.access.Privilege.TRUNCATE;
import static dev.lockstep.sql.runtime.access.Privilege.UPDATE;
import static dev.lockstep.sql.runtime.access.Privilege.USAGE;
import static dev.lockstep.sql.runtime.access.Privilege.maskOf;

import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Something on which rights are held. This is part of the data format.
 *
 * @param id the object's id in the catalog, which is its name in SQLite in lower case
 */
public record Securable(String id, Kind kind, boolean isTemporary) {

  /** The id of the database. No table can have it. */
  public static final String DATABASE = "sqlite_database";

  /** The id of the schema {@code public}, which SQLite does not store. */
  public static final String PUBLIC_SCHEMA = "sqlite_public";

  private static final String SCHEMA_PREFIX = "lockstep_schema_";
  private static final String ROUTINE_PREFIX = "lockstep_routine_";

  private static final Map<String, Kind> KINDS_BY_PREFIX =
      Map.of(
          SCHEMA_PREFIX,
          Kind.SCHEMA,
          ROUTINE_PREFIX,
          Kind.ROUTINE,
          InternalTables.TYPE_VIEW_PREFIX,
          Kind.TYPE,
          InternalTables.TRIGGER_VIEW_PREFIX,
          Kind.TRIGGER);

  /** The name of a routine, a type or a schema may contain the prefix of the internal tables. */
  private static final String OBJECTS =
      ("SELECT name, type = 'view', %s, type = 'view' AND instr(sql, '%s'), %s FROM"
              + " main.sqlite_schema WHERE type IN ('table', 'view')"
              + " AND (NOT instr(name, '%s') OR (type = 'view' AND name GLOB 'lockstep_*'))")
          .formatted(
              SequenceUpdate.IS_SEQUENCE,
              InternalTables.FEED_PREFIX,
              TemporaryObjects.IS_TEMPORARY,
              InternalTables.PREFIX);

  /** The kinds of object, each with the privileges that it has. */
  public enum Kind {
    /** A table or a view. */
    TABLE(Privilege.ON_ROWS | maskOf(TRUNCATE, REFERENCES, Privilege.TRIGGER)),
    SEQUENCE(maskOf(USAGE, SELECT, UPDATE)),
    FEED(maskOf(SELECT, FOLLOW)),
    ROUTINE(EXECUTE.bit()),
    TYPE(0),
    SCHEMA(maskOf(USAGE, CREATE)),
    DATABASE(maskOf(CREATE, CONNECT, TEMPORARY)),
    /** A trigger that executes a function. It belongs to the owner of its table. */
    TRIGGER(0),
    /** A table of SQLite, or a view of Lockstep. Only a grant that names it opens it. */
    INTERNAL(0);

    private final int privileges;

    Kind(int privileges) {
      this.privileges = privileges;
    }

    public int privileges() {
      return privileges;
    }

    public boolean hasOwner() {
      return this != TRIGGER && this != INTERNAL;
    }

    /** Returns what an object of this kind gets from a grant on many objects. */
    public int shareOf(int granted) {
      return this != FEED ? granted & privileges : SELECT.in(granted) ? FOLLOW.bit() : 0;
    }
  }

  /** Returns all that a connection sees, by id. */
  public static SortedMap<String, Securable> allIn(Connection connection) throws SQLException {
    SortedMap<String, Securable> all = new TreeMap<>();
    all.put(DATABASE, new Securable(DATABASE, Kind.DATABASE, false));
    all.put(PUBLIC_SCHEMA, new Securable(PUBLIC_SCHEMA, Kind.SCHEMA, false));
    // The query of a materialized view is a part of its table.
    String parts = ObjectTable.exists(connection) ? " AND NOT " + ObjectTable.IS_OWNED_VIEW : "";
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(OBJECTS + parts)) {
      while (row.next()) {
        String id = SqlNames.lower(row.getString(1));
        Kind kind = row.getBoolean(3) ? Kind.SEQUENCE : row.getBoolean(4) ? Kind.FEED : Kind.TABLE;
        if (id.startsWith("sqlite_")) {
          kind = Kind.INTERNAL;
        } else if (row.getBoolean(2) && kindOf(id) != Kind.TABLE) {
          kind = kindOf(id);
        }
        all.put(id, new Securable(id, kind, row.getBoolean(5)));
      }
    }
    return all;
  }

  /** Returns the kind that an id shows. Sequences and feeds look like tables. */
  public static Kind kindOf(String id) {
    if (id.equals(DATABASE) || id.equals(PUBLIC_SCHEMA)) {
      return id.equals(DATABASE) ? Kind.DATABASE : Kind.SCHEMA;
    }
    return KINDS_BY_PREFIX.getOrDefault(prefixOf(id), Kind.TABLE);
  }

  private static String prefixOf(String id) {
    return KINDS_BY_PREFIX.keySet().stream().filter(id::startsWith).findAny().orElse("");
  }

  public static String idOfSchema(String schema) {
    String name = SqlNames.lower(schema);
    return name.equals(QualifiedName.PUBLIC) ? PUBLIC_SCHEMA : SCHEMA_PREFIX + name;
  }

  /** Returns the name of the schema that an object is in. That of a schema is its own. */
  public static String schemaOf(String id) {
    String name = nameOf(id);
    return switch (kindOf(id)) {
      case SCHEMA -> name;
      // The types of an overload's parameters have schemas too.
      case ROUTINE -> QualifiedName.ofStored(name.split("\\(", -1)[0]).schema();
      default -> QualifiedName.ofStored(name).schema();
    };
  }

  /** Returns the stored name that an id contains. */
  public static String nameOf(String id) {
    return id.equals(PUBLIC_SCHEMA) ? QualifiedName.PUBLIC : id.substring(prefixOf(id).length());
  }

  /** Returns an object's name in {@code lockstep.grants}. */
  public static String inGrants(String id) {
    Kind kind = kindOf(id);
    return switch (kind) {
      case DATABASE -> "DATABASE";
      case TABLE -> QualifiedName.inGrants(id);
      default -> kind + " " + QualifiedName.inMessage(nameOf(id));
    };
  }

  /** Returns what errors call an object, such as {@code schema billing}. */
  public static String describe(String id) {
    return id.equals(DATABASE)
        ? "the database"
        : SqlNames.lower(kindOf(id).name()) + " " + QualifiedName.inMessage(nameOf(id));
  }
}
