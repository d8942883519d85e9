package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Handles LOCK, CLUSTER, and the forms of ANALYZE, VACUUM and REINDEX that SQLite lacks. */
final class MaintenanceHints {
  static final String LOCK =
      "LOCK TABLE is ignored: transactions are serializable, and one that conflicts fails with"
          + " 40001";

  private static final String OPTIONS = "(?: (?:<>|FULL|FREEZE|VERBOSE|ANALY[SZ]E)(?![^ ])){0,4}+";
  private static final String LOCK_MODE =
      "(?: IN (?:(?:ACCESS |ROW )?(?:SHARE|EXCLUSIVE)|SHARE (?:UPDATE|ROW) EXCLUSIVE) MODE)?";

  private MaintenanceHints() {}

  static void remove(HintedStatement statement) throws StatementException, SQLException {
    Outline all = statement.outline;
    if (all.is("LOCK .+ NOWAIT")) {
      throw Refusal.unsupported("LOCK TABLE … NOWAIT is not supported; use lockstep_lock(name, 0)");
    } else if (all.is("LOCK (?!TABLE$).+")) {
      tables(statement, all.find("^LOCK (?:TABLE )?(.+?)" + LOCK_MODE + "$"));
      statement.skip(LOCK);
    } else if (all.is("CLUSTER( VERBOSE)?( \\S+( (USING|ON) \\S+)?)?")) {
      statement.skip(TableHints.CLUSTER);
    } else if (all.is("REINDEX (<> )?(INDEX|TABLE|SCHEMA|DATABASE|SYSTEM) (CONCURRENTLY )?\\S+")) {
      tables(statement, all.find("TABLE (?:CONCURRENTLY )?(\\S+)$"));
      statement.skip("this form of REINDEX is ignored: indexes keep no dead entries");
    } else if (all.has("^(VACUUM|ANALY[SZ]E)") && !isOfSqlite(statement)) {
      vacuumOrAnalyze(statement);
    }
  }

  private static boolean isOfSqlite(HintedStatement statement) throws SQLException {
    Outline all = statement.outline;
    if (all.is("ANALYZE VERBOSE")) {
      return statement.catalog().isUsed(all.value());
    }
    return all.is("VACUUM|ANALYZE( (?!<>)\\S+)?|.* INTO .*")
        || (all.is("VACUUM \\S+") && Set.of("main", "temp").contains(SqlNames.lower(all.value())));
  }

  private static void vacuumOrAnalyze(HintedStatement statement)
      throws StatementException, SQLException {
    Outline all = statement.outline;
    List<String> tables = tables(statement, all.find("^\\w+" + OPTIONS + " (.+)"));
    statement.skip(
        all.has("^VACUUM")
            ? "this form of VACUUM frees no space: plain VACUUM compacts the whole database"
            : "the options of ANALYZE are ignored: it measures whole tables");
    if (all.names().stream().anyMatch(word -> word.matches("(?i)ANALY[SZ]E"))) {
      statement.replace(
          all, tables.size() == 1 ? "ANALYZE " + Words.name(tables.get(0)) : "ANALYZE");
    }
  }

  /** Returns the names in a list of tables, which must exist. The list may be null. */
  private static List<String> tables(HintedStatement statement, Outline list)
      throws StatementException, SQLException {
    List<String> names = new ArrayList<>();
    for (Outline item : list == null ? List.<Outline>of() : list.items()) {
      Outline table = item.find("^(?:ONLY )?(\\S+)(?: <>)?$");
      if (table == null) {
        throw Refusal.of(Refusal.SYNTAX, "expected a list of tables").at(list.span());
      }
      statement.requireRelation(table);
      names.add(table.value());
    }
    return names;
  }
}
