package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.paraphrase.Name;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Binds the uses of a row that stand for uses of its columns: IS NULL, and a key of GROUP BY. */
record WholeRows(ExpressionBinder expressions) {
  private static final Set<String> TO_JSON =
      Set.of("row_to_json", "to_json", "to_jsonb", "json_agg", "jsonb_agg");

  /** Whether an expression is {@code t.*}, or the name of a table that nothing else has. */
  static boolean isNamedBy(Expression node, Scope scope) {
    return node.form() == Form.STAR
        || (namesTable(node, scope)
            && scope.resolve(null, node.name()) == null
            && scope.assume(null, node.name()) == null);
  }

  private static boolean namesTable(Expression node, Scope scope) {
    Source source =
        node.form() == Form.COLUMN && node.qualifier() == null ? scope.source(node.name()) : null;
    return source != null && source.role() != Source.Role.SCALAR;
  }

  /**
   * Whether a call such as {@code to_jsonb(t)} takes a row, although t is also an alias or a rowid.
   */
  static boolean isHiddenArgument(Expression call, int index, Scope scope) {
    Expression argument = call.operand(index);
    return call.form() == Form.CALL
        && TO_JSON.contains(call.name())
        && namesTable(argument, scope)
        && (scope.hasOnlyAlias(argument.name())
            || (Scope.isRowid(argument.name()) && scope.column(argument.name()) == null));
  }

  /** Returns the table of {@code t} or {@code t.*}. */
  Source sourceOf(Expression row, Scope scope) throws StatementException {
    String alias = row.form() == Form.STAR ? Objects.toString(row.qualifier(), "*") : row.name();
    Source source = scope.source(alias);
    if (source == null) {
      throw expressions.queries().errors().noSource(alias, row.span(), scope);
    }
    return source;
  }

  /** Whether an expression is IS NULL or IS NOT NULL of a table's row, or of {@code (a, b)}. */
  static boolean isNullTest(Expression node, Scope scope) {
    boolean testsNull =
        node.detail() instanceof Detail.Is is
            ? !is.distinctFrom() && node.operand(1).form() == Form.NULL
            : node.form() == Form.PREDICATE && node.name().endsWith("NULL");
    Expression tested = testsNull ? node.operand(0).ungrouped() : null;
    return tested != null
        && (tested.form() == Form.ROW ? !tested.operands().isEmpty() : isNamedBy(tested, scope));
  }

  /** A row IS NULL if all its values are, and IS NOT NULL if none is. So it can be neither. */
  Bound nullTest(Expression node, Scope scope) throws StatementException, SQLException {
    Expression row = node.operand(0).ungrouped();
    List<Bound> operands = new ArrayList<>();
    boolean isNot =
        node.detail() instanceof Detail.Is is ? is.not() : node.name().startsWith("NOT");
    Template tests;
    if (row.form() == Form.ROW) {
      for (Expression member : row.operands()) {
        operands.add(expressions.value(member, scope));
        Widths.requireSingle(operands.get(operands.size() - 1));
      }
      tests = Paraphrases.valuesAreNull(operands.size(), isNot);
    } else {
      tests = Paraphrases.columnsAreNull(columnsOf(sourceOf(row, scope)), isNot);
    }
    Application call =
        new Application("IS NULL", node, operands, List.of(), operands, expressions.site());
    return expressions.inliner().inline(tests, call, scope).inlinedFor(node);
  }

  /** Returns the list of keys, in parentheses, that groups as the rows of a source do. */
  static Template asGroupKeys(Source source) throws StatementException {
    List<Name> keys = columnsOf(source);
    Name rowid = null;
    Relation relation = source.relation();
    if (relation.optional() && relation.primaryKey().isEmpty()) {
      // The row that an outer join has not found differs from a row of NULLs.
      if (relation.columns().get(0).lineage().stored() == null) {
        throw Refusal.unsupported(
            "the row %s of an outer join has no key; group by its columns"
                .formatted(source.alias()));
      }
      rowid = Name.of(source.alias(), "_rowid_");
    }
    return Paraphrases.groupKeys(keys, rowid);
  }

  private static List<Name> columnsOf(Source source) throws StatementException {
    List<String> names =
        source.relation().columns().stream()
            .filter(column -> !column.hidden())
            .map(Relation.Column::name)
            .toList();
    if (!source.relation().complete()
        || names.stream().map(SqlNames::lower).distinct().count() < names.size()) {
      throw Refusal.unsupported(
          "the row %s needs columns whose names tell them apart; name its columns instead"
              .formatted(source.alias()));
    }
    return names.stream()
        .map(name -> Name.of(Objects.requireNonNull(source.alias()), name))
        .toList();
  }
}
