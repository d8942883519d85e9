package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.access.Securable.Kind;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.RightsCommand;
import dev.lockstep.sql.syntax.RightsCommand.Subject;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds the objects and roles that one statement on rights names. */
final class Securables {

  private final Catalog catalog;

  /** What the statement names in vain. */
  final List<String> warnings = new ArrayList<>();

  Securables(Catalog catalog) {
    this.catalog = catalog;
  }

  String role(String written) {
    return written.equals(RightsCommand.CURRENT_USER)
        ? Objects.toString(catalog.options().searchPath().user(), written)
        : written;
  }

  List<String> roles(List<String> written) {
    return written.stream().map(this::role).toList();
  }

  /**
   * Returns a schema's name in lower case. Rights that were meant for an unknown schema would open
   * the tables of public, so the standard mode refuses them. SQLite's has only one, and warns.
   */
  String schema(String name) throws StatementException, SQLException {
    String schema =
        catalog.isThisSchema(name) ? QualifiedName.PUBLIC : catalog.schema().schemaNamed(name);
    if (schema == null && catalog.convertsValues()) {
      throw Refusal.of(
          SqlState.INVALID_SCHEMA_NAME,
          "rights are kept only for the user's schemas, and not for " + name);
    } else if (schema == null) {
      warnings.add("the name " + name + " is ignored: this applies to the only schema");
    }
    return SqlNames.lower(Objects.requireNonNullElse(schema, QualifiedName.PUBLIC));
  }

  /** Returns the object of a name. For an index or the counter of a serial key, returns null. */
  Securable named(Subject subject, ObjectName name) throws StatementException, SQLException {
    if (name.schema() != null) {
      schema(name.schema());
    }
    return switch (subject) {
      case DATABASE -> database(name.name());
      case SCHEMA -> new Securable(Securable.idOfSchema(schema(name.name())), Kind.SCHEMA, false);
      case TYPE -> type(name.name());
      case TABLE, SEQUENCE, ROUTINE -> relation(name.name(), subject == Subject.SEQUENCE);
    };
  }

  /** Whether a name is that of another database, or of a schema that everybody may use. */
  boolean isOutside(Subject subject, String name) throws SQLException {
    return subject == Subject.DATABASE
        ? !catalog.databaseName().orElse(name).equals(name)
        : subject == Subject.SCHEMA && name.matches("(?i)pg_catalog|information_schema|lockstep");
  }

  private Securable database(String name) throws StatementException, SQLException {
    if (isOutside(Subject.DATABASE, name)) {
      throw Refusal.unsupported(
          "each database has its own users and rights, and this is not %s; connect to that one"
              .formatted(name));
    }
    return new Securable(Securable.DATABASE, Kind.DATABASE, false);
  }

  private Securable type(String name) throws StatementException, SQLException {
    SchemaObject type = catalog.schema().relation(InternalTables.TYPE_VIEW_PREFIX + name);
    if (type == null) {
      throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such type: " + name);
    }
    return of(type);
  }

  private Securable relation(String name, boolean isSequence)
      throws StatementException, SQLException {
    SchemaObject object = catalog.schema().relation(name);
    Sequence sequence = catalog.sequences().find(name);
    if (sequence != null) {
      return sequence.isCounter() ? null : of(catalog.schema().relation(sequence.name()));
    } else if (object == null || SqlNames.lower(name).startsWith(InternalTables.PREFIX)) {
      throw Refusal.of(
          SqlState.UNDEFINED_TABLE,
          (isSequence ? "no such sequence: " : "no such table: ") + SqlNames.lower(name));
    } else if (isSequence) {
      throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, name + " is not a sequence");
    }
    return object.stored().type().equals("index") ? null : of(object);
  }

  /** Returns the tables, views, sequences and feeds of a schema. */
  List<Securable> relationsIn(String schema) throws SQLException {
    return catalog
        .schema()
        .objects(
            SchemaObject.Kind.TABLE,
            SchemaObject.Kind.VIRTUAL_TABLE,
            SchemaObject.Kind.VIEW,
            SchemaObject.Kind.SEQUENCE,
            SchemaObject.Kind.FEED)
        .stream()
        .filter(each -> SqlNames.same(each.schema(), schema) && !isTemporary(each))
        .map(Securables::of)
        .toList();
  }

  private boolean isTemporary(SchemaObject object) {
    return catalog.namespace().schema().isTemporary(object);
  }

  private static Securable of(SchemaObject object) {
    String id = object.id().storedName();
    Kind kind =
        switch (object.kind()) {
          case SEQUENCE -> Kind.SEQUENCE;
          case FEED -> Kind.FEED;
          default -> Securable.kindOf(id);
        };
    return new Securable(id, kind, false);
  }

  /** Returns what is needed to grant rights on an object, or to give it away. */
  static RequiredRights toManage(Securable object) {
    return object.kind() == Kind.SCHEMA || object.kind() == Kind.DATABASE
        ? RequiredRights.on(object.id(), Privilege.OWNER.bit())
        : RequiredRights.toUse(object.id(), Privilege.OWNER.bit());
  }
}
