package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Turns a write of a view into the query for the rows that its INSTEAD OF triggers get. */
record ViewRows(String sql, List<Field> fields, Unit unit) {
  /** Returns the query for the columns of the old row, and then those of the new one. */
  String of(StatementTree tree, StatementTree.Target target)
      throws StatementException, SQLException {
    String with = sql.substring(0, target.span().start());
    return with
        + (tree instanceof StatementTree.Insert insert
            ? inserted(insert, with)
            : found((StatementTree.SearchedChange) tree));
  }

  private String inserted(StatementTree.Insert insert, String with)
      throws StatementException, SQLException {
    List<String> values = nulls();
    if (insert.rows() == null) {
      return select(nulls(), values);
    }
    List<Integer> positions = new ArrayList<>();
    for (String column :
        insert.columns().isEmpty() ? fields.stream().map(Field::name).toList() : insert.columns()) {
      addPosition(column, positions);
    }
    String source = withTypedValues(insert, positions);
    int width =
        unit.translate(with + "SELECT * FROM (" + source + ") AS lockstep_source")
            .statement()
            .columns()
            .size();
    if (width > positions.size() || (width < positions.size() && !insert.columns().isEmpty())) {
      throw Refusal.of(
          Refusal.SYNTAX, "INSERT has %s values for %s columns".formatted(width, positions.size()));
    }
    StringJoiner names = new StringJoiner(", ", " FROM (" + source + ") AS lockstep_source (", ")");
    for (int i = 0; i < width; i++) {
      names.add("lockstep_" + i);
      values.set(positions.get(i), fields.get(positions.get(i)).type().assigned("lockstep_" + i));
    }
    return select(nulls(), values) + names;
  }

  /** Gives parameters, strings and DEFAULT the types of their columns. */
  private String withTypedValues(StatementTree.Insert insert, List<Integer> positions) {
    EditedText text = new EditedText(sql);
    for (QueryTree.Select row : insert.rows().selects()) {
      for (int i = 0; i < Math.min(row.outputs().size(), positions.size()); i++) {
        Expression value = row.outputs().get(i).expression();
        if (value.form() == Expression.Form.STAR) {
          break;
        } else if (row.isValues() || value.form() == Expression.Form.PARAMETER) {
          text.replace(value.span(), assigned(value, positions.get(i)));
        }
      }
    }
    return text.current(insert.source());
  }

  private String found(StatementTree.SearchedChange change) throws StatementException {
    String alias = Words.name(change.target().alias());
    List<String> old =
        fields.stream().map(field -> alias + "." + SqlNames.quoted(field.name())).toList();
    List<String> values = change instanceof StatementTree.Update ? new ArrayList<>(old) : nulls();
    List<Integer> positions = new ArrayList<>();
    for (StatementTree.Assignment assignment : change.assignments()) {
      boolean isRow = assignment.value().form() == Expression.Form.ROW;
      List<Expression> given = isRow ? assignment.value().operands() : List.of(assignment.value());
      if (given.size() != assignment.columns().size()) {
        throw Refusal.unsupported(
            "an UPDATE of a view needs one value for each column; assign them one by one");
      }
      for (int i = 0; i < given.size(); i++) {
        int position = addPosition(assignment.columns().get(i), positions);
        values.set(position, assigned(given.get(i), position));
      }
    }
    String query =
        select(old, values) + " FROM " + Words.name(change.target().table()) + " AS " + alias;
    if (!change.from().isEmpty()) {
      query +=
          ", "
              + sql.substring(
                  change.from().get(0).span().start(),
                  change.from().get(change.from().size() - 1).span().end());
    }
    return change.where() == null ? query : query + " WHERE " + change.where().span().in(sql);
  }

  private String assigned(Expression value, int position) {
    String text = value.span().in(sql);
    return fields.get(position).type().assigned(SqlNames.same("DEFAULT", text) ? "NULL" : text);
  }

  private int addPosition(String column, List<Integer> positions) throws StatementException {
    int position =
        IntStream.range(0, fields.size())
            .filter(i -> SqlNames.same(column, fields.get(i).name()))
            .findFirst()
            .orElseThrow(() -> Refusal.of(Refusal.NO_SUCH_COLUMN, "no such column: " + column));
    if (positions.contains(position)) {
      throw Refusal.of(SqlState.DUPLICATE_COLUMN, "the column " + column + " is named twice");
    }
    positions.add(position);
    return position;
  }

  private List<String> nulls() {
    return new ArrayList<>(Collections.nCopies(fields.size(), "NULL"));
  }

  private static String select(List<String> old, List<String> values) {
    return "SELECT " + String.join(", ", old) + ", " + String.join(", ", values);
  }
}
