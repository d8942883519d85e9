package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An expression with its type and meaning. It mirrors a node of the user's tree. But a function
 * that is defined in SQL is inlined: its body stands in the place of the call, and the arguments in
 * the places of the body's parameters. So an argument can be a child of several nodes.
 */
public final class Bound implements Typed {
  private static final Meaning OF_FORM = new Meaning.OfForm();

  private final Expression syntax;
  private final String source;
  private final Expression written;
  private final Span place;
  private final SqlType type;
  private final List<Bound> operands;
  private final List<Bound> clauses;
  private final Meaning meaning;
  private final long size;
  private final boolean isChecked;

  /** Binds a node of the text {@code source}. */
  public Bound(
      Expression syntax,
      String source,
      SqlType type,
      List<Bound> operands,
      List<Bound> clauses,
      Meaning meaning) {
    this(syntax, source, syntax, syntax.span(), type, operands, clauses, meaning, false);
  }

  /** Binds a node whose meaning lies in its form. */
  public Bound(Expression syntax, String source, SqlType type, List<Bound> operands) {
    this(syntax, source, type, operands, List.of(), OF_FORM);
  }

  private Bound(
      Expression syntax,
      String source,
      Expression written,
      Span place,
      SqlType type,
      List<Bound> operands,
      List<Bound> clauses,
      Meaning meaning,
      boolean isChecked) {
    this.isChecked = isChecked;
    this.syntax = syntax;
    this.source = source;
    this.written = written;
    this.place = place;
    this.type = type;
    this.operands = operands;
    this.clauses = clauses;
    this.meaning = meaning;
    this.size =
        1
            + sizeOf(operands)
            + sizeOf(clauses)
            + (meaning instanceof Subquery subquery ? sizeOf(subquery.expressions()) : 0);
  }

  private static long sizeOf(List<Bound> nodes) {
    long sum = 0;
    for (Bound node : nodes) {
      sum += node.size;
    }
    return sum;
  }

  /** Returns this expression as the body that is inlined for a call. */
  public Bound inlinedFor(Expression call) {
    return new Bound(
        syntax, source, call, call.span(), type, operands, clauses, meaning, isChecked);
  }

  /** Returns this expression in another place of another text. */
  public Bound at(Span other) {
    return new Bound(syntax, source, written, other, type, operands, clauses, meaning, isChecked);
  }

  public Bound withType(SqlType other) {
    return new Bound(syntax, source, written, place, other, operands, clauses, meaning, isChecked);
  }

  /** Returns this expression in a place that makes its overflow an error, which bounds its type. */
  public Bound checked() {
    return type.mayOverflow()
        ? new Bound(syntax, source, written, place, type, operands, clauses, meaning, true)
        : this;
  }

  /** Returns this expression with the type that it has before the check for overflow. */
  public Bound unchecked() {
    return isChecked
        ? new Bound(syntax, source, written, place, type, operands, clauses, meaning, false)
        : this;
  }

  /** Returns the node that this binds, whose spans refer to {@link #source}. */
  public Expression syntax() {
    return syntax;
  }

  /** Returns the statement's text, or the definition of an inlined function. */
  public String source() {
    return source;
  }

  /**
   * Returns what the author wrote: the call of an inlined function, or else the {@link #syntax}.
   */
  public Expression written() {
    return written;
  }

  /** Returns where this stands in the text of its parent. */
  public Span place() {
    return place;
  }

  @Override
  public SqlType type() {
    return isChecked ? type.withoutOverflow() : type;
  }

  public List<Bound> operands() {
    return operands;
  }

  public Bound operand(int index) {
    return operands.get(index);
  }

  /** Returns the ORDER BY, FILTER and OVER of a call, or the offsets of a window's frame. */
  public List<Bound> clauses() {
    return clauses;
  }

  public Meaning meaning() {
    return meaning;
  }

  /** Returns the number of nodes, with each use of an inlined argument. */
  public long size() {
    return size;
  }

  public Form form() {
    return syntax.form();
  }

  public String name() {
    return syntax.name();
  }

  public @Nullable Detail detail() {
    return syntax.detail();
  }

  public boolean isCallOf(String function) {
    return syntax.isCallOf(function);
  }

  /** Returns this expression without enclosing parentheses. */
  public Bound ungrouped() {
    return form() == Form.GROUP || form() == Form.CONDITION ? operand(0).ungrouped() : this;
  }

  /** Returns this expression without enclosing parentheses and COLLATE clauses. */
  public Bound bare() {
    return form() == Form.GROUP || form() == Form.COLLATE ? operand(0).bare() : this;
  }

  @Override
  public boolean is(Form form) {
    return ungrouped().form() == form;
  }

  @Override
  public @Nullable Object literal() {
    Bound inner = ungrouped();
    return switch (inner.form()) {
      case STRING -> inner.name();
      case NUMBER -> NumberTypes.parse(inner.name());
      default -> null;
    };
  }

  @Override
  public @Nullable String column() {
    return ungrouped().meaning instanceof Reference name ? name.column().label() : null;
  }

  @Override
  public boolean isTextCast() {
    return (is(Form.CAST) || is(Form.POSTFIX_CAST))
        && type.custom() instanceof TypeDefinition target
        && target.wasText()
        && ungrouped().operand(0).type().isUntyped();
  }

  @Override
  public boolean isArrayOfParameters() {
    Bound inner = ungrouped();
    return inner.form() == Form.ARRAY
        && !inner.isSubquery()
        && inner.operands.stream().allMatch(element -> element.form() == Form.PARAMETER);
  }

  /** Whether this calls an aggregate that merges rows, which it does not with OVER. */
  public boolean isAggregate() {
    return meaning.isAggregate() && clauses.stream().noneMatch(each -> each.form() == Form.WINDOW);
  }

  /** Whether this is a column of a joined table in RETURNING. */
  public boolean isReturnedFromJoin() {
    return meaning instanceof Reference name && name.source().role() == Source.Role.RETURNED_JOIN;
  }

  public boolean isSubquery() {
    return meaning instanceof Subquery;
  }

  /** Whether this node or one below it passes a test. Does not look into subqueries. */
  public boolean contains(Predicate<Bound> test) {
    for (List<Bound> children : List.of(operands, clauses)) {
      for (Bound child : children) {
        if (child.contains(test)) {
          return true;
        }
      }
    }
    return test.test(this);
  }

  /** Visits this node and all below it, also those in subqueries. */
  public void forEach(Consumer<Bound> visitor) {
    visitor.accept(this);
    operands.forEach(child -> child.forEach(visitor));
    clauses.forEach(child -> child.forEach(visitor));
    if (meaning instanceof Subquery subquery) {
      subquery.expressions().forEach(child -> child.forEach(visitor));
    }
  }
}
