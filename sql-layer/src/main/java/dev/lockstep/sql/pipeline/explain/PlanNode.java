package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A step of a plan in the user's words.
 *
 * @param type such as {@code Seq Scan}
 * @param scan what the step reads; null if it does something else
 * @param children the steps within this one
 */
public record PlanNode(String type, @Nullable Scan scan, List<PlanNode> children) {
  static final String SEARCHES_FOR_OR = "Several searches for OR";
  private static final String INDENT = "  ";

  /**
   * The reading of a table or subquery.
   *
   * @param table null for a subquery or function, which has an alias
   * @param alias null if it is the table's name
   * @param condition what the index is searched for
   */
  record Scan(
      @Nullable QualifiedName table,
      @Nullable String alias,
      @Nullable String index,
      @Nullable String condition,
      List<String> filters) {}

  /** Returns the lines of the format TEXT. */
  public static List<String> lines(List<PlanNode> steps) {
    List<String> lines = new ArrayList<>();
    steps.forEach(step -> step.addLines("", lines));
    return lines;
  }

  private void addLines(String indent, List<String> lines) {
    if (scan == null) {
      lines.add(indent + type);
    } else {
      lines.add(
          indent
              + type
              + (scan.index() == null ? "" : " using " + scan.index())
              + " on"
              + (scan.table() == null ? "" : " " + scan.table())
              + (scan.alias() == null ? "" : " " + scan.alias()));
      if (scan.condition() != null) {
        lines.add(indent + INDENT + "Index Cond: " + scan.condition());
      }
      scan.filters().forEach(filter -> lines.add(indent + INDENT + "Filter: " + filter));
    }
    children.forEach(child -> child.addLines(indent + INDENT, lines));
  }

  /**
   * Joins steps to one tree, as PostgreSQL shows a plan. SQLite lists the loops of a join side by
   * side, and a sort after its input.
   */
  public static PlanNode root(List<PlanNode> steps) {
    List<PlanNode> roots = nested(steps);
    return roots.size() == 1 ? roots.get(0) : new PlanNode("Result", null, roots);
  }

  private static List<PlanNode> nested(List<PlanNode> steps) {
    List<PlanNode> inputs = new ArrayList<>();
    for (PlanNode step : steps) {
      if (step.sortsRows()) {
        inputs = new ArrayList<>(List.of(new PlanNode(step.type, null, joined(inputs))));
      } else {
        inputs.add(new PlanNode(step.type, step.scan, nested(step.children)));
      }
    }
    return joined(inputs);
  }

  private static List<PlanNode> joined(List<PlanNode> steps) {
    return steps.stream().filter(PlanNode::isLoop).count() > 1
        ? List.of(new PlanNode("Nested Loop", null, steps))
        : steps;
  }

  private boolean isLoop() {
    return scan != null || type.equals(SEARCHES_FOR_OR);
  }

  private boolean sortsRows() {
    return scan == null
        && (type.startsWith("Sort for ") || type.startsWith("Incremental Sort for "))
        && !type.endsWith(" in an aggregate");
  }

  /** Returns the step as a {@link PlanDocument} takes it, with PostgreSQL's keys. */
  public Map<String, Object> properties() {
    Map<String, Object> properties = new LinkedHashMap<>();
    properties.put("Node Type", type);
    if (scan != null) {
      putIfKnown(properties, "Index Name", scan.index());
      if (scan.table() != null) {
        properties.put("Relation Name", scan.table().name());
        putIfKnown(properties, "Schema", scan.table().isInPublic() ? null : scan.table().schema());
      }
      putIfKnown(properties, "Alias", scan.alias());
      putIfKnown(properties, "Index Cond", scan.condition());
      putIfKnown(properties, "Filter", conjunction(scan.filters()));
    }
    if (!children.isEmpty()) {
      properties.put("Plans", children.stream().map(PlanNode::properties).toList());
    }
    return properties;
  }

  private static @Nullable String conjunction(List<String> conditions) {
    return switch (conditions.size()) {
      case 0 -> null;
      case 1 -> conditions.get(0);
      default -> conditions.stream().collect(Collectors.joining(") AND (", "(", ")"));
    };
  }

  private static void putIfKnown(Map<String, Object> map, String key, @Nullable String value) {
    if (value != null) {
      map.put(key, value);
    }
  }
}
