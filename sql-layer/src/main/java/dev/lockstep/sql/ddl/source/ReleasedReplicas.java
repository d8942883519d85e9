package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hides tables from the read replicas of 0.2.0 to 0.4.0. Those translate queries by themselves, and
 * would misread what a newer format has brought. A table that they do not learn of is left to the
 * nodes.
 */
final class ReleasedReplicas {
  /** The newest format that they know. */
  private static final int FORMAT = 5;

  /** The query with which they learn which tables to copy. They repeat it after any DDL. */
  private static final Pattern QUERY =
      Pattern.compile(
          "SELECT type, name, tbl_name, sql FROM sqlite_schema( AS stored_schema)?"
              + Pattern.quote(
                  " WHERE name NOT GLOB 'sqlite_*' AND type IN ('table', 'index', 'trigger') ORDER"
                      + " BY rowid"));

  private ReleasedReplicas() {}

  static boolean asksForTables(String sql) {
    return QUERY.matcher(sql).matches();
  }

  /** Returns their query without the tables whose definitions or indexes need a newer format. */
  static String withoutNewerTables(String query) {
    // The prefix also finds the types of arrays.
    List<String> signs =
        Stream.concat(
                Stream.of(SqlNames.lower(StoredTypeName.DEFINED_PREFIX)),
                FormatGate.signsAfter(FORMAT).stream())
            .toList();
    return query.replace(
        " ORDER BY",
        " AND tbl_name NOT IN (%s AND type IN ('table', 'index')) AND NOT EXISTS (%s) ORDER BY"
            .formatted(tablesWith(signs), tablesWith(FormatGate.signsForAllTablesAfter(FORMAT))));
  }

  private static String tablesWith(List<String> signs) {
    return "SELECT tbl_name FROM sqlite_schema, (VALUES %s) WHERE instr(lower(sql), column1)"
        .formatted(
            signs.stream()
                .map(sign -> "(" + Words.string(sign) + ")")
                .collect(Collectors.joining(", ")));
  }
}
