package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Folds BEFORE UPDATE triggers into the SET clause of an UPDATE or an upsert. */
final class FoldedAssignments {

  private FoldedAssignments() {}

  static void fold(
      List<StatementTree.Assignment> assignments,
      String alias,
      RowTransform transform,
      EditedText text)
      throws StatementException, SQLException {
    Map<String, String> values = new LinkedHashMap<>();
    for (StatementTree.Assignment assignment : assignments) {
      for (int i = 0; i < assignment.columns().size(); i++) {
        String column = transform.table.column(assignment.columns().get(i)).name();
        if (values.put(column, value(assignment, i, text)) != null) {
          throw Refusal.of(Refusal.SYNTAX, "multiple assignments to the column " + column);
        }
      }
    }
    Set<String> replaced = new LinkedHashSet<>(transform.assignedColumns());
    String carrier = transform.carrierAmong(List.copyOf(values.keySet()));
    if (!transform.checks().isEmpty()) {
      replaced.add(carrier);
    }
    if (replaced.isEmpty()) {
      return;
    }
    // The trigger must see the same random value that is stored.
    for (Map.Entry<String, String> value : values.entrySet()) {
      if (transform.readsGiven(value.getKey()) && transform.mayVary(value.getValue())) {
        replaced.add(value.getKey());
      }
    }

    List<String> clause = new ArrayList<>();
    for (StatementTree.Assignment assignment : assignments) {
      List<String> columns =
          assignment.columns().stream().map(name -> transform.table.column(name).name()).toList();
      String written = text.original(assignment.span());
      if (columns.stream().noneMatch(c -> replaced.contains(c) || transform.readsGiven(c))) {
        clause.add(written);
      } else if (isRowQuery(assignment) && transform.mayVary(written)) {
        throw Refusal.unsupported(
            transform.label()
                + " cannot follow a volatile SET (…) = (SELECT …); use UPDATE … FROM");
      } else {
        columns.stream()
            .filter(column -> !replaced.contains(column))
            .forEach(column -> clause.add(Words.name(column) + " = " + values.get(column)));
      }
    }
    Bindings bound = transform.bind(alias, values);
    List<String> results = transform.results(bound, List.copyOf(replaced), carrier);
    String names = replaced.stream().map(Words::name).collect(Collectors.joining(", "));
    clause.add(
        (replaced.size() == 1 ? names : "(" + names + ")")
            + " = "
            + new LetExpression(bound, results, false).value());
    text.replace(
        assignments.get(0).span().through(assignments.get(assignments.size() - 1).span()),
        String.join(", ", clause));
  }

  private static boolean isRowQuery(StatementTree.Assignment assignment) {
    return assignment.columns().size() > 1 && assignment.value().ungrouped().form() != Form.ROW;
  }

  private static String value(StatementTree.Assignment assignment, int index, EditedText text) {
    Expression value = assignment.value().ungrouped();
    int width = assignment.columns().size();
    if (!isRowQuery(assignment)) {
      return text.original((width == 1 ? value : value.operand(index)).span());
    }
    return "(WITH lockstep_row (%s) AS MATERIALIZED (%s) SELECT c%s FROM lockstep_row)"
        .formatted(
            IntStream.range(0, width).mapToObj(i -> "c" + i).collect(Collectors.joining(", ")),
            text.original(value.query().span()),
            index);
  }
}
