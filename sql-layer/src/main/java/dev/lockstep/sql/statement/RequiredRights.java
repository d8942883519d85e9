package dev.lockstep.sql.statement;

import java.util.Map;

/**
 * What must be allowed to whoever runs a statement.
 *
 * @param tables sets of {@link Privilege}s by the names of tables and views, in lower case
 * @param database privileges on everything; 0 for none
 */
public record RequiredRights(Map<String, Integer> tables, int database) {
  public static final RequiredRights NOTHING = new RequiredRights(Map.of(), 0);
  public static final RequiredRights CREATE = new RequiredRights(Map.of(), Privilege.CREATE.bit());
  public static final RequiredRights SUPERUSER =
      new RequiredRights(Map.of(), Privilege.SUPERUSER.bit());

  public RequiredRights {
    tables = Map.copyOf(tables);
  }
}
