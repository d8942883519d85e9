package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.AccessChange.Trait;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.RightsCommand;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Translates OWNER TO, REASSIGN OWNED and DROP OWNED. */
record OwnerChanges(Catalog catalog, Securables securables) {

  /** What the catalog's views call the {@link AccessRow#BUILT_IN_OWNER}. */
  private static final String BUILT_IN_OWNER = "pg_database_owner";

  AnalyzedStatement of(RightsCommand.SetOwner command) throws StatementException, SQLException {
    Securable object;
    try {
      object = securables.named(command.subject(), command.name());
    } catch (StatementException e) {
      if (command.ifExists() && e.error().sqlState().equals(SqlState.UNDEFINED_TABLE.code())) {
        return skipped("nothing is altered: " + e.error().message());
      }
      throw e;
    }
    if (object == null) {
      return skipped(command.name().name() + " has the owner of its table");
    }
    String role = securables.role(command.role());
    RequiredRights required =
        Securables.toManage(object).and(toActFor(role)).and(toReceive(role, object));
    return statement(
        transfer("object IN (" + AccessSql.literals(withParts(object)) + ")", command.role()),
        "ALTER %s OWNER TO %s".formatted(Securable.describe(object.id()), role),
        required,
        Set.of(Trait.NEEDS_OWNERS, Trait.IDLE_WITHOUT_USERS));
  }

  private static RequiredRights toReceive(String role, Securable object) {
    return switch (object.kind()) {
      case DATABASE -> RequiredRights.SUPERUSER;
      case SCHEMA -> RequiredRights.on(Securable.DATABASE, Privilege.CREATE.bit());
      default ->
          RequiredRights.of(
              new Need.ToGive(role, Securable.idOfSchema(Securable.schemaOf(object.id()))));
    };
  }

  /** Returns the ids of an object and of all that changes its owner with it. */
  private List<String> withParts(Securable object) throws SQLException {
    List<String> names = new ArrayList<>(List.of(object.id()));
    if (object.kind() == Securable.Kind.DATABASE) {
      names.add(Securable.PUBLIC_SCHEMA);
    }
    catalog.sequences().ownedBy(object.id()).stream()
        .filter(sequence -> !sequence.isCounter())
        .forEach(sequence -> names.add(sequence.name()));
    catalog.schema().objects(SchemaObject.Kind.SHADOW_TABLE).stream()
        .map(shadow -> shadow.id().storedName())
        .filter(shadow -> TableRights.virtualTableOf(shadow).equals(object.id()))
        .forEach(names::add);
    return names.stream().map(SqlNames::lower).toList();
  }

  AnalyzedStatement of(RightsCommand.ReassignOwned command) {
    List<String> roles = securables.roles(command.roles());
    String role = securables.role(command.newOwner());
    RequiredRights toReassign =
        RequiredRights.all(
            roles.stream()
                .map(from -> RequiredRights.of(new Need.ToReassign(from, role)))
                .toList());
    return statement(
        transfer("grantee IN (" + grantees(roles) + ")", command.newOwner()),
        "REASSIGN OWNED BY %s TO %s".formatted(String.join(", ", roles), role),
        toActFor(roles).and(toActFor(role)).and(toReassign),
        Set.of(Trait.NEEDS_OWNERS));
  }

  /** Revokes all rights. Replicas refuse that as long as one of the roles owns an object. */
  AnalyzedStatement of(RightsCommand.DropOwned command) {
    List<String> roles = securables.roles(command.roles());
    String sql =
        AccessTable.DELETE_FROM
            + " WHERE (grantee IN (%s) AND (kind IN (%s) OR kind GLOB '%s*')) OR %s"
                .formatted(
                    AccessSql.literals(roles),
                    AccessSql.literals(
                        List.of(
                            AccessRow.ON_OBJECT,
                            AccessRow.ON_ALL,
                            AccessRow.ON_ALL_IN_SCHEMA,
                            AccessRow.LOST)),
                    AccessRow.DEFAULTS,
                    AccessSql.isForCreators(roles));
    return statement(
        sql,
        "DROP OWNED BY " + String.join(", ", roles),
        RequiredRights.SUPERUSER,
        Set.of(Trait.NEEDS_OWNERS));
  }

  private static String grantees(List<String> roles) {
    return AccessSql.literals(
        roles.stream()
            .map(role -> role.equals(BUILT_IN_OWNER) ? AccessRow.BUILT_IN_OWNER : role)
            .toList());
  }

  /** Returns the SQL that moves the owners' rows, and joins them with those of the new owner. */
  private String transfer(String condition, String written) {
    String role = securables.role(written);
    String builtIn = Words.string(AccessRow.BUILT_IN_OWNER);
    String owner = role.equals(BUILT_IN_OWNER) ? builtIn : AccessSql.existing(role);
    if (written.equals(RightsCommand.CURRENT_USER)) {
      // An administrator of the cluster is no role of this database.
      owner = "coalesce(%s, %s)".formatted(owner, builtIn);
    }
    return Ownership.TRANSFER
        + ("%1$s, rights = (rights | coalesce((SELECT rights FROM %2$s AS held WHERE grantee = %1$s"
                + " AND kind = %2$s.kind AND object = %2$s.object), 0)) & ~%3$s"
                + " WHERE kind = '%4$s' AND rights & %5$s AND %6$s")
            .formatted(
                owner,
                AccessTable.TABLE,
                Privilege.ALL_RIGHTS.bit(),
                AccessRow.ON_OBJECT,
                Privilege.OWNER.bit(),
                condition);
  }

  private static RequiredRights toActFor(List<String> roles) {
    return RequiredRights.all(roles.stream().map(OwnerChanges::toActFor).toList());
  }

  private static RequiredRights toActFor(String role) {
    return role.equals(BUILT_IN_OWNER)
        ? RequiredRights.CREATE
        : RequiredRights.of(new Need.Membership(role));
  }

  private static AnalyzedStatement statement(
      String sql, String summary, RequiredRights required, Set<Trait> traits) {
    return AnalyzedStatement.changingAccess(sql, AccessChange.ofRights(summary, required, traits));
  }

  private static AnalyzedStatement skipped(String warning) {
    return new Hints("", List.of(warning)).addedTo(List.of()).getFirst();
  }
}
