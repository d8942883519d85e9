package dev.lockstep.sql.pipeline.statement;

import java.util.Map;

/**
 * The privileges needed to run a statement.
 *
 * @param tables {@link Privilege} bit masks by lower-case table or view name
 * @param database the mask of database-wide privileges; 0 for none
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
