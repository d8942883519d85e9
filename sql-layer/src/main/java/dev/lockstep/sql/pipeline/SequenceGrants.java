package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceCatalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Privilege;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DefaultPrivileges;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.AccessCommand;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Translates GRANT and REVOKE on sequences, and default privileges. A sequence is a table, so its
 * rights are stored like a table's. USAGE allows only {@code nextval()}.
 */
record SequenceGrants(Catalog catalog, GrantScope scope) {

  AnalyzedStatement of(AccessCommand.SequenceRights command)
      throws StatementException, SQLException {
    SequenceCatalog all = catalog.sequences();
    List<String> names = command.sequences().isEmpty() ? stored(all) : new ArrayList<>();
    for (ObjectName name : command.sequences()) {
      Sequence sequence = all.find(name.name());
      if (!command.grants() && AccessStatements.isDroppedWithGrants(name, catalog)) {
        names.add(SqlNames.lower(name.name()));
      } else if (sequence == null) {
        throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such sequence: " + name.name());
      } else if (!sequence.isCounter()) {
        names.add(SqlNames.lower(sequence.name()));
      } else if (!command.grants()) {
        throw Refusal.unsupported(
            "whoever may insert into %s may use its counter %s; revoke INSERT"
                .formatted(sequence.table(), sequence.name()));
      }
    }
    int rights = mask(command.privileges());
    List<String> grantees = command.grantees();
    String sql;
    if (command.grants()) {
      sql =
          names.isEmpty()
              ? AccessStatements.grant(grantees, "database", List.of(""), 0)
              : AccessStatements.grant(grantees, "table", names, rights);
    } else if (command.sequences().isEmpty()) {
      sql =
          AccessStatements.revoke(
              grantees,
              "iif(kind = 'table', %s, %s)".formatted(rights, Privilege.USAGE.bit() & rights),
              "(%s OR (kind = 'table' AND object IN (%s)))"
                  .formatted(scope.rowsOnAll(), AccessStatements.literals(names)));
    } else {
      sql = AccessStatements.revokeOnTables(grantees, names, rights);
    }
    String what = Privilege.describe(rights) + " ON SEQUENCE " + String.join(", ", names);
    return AnalyzedStatement.changingAccess(
        sql, AccessStatements.change(command.grants(), what, grantees).onObjects());
  }

  /** As in PostgreSQL, UPDATE allows {@code nextval()} too. */
  private static int mask(List<String> privileges) {
    int rights = AccessStatements.mask(privileges, Privilege.SELECT.bit() | Privilege.UPDATE.bit());
    return Privilege.UPDATE.in(rights) ? rights | Privilege.USAGE.bit() : rights;
  }

  private List<String> stored(SequenceCatalog all) {
    return all.all().stream()
        .filter(each -> !each.isCounter() && scope.contains(each.name()))
        .map(each -> SqlNames.lower(each.name()))
        .toList();
  }

  /** Records default privileges, which replicas then grant on each new object. */
  AnalyzedStatement of(AccessCommand.DefaultRights command)
      throws StatementException, SQLException {
    if (!catalog.convertsValues()) {
      return asRightsOnAll(command);
    }
    String kind =
        command.onSequences() ? DefaultPrivileges.ON_SEQUENCES : DefaultPrivileges.ON_TABLES;
    String schema = scope.isNamed() ? scope.schema() : "";
    int rights =
        command.onSequences()
            ? mask(command.privileges())
            : AccessStatements.mask(command.privileges(), Privilege.ALL_ON_TABLES);
    List<String> grantees = command.grantees();
    String sql =
        command.grants()
            ? AccessStatements.grant(grantees, kind, List.of(schema), rights)
            : AccessStatements.revoke(
                grantees,
                String.valueOf(rights),
                "kind = '%s' AND object = %s".formatted(kind, Words.string(schema)));
    String what =
        Privilege.describe(rights)
            + (command.onSequences() ? " ON NEW SEQUENCES" : " ON NEW TABLES")
            + (scope.isNamed() ? " IN SCHEMA " + schema : "");
    return AnalyzedStatement.changingAccess(
        sql, AccessStatements.change(command.grants(), what, grantees).onObjects());
  }

  /**
   * Without the stored catalog, rights on future objects can only be kept as rights on all. So the
   * statement fails unless each grantee has them on the present objects already.
   */
  private AnalyzedStatement asRightsOnAll(AccessCommand.DefaultRights command)
      throws StatementException, SQLException {
    if (!command.grants()) {
      throw Refusal.unsupported(
          "default privileges cannot be revoked here; use REVOKE … ON ALL TABLES, which includes"
              + " future tables");
    }
    List<String> present = stored(catalog.sequences());
    int rights = mask(command.privileges()) & Privilege.USAGE.bit();
    if (!command.onSequences()) {
      present = tables();
      rights = AccessStatements.mask(command.privileges(), Privilege.ALL_ON_TABLES);
    }
    String all = (command.onSequences() ? "ALL SEQUENCES" : "ALL TABLES") + scope.clause();
    String error =
        new InvalidValueException(
                SqlState.NOT_SUPPORTED.code(),
                "default privileges would also apply to what exists; first GRANT them ON " + all)
            .raisingSql();
    present = rights == 0 ? List.of() : present;
    StringJoiner rows = new StringJoiner(", ");
    for (String grantee : command.grantees()) {
      String held =
          "FROM %s WHERE grantee = %s AND rights & %s = %3$s"
              .formatted(AccessTable.TABLE, Words.string(grantee), rights);
      String isAllowed =
          ("EXISTS (SELECT 1 %s AND %4$s)"
                  + " OR %s = (SELECT count(*) %1$s AND kind = 'table' AND object IN (%s))")
              .formatted(
                  held, present.size(), AccessStatements.literals(present), scope.rowsOnAll());
      rows.add(
          AccessStatements.row(
              grantee,
              scope.kind(),
              Words.string(scope.object()),
              "iif(%s, %s, %s)".formatted(isAllowed, rights, error)));
    }
    return AnalyzedStatement.changingAccess(
        AccessStatements.adding(rows.toString()),
        AccessStatements.change(true, Privilege.describe(rights) + " ON " + all, command.grantees())
            .onObjects());
  }

  private List<String> tables() throws SQLException {
    return catalog.schema().stored("table", "view").stream()
        .filter(each -> !SequenceUpdate.isSequence(each.sql()))
        .map(each -> SqlNames.lower(each.name()))
        .filter(name -> !name.startsWith("lockstep_") && scope.contains(name))
        .toList();
  }
}
