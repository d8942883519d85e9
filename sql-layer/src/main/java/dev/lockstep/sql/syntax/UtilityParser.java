package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Utility.Plain;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * Parses a {@link Utility}. Many begin like other statements, so a rule returns null if the text
 * does not fit. Only a text that can be nothing else is refused.
 */
final class UtilityParser {

  /** The kinds of object that cannot be created. */
  private static final List<String> ABSENT =
      List.of(
          "AGGREGATE",
          "CAST",
          "EVENT TRIGGER",
          "FOREIGN TABLE",
          "OPERATOR",
          "POLICY",
          "PUBLICATION",
          "RULE",
          "TEXT SEARCH CONFIGURATION",
          "TEXT SEARCH DICTIONARY",
          "TEXT SEARCH PARSER",
          "TEXT SEARCH TEMPLATE");

  private static final List<String> LOCK_MODES =
      List.of(
          "ACCESS SHARE",
          "ACCESS EXCLUSIVE",
          "ROW SHARE",
          "ROW EXCLUSIVE",
          "SHARE UPDATE EXCLUSIVE",
          "SHARE ROW EXCLUSIVE",
          "SHARE",
          "EXCLUSIVE");

  private static final List<String> ISOLATION_LEVELS =
      List.of("SERIALIZABLE", "REPEATABLE READ", "READ COMMITTED", "READ UNCOMMITTED");

  private final TokenCursor tokens;

  UtilityParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Returns null, and consumes nothing, if another statement is next. */
  Utility utility() throws StatementException {
    if (CollationParser.isNext(tokens)) {
      return new CollationParser(tokens).statement();
    }
    String verb = tokens.peek();
    tokens.skip(1);
    Utility utility =
        switch (verb) {
          case "CREATE" -> create();
          case "ALTER" -> alter();
          case "DROP" -> drop();
          case "COMMENT" -> tokens.accept("ON") ? comment() : null;
          case "LOCK" -> lock();
          case "CLUSTER" -> cluster();
          case "REINDEX" -> reindex();
          case "VACUUM", "ANALYZE", "ANALYSE" -> maintain(verb);
          case "SET" -> set();
          case "RESET" -> about(Utility.Reset::new);
          case "SHOW" -> about(Utility.Show::new);
          case "SELECT" -> setConfig();
          default -> null;
        };
    if (utility != null && tokens.atEnd()) {
      return utility;
    }
    tokens.rewind(0);
    return null;
  }

  private Utility create() throws StatementException {
    if (tokens.accept("EXTENSION")) {
      tokens.accept("IF", "NOT", "EXISTS");
      ObjectName name = operand();
      skipRest();
      return name == null ? null : new Utility.CreateExtension(name);
    } else if (tokens.accept("SCHEMA")) {
      boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
      ObjectName name = tokens.at("AUTHORIZATION") && tokens.type(1) != null ? null : operand();
      ObjectName owner = tokens.accept("AUTHORIZATION") ? operand() : name;
      // Without a name, the schema has that of its owner.
      ObjectName schema = name == null ? owner : name;
      return owner == null || schema.schema() != null
          ? null
          : new Utility.CreateSchema(
              ifNotExists,
              folded(schema),
              owner.equals(name) ? null : owner.span().in(tokens.sql()));
    }
    return withRest(tokens.accept("STATISTICS"), Plain.STATISTICS);
  }

  private static String folded(ObjectName name) {
    boolean isQuoted = name.span().end() - name.span().start() > name.name().length();
    return isQuoted ? name.name() : SqlNames.lower(name.name());
  }

  private Utility alter() throws StatementException {
    int position = tokens.position();
    Utility onSchemas = tokens.accept("SCHEMA") ? alterSchema() : setSchema();
    if (onSchemas != null) {
      return onSchemas;
    }
    tokens.rewind(position);
    if (tokens.accept("EXTENSION")) {
      boolean updates = operand() != null && tokens.accept("UPDATE");
      skipRest();
      return updates ? Plain.CHANGE_EXTENSION : null;
    } else if (tokens.accept("COLLATION")) {
      return operand() != null && tokens.accept("OWNER", "TO") && operand() != null
          ? Plain.SET_OWNER
          : null;
    }
    return withRest(tokens.accept("STATISTICS"), Plain.STATISTICS);
  }

  private Utility alterSchema() throws StatementException {
    ObjectName name = operand();
    if (name != null && tokens.accept("DROP", "ALL", "OBJECTS")) {
      return new Utility.EmptySchema(folded(name));
    }
    ObjectName newName = tokens.accept("RENAME", "TO") ? operand() : null;
    return newName == null ? null : new Utility.RenameSchema(folded(name), folded(newName));
  }

  private Utility setSchema() throws StatementException {
    String kind = tokens.peek();
    if (!tokens.acceptAny(
        "TABLE", "VIEW", "SEQUENCE", "TYPE", "DOMAIN", "FUNCTION", "PROCEDURE", "ROUTINE")) {
      return null;
    }
    boolean ifExists = tokens.accept("IF", "EXISTS");
    tokens.accept("ONLY");
    int start = tokens.start();
    ObjectName name = operand();
    tokens.skip(tokens.afterGroup(0));
    String reference = tokens.textSince(start);
    ObjectName schema = tokens.accept("SET", "SCHEMA") ? operand() : null;
    return schema == null
        ? null
        : new Utility.SetSchema(kind, ifExists, name, reference, folded(schema));
  }

  private Utility drop() throws StatementException {
    if (tokens.accept("EXTENSION")) {
      return withRest(true, Plain.CHANGE_EXTENSION);
    } else if (tokens.accept("STATISTICS")) {
      return withRest(true, Plain.STATISTICS);
    } else if (tokens.accept("SCHEMA")) {
      boolean ifExists = tokens.accept("IF", "EXISTS");
      List<ObjectName> names = tokens.list(this::operand);
      boolean cascades = !tokens.accept("RESTRICT") && tokens.accept("CASCADE");
      return names.contains(null)
          ? null
          : new Utility.DropSchema(
              ifExists, names.stream().map(UtilityParser::folded).toList(), cascades);
    } else if (tokens.accept("TRIGGER")) {
      return dropTrigger();
    }
    String kind = phrase(ABSENT);
    return withRest(kind != null && tokens.accept("IF", "EXISTS"), new Utility.DropAbsent(kind));
  }

  private Utility dropTrigger() throws StatementException {
    boolean ifExists = tokens.accept("IF", "EXISTS");
    ObjectName trigger = operand();
    ObjectName table = tokens.accept("ON") ? operand() : null;
    tokens.acceptAny("CASCADE", "RESTRICT");
    return table == null ? null : new Utility.DropTrigger(ifExists, trigger, table);
  }

  private Utility comment() throws StatementException {
    Utility comment = Plain.COMMENT;
    if (tokens.acceptAny("INDEX", "SEQUENCE")) {
      comment = new Utility.CommentOnRelation(operand());
    } else if (atDiscardingObject()) {
      while (!tokens.atEnd() && !tokens.at("IS")) {
        operand();
      }
    } else {
      return null;
    }
    return tokens.accept("IS") && (tokens.accept("NULL") || strings()) ? comment : null;
  }

  /** Whether an object is next for which no comment is kept. */
  private boolean atDiscardingObject() throws StatementException {
    if (tokens.accept("CONSTRAINT")) {
      return operand() != null && tokens.accept("ON", "DOMAIN") && !tokens.at("IS");
    }
    return phrase(ABSENT) != null
        || tokens.accept("MATERIALIZED", "VIEW")
        || tokens.acceptAny(
            "COLLATION",
            "SCHEMA",
            "DATABASE",
            "EXTENSION",
            "TYPE",
            "DOMAIN",
            "ROLE",
            "STATISTICS",
            "LANGUAGE",
            "TABLESPACE");
  }

  private boolean strings() {
    tokens.accept("E");
    int position = tokens.position();
    while (tokens.type() == SqlToken.Type.STRING) {
      tokens.skip(1);
    }
    return tokens.position() > position;
  }

  private Utility lock() throws StatementException {
    if (tokens.endsWith("NOWAIT") && tokens.type(1) != null) {
      throw Refusal.unsupported("LOCK TABLE … NOWAIT is not supported; use lockstep_lock(name, 0)");
    }
    tokens.accept("TABLE");
    if (tokens.atEnd()) {
      return null;
    }
    int start = tokens.start();
    List<ObjectName> tables = tokens.list(this::table);
    boolean isValid = !tokens.accept("IN") || (phrase(LOCK_MODES) != null && tokens.accept("MODE"));
    return new Utility.Lock(checked(tables, isValid, start));
  }

  private Utility cluster() throws StatementException {
    tokens.accept("VERBOSE");
    operand();
    return tokens.acceptAny("USING", "ON") && operand() == null ? null : Plain.CLUSTER;
  }

  private Utility reindex() throws StatementException {
    tokens.skip(tokens.afterGroup(0));
    boolean isTable = tokens.at("TABLE");
    if (!tokens.acceptAny("INDEX", "TABLE", "SCHEMA", "DATABASE", "SYSTEM")) {
      return null;
    }
    tokens.skip(tokens.at("CONCURRENTLY") && tokens.type(1) != null ? 1 : 0);
    ObjectName name = operand();
    return name == null ? null : new Utility.Reindex(isTable ? List.of(name) : List.of());
  }

  private Utility maintain(String verb) throws StatementException {
    if (verb.equals("ANALYZE") && tokens.type(1) == null && tokens.accept("VERBOSE")) {
      return new Utility.AnalyzeVerbose();
    } else if (isOfSqlite(verb)) {
      return null;
    }
    boolean analyzes = !verb.equals("VACUUM");
    while (tokens.atAny("(", "FULL", "FREEZE", "VERBOSE", "ANALYZE", "ANALYSE")) {
      for (int i = 0; i < Math.max(1, tokens.afterGroup(0)); i++) {
        analyzes |= tokens.peek(i).matches("ANALY[SZ]E");
      }
      operand();
    }
    int start = tokens.start();
    List<ObjectName> tables = tokens.atEnd() ? List.of() : tokens.list(this::table);
    return new Utility.Maintain(verb.equals("VACUUM"), analyzes, checked(tables, true, start));
  }

  /** Whether the rest of VACUUM or ANALYZE is in SQLite's dialect. Consumes nothing. */
  private boolean isOfSqlite(String verb) throws StatementException {
    int position = tokens.position();
    ObjectName name = tokens.atAny("(", "INTO") ? null : operand();
    boolean isSchema = name == null || SqlNames.lower(name.name()).matches("main|temp");
    boolean fits =
        tokens.at("INTO")
            || (tokens.atEnd() && (verb.equals("ANALYZE") || (verb.equals("VACUUM") && isSchema)));
    tokens.rewind(position);
    return fits;
  }

  /** Parses {@code [ONLY] name [(columns)]}. */
  private ObjectName table() throws StatementException {
    tokens.skip(tokens.at("ONLY") && tokens.isName(1) ? 1 : 0);
    ObjectName name = tokens.at(",") ? null : operand();
    if (tokens.at("(")) {
      operand();
    }
    return name;
  }

  private List<ObjectName> checked(List<ObjectName> tables, boolean isValid, int start)
      throws StatementException {
    if (!isValid || !tokens.atEnd() || tables.stream().anyMatch(Objects::isNull)) {
      skipRest();
      throw Refusal.of(Refusal.SYNTAX, "expected a list of tables").at(tokens.since(start));
    }
    return tables;
  }

  /** Reads the setting after SHOW or RESET. */
  private Utility about(Function<String, Utility> statement) throws StatementException {
    if (tokens.accept("TIME", "ZONE")) {
      return statement.apply("timezone");
    } else if (tokens.accept("TRANSACTION", "ISOLATION", "LEVEL")) {
      return statement.apply("transaction_isolation");
    } else if (tokens.accept("SESSION", "AUTHORIZATION")) {
      return statement.apply("session_authorization");
    }
    String name = settingName();
    return name == null ? null : statement.apply(name);
  }

  /** Reads a name with any number of dots. Returns null at the end of the statement. */
  private String settingName() throws StatementException {
    StringJoiner name = new StringJoiner(".");
    do {
      if (tokens.atEnd()) {
        return null;
      }
      name.add(SqlNames.lower(tokens.next()));
    } while (tokens.accept("."));
    return name.toString();
  }

  private Utility set() throws StatementException {
    if (!atAssignment(1)) {
      tokens.acceptAny("SESSION", "LOCAL");
    }
    if (tokens.accept("TRANSACTION", "ISOLATION", "LEVEL")
        || tokens.accept("CHARACTERISTICS", "AS", "TRANSACTION", "ISOLATION", "LEVEL")) {
      return phrase(ISOLATION_LEVELS) == null ? null : Plain.SET_ISOLATION;
    } else if (tokens.accept("TIME", "ZONE")) {
      return setting("timezone");
    } else if (!atAssignment(1) && tokens.accept("NAMES")) {
      return setting("client_encoding");
    } else if (!atAssignment(1) && tokens.accept("SCHEMA")) {
      return setting("search_path");
    }
    String name = settingName();
    if (!tokens.acceptAny("=", "TO") || tokens.atEnd()) {
      return null;
    }
    return new Utility.Setting(name, values(), false);
  }

  private boolean atAssignment(int ahead) {
    return tokens.peek(ahead).equals("=") || tokens.peek(ahead).equals("TO");
  }

  private Utility setting(String name) throws StatementException {
    ObjectName value = operand();
    return value == null ? null : new Utility.Setting(name, value.name(), false);
  }

  private String values() throws StatementException {
    StringJoiner values = new StringJoiner(",");
    do {
      int start = tokens.start();
      List<ObjectName> parts = new ArrayList<>();
      while (!tokens.atEnd() && !tokens.at(",")) {
        parts.add(operand());
      }
      values.add(parts.size() == 1 ? parts.get(0).name() : tokens.textSince(start));
    } while (tokens.accept(","));
    return values.toString();
  }

  private Utility setConfig() throws StatementException {
    tokens.accept("PG_CATALOG", ".");
    if (!tokens.accept("SET_CONFIG", "(")) {
      return null;
    }
    List<String> arguments = new ArrayList<>();
    do {
      if (tokens.type() != SqlToken.Type.STRING && !tokens.atAny("TRUE", "FALSE")) {
        return null;
      }
      arguments.add(tokens.next());
    } while (tokens.accept(","));
    return arguments.size() == 3 && tokens.accept(")")
        ? new Utility.Setting(SqlNames.lower(arguments.get(0)), arguments.get(1), true)
        : null;
  }

  /** Consumes and returns the first of the phrases that is next, or returns null. */
  private String phrase(List<String> phrases) {
    for (String phrase : phrases) {
      if (tokens.accept(phrase.split(" "))) {
        return phrase;
      }
    }
    return null;
  }

  /** Reads a name, a value or a pair of parentheses. Returns null at the end of the statement. */
  private ObjectName operand() throws StatementException {
    if (tokens.atEnd()) {
      return null;
    }
    int start = tokens.start();
    if (tokens.at("(")) {
      tokens.skip(tokens.afterGroup(0) - 1);
      tokens.expect(")");
      return new ObjectName(tokens.since(start), null, tokens.textSince(start));
    }
    String schema = tokens.peek(1).equals(".") && tokens.type(2) != null ? tokens.next() : null;
    tokens.skip(schema == null ? 0 : 1);
    String name = tokens.next();
    return new ObjectName(tokens.since(start), schema, name);
  }

  /** Returns the statement if its beginning fits and operands follow, which are skipped. */
  private Utility withRest(boolean fits, Utility utility) {
    boolean isComplete = fits && !tokens.atEnd();
    skipRest();
    return isComplete ? utility : null;
  }

  private void skipRest() {
    while (!tokens.atEnd()) {
      tokens.skip(1);
    }
  }
}
