package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.List;

/**
 * A constraint of a table or column. As in SQLite's grammar, defaults and collations count too.
 *
 * @param rule null for {@code CONSTRAINT name} on its own, which SQLite accepts
 * @param clauses what PostgreSQL adds to the rule, such as NOT VALID
 */
public record Constraint(Span span, String name, Rule rule, List<Clause> clauses) {
  /** What a constraint declares. Its list of columns is empty if it is part of a column. */
  public sealed interface Rule
      permits PrimaryKey,
          Unique,
          Exclusion,
          Nullable,
          RequiredColumn,
          Check,
          Default,
          Collation,
          Generated,
          Identity,
          ForeignKey,
          Deferral,
          Unparsed {}

  /** PRIMARY KEY. Only the key of a column can be {@code descending} as a whole. */
  public record PrimaryKey(
      List<Expression> sortKeys, boolean descending, Resolution onConflict, boolean autoincrement)
      implements Rule {}

  /** UNIQUE. */
  public record Unique(List<Expression> sortKeys, Resolution onConflict) implements Rule {}

  /** {@code EXCLUDE USING method (value WITH operator, …)}, whose {@code where} may be null. */
  public record Exclusion(
      String method, List<Expression> values, List<String> operators, Expression where)
      implements Rule {}

  /** NULL or NOT NULL. */
  public record Nullable(boolean allowed, Resolution onConflict) implements Rule {}

  /** {@code NOT NULL column}, as a constraint of the table. */
  public record RequiredColumn(String column) implements Rule {}

  /** CHECK. */
  public record Check(Expression condition, Resolution onConflict) implements Rule {}

  /** DEFAULT. */
  public record Default(Expression value) implements Rule {}

  /** COLLATE. */
  public record Collation(String name) implements Rule {}

  /** {@code [GENERATED ALWAYS] AS (value)}. */
  public record Generated(Expression value, boolean stored) implements Rule {}

  /** {@code GENERATED … AS IDENTITY}. AUTO_INCREMENT and IDENTITY are read as BY DEFAULT. */
  public record Identity(Generation generation, List<SequenceOption> options, List<Clause> clauses)
      implements Rule {}

  /** When an identity column takes the next number. */
  public enum Generation {
    ALWAYS,
    BY_DEFAULT_ON_NULL,
    BY_DEFAULT
  }

  /** FOREIGN KEY or REFERENCES. */
  public record ForeignKey(
      List<String> columns,
      ObjectName parent,
      List<String> parentColumns,
      String match,
      List<Reaction> reactions,
      Deferral deferral)
      implements Rule {}

  /** A clause such as ON DELETE CASCADE. The columns are those of {@code SET NULL (a)}. */
  public record Reaction(Definition.Event event, Action action, List<String> columns) {}

  /** What happens to the rows that refer to a changed row. */
  public enum Action {
    SET_NULL,
    SET_DEFAULT,
    CASCADE,
    RESTRICT,
    NO_ACTION
  }

  /** {@code [NOT] DEFERRABLE}. On its own, SQLite applies it to the latest foreign key. */
  public record Deferral(Span span, boolean deferrable, boolean initiallyDeferred)
      implements Rule, Clause {}
}
