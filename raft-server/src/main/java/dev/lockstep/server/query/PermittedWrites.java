package dev.lockstep.server.query;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.AccessList;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The writes of an open transaction that have passed the check of permissions. They run again on
 * newer data, so their user must keep the rights for them until the commit. Thread-safe.
 */
public final class PermittedWrites {

  private record Key(String sql, Permissions.Acting acting) {}

  /**
   * A write.
   *
   * @param required null unless it follows a definition, so that the committed schema cannot tell
   */
  private record Write(AnalyzedStatement statement, RequiredRights required) {}

  private final Permissions permissions;
  private final Map<Key, Write> writes = new ConcurrentHashMap<>();

  /** The committed rights under which all these writes were permitted. */
  private volatile AccessList checked;

  public PermittedWrites(Permissions permissions) {
    this.permissions = permissions;
    this.checked = permissions.access();
  }

  /**
   * Adds the writes that have passed a check.
   *
   * @param own what the check has used in place of the committed state, or null
   */
  public void add(
      List<Analysis> analyses, Permissions checkedBy, SessionSettings settings, RightsFacts own) {
    Permissions.Acting acting = checkedBy.acting(settings);
    if (!permissions.isOfUser() && acting.role() == null) {
      return;
    }
    for (Analysis analysis : analyses) {
      for (AnalyzedStatement statement : analysis.statements()) {
        if (statement.writes()) {
          writes.put(
              new Key(statement.sql(), acting),
              new Write(statement, own == null ? null : own.required().get(statement)));
        }
      }
    }
  }

  /** Whether rights may have changed, so that {@link #areStillPermitted} may block. */
  public boolean needCheck() {
    return !writes.isEmpty() && checked != permissions.access();
  }

  /** Whether the current rights are known to cover all the writes. */
  public boolean areStillPermitted() {
    if (!needCheck()) {
      return true;
    }
    AccessList current = permissions.access();
    try {
      for (Map.Entry<Key, Write> each : writes.entrySet()) {
        Permissions.Acting acting = each.getKey().acting();
        Write write = each.getValue();
        if (write.required() == null) {
          permissions.check(write.statement(), 0, acting, null);
        } else if (isRevoked(write.required(), acting, current)) {
          return false;
        }
      }
    } catch (RefusedException | SQLException e) {
      return false;
    }
    checked = current;
    return true;
  }

  /** What the committed rights never covered is the transaction's own, such as a new table. */
  private boolean isRevoked(RequiredRights required, Permissions.Acting acting, AccessList now) {
    return required.demands().stream()
        .anyMatch(demand ->
            permissions.meets(demand, acting, checked) && !permissions.meets(demand, acting, now));
  }

  public void clear() {
    writes.clear();
  }
}
