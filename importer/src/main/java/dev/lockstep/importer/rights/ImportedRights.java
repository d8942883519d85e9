package dev.lockstep.importer.rights;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dumpformat.RightsStatement;
import dev.lockstep.importer.dumpformat.RightsStatement.Action;
import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies the statements on owners and rights of one dump, after all of its definitions. A right
 * that cannot be given is reported, and a restriction that cannot be kept is a loss.
 */
public final class ImportedRights {
  private final TargetRights target;
  private final Set<String> present;
  private final ImportReport report;
  private final List<RightsStatement> statements = new ArrayList<>();
  private final Set<String> tables = new HashSet<>();

  /** The views and SECURITY DEFINER routines, which lend their owner's rights. */
  private final Set<String> lenders = new HashSet<>();

  /** The objects on which a grant would open more than it did, each with the reason. */
  private final Map<String, String> closed = new HashMap<>();

  private Attempt attempt;
  private ImportedRoles roles;

  /**
   * Prepares an empty list of statements.
   *
   * @param present the ids of the objects that the import has found, and neither creates nor opens
   */
  public ImportedRights(TargetRights target, Set<String> present, ImportReport report) {
    this.target = target;
    this.present = present;
    this.report = report;
  }

  public void add(RightsStatement statement) {
    statements.add(statement);
  }

  /** Takes a statement of the import that has succeeded. */
  public void noteDefinition(String statement) {
    Words sql = Words.of(ClientTokens.withStandardQuotes(statement));
    int kind = sql.are(1, "OR", "REPLACE") ? 3 : 1;
    kind += sql.isOneOf(kind, "MATERIALIZED", "RECURSIVE", "UNLOGGED") ? 1 : 0;
    int name = kind + (sql.are(kind + 1, "IF", "NOT", "EXISTS") ? 4 : 1);
    if (!sql.are(0, "CREATE") || name >= sql.size()) {
      return;
    }
    String id = RightsStatement.idOf(sql, kind, name);
    if (sql.are(kind, "TABLE")) {
      tables.add(id);
    } else if (sql.are(kind, "VIEW")
        || sql.contains(new Words.Range(0, sql.size()), "SECURITY", "DEFINER")) {
      lenders.add(id);
    }
  }

  /** Notes a table whose row security is lost. */
  public void noteRowSecurity(QualifiedName table) {
    closed.put(SqlNames.lower(table.stored()), "its row security is lost");
  }

  /** Runs the statements in the connection's transaction, and returns those that were accepted. */
  public List<String> apply(Connection connection) throws SQLException {
    attempt = new Attempt(connection);
    roles = new ImportedRoles(target, attempt, report);
    Map<String, String> owners = new HashMap<>();
    statements.stream()
        .filter(each -> each.action() == Action.SET_OWNER)
        .forEach(each -> each.objects().forEach(id -> owners.put(id, each.roles().getFirst())));
    Set<String> ofTables = tables.stream().map(owners::get).collect(Collectors.toSet());
    String ownerOfAll = ofTables.size() == 1 ? ofTables.iterator().next() : null;
    for (RightsStatement statement : statements) {
      for (String role : statement.roles()) {
        if (isCopied(statement, role)) {
          apply(statement, role, ownerOfAll);
        }
      }
    }
    return attempt.accepted();
  }

  private boolean isCopied(RightsStatement statement, String role) {
    if (statement.isOfOwnerless() || statement.revokesOnlyOption()) {
      return false;
    } else if (target.user() == null
        && !(statement.isOnRoutine() && role.equals(AccessTable.EVERYBODY))) {
      report.notCopied(ImportReport.PRIVILEGES + ", because the cluster has no users");
      return false;
    } else if (target.hadTables()
        && (statement.isOnAll() || statement.isOfCreate() || statement.isOnDatabase())
        && (statement.action() != Action.REVOKE || statement.isOnDatabase())) {
      if (!roles.isImporter(role)) {
        report.notCopied(describe(statement, role) + ", because the database had other tables");
      }
      return false;
    }
    return true;
  }

  private void apply(RightsStatement statement, String role, String ownerOfAll)
      throws SQLException {
    switch (statement.action()) {
      case CREATE_ROLE -> roles.provide(role);
      case SET_OWNER -> setOwner(statement, role, ownerOfAll);
      case GRANT, REVOKE -> {
        boolean grants = statement.action() == Action.GRANT;
        if (!(grants ? mayGrant(statement, role) && roles.provide(role) : roles.exists(role))) {
          return;
        } else if (statement.creators().isEmpty()) {
          change(statement, role, null);
        }
        for (String creator : statement.creators()) {
          if (roles.provide(creator)) {
            change(statement, role, creator);
          } else if (roles.isImporter(creator) || creator.equals(ownerOfAll)) {
            change(statement, role, target.user());
          }
        }
      }
    }
  }

  private void setOwner(RightsStatement statement, String role, String ownerOfAll)
      throws SQLException {
    List<String> objects = statement.objects();
    if (roles.isImporter(role)) {
      return;
    }
    boolean isBuiltIn = role.equals(ListedRights.BUILT_IN_OWNER);
    if (objects.stream().anyMatch(this::isOfOthers)) {
      if (!isBuiltIn) {
        report.notCopied(describe(statement, role) + ", because the database had that object");
      }
      return;
    }
    boolean isSet = (isBuiltIn || roles.provide(role)) && change(statement, role, null);
    // The importing user lends no more than an owner of all tables has done.
    if (!isSet && !isBuiltIn && (target.hadTables() || !role.equals(ownerOfAll))) {
      objects.stream()
          .filter(lenders::contains)
          .forEach(id -> closed.put(id, "it would run with the rights of " + target.user()));
    }
  }

  private boolean isOfOthers(String id) {
    return present.contains(id) || (id.equals(Securable.PUBLIC_SCHEMA) && target.hadTables());
  }

  private boolean mayGrant(RightsStatement statement, String role) {
    if (statement.isOnAll() && !closed.isEmpty()) {
      report.notCopied(describe(statement, role) + ", because some objects must stay closed");
      return false;
    }
    for (String group : statement.groups()) {
      // An existing role may have rights on much else.
      if (!roles.isNew(group)) {
        ListedRights.Role member = target.listed().roles().get(role);
        if (member == null || !member.groups().contains(group)) {
          report.notCopied(
              describe(statement, role) + ", because the import has not created " + group);
        }
        return false;
      }
    }
    for (String id : statement.objects()) {
      boolean isForeign = present.contains(id) && !statement.isOn("SCHEMA");
      String reason = isForeign ? "the database had that object" : closed.get(id);
      if (reason != null) {
        report.notCopied(describe(statement, role) + ", because " + reason);
        return false;
      }
    }
    return true;
  }

  /** Returns whether the node has accepted the statement. */
  private boolean change(RightsStatement statement, String role, String creator)
      throws SQLException {
    String sql = statement.sql(role, creator, target.database());
    Attempt.Refusal refusal = attempt.run(sql);
    if (refusal == null) {
      if (statement.hasGrantOption()) {
        report.changed("only owners can grant, so these roles have no GRANT OPTION", role);
      }
    } else if (refusal.lacksObject() && !statement.objects().isEmpty()) {
      report.notCopied(ImportReport.PRIVILEGES + " of objects that are left out or merged");
    } else if (statement.action() == Action.REVOKE && !statement.isOn("SEQUENCE")) {
      report.lost("the restriction " + sql + ": " + refusal.message());
    } else if (!role.equals(ListedRights.BUILT_IN_OWNER)) {
      report.notCopied(sql + ": " + refusal.message());
    }
    return refusal == null;
  }

  private String describe(RightsStatement statement, String role) {
    return statement.sql(role, null, target.database());
  }
}
