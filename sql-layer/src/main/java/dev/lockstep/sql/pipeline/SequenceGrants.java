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
record SequenceGrants(Catalog catalog) {

  AnalyzedStatement of(AccessCommand.SequenceRights command)
      throws StatementException, SQLException {
    SequenceCatalog all = catalog.sequences();
    List<String> names = command.sequences().isEmpty() ? stored(all) : new ArrayList<>();
    for (ObjectName name : command.sequences()) {
      Sequence sequence = all.find(name.name());
      if (sequence == null) {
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
              "iif(kind = 'database', %s, %s)".formatted(Privilege.USAGE.bit() & rights, rights),
              "(kind = 'database' OR (kind = 'table' AND object IN (%s)))"
                  .formatted(AccessStatements.literals(names)));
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

  private static List<String> stored(SequenceCatalog all) {
    return all.all().stream()
        .filter(each -> !each.isCounter())
        .map(each -> SqlNames.lower(each.name()))
        .toList();
  }

  /**
   * Rights on future objects can only be kept as rights on all. So the statement fails unless each
   * grantee has them on the present objects already.
   */
  AnalyzedStatement of(AccessCommand.DefaultRights command) throws SQLException {
    List<String> present = stored(catalog.sequences());
    int rights = mask(command.privileges()) & Privilege.USAGE.bit();
    if (!command.onSequences()) {
      present = tables();
      rights = AccessStatements.mask(command.privileges(), Privilege.ALL_ON_TABLES);
    }
    String all = command.onSequences() ? "ALL SEQUENCES" : "ALL TABLES";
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
          ("EXISTS (SELECT 1 %s AND kind = 'database')"
                  + " OR %s = (SELECT count(*) %1$s AND kind = 'table' AND object IN (%s))")
              .formatted(held, present.size(), AccessStatements.literals(present));
      rows.add(
          AccessStatements.row(
              grantee, "database", "''", "iif(%s, %s, %s)".formatted(isAllowed, rights, error)));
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
        .filter(name -> !name.startsWith("lockstep_"))
        .toList();
  }
}
