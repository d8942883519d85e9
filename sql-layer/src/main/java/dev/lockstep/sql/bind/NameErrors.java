package dev.lockstep.sql.bind;

import java.util.ArrayList;
import java.util.Collection;
import dev.lockstep.sql.error.ErrorLocation;
import dev.lockstep.sql.syntax.Expression;
import java.util.List;
import dev.lockstep.sql.text.NearestNames;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import java.util.stream.Stream;
/** Words the errors about names, and suggests the nearest that exist. */
final class NameErrors {
  private NameErrors() {}

  static StatementException noColumn(Expression node, String source, Scope scope) {
    String written = node.span().in(source);
    String advice =
        node.qualifier() == null && written.startsWith("\"") ? "; a text needs single quotes" : "";
    List<String> known = new ArrayList<>();
    for (Scope each = scope; each != null; each = each.outer()) {
      each.sources().forEach(table -> known.addAll(namesOf(table.relation())));
    }
    return suggesting(
        Refusal.of(SqlState.UNDEFINED_COLUMN, "no such column: " + written + advice),
        node.name(),
        known);
  }

  static StatementException ambiguous(Expression node) {
    String table = node.qualifier() == null ? "" : node.qualifier() + ".";
    return Refusal.of(SqlState.AMBIGUOUS_COLUMN, "ambiguous column name: " + table + node.name());
  }

  /** Returns the error for the qualifier in {@code t.*}. */
  static StatementException noSource(String alias, Scope scope) {
    return suggesting(
        noTable(alias),
        alias,
        scope.sources().stream().flatMap(each -> Stream.ofNullable(each.alias())).toList());
  }

  static StatementException noTable(String name) {
    return Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name);
  }

  private static List<String> namesOf(Relation relation) {
    return relation.columns().stream()
        .filter(column -> !column.hidden())
        .map(Relation.Column::name)
        .toList();
  }

  private static StatementException suggesting(
      StatementException error, String name, Collection<String> known) {
    return new StatementException(
        error.error(), null, new ErrorLocation(-1, -1, NearestNames.nearest(name, known)));
  }
}
