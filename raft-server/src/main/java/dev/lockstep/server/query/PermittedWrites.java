package dev.lockstep.server.query;

import dev.lockstep.server.access.Users;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The writes of an open transaction that have passed the check of permissions. They run again on
 * newer data, so their user must keep the rights for them until the commit. Thread-safe.
 */
public final class PermittedWrites {
  private final Permissions permissions;
  private final Map<String, AnalyzedStatement> bySql = new ConcurrentHashMap<>();

  /** The users and rights under which all these writes were permitted. */
  private volatile Users checked;

  public PermittedWrites(Permissions permissions) {
    this.permissions = permissions;
    this.checked = permissions.users();
  }

  /** Adds the writes that have passed a check. Those of a definer need no rights of the user. */
  public void add(List<Analysis> analyses, Permissions checkedBy) {
    if (!permissions.isOfUser() || checkedBy.isOfDefiner()) {
      return;
    }
    for (Analysis analysis : analyses) {
      for (AnalyzedStatement statement : analysis.statements()) {
        if (statement.writes()) {
          bySql.put(statement.sql(), statement);
        }
      }
    }
  }

  /** Whether rights may have changed, so that {@link #areStillPermitted} may block. */
  public boolean needCheck() {
    return !bySql.isEmpty() && checked != permissions.users();
  }

  /** Whether the user's current rights are known to cover all the writes. */
  public boolean areStillPermitted() {
    if (!needCheck()) {
      return true;
    }
    Users current = permissions.users();
    try {
      for (AnalyzedStatement statement : bySql.values()) {
        permissions.check(statement, 0);
      }
    } catch (RefusedException | SQLException e) {
      return false;
    }
    checked = current;
    return true;
  }

  public void clear() {
    bySql.clear();
  }
}
