package dev.lockstep.sql.bind.tree;

/** What the binder has found an expression to be: a column, an overload, a subquery and so on. */
public interface Meaning {
  /** Whether this is an aggregate function, which may still have an OVER clause. */
  default boolean isAggregate() {
    return false;
  }

  /** Whether it matters how often the expression is evaluated. */
  default boolean isVolatile() {
    return false;
  }

  /** The meaning of literals, parameters, parentheses and comparisons lies in their form. */
  record OfForm() implements Meaning {}

  /** A part of a stored expression that is lowered already. */
  record Lowered(boolean isAggregate, boolean isVolatile) implements Meaning {}
}
