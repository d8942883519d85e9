package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.source.CatalogChanges.Rename;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.CallerView;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds to a definition's steps what replicas need to keep rights with their objects.
 *
 * @param isFirst whether no definition of the request has come before
 * @param isLast whether the statement ends the request, after which replicas settle anyway
 */
record FollowingRights(ScriptSchema schema, boolean isFirst, boolean isLast) {

  /** In the standard mode, a rename is a step. So nodes of format 6 follow it too. */
  List<AnalyzedStatement> around(List<AnalyzedStatement> steps) {
    List<Rename> renames = schema.catalogChanges().takeRenames();
    List<AnalyzedStatement> all = new ArrayList<>();
    if (!isFirst && renames.stream().anyMatch(FollowingRights::changesSchema)) {
      // A new object gets the default privileges of the schema in which it was created.
      all.add(step(Ownership.SETTLE));
    }
    all.addAll(steps);
    renames.forEach(each -> all.add(step(Ownership.rename(each.from(), each.to()))));
    return all;
  }

  /** SQLite's kind has no stored catalog that would tell of drops, and one result a statement. */
  List<String> updatesAfter(String sql) {
    if (schema.isStandard()) {
      return List.of();
    } else if (!isLast && sql.regionMatches(true, 0, "DROP", 0, 4)) {
      return List.of(Ownership.asUpdate(Ownership.SETTLE));
    }
    return renameIn(sql).stream()
        .map(each -> Ownership.asUpdate(Ownership.rename(each.from(), each.to())))
        .toList();
  }

  private static boolean changesSchema(Rename rename) {
    return !Securable.schemaOf(rename.from()).equals(Securable.schemaOf(rename.to()));
  }

  private static List<Rename> renameIn(String sql) {
    Words words = Words.of(sql.regionMatches(true, 0, "ALTER", 0, 5) ? sql : "");
    int last = words.size() - 1;
    if (last < 5 || !words.are(1, "TABLE") || !words.are(last - 2, "RENAME", "TO")) {
      return List.of();
    }
    return List.of(
        new Rename(SqlNames.lower(words.unquoted(last - 3)), SqlNames.lower(words.unquoted(last))));
  }

  private static AnalyzedStatement step(String sql) {
    return AnalyzedStatement.ofDefinition(sql)
        .withCallerView(new CallerView("", RequiredRights.NOTHING));
  }
}
