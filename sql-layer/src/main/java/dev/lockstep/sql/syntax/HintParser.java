package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.Hint.Topic;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses and collects the {@link Hint}s of a definition. Unless it is {@linkplain #enable enabled},
 * it finds none, and the same words are a {@link Clause} or a syntax error.
 */
final class HintParser {

  private static final Set<String> SEARCH_METHODS = Set.of("GIN", "GIST", "SPGIST", "BLOOM");

  private final TokenCursor tokens;
  private final List<Hint> hints = new ArrayList<>();
  private boolean isEnabled;

  HintParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  void enable() {
    isEnabled = true;
  }

  List<Hint> all() {
    return List.copyOf(hints);
  }

  /** Consumes these words as a hint if they are next. */
  boolean accept(Topic topic, String... words) {
    int start = tokens.start();
    return isEnabled && tokens.accept(words) && take(topic, start);
  }

  /** Takes what has been parsed since an offset for a hint, unless the topic is null. */
  boolean take(Topic topic, int start) {
    return isEnabled && topic != null && hints.add(new Hint.Option(topic, tokens.since(start)));
  }

  /** Returns the topic of a clause after a table's columns, or null if it is no hint. */
  static Topic ofTable(Clause clause) {
    return clause == Flag.WITHOUT_OIDS
            || (clause instanceof Clause.AccessMethod method
                && SqlNames.same("heap", method.name()))
        ? Topic.DEFAULT
        : ofStorage(clause);
  }

  /** Returns the topic of a clause of a key or index, or null if it is no hint. */
  static Topic ofKey(Clause clause) {
    if (clause == Flag.NULLS_DISTINCT) {
      return Topic.DEFAULT;
    } else if (clause instanceof Clause.Include) {
      return Topic.INCLUDE_IN_KEY;
    } else if (clause instanceof Constraint.Deferral deferral) {
      Topic immediate = deferral.initiallyDeferred() ? null : Topic.DEFAULT;
      return deferral.deferrable() ? Topic.DEFERRABLE_KEY : immediate;
    }
    return ofStorage(clause);
  }

  private static Topic ofStorage(Clause clause) {
    if (clause instanceof Clause.Storage) {
      return Topic.STORAGE;
    }
    return clause instanceof Clause.Tablespace ? Topic.TABLESPACE : null;
  }

  /** Parses the options between a table's name and AS, if they are all that stands there. */
  void optionsBeforeQuery(ClauseParser clauses) throws StatementException {
    int ahead = 0;
    while (isEnabled
        && Set.of("WITH", "WITHOUT", "USING", "TABLESPACE").contains(tokens.peek(ahead))) {
      ahead = Math.max(ahead + 2, tokens.afterGroup(ahead + 1));
    }
    if (ahead > 0 && tokens.peek(ahead).equals("AS")) {
      tokens.require(clauses.repeated(clauses::ofTable, HintParser::ofTable).isEmpty());
    }
  }

  /**
   * Parses the rest of an index from USING on, if its method is for searches. Its keys may have
   * syntax that the parser lacks, so only their names are read.
   */
  boolean searchIndex(ObjectName table) throws StatementException {
    if (!isEnabled
        || !tokens.at("USING")
        || !SEARCH_METHODS.contains(tokens.peek(1))
        || !tokens.peek(2).equals("(")) {
      return false;
    }
    int start = tokens.start();
    tokens.skip(1);
    String method = SqlNames.lower(tokens.next());
    List<Hint.SearchKey> keys = tokens.listInParentheses(this::searchKey);
    while (!tokens.atEnd() && !tokens.accept("WHERE")) {
      tokens.skip(1);
    }
    int condition = tokens.start();
    boolean isPartial = !tokens.atEnd();
    while (!tokens.atEnd()) {
      tokens.skip(1);
    }
    return hints.add(
        new Hint.SearchIndex(
            tokens.since(start), table, method, keys, isPartial ? tokens.since(condition) : null));
  }

  private Hint.SearchKey searchKey() throws StatementException {
    int start = tokens.start();
    List<Hint.KeyName> names = keyNames();
    return new Hint.SearchKey(tokens.since(start), names);
  }

  private List<Hint.KeyName> keyNames() throws StatementException {
    tokens.require(!tokens.atEndOfItem());
    List<String> names = new ArrayList<>();
    boolean isExpression = false;
    int depth = 0;
    while (!tokens.atEnd() && (depth > 0 || !tokens.atEndOfItem())) {
      depth += tokens.at("(") ? 1 : tokens.at(")") ? -1 : 0;
      isExpression |= depth > 0;
      if (tokens.type() == SqlToken.Type.WORD || tokens.type() == SqlToken.Type.QUOTED) {
        names.add(tokens.next());
      } else {
        tokens.skip(1);
      }
    }
    return isExpression
        ? names.stream().map(name -> new Hint.KeyName(name, true)).toList()
        : names.stream().limit(1).map(name -> new Hint.KeyName(name, false)).toList();
  }

  /** Parses one of PostgreSQL's operator classes, with its parameters. */
  boolean operatorClass() {
    int name = tokens.peek(1).equals(".") ? 2 : 0;
    if (!isEnabled || !tokens.peek(name).endsWith("_OPS")) {
      return false;
    }
    int start = tokens.start();
    tokens.skip(tokens.afterGroup(name + 1));
    return take(Topic.OPERATOR_CLASS, start);
  }

  /** Parses INCLUDE after the keys of an index that is not unique. */
  void include(Span keys) throws StatementException {
    int start = tokens.start();
    if (isEnabled && tokens.accept("INCLUDE", "(")) {
      int first = tokens.start();
      tokens.list(tokens::name);
      Span columns = tokens.since(first);
      tokens.expect(")");
      hints.add(new Hint.Include(tokens.since(start), keys, columns));
    }
  }

  /** Whether ALTER INDEX, VIEW or SEQUENCE is next, and its first action is a hint. */
  boolean atAlteredRelation() {
    if (!isEnabled || !tokens.at("ALTER")) {
      return false;
    }
    int name = tokens.peek(2).equals("IF") ? 4 : 2;
    int action = name + (tokens.peek(name + 1).equals(".") ? 3 : 1);
    return switch (tokens.peek(1)) {
      case "INDEX", "SEQUENCE" -> Set.of("SET", "RESET", "ALTER").contains(tokens.peek(action));
      default -> false;
    };
  }

  /** Parses an action of ALTER if it is a hint, and otherwise consumes nothing. */
  boolean action() {
    if (!isEnabled || ViewOptions.areChangedAt(tokens)) {
      return false;
    }
    int position = tokens.position();
    int start = tokens.start();
    Topic topic = tokens.accept("ALTER") ? ofColumn() : ofRelation();
    if (topic != null && tokens.atEndOfItem()) {
      return hints.add(new Hint.Action(topic, tokens.since(start)));
    }
    tokens.rewind(position);
    return false;
  }

  private Topic ofRelation() {
    if (tokens.accept("SET", "TABLESPACE")) {
      return withOperand(Topic.TABLESPACE);
    } else if (tokens.accept("SET", "LOGGED") || tokens.accept("SET", "UNLOGGED")) {
      return Topic.LOGGING;
    } else if (tokens.accept("CLUSTER", "ON")) {
      return withOperand(Topic.CLUSTER);
    } else if (tokens.accept("SET", "WITHOUT", "CLUSTER")) {
      return Topic.CLUSTER;
    } else if (tokens.accept("SET", "WITHOUT", "OIDS") || parameters()) {
      return Topic.STORAGE;
    } else if (tokens.accept("REPLICA", "IDENTITY", "USING", "INDEX")) {
      return withOperand(Topic.REPLICA_IDENTITY);
    } else if (tokens.accept("REPLICA", "IDENTITY")) {
      return tokens.acceptAny("DEFAULT", "FULL", "NOTHING") ? Topic.REPLICA_IDENTITY : null;
    }
    return (tokens.accept("DISABLE") || tokens.accept("NO", "FORCE"))
            && tokens.accept("ROW", "LEVEL", "SECURITY")
        ? Topic.NO_ROW_SECURITY
        : null;
  }

  private Topic ofColumn() {
    tokens.accept("COLUMN");
    tokens.skip(1);
    if (parameters()) {
      return Topic.STORAGE;
    } else if (tokens.accept("SET", "STORAGE") || tokens.accept("SET", "COMPRESSION")) {
      return withOperand(Topic.STORAGE);
    } else if (tokens.accept("SET", "STATISTICS")) {
      tokens.accept("-");
      return withOperand(Topic.COLUMN_STATISTICS);
    } else if (tokens.accept("SET", "GENERATED", "ALWAYS")
        || tokens.accept("SET", "GENERATED", "BY", "DEFAULT")) {
      return Topic.IDENTITY_KIND;
    }
    return null;
  }

  /** Parses {@code SET (…)} or {@code RESET (…)}. */
  private boolean parameters() {
    if (!tokens.at("SET", "(") && !tokens.at("RESET", "(")) {
      return false;
    }
    tokens.skip(tokens.afterGroup(1) - 1);
    return tokens.accept(")");
  }

  private Topic withOperand(Topic topic) {
    if (tokens.atEndOfItem()) {
      return null;
    }
    tokens.skip(tokens.peek(1).equals(".") ? 3 : 1);
    return topic;
  }
}
