package dev.lockstep.server.access;

import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.pipeline.statement.Privilege;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.Map;

/**
 * A user's effective privileges, including those granted through roles.
 *
 * @param database the bit set of database-wide privileges
 * @param schemas privileges on all tables of a schema besides {@code public}, by lower-case name
 * @param tables additional privileges, by lower-case table or view name
 */
public record Rights(int database, Map<String, Integer> schemas, Map<String, Integer> tables) {
  /** The rights of a superuser. */
  public static final Rights ALL = new Rights(Privilege.SUPERUSER.bit(), Map.of(), Map.of());

  public Rights {
    schemas = Map.copyOf(schemas);
    tables = Map.copyOf(tables);
  }

  public boolean isSuperuser() {
    return Privilege.SUPERUSER.in(database);
  }

  private int on(String table) {
    // A grant on all tables that names no schema is one on those of public.
    QualifiedName name = QualifiedName.ofStored(table);
    int rights =
        tables.getOrDefault(table, 0)
            | (name.isInPublic() ? database : schemas.getOrDefault(name.schema(), 0));
    boolean mayAdvance = Privilege.SELECT.in(rights) && Privilege.UPDATE.in(rights);
    return mayAdvance ? rights | Privilege.USAGE.bit() : rights;
  }

  /** Describes a missing privilege, or returns null if all required ones are granted. */
  public String missing(RequiredRights required) {
    if (isSuperuser()) {
      return null;
    }
    if (Privilege.SUPERUSER.in(required.database())) {
      return "only an administrator may do this";
    }
    // CREATE implies all table privileges, since its holder could read any table through a view.
    if (Privilege.CREATE.in(database)) {
      return null;
    }
    if (Privilege.CREATE.in(required.database())) {
      return "the privilege CREATE is needed";
    }
    for (Map.Entry<String, Integer> table : required.tables().entrySet()) {
      int missing = table.getValue() & ~on(table.getKey());
      if (missing != 0) {
        String object =
            Privilege.EXECUTE.in(missing)
                ? table.getKey().replaceFirst(RoutineView.ROUTINE_PREFIX, "routine ")
                : (Privilege.USAGE.in(missing) ? "sequence " : "table ") + table.getKey();
        return "permission denied for "
            + QualifiedName.inMessage(object)
            + ": "
            + Privilege.describe(missing)
            + " is needed";
      }
    }
    return null;
  }
}
