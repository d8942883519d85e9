package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses CREATE DATABASE, ALTER DATABASE name SET NODES, and DROP DATABASE. */
final class DatabaseParser {
  /** An option of PostgreSQL, with the values that describe what Lockstep does anyway. */
  private record Harmless(String values, String remedy) {}

  private static final List<String> LOCALES = List.of("LOCALE", "LC_COLLATE", "LC_CTYPE");
  private static final Set<String> EFFECTIVE =
      Set.of("SQL_MODE", "UPLOAD", "ICU_LOCALE", "LOCALE", "LC_COLLATE", "LC_CTYPE");

  private static final Map<String, Harmless> HARMLESS =
      Map.ofEntries(
          Map.entry("ENCODING", new Harmless("utf-?8|unicode", "the encoding is always UTF8")),
          Map.entry(
              "TEMPLATE",
              new Harmless("template[01]", "copy a database with 'lockstep restore --into'")),
          Map.entry("LOCALE_PROVIDER", new Harmless("libc|builtin|icu", "choose icu")),
          Map.entry("STRATEGY", new Harmless("wal_log|file_copy", "leave it out")),
          Map.entry("TABLESPACE", new Harmless("pg_default", "choose the place with ON NODES")),
          Map.entry("ALLOW_CONNECTIONS", new Harmless("true|on", "leave it out")),
          Map.entry("IS_TEMPLATE", new Harmless("false|off", "leave it out")),
          Map.entry("CONNECTION LIMIT", new Harmless("-1", "databases share the limit of a node")),
          Map.entry(
              "OWNER",
              new Harmless(
                  "default",
                  "each database has its own users; connect to it and run CREATE USER")));

  private final TokenCursor tokens;

  DatabaseParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  static boolean isNext(TokenCursor tokens) {
    return tokens.at("CREATE", "DATABASE")
        || tokens.at("DROP", "DATABASE")
        || (tokens.at("ALTER", "DATABASE") && !isSetting(tokens) && tokens.type(3) != null);
  }

  /** Whether an ALTER DATABASE sets or resets a setting, with or without the database's name. */
  private static boolean isSetting(TokenCursor tokens) {
    Set<String> verbs = Set.of("SET", "RESET");
    return verbs.contains(tokens.peek(3))
        ? !Set.of("NODES", "SEARCH_PATH", "DEFAULT_COLLATION").contains(tokens.peek(4))
        : verbs.contains(tokens.peek(2));
  }

  DatabaseCommand command() throws StatementException {
    String verb = tokens.peek();
    tokens.skip(2);
    DatabaseCommand command =
        switch (verb) {
          case "CREATE" -> create();
          case "DROP" -> drop();
          default -> move();
        };
    tokens.expectEnd();
    return command;
  }

  private DatabaseCommand create() throws StatementException {
    boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
    String name = name();
    List<String> nodes = List.of();
    Map<String, String> options = new HashMap<>();
    while (!tokens.atEnd()) {
      tokens.accept("WITH");
      if (nodes.isEmpty() && tokens.accept("ON", "NODES")) {
        nodes = nodes();
      } else {
        option(options);
      }
    }
    String mode = options.containsKey("SQL_MODE") ? SqlNames.lower(options.get("SQL_MODE")) : null;
    if (mode != null && !mode.equals("standard") && !mode.equals("sqlite")) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE, "sql_mode can be standard or sqlite, not " + mode);
    }
    return new DatabaseCommand.Create(
        ifNotExists, name, nodes, mode, options.get("UPLOAD"), collation(options));
  }

  /** With ICU, the locales of the operating system are of no consequence for the order. */
  private static Collation collation(Map<String, String> options) throws StatementException {
    if ("icu".equalsIgnoreCase(options.get("LOCALE_PROVIDER"))) {
      String locale = options.getOrDefault("ICU_LOCALE", options.get("LOCALE"));
      if (locale == null) {
        throw Refusal.of(SqlState.INVALID_PARAMETER_VALUE, "ICU locale must be specified");
      }
      try {
        return Collation.ofLocale(Collation.languageTag(locale));
      } catch (InvalidValueException e) {
        throw Refusal.of(SqlState.INVALID_PARAMETER_VALUE, e.getMessage());
      }
    } else if (options.containsKey("ICU_LOCALE")) {
      throw Refusal.of(Refusal.INVALID_DEFINITION, "ICU_LOCALE needs LOCALE_PROVIDER icu");
    }
    for (String option : LOCALES) {
      String value = options.getOrDefault(option, "C");
      if (!SqlNames.lower(value).matches("default|c|posix|c\\.utf-?8")) {
        throw Refusal.unsupported(
            "CREATE DATABASE with %s %s is not supported: write LOCALE_PROVIDER icu ICU_LOCALE '%s'"
                .formatted(option, value, Collation.languageTag(value)));
      }
    }
    return Collation.C;
  }

  private void option(Map<String, String> options) throws StatementException {
    tokens.require(tokens.type() == SqlToken.Type.WORD);
    String option =
        tokens.accept("CONNECTION", "LIMIT") ? "CONNECTION LIMIT" : SqlNames.upper(tokens.next());
    Harmless harmless = HARMLESS.get(option);
    if (harmless == null && !EFFECTIVE.contains(option)) {
      throw Refusal.of(Refusal.SYNTAX, "option \"" + SqlNames.lower(option) + "\" not recognized");
    }
    tokens.accept("=");
    String value = (tokens.accept("-") ? "-" : "") + tokens.next();
    if (options.put(option, value) != null) {
      throw Refusal.of(Refusal.SYNTAX, "conflicting or redundant options");
    }
    if (harmless != null && !SqlNames.lower(value).matches("default|" + harmless.values())) {
      throw Refusal.of(
          SqlState.NOT_SUPPORTED,
          "CREATE DATABASE with %s %s is not supported: %s"
              .formatted(option, value, harmless.remedy()));
    }
  }

  private DatabaseCommand move() throws StatementException {
    String name = name();
    if (tokens.accept("SET", "NODES")) {
      return new DatabaseCommand.Move(name, tokens.accept("DEFAULT") ? List.of() : nodes());
    } else if (tokens.accept("SET", "SEARCH_PATH")) {
      throw Refusal.of(
          SqlState.NOT_SUPPORTED,
          "a database has no default search path: add currentSchema to the connection's URL");
    } else if (tokens.at("RENAME")) {
      throw Refusal.of(
          SqlState.NOT_SUPPORTED,
          "a database cannot be renamed: copy it with 'lockstep restore --into'");
    }
    throw Refusal.of(
        Refusal.SYNTAX,
        "write ALTER DATABASE SET name = value, or ALTER DATABASE name SET NODES (a, b, c)");
  }

  private DatabaseCommand drop() throws StatementException {
    boolean ifExists = tokens.accept("IF", "EXISTS");
    String name = name();
    boolean force = tokens.accept("WITH") || tokens.at("(");
    if (force) {
      tokens.expect("(", "FORCE", ")");
    }
    return new DatabaseCommand.Drop(ifExists, name, force);
  }

  /** Reads the ids of nodes, which keep their case. */
  private List<String> nodes() throws StatementException {
    return tokens.listInParentheses(tokens::anyName);
  }

  String name() throws StatementException {
    boolean quoted = tokens.type() == SqlToken.Type.QUOTED;
    tokens.require(quoted || tokens.type() == SqlToken.Type.WORD);
    return quoted ? tokens.next() : SqlNames.lower(tokens.next());
  }
}
