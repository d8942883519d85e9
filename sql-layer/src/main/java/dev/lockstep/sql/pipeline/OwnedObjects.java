package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The rights that definitions need for the stored names in them. */
record OwnedObjects(Catalog catalog) {

  /** An object of such a name could pass for a schema, a routine or a table of Lockstep. */
  private static final Pattern RESERVED = Pattern.compile("(?is)(lockstep|sqlite|pragma)_.*");

  /** Returns the id of what has the owner for a name, such as an index's table; or null. */
  String idOf(String name) throws SQLException {
    SchemaObject object = catalog.schema().relation(name);
    if (object != null) {
      return (object.owner() == null ? object.id() : object.owner()).storedName();
    }
    Sequence counter = catalog.sequences().find(name);
    TableModel table = counter == null ? catalog.tableWithConstraint(name) : null;
    return counter != null
        ? SqlNames.lower(counter.table())
        : table == null ? null : SqlNames.lower(table.name());
  }

  /** A missing object needs nothing, because its statement fails or does nothing. */
  RequiredRights toAlter(String name) throws SQLException {
    String id = idOf(name);
    return id == null ? RequiredRights.NOTHING : RequiredRights.toName(id).and(toReplace(name));
  }

  /** OR REPLACE needs no USAGE on the schema. */
  RequiredRights toReplace(String name) throws SQLException {
    String id = idOf(name);
    if (id == null) {
      return RequiredRights.NOTHING;
    }
    return Securable.kindOf(SqlNames.lower(name)) == Securable.Kind.TABLE
        ? RequiredRights.on(id, Privilege.OWNER.bit())
        : RequiredRights.CREATE;
  }

  /**
   * Returns what is needed to create an object in the schema of a stored name.
   *
   * @param isNew whether the object will have this name
   */
  RequiredRights toCreate(String name, boolean isNew) throws SQLException {
    String schema = QualifiedName.ofStored(name).schema();
    if (isNew && RESERVED.matcher(name).matches()) {
      return RequiredRights.CREATE;
    } else if (!isNew && catalog.schema().temporaryNames().contains(SqlNames.lower(name))) {
      return RequiredRights.NOTHING;
    }
    return RequiredRights.onSchema(schema, Privilege.CREATE);
  }

  /** Returns what a name needs for itself, whatever its schema. */
  static RequiredRights toTake(String name) {
    return RESERVED.matcher(name).matches() ? RequiredRights.CREATE : RequiredRights.NOTHING;
  }

  RequiredRights toCreateTemporary(String name) {
    return RESERVED.matcher(name).matches() || !QualifiedName.ofStored(name).isInPublic()
        ? RequiredRights.CREATE
        : RequiredRights.on(Securable.DATABASE, Privilege.TEMPORARY.bit());
  }

  /** Unlike other renames, that of a type needs no CREATE on its schema in PostgreSQL. */
  static RequiredRights toRenameType(String name, String newName) {
    String schema = QualifiedName.ofStored(newName).schema();
    return SqlNames.same(schema, QualifiedName.ofStored(name).schema())
        ? toTake(newName)
        : toTake(newName).and(RequiredRights.onSchema(schema, Privilege.CREATE));
  }

  RequiredRights toRename(ObjectName object, String newName) throws SQLException {
    return catalog.schema().temporaryNames().contains(SqlNames.lower(object.name()))
        ? toCreateTemporary(newName)
        : toCreate(newName, true);
  }

  /**
   * Returns USAGE on the schema of each existing object outside public that a text names.
   *
   * @param created the name that the text defines, which is not looked up; or null
   */
  RequiredRights toNameAllIn(String sql, String created) throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    Words words = Words.of(sql);
    for (int i = 0; i < words.size(); i++) {
      String name = words.unquoted(i);
      if (words.tokens().get(i).isName()
          && !SqlNames.same(name, created)
          && !QualifiedName.ofStored(name).isInPublic()
          && (catalog.schema().relation(name) != null
              || catalog.schema().relation(InternalTables.TYPE_VIEW_PREFIX + name) != null
              || catalog.routines().has(name))) {
        all.add(RequiredRights.toName(name));
      }
    }
    return RequiredRights.all(all);
  }

  /** PostgreSQL resolves the names in a body of the language SQL when the routine is created. */
  RequiredRights toNameAllIn(Routine routine) {
    List<RequiredRights> all = new ArrayList<>();
    Words words = Words.of(routine.language() == Routine.Language.SQL ? routine.source() : "");
    for (int i = 2; i < words.size(); i++) {
      for (Namespace.Space space : Namespace.Space.values()) {
        String stored =
            words.isSymbol(i - 1, '.') ? catalog.namespace().findAt(space, words, i) : null;
        if (stored != null) {
          all.add(RequiredRights.toName(stored));
        }
      }
    }
    return RequiredRights.all(all);
  }

  /** Whoever inserts needs no right on the sequence of a default. So its author does. */
  RequiredRights toDrawAllIn(String sql) throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    Words words = Words.of(sql);
    for (int i = 0; i + 2 < words.size(); i++) {
      if (words.are(i, "NEXT", "VALUE", "FOR") && i + 3 < words.size()) {
        all.add(toDraw(words.unquoted(i + 3)));
      } else if (words.isSymbol(i + 1, '(')
          && words.unquoted(i).matches("(?i)(next|curr|set)val")) {
        int name = i + 2;
        while (words.isSymbol(name, '(') || words.are(name, "CAST")) {
          name++;
        }
        boolean isLiteral = words.is(name, SqlToken.Type.STRING) && !words.isSymbol(name + 1, '|');
        all.add(isLiteral ? toDraw(words.unquoted(name)) : RequiredRights.CREATE);
      }
    }
    return RequiredRights.all(all);
  }

  private RequiredRights toDraw(String literal) throws SQLException {
    Words name = Words.of(literal);
    String id = name.size() == 1 ? idOf(name.unquoted(0)) : null;
    return id == null ? RequiredRights.CREATE : RequiredRights.toUse(id, Privilege.USAGE.bit());
  }

  /** Whether a definition of a table, an index or a domain reads a table. */
  boolean hasQuery(String sql) throws SQLException {
    Words words = Words.of(sql);
    for (int i = 0; i + 1 < words.size(); i++) {
      boolean isInTable =
          words.are(i, "IN")
              && (words.isSymbol(i + 2, '.')
                  || RESERVED.matcher(words.unquoted(i + 1)).matches()
                  || catalog.schema().relation(words.unquoted(i + 1)) != null);
      if (isInTable
          || words.are(i, "SELECT")
          || (words.isSymbol(i, '(') && words.are(i + 1, "TABLE"))) {
        return true;
      }
    }
    return false;
  }
}
