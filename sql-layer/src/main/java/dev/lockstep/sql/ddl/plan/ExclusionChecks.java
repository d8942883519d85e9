package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.SkipsFunction;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes the SQL that enforces an exclusion constraint, from the stored form of its index.
 *
 * <p>The stored ranges of one key do not overlap. So if a new range overlaps any, it overlaps the
 * last one that starts before it ends, and one search of the index decides. That argument fails for
 * a constraint with several ranges, whose check reads all earlier starts of the key.
 */
public record ExclusionChecks(ExclusionIndex index, CatalogTable table) {
  /** Returns the CREATE TRIGGER statements by the triggers' names. */
  public Map<String, String> triggers() {
    String check = "SELECT " + error("conflicting key value violates") + " WHERE " + conflicts(2);
    String skips = SkipsFunction.NAME + "(" + Words.string(index.name()) + ")";
    Map<String, String> triggers = new TreeMap<>();
    add(triggers, "insert", "AFTER INSERT", applies(), check);
    add(triggers, "update", "AFTER UPDATE" + ofColumns(), applies(), check);
    add(
        triggers,
        "skip",
        "BEFORE INSERT",
        skips + " AND " + applies(),
        "SELECT RAISE(IGNORE) WHERE " + conflicts(1));
    return triggers;
  }

  /** Returns a query that fails if the present rows violate the constraint. */
  public String validation() {
    return "SELECT %s FROM %s AS new WHERE CASE WHEN %s THEN %s END"
        .formatted(
            error("existing rows violate"), Words.name(table.name()), applies(), conflicts(2));
  }

  private void add(
      Map<String, String> triggers, String kind, String event, String when, String step) {
    String name = InternalTables.EXCLUSION_PREFIX + kind + "_" + index.name();
    triggers.put(
        name,
        "CREATE TRIGGER %s %s ON %s WHEN %s BEGIN %s; END"
            .formatted(Words.name(name), event, Words.name(table.name()), when, step));
  }

  /** UPDATE OF misses the changes of a generated column, and those of the rowid by that name. */
  private String ofColumns() {
    List<CatalogTable.Column> read =
        table.columns().stream()
            .filter(column ->
                index.expressions().stream()
                    .anyMatch(part -> TableModel.reads(part, column.name())))
            .toList();
    return read.isEmpty() || read.stream().anyMatch(column -> column.generated() || column.rowid())
        ? ""
        : read.stream()
            .map(column -> Words.name(column.name()))
            .collect(Collectors.joining(", ", " OF ", ""));
  }

  private String error(String subject) {
    return TableDefinition.error(
        SqlState.EXCLUSION_VIOLATION.code(),
        subject + " exclusion constraint \"" + QualifiedName.localPart(index.name()) + "\"");
  }

  private String applies() {
    return index.where() == null ? "1" : ofNewRow(index.where());
  }

  /**
   * Returns the condition that at least {@code count} rows conflict with the row {@code new}. Once
   * that row is stored, it is one of them.
   */
  private String conflicts(int count) {
    List<String> terms = new ArrayList<>();
    index.equalKeys().forEach(key -> terms.add("(" + index.text(key) + ") = " + ofNewRow(key)));
    if (index.where() != null) {
      terms.add("(" + index.text(index.where()) + ")");
    }
    List<Expression> ranges = index.ranges();
    String start = index.text(index.rangeKey());
    if (!ranges.isEmpty()) {
      terms.add(start + " < lockstep_range_end(" + ofNewRow(ranges.get(0)) + ")");
    }
    String result = "1";
    if (ranges.size() == 1) {
      result = overlaps(ranges.get(0));
    } else {
      ranges.forEach(range -> terms.add(overlaps(range)));
    }
    return ("(SELECT sum(conflicts) FROM (SELECT %s AS conflicts FROM %s AS stored INDEXED BY %s"
            + " WHERE %s ORDER BY %s DESC LIMIT %s)) = %6$s")
        .formatted(
            result,
            Words.name(table.name()),
            Words.name(index.name()),
            String.join(" AND ", terms),
            start,
            count);
  }

  private String overlaps(Expression range) {
    return "lockstep_range_overlaps(" + index.text(range) + ", " + ofNewRow(range) + ")";
  }

  private String ofNewRow(Expression part) {
    EditedText text = new EditedText(index.sql());
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Expression.Form.COLUMN && table.column(node.name()) != null) {
          text.replace(node.span(), "new." + Words.name(node.name()));
        }
        super.expression(node);
      }
    }.expression(part);
    return "(" + text.current(part.span()) + ")";
  }
}
