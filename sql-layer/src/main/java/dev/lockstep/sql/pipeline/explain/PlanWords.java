package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.statement.PlanRequest.Filter;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
          new Wording("MULTI-INDEX OR", PlanNode.SEARCHES_FOR_OR),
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

  private final PlanNames names;

  private PlanWords(PlanNames names) {
    this.names = names;
  }

  /** Returns the outermost steps, of which there is at least one. */
  public static List<PlanNode> of(List<PlanStep> steps, PlanNames names) throws SQLException {
    List<PlanNode> nodes = new PlanWords(names).nodes(new ArrayDeque<>(steps), 0);
    return nodes.isEmpty() ? List.of(new PlanNode("Values", null, List.of())) : nodes;
  }

  /** Takes the steps up to the next one of a lesser depth. */
  private List<PlanNode> nodes(Deque<PlanStep> steps, int depth) throws SQLException {
    List<PlanNode> nodes = new ArrayList<>();
    while (!steps.isEmpty() && steps.getFirst().depth() >= depth) {
      PlanStep step = steps.removeFirst();
      List<PlanNode> searches = invertedSearches(step, steps);
      List<PlanNode> children = nodes(steps, step.depth() + 1);
      if (!searches.isEmpty()) {
        addSearches(searches, nodes);
        continue;
      }
      if (step.access() != null) {
        nodes.add(scan(step.access(), children));
      } else {
        String words = words(step.detail());
        nodes.addAll(words.isEmpty() ? children : List.of(new PlanNode(words, null, children)));
      }
    }
    return nodes;
  }

  /**
   * Returns a node for each inverted index whose candidates a step lists, and for a page's scan.
   */
  private List<PlanNode> invertedSearches(PlanStep step, Deque<PlanStep> following)
      throws SQLException {
    if (!step.detail().startsWith("LIST SUBQUERY")) {
      return List.of();
    }
    Set<String> indexes = new LinkedHashSet<>();
    List<PlanNode> scans = new ArrayList<>();
    boolean isPage = false;
    Deque<PlanStep> rest = new ArrayDeque<>(following);
    while (!rest.isEmpty() && rest.getFirst().depth() > step.depth()) {
      PlanStep inner = rest.removeFirst();
      InvertedIndex index = inner.access() == null ? null : names.invertedIndexOf(inner.access());
      isPage |= inner.detail().equals("MATERIALIZE " + Candidates.COLLECTED);
      if (index != null) {
        indexes.add(QualifiedName.localPart(index.name()));
      } else if (inner.detail().equals("MATERIALIZE " + Candidates.SCANNED)) {
        List<PlanNode> scan =
            nodes(rest, inner.depth() + 1).stream().filter(node -> node.scan() != null).toList();
        scans.add(new PlanNode("Instead, if many rows match", null, scan));
      } else if (!isPage && inner.access() != null && names.tableOf(inner.access()) != null) {
        // This is a subquery of the user, which has the search within.
        return List.of();
      }
    }
    return Stream.concat(
            indexes.stream()
                .map(name -> new PlanNode("Bitmap Index Scan on " + name, null, List.of())),
            scans.stream())
        .toList();
  }

  /** Puts the searches below the step before them, if that fetches their rows by rowid. */
  private static void addSearches(List<PlanNode> searches, List<PlanNode> nodes) {
    PlanNode.Scan rows = nodes.isEmpty() ? null : nodes.get(nodes.size() - 1).scan();
    if (rows == null || rows.table() == null || rows.condition() == null) {
      nodes.addAll(searches);
      return;
    }
    PlanNode.Scan byRowid =
        new PlanNode.Scan(rows.table(), rows.alias(), null, null, rows.filters());
    nodes.set(nodes.size() - 1, new PlanNode("Bitmap Heap Scan", byRowid, searches));
  }

  private static String words(String detail) {
    String words =
        WORDINGS.stream()
            .filter(each -> each.sqlite().matcher(detail).matches())
            .findFirst()
            .map(each -> each.sqlite().matcher(detail).replaceFirst(each.words()))
            .orElse(detail);
    return QualifiedName.inMessage(withoutGeneratedNames(words));
  }

  private PlanNode scan(PlanStep.Access access, List<PlanNode> children) throws SQLException {
    CatalogTable table = names.tableOf(access);
    String alias =
        access.name().equals("json_each") ? "a list" : withoutGeneratedNames(access.name());
    boolean showsAlias = table == null || (alias.equals(access.name()) && !isNameOf(table, alias));
    String method = method(access, table);
    String terms = access.terms() == null ? null : terms(access.terms(), table);
    List<TableRead> reads = names.readsOf(access);
    List<String> filters = new ArrayList<>();
    for (Filter filter : reads.size() == 1 ? reads.get(0).filters() : List.<Filter>of()) {
      if (terms == null || access.readsAllRows() || !maySearchFor(terms, filter)) {
        filters.add(QualifiedName.inMessage(oneLine(filter.text())));
      }
    }
    PlanNode.Scan scan =
        new PlanNode.Scan(
            table == null ? null : QualifiedName.ofStored(table.name()),
            showsAlias ? QualifiedName.inMessage(alias) : null,
            table != null && method.startsWith("Index ")
                ? QualifiedName.localPart(names.ofIndex(table, access.index()))
                : null,
            terms,
            filters);
    return new PlanNode(method, scan, children);
  }

  private static boolean isNameOf(CatalogTable table, String alias) {
    return SqlNames.same(alias, table.name())
        || SqlNames.same(alias, QualifiedName.localPart(table.name()));
  }

  /** Whether the search of an index may stand for a condition, judging by its columns. */
  private static boolean maySearchFor(String terms, Filter filter) {
    List<String> words = List.of(SqlNames.lower(terms).split("[ ,()]+", -1));
    return terms.contains(EXPRESSION)
        || (!filter.columns().isEmpty()
            && filter.columns().stream().map(SqlNames::lower).allMatch(words::contains));
  }

  private static String method(PlanStep.Access access, @Nullable CatalogTable table) {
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
    return access.isCovering() ? "Index Only Scan" : "Index Scan";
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
