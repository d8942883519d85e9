package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.statement.PlanRequest.Filter;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.format.TextTemplate;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says where an index is missing or unusable. It recommends only an index that it has tried: with
 * it, SQLite must read fewer large tables whole, or no longer sort for a LIMIT.
 */
public final class IndexHints {
  /** A table with fewer rows needs no index. */
  private static final int LARGE_ROWS = 1_000;

  private static final int TRIALS_MAX = 20;

  /** Plans the statement on a copy of the schema. */
  public interface Trial {
    /** Returns the plan after these definitions, or null if one is refused. */
    @Nullable List<PlanStep> planWith(List<String> definitions) throws SQLException;
  }

  private final Connection connection;
  private final PlanNames names;
  private final Trial trial;
  private final Map<String, Boolean> isLarge = new HashMap<>();
  private final List<String> recommended = new ArrayList<>();
  private int trials;

  public IndexHints(Connection connection, PlanNames names, Trial trial) {
    this.connection = connection;
    this.names = names;
    this.trial = trial;
  }

  public List<String> of(List<PlanStep> steps) throws SQLException {
    Set<String> hints = new LinkedHashSet<>();
    boolean sorts = steps.stream().anyMatch(PlanStep::sortsAll);
    for (PlanStep step : steps) {
      hints.addAll(emptyIndexes(step));
      CatalogTable table = largeTableOf(step);
      for (TableRead read : table == null ? List.<TableRead>of() : names.readsOf(step.access())) {
        boolean readsAll = step.access().readsAllRows();
        if (readsAll || (sorts && read.isSortedAndLimited())) {
          String definition = recommend(table, read);
          String unused = readsAll && step.access().index() == null ? unused(table, read) : null;
          if (unused != null) {
            hints.add(unused);
          }
          if (definition != null) {
            hints.add("This index would serve the statement: " + definition);
          }
        }
      }
    }
    return List.copyOf(hints);
  }

  /** Names the indexes without entries on the columns that a scan tests. */
  private List<String> emptyIndexes(PlanStep step) throws SQLException {
    PlanStep.Access access = step.access();
    CatalogTable table = access == null || !access.readsAllRows() ? null : names.tableOf(access);
    if (access == null || table == null) {
      return List.of();
    }
    List<String> hints = new ArrayList<>();
    for (TableRead read : names.readsOf(access)) {
      for (String column : read.filters().stream().flatMap(f -> f.columns().stream()).toList()) {
        for (String index : names.emptyIndexesOn(table, column)) {
          hints.add(
              "The index "
                  + index
                  + " is empty. If it is USING gin from version 0.4.0 or earlier, drop it and"
                  + " create it again");
        }
      }
    }
    return hints;
  }

  private @Nullable String recommend(CatalogTable table, TableRead read) throws SQLException {
    List<PlanStep> before = read.indexes().isEmpty() ? null : trial.planWith(recommended);
    for (String keys : read.indexes()) {
      if (before == null || trials++ >= TRIALS_MAX) {
        break;
      }
      String definition =
          "CREATE INDEX ON " + TextTemplate.identifier(table.name()) + " (" + keys + ")";
      recommended.add(definition);
      List<PlanStep> after = trial.planWith(recommended);
      if (after != null && costlySteps(after, read) < costlySteps(before, read)) {
        return PlanWords.oneLine(definition);
      }
      recommended.remove(recommended.size() - 1);
    }
    return null;
  }

  private int costlySteps(List<PlanStep> steps, TableRead read) throws SQLException {
    int costly = 0;
    for (PlanStep step : steps) {
      boolean scans = largeTableOf(step) != null && step.access().readsAllRows();
      costly += scans || (step.sortsAll() && read.isSortedAndLimited()) ? 1 : 0;
    }
    return costly;
  }

  /** Names an index that the user may expect to serve a condition of a scanned table. */
  private @Nullable String unused(CatalogTable table, TableRead read) throws SQLException {
    for (Filter filter : read.filters()) {
      for (String column : filter.columns()) {
        String index = names.indexOn(table, column);
        if (index != null && !names.emptyIndexesOn(table, column).contains(index)) {
          return "The index " + index + " is not used for " + PlanWords.oneLine(filter.text());
        }
      }
    }
    return null;
  }

  private @Nullable CatalogTable largeTableOf(PlanStep step) throws SQLException {
    CatalogTable table = step.access() == null ? null : names.tableOf(step.access());
    if (table != null && !isLarge.containsKey(table.name())) {
      try (PreparedStatement count =
          connection.prepareStatement(
              "SELECT count(*) FROM (SELECT 1 FROM main.%s LIMIT %s)"
                  .formatted(SqlNames.quoted(table.name()), LARGE_ROWS))) {
        isLarge.put(table.name(), Stepping.queryLong(count) == LARGE_ROWS);
      }
    }
    return table != null && isLarge.get(table.name()) ? table : null;
  }
}
