package dev.lockstep.sql.bind.describe;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.function.Overload;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells whether a value may be NULL. In doubt, it may. */
final class Nulls {
  private static final Set<String> NEVER_NULL =
      Set.of(
          "changes",
          "count",
          "cume_dist",
          "dense_rank",
          "last_insert_rowid",
          "ntile",
          "percent_rank",
          "pi",
          "quote",
          "random",
          "rank",
          "row_number",
          "sqlite_version",
          "total",
          "total_changes",
          "typeof");

  /** A column can be read many times by each of many queries. */
  private final Map<Bound, Boolean> known = new IdentityHashMap<>();

  boolean mayBeIn(Relation.Column column) {
    Lineage lineage = column.lineage();
    if (lineage.isOptional()) {
      return true;
    } else if (lineage.stored() != null) {
      return !lineage.stored().notNull();
    }
    return lineage.values().isEmpty() ? !column.notNull() : mayBeAmong(lineage.values());
  }

  private boolean mayBeAmong(List<Bound> values) {
    for (Bound value : values) {
      if (mayBe(value)) {
        return true;
      }
    }
    return false;
  }

  private boolean mayBe(Bound value) {
    Boolean answer = known.get(value);
    if (answer == null) {
      answer = value.meaning() instanceof Reference name ? mayBeIn(name.column()) : byForm(value);
      known.put(value, answer);
    }
    return answer;
  }

  private boolean byForm(Bound node) {
    return switch (node.form()) {
      case NUMBER, STRING, BLOB, NOW, EXISTS -> false;
      // A name that is no column is TRUE, FALSE or a row.
      case COLUMN -> node.is(Kind.ROW);
      case GROUP, CONDITION, COLLATE, SIGN, BITWISE, CONCATENATION, LIKE ->
          mayBeAmong(node.operands());
      // JSON's null can become NULL.
      case CAST -> JsonTypes.isJson(node.operand(0)) || mayBe(node.operand(0));
      case PREDICATE -> !node.name().endsWith("NULL") && mayBeAmong(node.operands());
      case COMPARISON ->
          !node.name().startsWith("IS")
              && (node.name().endsWith("IN")
                  || node.meaning() instanceof Overload
                  || mayBeAmong(node.operands()));
      case SIMPLE_CASE, SEARCHED_CASE ->
          !Alternatives.isExhaustive(node)
              || node.meaning() instanceof Meaning.Lowered
              || mayBeAmong(Alternatives.of(node));
      case CALL ->
          node.isCallOf("coalesce") || node.isCallOf("ifnull")
              ? node.operands().stream().allMatch(this::mayBe)
              : !NEVER_NULL.contains(node.name());
      default -> true;
    };
  }
}
