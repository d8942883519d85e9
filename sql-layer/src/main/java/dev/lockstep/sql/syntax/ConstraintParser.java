package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Constraint.Rule;
import java.util.ArrayList;
import java.util.List;

/** Parses the constraints of columns and tables (sqlite.org/lang_createtable.html). */
final class ConstraintParser {
  private final TokenCursor tokens;
  private final ExpressionParser expressions;

  ConstraintParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
  }

  boolean atTableConstraint() {
    return tokens.atAny("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");
  }

  Constraint ofTable() throws StatementException {
    return constraint(this::tableRule);
  }

  List<Constraint> ofColumn() throws StatementException {
    List<Constraint> all = new ArrayList<>();
    for (Constraint next = constraint(this::columnRule);
        next != null;
        next = constraint(this::columnRule)) {
      all.add(next);
    }
    return all;
  }

  /** Returns null if neither a name nor a rule comes next. */
  private Constraint constraint(TokenCursor.Rule<Rule> body) throws StatementException {
    int start = tokens.start();
    String name = tokens.accept("CONSTRAINT") ? tokens.name() : null;
    Rule rule = body.parse();
    return name == null && rule == null ? null : new Constraint(tokens.since(start), name, rule);
  }

  private Rule tableRule() throws StatementException {
    if (tokens.accept("PRIMARY")) {
      tokens.expect("KEY", "(");
      List<Expression> keys = tokens.list(expressions::sortKey);
      boolean autoincrement = tokens.accept("AUTOINCREMENT");
      tokens.expect(")");
      return new Constraint.PrimaryKey(keys, false, onConflict(), autoincrement);
    } else if (tokens.accept("UNIQUE")) {
      return new Constraint.Unique(tokens.listInParentheses(expressions::sortKey), onConflict());
    } else if (tokens.accept("FOREIGN")) {
      tokens.expect("KEY");
      return references(tokens.listInParentheses(this::keyColumn));
    }
    return tokens.accept("CHECK") ? check() : null;
  }

  private Rule columnRule() throws StatementException {
    if (tokens.accept("PRIMARY")) {
      tokens.expect("KEY");
      boolean descending = !tokens.accept("ASC") && tokens.accept("DESC");
      return new Constraint.PrimaryKey(
          List.of(), descending, onConflict(), tokens.accept("AUTOINCREMENT"));
    } else if (tokens.accept("UNIQUE")) {
      return new Constraint.Unique(List.of(), onConflict());
    } else if (tokens.accept("NOT", "NULL")) {
      return new Constraint.Nullable(false, onConflict());
    } else if (tokens.accept("NULL")) {
      return new Constraint.Nullable(true, onConflict());
    } else if (tokens.accept("CHECK")) {
      return check();
    } else if (tokens.accept("DEFAULT")) {
      return new Constraint.Default(expressions.columnDefault());
    } else if (tokens.accept("COLLATE")) {
      return new Constraint.Collation(tokens.name());
    } else if (tokens.at("REFERENCES")) {
      return references(List.of());
    } else if (tokens.accept("GENERATED", "ALWAYS", "AS", "(") || tokens.accept("AS", "(")) {
      return generated();
    } else if (tokens.isExtended() && tokens.atAny("GENERATED", "AUTO_INCREMENT", "IDENTITY")) {
      return identity();
    }
    return deferral();
  }

  private Rule generated() throws StatementException {
    Expression value = expressions.expression();
    tokens.expect(")");
    boolean stored = tokens.at("STORED");
    // SQLite's grammar takes any name here, and does not check it if the table already exists.
    if (!tokens.acceptAny("STORED", "VIRTUAL")
        && !tokens.isExtended()
        && tokens.isName(0)
        && !tokens.at("GENERATED")) {
      tokens.skip(1);
    }
    return new Constraint.Generated(value, stored);
  }

  private Rule check() throws StatementException {
    return new Constraint.Check(tokens.inParentheses(expressions::condition), onConflict());
  }

  private Rule identity() throws StatementException {
    Constraint.Generation generation = Constraint.Generation.BY_DEFAULT;
    if (!tokens.acceptAny("AUTO_INCREMENT", "IDENTITY")) {
      tokens.expect("GENERATED");
      generation = tokens.expectOneOf(Constraint.Generation.values());
      tokens.expect("AS", "IDENTITY");
    }
    return new Constraint.Identity(
        generation,
        tokens.at("(") ? tokens.inParentheses(new SequenceParser(tokens)::options) : List.of());
  }

  private Rule references(List<String> columns) throws StatementException {
    tokens.expect("REFERENCES");
    ObjectName parent = tokens.objectName();
    List<String> parentColumns =
        tokens.at("(") ? tokens.listInParentheses(this::keyColumn) : List.of();
    String match = null;
    List<Constraint.Reaction> reactions = new ArrayList<>();
    while (tokens.atAny("MATCH", "ON")) {
      if (tokens.accept("MATCH")) {
        match = tokens.name();
      } else {
        tokens.expect("ON");
        reactions.add(
            new Constraint.Reaction(
                tokens.expectOneOf(Definition.Event.values()),
                tokens.expectOneOf(Constraint.Action.values())));
      }
    }
    return new Constraint.ForeignKey(columns, parent, parentColumns, match, reactions, deferral());
  }

  /**
   * Parses a column of a foreign key. Old files may add a collation and order, which SQLite
   * ignores.
   */
  private String keyColumn() throws StatementException {
    String name = tokens.name();
    if (!tokens.isExtended()) {
      tokens.skip(tokens.at("COLLATE") ? 2 : 0);
      tokens.acceptAny("ASC", "DESC");
    }
    return name;
  }

  private Constraint.Deferral deferral() {
    int start = tokens.start();
    boolean deferrable = tokens.accept("DEFERRABLE");
    if (!deferrable && !tokens.accept("NOT", "DEFERRABLE")) {
      return null;
    }
    boolean deferred =
        !tokens.accept("INITIALLY", "IMMEDIATE") && tokens.accept("INITIALLY", "DEFERRED");
    return new Constraint.Deferral(tokens.since(start), deferrable, deferred);
  }

  Resolution onConflict() throws StatementException {
    return tokens.accept("ON", "CONFLICT") ? tokens.expectOneOf(Resolution.values()) : null;
  }
}
