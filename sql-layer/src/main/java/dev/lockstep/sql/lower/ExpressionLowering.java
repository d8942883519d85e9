package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.lower.analytical.AnalyticalForms;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.DecimalOrder;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.SingleReals;
import dev.lockstep.sql.lower.value.Splice;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site.Destination;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.Call;
import dev.lockstep.sql.type.function.Overload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Lowers bound expressions. Operators and functions are lowered by their overloads. */
final class ExpressionLowering {
  /** Bounds the time of a lowering: each level copies the text of those below it. */
  private static final long COPIED_CHARACTERS_MAX = 256L << 20;

  private final Context context;
  private final QueryLowering queries;

  /** The SQL of the keys of grouping sets. */
  private final Set<String> wholeValues = new HashSet<>();

  /** The ORs inside a longer chain of OR. The rules look only at the whole chain. */
  private final Set<Bound> links = new HashSet<>();

  private long copiedCharacters;

  ExpressionLowering(Context context, QueryLowering queries) {
    this.context = context;
    this.queries = queries;
  }

  /** Like {@link #lower}, and makes the overflow of an integer result an error. */
  Operand checked(Bound node) throws StatementException {
    return context.conversions().withoutOverflow(lower(node));
  }

  /** Returns the SQL for the node's place. Each call counts as another use of its parameters. */
  Operand lower(Bound node) throws StatementException {
    Operand result = context.longDecimals().complete(byMeaning(node.unchecked()));
    if (!wholeValues.isEmpty() && result.column() == null) {
      Operand checked = context.conversions().withoutOverflow(result);
      if (wholeValues.contains(checked.sql())) {
        Operand whole = checked.with(checked.exact().sql(), checked.type());
        result = checked.isLong() ? context.longDecimals().ofStored(whole) : whole;
      }
    }
    copiedCharacters += result.sql().length();
    if (copiedCharacters > COPIED_CHARACTERS_MAX) {
      throw Refusal.tooDeep();
    }
    return result;
  }

  /** Makes enclosing operators use a value's SQL as it is, wherever the value occurs. */
  void keepWhole(Operand value) {
    wholeValues.add(value.sql());
  }

  private Operand byMeaning(Bound node) throws StatementException {
    Meaning meaning = node.meaning();
    if (meaning instanceof Overload overload) {
      return call(node, overload);
    } else if (meaning instanceof Reference reference) {
      Operand column = Operand.of("", reference.column()).at(node, column(node, reference));
      return context.longDecimals().ofStored(column);
    } else if (meaning instanceof WholeRow row) {

      return new Operand(node, JsonValues.ofRow(context, row), node.type());
    } else if (meaning instanceof Subquery subquery) {
      return subquery(node, subquery);
    } else if (meaning instanceof Meaning.Lowered) {
      return context.longDecimals().ofStored(new Operand(node, lowered(node), node.type()));
    }
    return switch (node.form()) {
      case PARAMETER -> new Operand(node, context.parameters().add(node), node.type());
      case STRING -> new Operand(node, withoutNationalPrefix(node), node.type());
      case GROUP -> {
        Operand inner = lower(node.operand(0));
        yield inner.at(node, Splice.of(node, List.of(inner), List.of()));
      }
      case COMPARISON -> comparison(node);
      case SORT_KEY -> sortKey(node);
      case WINDOW -> window(node);
      default -> spliced(node, allChecked(node.operands()), List.of());
    };
  }

  private Operand call(Bound node, Overload overload) throws StatementException {
    boolean isLink = links.contains(node);
    boolean isChoice = Conditions.isChain("OR", node);
    if (isChoice) {
      node.operands().stream()
          .map(Bound::ungrouped)
          .filter(operand -> Conditions.isChain("OR", operand))
          .forEach(links::add);
    }
    OptionalFilter optional = new OptionalFilter(context, this);
    String filter = isLink ? null : optional.lower(node);
    if (filter != null) {
      return new Operand(node, filter, node.type());
    }
    Bound unused = optional.unusedDefault(node);
    Call.Children children =
        child -> {
          Operand value = lower(child);
          if (child.equals(unused)) {
            return value.at(child, "NULL");
          }
          return node.form() == Form.LIKE && child.equals(node.operand(0)) ? asKey(value) : value;
        };
    Operand result = new Call(node, overload, context, children).lower();
    return isChoice && !isLink ? withImplied(result, Conditions.joinedBy("OR", node)) : result;
  }

  /** Adds the conditions that a chain of OR implies. They change its value for no row. */
  private Operand withImplied(Operand choice, List<Bound> alternatives) throws StatementException {
    List<String> implied = new ArrayList<>(new ImpliedFilters(context, this).of(alternatives));
    String bound = new KeysetBound(context, this).impliedBy(alternatives);
    if (bound != null) {
      implied.add(bound);
    }
    String all = "((%s) AND %s)".formatted(choice.sql(), String.join(" AND ", implied));
    return implied.isEmpty() ? choice : choice.with(all, choice.type());
  }

  /** Returns the SQL of conditions, joined by AND. */
  String allOf(List<Bound> conditions) throws StatementException {
    return allChecked(conditions).stream()
        .map(Operand::sql)
        .collect(Collectors.joining(") AND (", "(", ")"));
  }

  /** Returns a value that is compared or sorted in the form that an index may serve. */
  Operand asKey(Operand value) throws StatementException {
    return new IndexedExpression(context, this).asKey(value);
  }

  /** Returns the SQL of both sides, as a comparison of two single values has it. */
  List<String> sidesOf(Bound comparison) throws StatementException {
    return sidesOf(comparison, comparison.name());
  }

  /** Like {@link #sidesOf(Bound)}, as if the comparison had another operator. */
  List<String> sidesOf(Bound comparison, String operator) throws StatementException {
    return context.comparisons().compare(operator, allChecked(comparison.operands())).stream()
        .map(side -> SingleReals.afterOperator(operator, side))
        .toList();
  }

  private Operand subquery(Bound node, Subquery subquery) throws StatementException {
    String lookup = queries.temporaryIndex().lookupFor(node);
    if (lookup != null) {
      return new Operand(node, lookup, node.type());
    }
    return context
        .longDecimals()
        .ofStored(new Operand(node, around(node, queries.subquery(subquery)), node.type()));
  }

  /** Returns the SQL of a part of a stored definition, whose values have their final forms. */
  private String lowered(Bound node) throws StatementException {
    return Splice.of(node, exact(all(node.operands())), exact(all(node.clauses())));
  }

  private static List<Operand> exact(List<Operand> values) {
    return values.stream().map(Operand::exact).toList();
  }

  private static Operand spliced(Bound node, List<Operand> operands, List<Operand> clauses) {
    return new Operand(node, Splice.of(node, operands, clauses), node.type());
  }

  private List<Operand> all(List<Bound> nodes) throws StatementException {
    List<Operand> operands = new ArrayList<>(nodes.size());
    for (Bound node : nodes) {
      operands.add(lower(node));
    }
    return operands;
  }

  List<Operand> allChecked(List<Bound> nodes) throws StatementException {
    return all(nodes).stream().map(context.conversions()::withoutOverflow).toList();
  }

  /** SQLite takes an unknown "name" for a string, but refuses an unknown `name`. */
  private String column(Bound node, Reference reference) {
    String table = reference.source().alias();
    if (node.isReturnedFromJoin()) {
      return JoinedValues.held(node);
    } else if (reference.source().role() == Source.Role.RETURNED_ALIAS && !reference.isOuter()) {
      return Words.name(node.name());
    } else if (table != null
        && (hasSchemaOfViews(node)
            || (context.hasAnalyticalForm()
                && !context.site().isTable()
                && node.syntax().qualifier() == null))) {
      return Words.name(table) + "." + Words.name(node.name());
    }
    String sql = node.syntax().span().in(node.source());
    if (sql.endsWith("*")) {
      // A column of a star has no text of its own.
      return ResultList.columnOfStar(node).sql();
    }
    return node.syntax().qualifier() == null && sql.startsWith("\"") && !context.site().isTable()
        ? "`" + node.name().replace("`", "``") + "`"
        : sql;
  }

  /** The views of these schemas become subqueries, which have no schema. */
  private static boolean hasSchemaOfViews(Bound column) {
    return column.detail() instanceof Detail.Column name
        && (SqlNames.same("information_schema", name.schema())
            || SqlNames.same("pg_catalog", name.schema()));
  }

  private static String withoutNationalPrefix(Bound string) {
    String sql = string.syntax().span().in(string.source());
    return Character.toUpperCase(sql.charAt(0)) == 'N' ? sql.substring(1) : sql;
  }

  /** Returns a subquery's node with other SQL for its query. */
  private static String around(Bound node, String query) {
    EditedText text = new EditedText(node.source());
    text.replace(node.syntax().query().span(), query);
    return text.current(node.syntax().span());
  }

  private Operand sortKey(Bound node) throws StatementException {
    Operand value = checked(node.operand(0));
    String key = value.isLong() ? null : context.sortKey(value);
    return sortKey(
        node,
        key == null ? value : value.with(key, SqlType.DYNAMIC),
        node.operand(0).bare().meaning() instanceof Reference column && column.notNull());
  }

  /**
   * Makes NULL sort as the largest value, as in PostgreSQL. A key that cannot be NULL stays,
   * because NULLS LAST on any key but the first keeps SQLite from sorting by an index.
   */
  Operand sortKey(Bound node, Operand value, boolean notNull) {
    if (value.isLong()) {
      List<String> keys = context.decimalOrder().sortKeys(value);
      return new Operand(
          node,
          keys.stream()
              .map(key -> sortKey(node, value.with(key, value.type()), notNull).sql())
              .collect(Collectors.joining(", ")),
          node.type());
    }
    Detail.Order order = (Detail.Order) Objects.requireNonNull(node.detail());
    Operand key = spliced(node, List.of(value), List.of());
    // A view or trigger must still sort correctly if the constraint is dropped later.
    if (order.nulls() != null
        || (notNull && context.site().destination() == Destination.STATEMENT)) {
      return key;
    }
    return key.with(key.sql() + (order.descending() ? " NULLS FIRST" : " NULLS LAST"), key.type());
  }

  private Operand window(Bound node) throws StatementException {
    List<Operand> keys = new ArrayList<>();
    for (Bound key : node.operands()) {
      if (key.form() != Form.SORT_KEY) {
        keys.add(EqualityKeys.orValue(checked(key)));
      } else if (mayMeasureRange(key)) {
        Operand value = checked(key.operand(0));
        keys.add(sortKey(key, value.with(value.sql(), value.type()), false));
      } else {
        keys.add(checked(key));
      }
    }
    return spliced(node, keys, allChecked(node.clauses()));
  }

  /** A frame of RANGE, also in another window, may need a whole decimal as one number. */
  private static boolean mayMeasureRange(Bound sortKey) {
    SqlType type = sortKey.operand(0).type();
    return type.isWide() && type.scale() == 0 && SqlNames.lower(sortKey.source()).contains("range");
  }

  /** Converts the sides of a comparison column by column. */
  private Operand comparison(Bound node) throws StatementException {
    // The inlined check of a domain may have BETWEEN SYMMETRIC.
    if (AnalyticalForms.of(node.syntax()) != null) {
      context.noteAnalyticalForm();
    }
    List<Row> rows = new ArrayList<>();
    for (Bound side : Rows.sidesOf(node)) {
      Row row = row(side);
      for (int i = 0; i < row.values().size(); i++) {
        row.values().set(i, asKey(row.values().get(i)));
      }
      rows.add(row);
    }
    int width = rows.stream().mapToInt(row -> row.values().size()).min().orElse(0);
    boolean takesRows =
        !context.hasAnalyticalForm()
            && !node.name().endsWith("IN")
            && node.operands().stream().noneMatch(side -> side.form() == Form.QUANTIFIED);
    for (int i = 0; i < width; i++) {
      List<Operand> column = new ArrayList<>();
      for (Row row : rows) {
        column.add(row.values().get(i));
      }
      List<Operand> converted = context.comparisons().compare(node.name(), column, takesRows);
      if (context.isCheck()) {
        converted = Clocks.comparedInCheck(node, converted);
      }
      for (int side = 0; side < rows.size(); side++) {
        rows.get(side).values().set(i, converted.get(side));
      }
    }
    Iterator<Row> next = rows.iterator();
    List<Operand> sides = new ArrayList<>();
    for (Bound side : node.operands()) {
      if (side.form() == Form.QUANTIFIED) {
        List<Operand> members = new ArrayList<>();
        while (members.size() < side.operands().size()) {
          members.add(Operand.of(next.next().sql(), SqlType.DYNAMIC));
        }
        sides.add(spliced(side, members, List.of()));
      } else {
        sides.add(Operand.of(next.next().sql(), side.type()));
      }
    }
    Operand result = spliced(node, sides, List.of());
    if (width > 0) {
      List<Operand> firsts = rows.stream().map(row -> row.values().get(0)).toList();
      result = context.decimalOrder().withBoundOnHeads(result, firsts);
      result =
          width == 1
              ? context.singleReals().searchable(result, firsts)
              : context.singleReals().withBound(result, firsts);
    }
    if (isRowNotInWithoutNulls(node) && context.applies(RewriteRule.ROW_NOT_IN)) {
      return result.with(
          "CASE WHEN NOT (%s) THEN 0 ELSE 1 END".formatted(result.sql()), node.type());
    }
    Operand condition = new IndexedExpression(context, this).asCondition(result);
    return width == 1 && !DecimalOrder.isList(rows.get(0).values().get(0))
        ? new DateRange(context, this)
            .around(condition, rows.stream().map(row -> row.values().get(0)).toList())
        : new KeysetBound(context, this).aroundRows(condition);
  }

  /**
   * After each miss, SQLite searches the whole set of {@code (a, b) NOT IN (…)} for a NULL. It does
   * not where only a hit counts, as after WHEN.
   */
  private boolean isRowNotInWithoutNulls(Bound node) {
    return node.name().equals("NOT IN")
        && Conditions.isBinary(node)
        && !context.hasAnalyticalForm()
        && node.operand(0).is(Form.ROW)
        && node.operand(0).ungrouped().operands().stream()
            .allMatch(each -> each.meaning() instanceof Reference name && name.column().notNull())
        && node.operand(1).meaning() instanceof Subquery set
        && set.query().result().complete()
        && set.query().result().columns().stream().allMatch(Relation.Column::notNull);
  }

  /** Lowers a row value such as {@code (a, b)}, a subquery or a single value. */
  Row row(Bound node) throws StatementException {
    Bound inner = node.ungrouped();
    if (inner.form() == Form.SUBQUERY && inner.meaning() instanceof Subquery subquery) {
      Row row = Row.ofQuery(subquery.query(), queries.subquery(subquery), queries);
      return new Row(row.values(), values -> Splice.inGroups(node, around(inner, row.sql())));
    } else if (inner.form() == Form.ROW) {
      return new Row(
          new ArrayList<>(allChecked(inner.operands())),
          values -> Splice.inGroups(node, Splice.of(inner, values, List.of())));
    }
    return new Row(
        new ArrayList<>(List.of(checked(node))), values -> DecimalOrder.alone(values.get(0)));
  }
}
