package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.Constraint.Rule;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Parses the constraints of columns and tables (sqlite.org/lang_createtable.html). */
final class ConstraintParser {
  private static final Set<String> COLUMN_RULES =
      Keywords.setOf(
          "NOT NULL DEFAULT CONSTRAINT CHECK PRIMARY UNIQUE REFERENCES COLLATE GENERATED"
              + " AUTO_INCREMENT ON COMMENT");

  private final TokenCursor tokens;
  private final ExpressionParser expressions;
  private final ClauseParser clauses;

  /** A new table has no rows that could escape a constraint, so NOT VALID says nothing. */
  private boolean isOfNewTable;

  ConstraintParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
    this.clauses = new ClauseParser(tokens);
  }

  void beginNewTable() {
    isOfNewTable = true;
  }

  boolean atTableConstraint() {
    return tokens.atAny("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN")
        || (tokens.isExtended() && tokens.at("NOT", "NULL"))
        || ((tokens.isDump() || tokens.isStandardMode())
            && (tokens.at("EXCLUDE", "USING") || tokens.at("EXCLUDE", "(")));
  }

  Constraint ofTable() throws StatementException {
    int start = tokens.start();
    String name = name();
    List<Clause> added = new ArrayList<>();
    Rule rule = rule(() -> tableRule(added), tokens::atEndOfItem);
    if (rule != null) {
      added.addAll(clauses.repeated(this::tableClause, clause -> topic(rule, clause)));
    }
    return new Constraint(tokens.since(start), name, rule, added);
  }

  List<Constraint> ofColumn() throws StatementException {
    List<Constraint> all = new ArrayList<>();
    while (true) {
      int start = tokens.start();
      String name = name();
      Rule rule = rule(this::columnRule, this::atEndOfColumnRule);
      if (name == null && rule == null) {
        return all;
      }
      List<Clause> added =
          rule == null ? List.of() : clauses.repeated(this::clause, clause -> topic(rule, clause));
      all.add(new Constraint(tokens.since(start), name, rule, added));
    }
  }

  private Hint.Topic topic(Rule rule, Clause clause) {
    if (clause == Flag.NOT_VALID) {
      return isOfNewTable ? Hint.Topic.DEFAULT : null;
    }
    return rule instanceof Constraint.PrimaryKey || rule instanceof Constraint.Unique
        ? HintParser.ofKey(clause)
        : null;
  }

  private String name() throws StatementException {
    return tokens.accept("CONSTRAINT") ? tokens.name() : null;
  }

  /** Parses a rule, or returns null. In a dump, skips anything else up to the given end. */
  private Rule rule(TokenCursor.Rule<Rule> body, BooleanSupplier isEnd) throws StatementException {
    Rule rule = tokens.recovering(body, () -> null);
    if (rule != null || !tokens.isDump() || tokens.atEndOfItem()) {
      return rule;
    }
    return tokens.skipUntil(isEnd);
  }

  private boolean atEndOfColumnRule() {
    return tokens.atEndOfItem() || COLUMN_RULES.contains(tokens.peek());
  }

  private Clause clause() throws StatementException {
    return tokens.atAny("NOT", "NO")
        ? clauses.flag(Flag.NOT_VALID, Flag.NO_INHERIT, Flag.NOT_ENFORCED)
        : clauses.ofIndex();
  }

  private Clause tableClause() throws StatementException {
    Clause deferral = deferral();
    Clause clause = deferral == null ? clause() : deferral;
    return clause == null && tokens.isDump() && !tokens.atEndOfItem()
        ? tokens.skipUntil(() -> tokens.atEndOfItem() || tokens.atAny("NOT", "DEFERRABLE"))
        : clause;
  }

  private Rule tableRule(List<Clause> added) throws StatementException {
    if (tokens.accept("PRIMARY")) {
      tokens.expect("KEY", "(");
      List<Expression> keys = tokens.list(expressions::sortKey);
      boolean autoincrement = tokens.accept("AUTOINCREMENT");
      tokens.expect(")");
      return new Constraint.PrimaryKey(keys, false, onConflict(), autoincrement);
    } else if (tokens.accept("UNIQUE")) {
      added.addAll(clauses.repeated(clauses::nulls, HintParser::ofKey));
      return new Constraint.Unique(tokens.listInParentheses(expressions::sortKey), onConflict());
    } else if (tokens.accept("FOREIGN")) {
      tokens.expect("KEY");
      return references(tokens.listInParentheses(this::keyColumn));
    } else if (tokens.acceptExtended("NOT", "NULL")) {
      return new Constraint.RequiredColumn(tokens.name());
    } else if (tokens.isStandardMode() && tokens.accept("EXCLUDE")) {
      return exclusion(added);
    }
    return tokens.accept("CHECK") ? check() : null;
  }

  private Rule exclusion(List<Clause> added) throws StatementException {
    String method = tokens.accept("USING") ? SqlNames.lower(tokens.name()) : "btree";
    tokens.require(Set.of("btree", "gist", "hash", "spgist").contains(method));
    List<String> operators = new ArrayList<>();
    List<Expression> values =
        tokens.listInParentheses(() -> {
          Expression value = expressions.expression();
          tokens.expect("WITH");
          operators.add(operator());
          return value;
        });
    added.addAll(clauses.repeated(clauses::ofIndex, HintParser::ofKey));
    Expression where = tokens.accept("WHERE") ? tokens.inParentheses(expressions::condition) : null;
    return new Constraint.Exclusion(method, values, operators, where);
  }

  private String operator() throws StatementException {
    StringBuilder symbols = new StringBuilder();
    while (tokens.type(0) == SqlToken.Type.SYMBOL && !tokens.atEndOfItem()) {
      symbols.append(tokens.peek());
      tokens.skip(1);
    }
    tokens.require(!symbols.isEmpty());
    return symbols.toString();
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
      Expression value = expressions.columnDefault();
      // Otherwise the start of an unknown expression would pass for the whole default.
      tokens.require(!tokens.isDump() || atEndOfColumnRule());
      return new Constraint.Default(value);
    } else if (tokens.accept("COLLATE")) {
      return new Constraint.Collation(tokens.collation());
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

  Constraint.Identity identity() throws StatementException {
    boolean hasNumbers =
        tokens.at("IDENTITY", "(")
            && tokens.type(2) != SqlToken.Type.WORD
            && !tokens.peek(2).equals(")");
    Constraint.Generation generation = Constraint.Generation.BY_DEFAULT;
    if (!tokens.acceptAny("AUTO_INCREMENT", "IDENTITY")) {
      tokens.expect("GENERATED");
      generation = tokens.expectOneOf(Constraint.Generation.values());
      tokens.expect("AS", "IDENTITY");
    }
    SequenceParser sequence = new SequenceParser(tokens);
    List<SequenceOption> options =
        tokens.at("(")
            ? tokens.inParentheses(hasNumbers ? sequence::startAndIncrement : sequence::options)
            : List.of();
    return new Constraint.Identity(generation, options, sequence.clauses);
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
                tokens.expectOneOf(Constraint.Action.values()),
                tokens.isExtended() ? tokens.names() : List.of()));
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
    if (tokens.isStandardMode()
        && (tokens.at("INITIALLY", "DEFERRED") || tokens.at("INITIALLY", "IMMEDIATE"))) {
      return deferralInOtherOrder();
    }
    boolean deferrable = tokens.accept("DEFERRABLE");
    if (!deferrable && !tokens.accept("NOT", "DEFERRABLE")) {
      return null;
    }
    boolean deferred =
        !tokens.accept("INITIALLY", "IMMEDIATE") && tokens.accept("INITIALLY", "DEFERRED");
    return new Constraint.Deferral(tokens.since(start), deferrable, deferred);
  }

  /** Unlike SQLite, PostgreSQL lets INITIALLY come first, or stand alone. */
  private Constraint.Deferral deferralInOtherOrder() {
    int start = tokens.start();
    boolean deferred = tokens.at("INITIALLY", "DEFERRED");
    tokens.skip(2);
    boolean deferrable = tokens.accept("DEFERRABLE") || deferred;
    if (!deferrable) {
      tokens.accept("NOT", "DEFERRABLE");
    }
    tokens.respell(
        start,
        deferred ? "DEFERRABLE INITIALLY DEFERRED" : deferrable ? "DEFERRABLE" : "NOT DEFERRABLE");
    return new Constraint.Deferral(tokens.since(start), deferrable, deferred);
  }

  Resolution onConflict() throws StatementException {
    return tokens.accept("ON", "CONFLICT") ? tokens.expectOneOf(Resolution.values()) : null;
  }
}
