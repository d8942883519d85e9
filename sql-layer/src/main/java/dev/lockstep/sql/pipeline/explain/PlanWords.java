package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.statement.PlanRequest.Filter;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Words the steps of SQLite's plan, with PostgreSQL's terms where it has such a step. */
public final class PlanWords {
  private record Wording(Pattern sqlite, String words) {
    Wording(String sqlite, String words) {
      this(Pattern.compile("(?s)" + sqlite), words);
    }
  }

  /** The first match counts. Steps without words are left out. */
  private static final List<Wording> WORDINGS =
      List.of(
          new Wording("SCAN .*", "Values"),
          new Wording("USE TEMP B-TREE FOR .* OF (ORDER BY)", "Incremental Sort for $1"),
          new Wording(
              "USE TEMP B-TREE FOR .*\\((ORDER BY|DISTINCT)\\)", "Sort for $1 in an aggregate"),
          new Wording("USE TEMP B-TREE FOR (.*)", "Sort for $1"),
          new Wording("CORRELATED .*SUBQUERY.*", "Subquery, run for each row"),
          new Wording("(?:SCALAR|LIST) SUBQUERY.*", "Subquery, run once"),
          new Wording("REUSE .*", "Result of an earlier subquery"),
          new Wording("CO-ROUTINE (.*)", "Stream $1"),
          new Wording("MATERIALIZE (.*)", "Materialize $1"),
          new Wording("COMPOUND QUERY", "Combine"),
          new Wording("MERGE \\((.*)\\)", "Merge for $1"),
          new Wording("LEFT-MOST SUBQUERY|LEFT|SETUP", "First query"),
          new Wording("RIGHT", "Second query"),
          new Wording("RECURSIVE STEP", "Recursive query"),
          new Wording("(.*) USING TEMP B-TREE", "$1"),
          new Wording("MULTI-INDEX OR", "Several searches for OR"),
          new Wording("INDEX (\\d+)", "Search $1"),
          new Wording("RIGHT-JOIN (.*)", "Unmatched rows of $1"),
          new Wording("USING ROWID SEARCH ON TABLE (.*) FOR IN.*", "Search the key of $1 for IN"),
          new Wording("USING INDEX (.*) FOR IN-OPERATOR", "Search the index $1 for IN"),
          new Wording(".*BLOOM FILTER.*", ""));

  /** The names that SQLite and the lowering give to subqueries. */
  private static final Pattern GENERATED =
      Pattern.compile("\\((?:subquery|join)-\\d+\\)|\\blockstep_\\w+|\\$\\w+");

  /** SQLite writes {@code >} also for {@code >=}. The latter is true of the rows in both cases. */
  private static final Pattern COMPARED = Pattern.compile("(?:([<>])|=)(\\?|\\(\\?)");

  private static final String EXPRESSION = "(expression)";
  private static final String INDENT = "  ";

  private final PlanNames names;
  private final List<String> lines = new ArrayList<>();

  private PlanWords(PlanNames names) {
    this.names = names;
  }

  public static List<String> of(List<PlanStep> steps, PlanNames names) throws SQLException {
    PlanWords words = new PlanWords(names);
    for (PlanStep step : steps) {
      String indent = INDENT.repeat(step.depth());
      if (step.access() == null) {
        words.addOther(indent, step.detail());
      } else {
        words.addAccess(indent, step.access());
      }
    }
    return words.lines.isEmpty() ? List.of("Values") : words.lines;
  }

  private void addOther(String indent, String detail) {
    String words =
        WORDINGS.stream()
            .filter(each -> each.sqlite().matcher(detail).matches())
            .findFirst()
            .map(each -> each.sqlite().matcher(detail).replaceFirst(each.words()))
            .orElse(detail);
    if (!words.isEmpty()) {
      lines.add(indent + withoutGeneratedNames(words));
    }
  }

  private void addAccess(String indent, PlanStep.Access access) throws SQLException {
    CatalogTable table = names.tableOf(access);
    String alias =
        access.name().equals("json_each") ? "a list" : withoutGeneratedNames(access.name());
    boolean showsAlias =
        table != null && alias.equals(access.name()) && !SqlNames.same(alias, table.name());
    String name = table == null ? alias : table.name() + (showsAlias ? " " + alias : "");
    lines.add(indent + method(access, table) + " on " + name);
    String terms = access.terms() == null ? null : terms(access.terms(), table);
    if (terms != null) {
      lines.add(indent + INDENT + "Index Cond: " + terms);
    }
    List<TableRead> reads = names.readsOf(access);
    for (Filter filter : reads.size() == 1 ? reads.get(0).filters() : List.<Filter>of()) {
      if (terms == null || access.readsAllRows() || !maySearchFor(terms, filter)) {
        lines.add(indent + INDENT + "Filter: " + oneLine(filter.text()));
      }
    }
  }

  /** Whether the search of an index may stand for a condition, judging by its columns. */
  private static boolean maySearchFor(String terms, Filter filter) {
    List<String> words = List.of(SqlNames.lower(terms).split("[ ,()]+", -1));
    return terms.contains(EXPRESSION)
        || (!filter.columns().isEmpty()
            && filter.columns().stream().map(SqlNames::lower).allMatch(words::contains));
  }

  private String method(PlanStep.Access access, @Nullable CatalogTable table) throws SQLException {
    if (access.method() == PlanStep.Method.VIRTUAL) {
      return "Function Scan";
    } else if (access.method() == PlanStep.Method.TEMPORARY_INDEX) {
      return "Temporary Index";
    } else if (access.method() == PlanStep.Method.SCAN && access.index() == null) {
      return table == null ? "Scan" : "Seq Scan";
    } else if (access.index() == null && access.terms() == null) {
      // SQLite calls this a search even if it reads all rows.
      return "Scan for min or max";
    }
    return (access.isCovering() ? "Index Only Scan" : "Index Scan")
        + (table == null ? "" : " using " + names.ofIndex(table, access.index()));
  }

  private static String terms(String terms, @Nullable CatalogTable table) {
    String key =
        table == null
            ? "rowid"
            : table.columns().stream()
                .filter(CatalogTable.Column::rowid)
                .map(CatalogTable.Column::name)
                .findFirst()
                .orElse("rowid");
    return COMPARED
        .matcher(terms.replace("<expr>", EXPRESSION))
        .replaceAll(" $1= $2")
        .replaceAll("\\bANY\\((.*?)\\)", "each $1")
        .replaceAll("\\browid\\b", Matcher.quoteReplacement(key));
  }

  private static String withoutGeneratedNames(String text) {
    return GENERATED.matcher(text).replaceAll("a subquery");
  }

  static String oneLine(String text) {
    return text.replaceAll("\\s*\\R\\s*", " ");
  }
}
