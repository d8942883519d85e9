package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Precedence;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeNames;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.function.Operators;
import dev.lockstep.sql.type.function.Overload;
import dev.lockstep.sql.type.function.Overloads;
import dev.lockstep.sql.type.function.SetFunctions;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Binds expressions from the leaves up. Operators and functions are looked up in the catalog. */
final class ExpressionBinder {
  /**
   * Bounds the recursion of all later stages. A chain such as {@code a + b + c} is as high as it is
   * long.
   */
  private static final int HEIGHT_MAX = 2_500;

  private final QueryBinder queries;
  private final Inliner inliner;
  private final ComparisonBinder comparisons = new ComparisonBinder(this);
  private final WholeRows rows = new WholeRows(this);
  private final StoredExpressions stored = new StoredExpressions(this);
  private Site site;
  private @Nullable StoredCallBinder storedCalls;
  private SchemaViews views = SchemaViews.NONE;
  private int height;

  /** The outermost expressions of the query that is being bound. */
  private List<Bound> roots = new ArrayList<>();

  ExpressionBinder(String sql, Site site, QueryBinder queries) {
    this.queries = queries;
    this.site = site;
    this.inliner = new Inliner(sql, this);
  }

  Site site() {
    return site;
  }

  void moveTo(Site other) {
    site = other;
  }

  /** Returns the text to which the spans of the present tree refer. */
  String source() {
    return inliner.source();
  }

  /** Lets the text call stored routines. Otherwise their bodies have been folded into it. */
  StoredCallBinder admitStoredCalls() {
    storedCalls = new StoredCallBinder(this);
    return storedCalls;
  }

  @Nullable StoredCallBinder storedCalls() {
    return storedCalls;
  }

  SchemaViews views() {
    return views;
  }

  void setViews(SchemaViews ofStatement) {
    views = ofStatement;
  }

  WholeRows rows() {
    return rows;
  }

  Inliner inliner() {
    return inliner;
  }

  /** Binds the whole expression of a clause. Its integer result may still overflow. */
  Bound root(Expression node, Scope scope) throws StatementException, SQLException {
    Bound root = bind(node, scope);
    roots.add(root);
    return root;
  }

  /** Binds a part of an expression. */
  Bound bind(Expression node, Scope scope) throws StatementException, SQLException {
    if (++height > HEIGHT_MAX) {
      throw Refusal.tooDeep();
    }
    try {
      Bound bound = CollationBinder.derived(bindByForm(node, scope));
      return site.hasSessionZone() && bound.type().hasZone()
          ? bound.withType(bound.type().withZoneDeclared())
          : bound;
    } finally {
      height--;
    }
  }

  /** Binds an operand whose overflow will be checked, and which is no whole row. */
  Bound value(Expression node, Scope scope) throws StatementException, SQLException {
    return checked(requireValue(bind(node, scope)));
  }

  static Bound checked(Bound value) {
    return value.checked();
  }

  /** Refuses a whole row. */
  Bound requireValue(Bound value) throws StatementException {
    if (value.is(Kind.ROW)) {
      Span place = value.place();
      throw located(
          Refusal.of(Refusal.NO_SUCH_COLUMN, "no such column: " + place.in(source())), place);
    }
    return value;
  }

  /** Gives an error its position, unless that is in an inlined definition. */
  StatementException located(StatementException error, Span place) {
    return inliner.isInlining() ? error : error.at(place);
  }

  private Bound bindByForm(Expression node, Scope scope) throws StatementException, SQLException {
    MentionRecorder recorder = queries.recorder();
    if (recorder != null) {
      return recorder.bind(node, scope);
    } else if (storedCalls != null && storedCalls.binds(node)) {
      return storedCalls.value(node, scope);
    }
    Bound lowered = stored.read(node, scope);
    if (lowered != null) {
      return lowered;
    }
    if (views.defines(node)) {
      List<Bound> name = values(node.operands(), scope);
      Template lookup = views.definitionOf(node, name);
      Application call = new Application(node.name(), node, name, List.of(), name, site);
      return inliner.inline(lookup, call, scope).inlinedFor(node);
    } else if (WholeRows.isNullTest(node, scope)) {
      return rows.nullTest(node, scope);
    }
    return switch (node.form()) {
      case NULL -> leaf(node, SqlType.NULL);
      case NUMBER -> leaf(node, NumberTypes.ofLiteral(node.name()));
      case STRING -> leaf(node, SqlType.TEXT);
      case BLOB -> leaf(node, SqlType.BLOB);
      case KEYWORD -> leaf(node, SqlType.DYNAMIC);
      case PARAMETER ->
          inliner.isInlining()
              ? inliner.argument(node)
              : leaf(node, SqlType.DYNAMIC.withParameters(Set.of(Integer.valueOf(node.name()))));
      case COLUMN, STAR -> queries.names().bind(node, scope);
      case SEARCHED_CASE -> {
        Bound choice = operation(node, scope);
        SqlType element = NameBinder.lateralElement(node, scope);
        yield element == null ? choice : choice.withType(element);
      }
      case GROUP -> {
        Bound inner = bind(node.operand(0), scope);
        yield new Bound(node, source(), inner.type(), List.of(inner));
      }
      case ROW, QUANTIFIED, GROUPING ->
          new Bound(node, source(), SqlType.DYNAMIC, values(node.operands(), scope));
      case SORT_KEY -> {
        Bound key = value(node.operand(0), scope);
        yield new Bound(node, source(), key.type(), List.of(key));
      }
      case WINDOW ->
          new Bound(
              node,
              source(),
              SqlType.DYNAMIC,
              values(node.operands(), scope),
              values(node.clauses(), scope),
              new Meaning.OfForm());
      case SUBQUERY -> subquery(node, Subquery.Role.ROW, scope);
      case EXISTS -> subquery(node, Subquery.Role.SET, scope).withType(SqlType.BOOLEAN);
      case COMPARISON, LIKE, OPERATOR ->
          ComparisonBinder.binds(node) ? comparisons.bind(node, scope) : operation(node, scope);
      case CAST, POSTFIX_CAST, TYPED_LITERAL -> {
        Bound cast =
            operation(node.as(Form.CAST, TypeNames.shortened(node.name())), scope).inlinedFor(node);
        yield storedCalls != null && node.name().equals(TypeNames.KEY)
            ? cast.withType(queries.tables().keyVariable())
            : cast;
      }
      case CALL -> {
        if (node.name().equals("current_database") && node.operands().isEmpty()) {
          yield queries.names().aboutSession(node, scope);
        }
        Template column = SetFunctions.isCall(node) ? scope.columnFor(node) : null;
        yield column == null
            ? operation(node, scope)
            : queries.names().inlined(column, node, scope);
      }
      default -> operation(node, scope);
    };
  }

  private Bound leaf(Expression node, SqlType type) {
    return new Bound(node, source(), type, List.of());
  }

  private List<Bound> values(List<Expression> nodes, Scope scope)
      throws StatementException, SQLException {
    List<Bound> values = new ArrayList<>(nodes.size());
    for (Expression node : nodes) {
      values.add(value(node, scope));
    }
    return values;
  }

  Bound subquery(Expression node, Subquery.Role role, Scope scope)
      throws StatementException, SQLException {
    List<Bound> outer = roots;
    roots = new ArrayList<>();
    try {
      BoundQuery query = queries.subquery(node.query(), scope);
      return new Bound(
          node,
          source(),
          query.result().type(0),
          List.of(),
          List.of(),
          new Subquery(query, role, roots));
    } finally {
      roots = outer;
    }
  }

  private Bound operation(Expression node, Scope scope) throws StatementException, SQLException {
    List<Bound> operands = new ArrayList<>(node.operands().size());
    for (int i = 0; i < node.operands().size(); i++) {
      Bound operand =
          namesResult(node, i, scope)
              ? leaf(node.operand(i), SqlType.DYNAMIC)
              : operand(node, i, scope);
      if (node.form() != Form.CALL) {
        requireValue(operand);
      }
      // CASE (a, b) WHEN (1, 2) compares rows, and count((a, b)) counts them.
      if (node.form() != Form.SIMPLE_CASE
          && !(node.isCallOf("count") && operand.form() == Form.ROW)) {
        Widths.requireSingle(operand);
      }
      operands.add(Operators.passesOverflowOn(node) ? operand : checked(operand));
    }
    refuseOtherPrecedence(node, operands);
    new ComparedOids(this, node, scope).alignOperands(operands);
    return apply(node, operands, values(node.clauses(), scope), scope);
  }

  /** Whether GROUPING takes the alias of a result, which Calcite then looks up. */
  private static boolean namesResult(Expression call, int index, Scope scope) {
    Expression key = call.operand(index);
    return (call.isCallOf("grouping") || call.isCallOf("grouping_id"))
        && key.isWord(key.name())
        && scope.resolve(null, key.name()) == null;
  }

  /** Binds an operand, in parentheses if SQLite would group it otherwise than the tree does. */
  Bound operand(Expression operator, int index, Scope scope)
      throws StatementException, SQLException {
    if (WholeRows.isHiddenArgument(operator, index, scope) && queries.names().standard().apply()) {
      return queries.names().wholeRow(operator.operand(index), scope);
    }
    Bound operand = bind(operator.operand(index), scope);
    return Precedence.needsParentheses(operator, index) ? Inliner.parenthesized(operand) : operand;
  }

  /** Applies the overload that fits the operands. */
  Bound apply(Expression node, List<Bound> operands, List<Bound> clauses, Scope scope)
      throws StatementException, SQLException {
    Application call =
        new Application(Operators.nameOf(node), node, operands, clauses, operands, site);
    Overload overload = resolve(call);
    Template definition = overload.definition(call);
    Overload.Synonym synonym = overload.synonym();
    if (definition != null) {
      return inliner.inline(definition, call, scope).inlinedFor(node);
    } else if (synonym != null) {
      Bound argument = inliner.inline(Paraphrases.argumentOf(synonym), call, scope);
      return apply(
              node.as(Form.CALL, synonym.function()),
              List.of(argument.at(operands.get(0).place())),
              clauses,
              scope)
          .inlinedFor(node);
    }
    return new Bound(node, source(), overload.type(call), operands, clauses, overload);
  }

  private Overload resolve(Application call) throws StatementException {
    try {
      return Overloads.resolve(call);
    } catch (StatementException e) {
      for (Bound operand : call.operands()) {
        requireValue(operand);
      }
      throw call.syntax().form() == Form.CALL
          ? queries.errors().inCall(e, call.syntax())
          : located(e, call.syntax().span());
    }
  }

  /** Refuses adjacent operators that SQLite and PostgreSQL apply in different orders. */
  static void refuseOtherPrecedence(Expression node, List<Bound> operands)
      throws StatementException {
    if (operands.size() < 2) {
      return;
    }
    Bound left = operands.get(0);
    if (node.form() == Form.ARITHMETIC
        && operands.stream().anyMatch(side -> side.form() == Form.CONCATENATION)) {
      throw TypeErrors.otherPrecedence("||", node.name());
    }
    boolean differs =
        switch (node.form()) {
          case ARITHMETIC -> left.form() == Form.BITWISE;
          case COMPARISON, LIKE ->
              left.form() == Form.COMPARISON
                  && left.name().matches("[<>=!]+")
                  && node.name().matches(".*(IN|BETWEEN|LIKE)");
          default -> false;
        };
    if (differs) {
      throw TypeErrors.otherPrecedence(left.name(), node.name());
    }
  }

  QueryBinder queries() {
    return queries;
  }
}
