package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Parses {@link Clause}s. In SQLite's dialect it finds none. */
final class ClauseParser {
  private final TokenCursor tokens;

  ClauseParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /**
   * Applies a rule until it returns null.
   *
   * @param topics gives the topic of a clause that is a hint in this place, and else null
   * @return the clauses that have not been taken for hints
   */
  List<Clause> repeated(TokenCursor.Rule<Clause> rule, Function<Clause, Hint.Topic> topics)
      throws StatementException {
    List<Clause> clauses = new ArrayList<>();
    while (tokens.isExtended()) {
      int start = tokens.start();
      Clause next = rule.parse();
      if (next == null) {
        break;
      } else if (!tokens.hints.take(topics.apply(next), start)) {
        clauses.add(next);
      }
    }
    return clauses;
  }

  /** Parses one of the flags, or returns null. */
  Clause flag(Flag... choices) {
    return tokens.acceptOneOf(choices);
  }

  /** Parses NULLS [NOT] DISTINCT, or returns null. */
  Clause nulls() {
    return flag(Flag.NULLS_DISTINCT, Flag.NULLS_NOT_DISTINCT);
  }

  /** Parses a clause after the keys of an index, primary key or UNIQUE, or returns null. */
  Clause ofIndex() throws StatementException {
    if (tokens.accept("INCLUDE")) {
      return new Clause.Include(tokens.listInParentheses(tokens::name));
    }
    return tokens.at("NULLS") ? nulls() : storage();
  }

  /** Parses a clause after the columns of a table, or returns null. */
  Clause ofTable() throws StatementException {
    if (tokens.accept("INHERITS")) {
      return new Clause.Inherits(tokens.listInParentheses(tokens::objectName));
    } else if (tokens.accept("PARTITION", "BY")) {
      return new Clause.PartitionBy(SqlNames.upper(tokens.name()), group());
    } else if (tokens.accept("USING")) {
      return new Clause.AccessMethod(tokens.name());
    }
    return tokens.at("WITHOUT") ? flag(Flag.WITHOUT_OIDS) : storage();
  }

  private Clause storage() throws StatementException {
    if (tokens.peek(1).equals("(") && tokens.accept("WITH")) {
      return new Clause.Storage(group());
    }
    return tokens.accept("TABLESPACE") || tokens.accept("USING", "INDEX", "TABLESPACE")
        ? new Clause.Tablespace(tokens.name())
        : null;
  }

  /** Outside a dump, a bare {@code LIKE x} is a column of the type x, as it is for SQLite. */
  boolean atLike() {
    return tokens.isExtended()
        && tokens.at("LIKE")
        && (tokens.isDump()
            || (tokens.isName(1)
                && Set.of(".", "INCLUDING", "EXCLUDING").contains(tokens.peek(2))));
  }

  Clause like() throws StatementException {
    tokens.expect("LIKE");
    ObjectName source = tokens.objectName();
    List<Clause.LikeOption> options = new ArrayList<>();
    while (tokens.atAny("INCLUDING", "EXCLUDING")) {
      boolean includes = SqlNames.same(tokens.next(), "INCLUDING");
      options.add(new Clause.LikeOption(includes, SqlNames.upper(tokens.anyName())));
    }
    return new Clause.Like(source, options);
  }

  String partitionBound() throws StatementException {
    int start = tokens.start();
    if (!tokens.accept("DEFAULT")) {
      tokens.expect("FOR", "VALUES");
      tokens.require(tokens.acceptAny("IN", "FROM", "WITH"));
      do {
        group();
      } while (tokens.accept("TO"));
    }
    return tokens.textSince(start);
  }

  private String group() throws StatementException {
    int start = tokens.start();
    tokens.require(tokens.at("("));
    tokens.skip(tokens.afterGroup(0) - 1);
    tokens.expect(")");
    return tokens.textSince(start);
  }
}
