package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Parses the statements on users, privileges and settings, in PostgreSQL's syntax. Its errors never
 * quote a token, which might be a password.
 */
final class AccessParser {
  private static final int LIST_TOKENS_MAX = 1_000;
  private static final int NAME_CHARACTERS_MAX = 63;
  private static final Set<String> USER = Set.of("USER", "ROLE");

  private final TokenCursor tokens;

  /** The statement's first words, with which its errors begin. */
  private final String title;

  AccessParser(TokenCursor tokens) {
    this.tokens = tokens;
    this.title = tokens.peek() + (USER.contains(tokens.peek(1)) ? " " + tokens.peek(1) : "");
  }

  static boolean isNext(TokenCursor tokens) {
    return tokens.atAny("GRANT", "REVOKE")
        || tokens.at("ALTER", "DATABASE")
        || DatabaseParser.isNext(tokens)
        || (tokens.atAny("CREATE", "ALTER", "DROP") && USER.contains(tokens.peek(1)));
  }

  AccessCommand command() throws StatementException {
    if (DatabaseParser.isNext(tokens)) {
      return new DatabaseParser(tokens).command();
    }
    String verb = SqlNames.upper(tokens.next());
    if (tokens.endsInsideQuotes()) {
      throw Refusal.of(Refusal.SYNTAX, verb + ": a quote is not closed");
    }
    AccessCommand command =
        switch (verb) {
          case "GRANT", "REVOKE" -> rights(verb.equals("GRANT"));
          default -> tokens.accept("DATABASE") ? setting() : user(verb);
        };
    require(tokens.atEnd(), "nothing more");
    return command;
  }

  private AccessCommand setting() throws StatementException {
    if (tokens.accept("SET")
        && Set.of("=", "TO").contains(tokens.peek(1))
        && tokens.type(2) != null) {
      String name = tokens.next();
      tokens.skip(1);
      String value = tokens.next();
      if (tokens.atEnd()) {
        return new AccessCommand.Setting(name, value);
      }
    }
    throw Refusal.of(Refusal.SYNTAX, "write ALTER DATABASE SET name = value");
  }

  private AccessCommand user(String verb) throws StatementException {
    tokens.skip(1);
    return switch (verb) {
      case "CREATE" ->
          new AccessCommand.CreateUser(
              tokens.accept("IF") && tokens.accept("NOT") && tokens.accept("EXISTS"),
              name("a user"),
              options());
      case "ALTER" -> new AccessCommand.AlterUser(name("a user"), options());
      default ->
          new AccessCommand.DropUser(
              tokens.accept("IF") && tokens.accept("EXISTS"), name("a user"));
    };
  }

  private AccessCommand.UserOptions options() throws StatementException {
    tokens.accept("WITH");
    Boolean superuser = null;
    boolean setsPassword = false;
    String password = null;
    while (!tokens.atEnd()) {
      if (tokens.accept("SUPERUSER")) {
        superuser = true;
      } else if (tokens.accept("NOSUPERUSER")) {
        superuser = false;
      } else {
        tokens.accept("ENCRYPTED");
        expect("PASSWORD");
        setsPassword = true;
        if (!tokens.accept("NULL")) {
          password = password();
        }
      }
    }
    return new AccessCommand.UserOptions(superuser, setsPassword, password);
  }

  private String password() throws StatementException {
    if (!tokens.atCharacters("'")) {
      throw Refusal.of(Refusal.SYNTAX, "write the password in single quotes");
    }
    String password = tokens.next();
    if (password.isEmpty()) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "a password cannot be empty; use PASSWORD NULL to remove it");
    }
    return password;
  }

  private AccessCommand rights(boolean grants) throws StatementException {
    // The names of databases and schemas are ignored, because a connection has one of each.
    if (tokens.accept("CREATE")) {
      if (tokens.accept("ON")) {
        require(tokens.acceptAny("DATABASE", "SCHEMA"), "SCHEMA");
        name("a database");
      }
      return new AccessCommand.CreateRight(grants, grantees(grants));
    } else if (!hasOnClause()) {
      return new AccessCommand.Membership(grants, list(() -> name("a role")), grantees(grants));
    }
    List<String> privileges =
        tokens.accept("ALL", "PRIVILEGES") || tokens.accept("ALL")
            ? List.of()
            : list(this::privilege);
    expect("ON");
    List<ObjectName> tables = List.of();
    if (!tokens.accept("ALL", "TABLES")) {
      tokens.accept("TABLE");
      tables = list(this::table);
    } else if (tokens.accept("IN")) {
      expect("SCHEMA");
      name("a schema");
    }
    return new AccessCommand.TableRights(grants, privileges, tables, grantees(grants));
  }

  private boolean hasOnClause() {
    return IntStream.iterate(0, i -> tokens.type(i) != null, i -> i + 1)
        .anyMatch(i -> tokens.peek(i).equals("ON"));
  }

  private String privilege() throws StatementException {
    require(
        tokens.atAny("SELECT", "INSERT", "UPDATE", "DELETE", "EXECUTE"),
        "SELECT, INSERT, UPDATE, DELETE or ALL");
    return SqlNames.upper(tokens.next());
  }

  private ObjectName table() throws StatementException {
    require(atName(), "a table");
    return tokens.objectName(tokens::next);
  }

  private List<String> grantees(boolean grants) throws StatementException {
    expect(grants ? "TO" : "FROM");
    return list(() -> name("a user"));
  }

  private <T> List<T> list(TokenCursor.Rule<T> item) throws StatementException {
    return tokens.list(
        () -> {
          T parsed = item.parse();
          if (tokens.at(",") && tokens.position() > LIST_TOKENS_MAX) {
            throw Refusal.of(
                SqlState.PROGRAM_LIMIT_EXCEEDED,
                "more than " + LIST_TOKENS_MAX + " names and signs");
          }
          return parsed;
        });
  }

  private boolean atName() {
    return tokens.type() == SqlToken.Type.WORD || tokens.type() == SqlToken.Type.QUOTED;
  }

  /** Consumes a name, folded to lower case unless quoted, as in PostgreSQL. */
  private String name(String what) throws StatementException {
    require(atName(), what);
    boolean quoted = tokens.type() == SqlToken.Type.QUOTED;
    String text = tokens.next();
    if (text.isBlank() || text.length() > NAME_CHARACTERS_MAX) {
      throw Refusal.of(
          SqlState.INVALID_NAME,
          "a name has 1 to " + NAME_CHARACTERS_MAX + " characters, not " + text.length());
    }
    return quoted ? text : text.toLowerCase(Locale.ROOT);
  }

  private void expect(String word) throws StatementException {
    require(tokens.accept(word), word);
  }

  private void require(boolean condition, String expected) throws StatementException {
    if (!condition) {
      throw Refusal.of(
          Refusal.SYNTAX,
          title + ": " + expected + " is expected as word " + (tokens.position() + 1));
    }
  }
}
