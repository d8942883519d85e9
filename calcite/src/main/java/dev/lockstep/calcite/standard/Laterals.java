package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Translates the LATERAL subqueries of one SELECT.
 *
 * <p>In SQLite, only the argument of a table-valued function can refer to tables on its left, so
 * the subquery's rows are passed through {@code json_each}. Each row is an array with two elements
 * per column: a blob flag and the value (hexadecimal for blobs). References to the subquery's
 * columns read from that array.
 */
final class Laterals {
  /**
   * The column names of SQLite's {@code json_each}. The translation adds that table to the FROM
   * clause, so a user's column with one of these names becomes ambiguous unless it is qualified.
   */
  private static final Set<String> JSON_COLUMNS =
      Set.of("key", "value", "type", "atom", "id", "parent", "fullkey", "path");

  private final Rewriter rewriter;
  private final Map<String, List<String>> laterals = new LinkedHashMap<>();

  /** The column names of every FROM item, lateral or not, in FROM order. */
  private final Map<String, List<String>> sources = new LinkedHashMap<>();

  private Laterals(Rewriter rewriter) {
    this.rewriter = rewriter;
  }

  /**
   * Translates the LATERAL subqueries in a SELECT's FROM clause, in place.
   *
   * @return an object that translates references to those subqueries in the other clauses, or null
   *     if there is no LATERAL subquery
   */
  static Laterals in(Rewriter rewriter, SqlSelect select)
      throws UntranslatableException, SQLException {
    if (select.getFrom() == null || !contains(select.getFrom())) {
      return null;
    }
    Laterals found = new Laterals(rewriter);
    select.setFrom(found.source(select.getFrom()));
    return found;
  }

  private static boolean contains(SqlNode from) {
    if (from instanceof SqlJoin join) {
      return contains(join.getLeft()) || contains(join.getRight());
    }
    return lateral(from) != null;
  }

  /**
   * Returns the subquery of a FROM item of the form {@code LATERAL (query) AS name}, or null for
   * any other item.
   */
  private static SqlNode lateral(SqlNode source) {
    if (source.getKind() == SqlKind.AS) {
      return lateral(((SqlCall) source).operand(0));
    }
    return source.getKind() == SqlKind.LATERAL ? ((SqlCall) source).operand(0) : null;
  }

  private SqlNode source(SqlNode from) throws UntranslatableException, SQLException {
    if (from instanceof SqlJoin join) {
      boolean hasLateral = contains(join);
      join.setLeft(source(join.getLeft()));
      join.setRight(source(join.getRight()));
      if (hasLateral && (join.isNatural() || usesLateralColumn(join))) {
        throw new UntranslatableException("LATERAL in a join with NATURAL or USING; use ON");
      }
      if (join.getCondition() != null && join.getConditionType().name().equals("ON")) {
        join.setOperand(5, in(rewriter.rewrite(join.getCondition())));
      }
      return join;
    }
    SqlNode query = lateral(from);
    if (query == null) {
      SqlNode rewritten = rewriter.rewrite(from);
      sources.put(nameOf(rewritten), rewriter.labels(Nodes.all(rewritten)));
      return rewritten;
    }
    if (from.getKind() != SqlKind.AS) {
      throw new UntranslatableException("LATERAL without a name");
    }
    SqlBasicCall as = (SqlBasicCall) from;
    String name = ((SqlIdentifier) as.operand(1)).getSimple();
    SqlNode rewritten = in(rewriter.rewrite(query));
    List<String> columns = columns(as, rewritten);
    laterals.put(name, columns);
    sources.put(name, columns);
    return Nodes.as(rows(rewritten, columns.size()), name);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean usesLateralColumn(SqlJoin join) {
    return join.getCondition() instanceof SqlNodeList using
        && using.stream().anyMatch(name -> lateralValue((SqlIdentifier) name) != name);
  }

  private static String nameOf(SqlNode source) throws UntranslatableException {
    if (source.getKind() == SqlKind.AS) {
      return ((SqlIdentifier) ((SqlCall) source).operand(1)).getSimple();
    }
    if (source instanceof SqlIdentifier table) {
      return table.names.get(table.names.size() - 1);
    }
    throw new UntranslatableException("LATERAL beside a query without a name");
  }

  private List<String> columns(SqlBasicCall as, SqlNode query)
      throws UntranslatableException, SQLException {
    List<String> columns = new ArrayList<>();
    if (as.operandCount() > 2) {
      for (SqlNode name : as.getOperandList().subList(2, as.operandCount())) {
        columns.add(((SqlIdentifier) name).getSimple());
      }
      return columns;
    }
    SqlNode select = query instanceof SqlOrderBy ordered ? ordered.query : query;
    if (!(select instanceof SqlSelect plain)
        || plain.getSelectList().stream().anyMatch(Rewriter::isStar)) {
      try {
        return rewriter.labels(query);
      } catch (InvalidStatementException e) {
        throw new UntranslatableException("LATERAL of a query whose columns have no names");
      }
    }
    for (SqlNode item : plain.getSelectList()) {
      columns.add(Rewriter.alias(item));
    }
    return columns;
  }

  private static SqlNode rows(SqlNode query, int count) {
    List<String> columns = Queries.names("c", count);
    List<SqlNode> elements = new ArrayList<>();
    for (String column : columns) {
      elements.add(Template.fill("typeof(?1) = 'blob'", Nodes.name(column)));
      elements.add(
          Template.fill(
              "CASE WHEN typeof(?1) = 'blob' THEN hex(?1) ELSE ?1 END", Nodes.name(column)));
    }
    SqlNode array =
        Nodes.select(
            Nodes.list(Nodes.call("json_group_array", Nodes.call("json_array", elements))),
            Nodes.with(Queries.INNER, columns, query, Nodes.all(Nodes.name(Queries.INNER))),
            null);
    return Nodes.call("json_each", array);
  }

  /**
   * Returns the expression with each reference to a LATERAL subquery's column replaced by SQL that
   * reads the value from {@code json_each}.
   */
  SqlNode in(SqlNode expression) {
    return expression == null ? null : expression.accept(new Substitution());
  }

  SqlNodeList in(SqlNodeList list) {
    List<SqlNode> result = new ArrayList<>();
    list.forEach(node -> result.add(in(node)));
    return Nodes.list(result);
  }

  /**
   * Translates a select list's references to the columns of LATERAL subqueries. Each translated
   * column keeps its name as an alias.
   */
  @SuppressWarnings("ReferenceEquality")
  SqlNodeList items(SqlNodeList items) {
    List<SqlNode> result = new ArrayList<>();
    for (SqlNode item : items) {
      if (item instanceof SqlIdentifier star && star.isStar()) {
        result.addAll(all(star));
        continue;
      }
      SqlNode replaced = in(item);
      result.add(
          replaced != item && item instanceof SqlIdentifier
              ? Nodes.as(replaced, Rewriter.alias(item))
              : replaced);
    }
    return Nodes.list(result);
  }

  /** Translates an ORDER BY list, in which a bare name means a selected alias if there is one. */
  SqlNodeList order(SqlNodeList order, SqlNodeList items) {
    List<String> aliases =
        items.stream().filter(item -> item.getKind() == SqlKind.AS).map(Rewriter::alias).toList();
    List<SqlNode> result = new ArrayList<>();
    for (SqlNode item : order) {
      boolean isAlias =
          OrderItem.expression(item) instanceof SqlIdentifier name
              && name.isSimple()
              && indexOf(aliases, name.getSimple()) >= 0;
      result.add(isAlias ? item : in(item));
    }
    return Nodes.list(result);
  }

  private List<SqlNode> all(SqlIdentifier star) {
    String only = star.names.size() > 1 ? star.names.get(star.names.size() - 2) : null;
    List<SqlNode> items = new ArrayList<>();
    sources.forEach((name, columns) -> {
      if (only == null || SqlNames.same(only, name)) {
        for (int i = 0; i < columns.size(); i++) {
          String label = Objects.requireNonNullElse(columns.get(i), "column" + (i + 1));
          items.add(
              Nodes.as(
                  laterals.containsKey(name) ? value(name, i) : Nodes.name(name, label), label));
        }
      }
    });
    return items;
  }

  /** Returns the value of the LATERAL subquery's column of this name, or else the name itself. */
  private SqlNode lateralValue(SqlIdentifier name) {
    int size = name.names.size();
    if (name.isStar() || size > 2) {
      return name;
    }
    for (Map.Entry<String, List<String>> lateral : laterals.entrySet()) {
      int place = indexOf(lateral.getValue(), name.names.get(size - 1));
      if (place >= 0 && (size == 1 || SqlNames.same(name.names.get(0), lateral.getKey()))) {
        return value(lateral.getKey(), place);
      }
    }
    return name;
  }

  private final class Substitution extends SqlShuttle {
    @Override
    @SuppressWarnings("ReferenceEquality")
    public SqlNode visit(SqlIdentifier name) {
      SqlNode value = lateralValue(name);
      return value == name
              && name.isSimple()
              && JSON_COLUMNS.contains(SqlNames.lower(name.getSimple()))
          ? qualified(name)
          : value;
    }

    private SqlNode qualified(SqlIdentifier column) {
      for (Map.Entry<String, List<String>> source : sources.entrySet()) {
        if (!laterals.containsKey(source.getKey())
            && indexOf(source.getValue(), column.getSimple()) >= 0) {
          return Nodes.name(source.getKey(), column.getSimple());
        }
      }
      return column;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public SqlNode visit(SqlCall call) {
      if (call.getKind() == SqlKind.AS) {
        SqlNode operand = call.operand(0);
        SqlNode replaced = operand.accept(this);
        return replaced == operand
            ? call
            : SqlStdOperatorTable.AS.createCall(
                call.getParserPosition(), replaced, call.operand(1));
      }
      return call.isA(SqlKind.QUERY)
          ? OuterReferences.replace(
              call, this::visit, inner -> false, new UnqualifiedNames(rewriter))
          : super.visit(call);
    }
  }

  private static int indexOf(List<String> columns, String name) {
    for (int i = 0; i < columns.size(); i++) {
      if (SqlNames.same(name, columns.get(i))) {
        return i;
      }
    }
    return -1;
  }

  private static SqlNode value(String lateral, int place) {
    String blob = "json_extract(?1, '$[" + 2 * place + "]')";
    String value = "json_extract(?1, '$[" + (2 * place + 1) + "]')";
    return Template.fill(
        "CASE WHEN " + blob + " = 1 THEN unhex(" + value + ") ELSE " + value + " END",
        Nodes.name(lateral, "value"));
  }
}
