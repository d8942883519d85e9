package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Set;

/** Parses the statements on users and settings, in PostgreSQL's syntax. */
final class AccessParser extends AccessTokens {

  /** Options that say what holds anyway. */
  private static final Set<String> DEFAULTS =
      Set.of("INHERIT", "NOCREATEDB", "NOCREATEROLE", "NOREPLICATION", "NOBYPASSRLS");

  /** Options that only a SUPERUSER has here. */
  private static final Set<String> NOT_KEPT =
      Keywords.setOf("CREATEDB CREATEROLE REPLICATION BYPASSRLS");

  private AccessParser(TokenCursor tokens) {
    super(tokens);
  }

  /** Parses any {@link AccessCommand}. Returns null, and consumes nothing, for other statements. */
  static AccessCommand commandAt(TokenCursor tokens) throws StatementException {
    if (RightsParser.isNext(tokens)) {
      return new RightsParser(tokens).command();
    } else if (DatabaseParser.isNext(tokens)) {
      return new DatabaseParser(tokens).command();
    }
    return tokens.at("ALTER", "DATABASE")
            || (tokens.atAny("CREATE", "ALTER", "DROP") && USER.contains(tokens.peek(1)))
        ? new AccessParser(tokens).command()
        : null;
  }

  @Override
  AccessCommand parse() throws StatementException {
    String verb = SqlNames.upper(tokens.next());
    return tokens.accept("DATABASE") ? setting() : user(verb);
  }

  private AccessCommand setting() throws StatementException {
    boolean isNamed = tokens.peek(1).equals("SET") || tokens.peek(1).equals("RESET");
    String database = isNamed ? new DatabaseParser(tokens).name() : null;
    if (tokens.at("RESET") && tokens.type(1) != null && tokens.type(2) == null) {
      tokens.skip(1);
      return new AccessCommand.Setting(database, tokens.next(), AccessCommand.Setting.DEFAULT);
    }
    if (tokens.accept("SET")
        && Set.of("=", "TO").contains(tokens.peek(1))
        && tokens.type(2) != null) {
      String name = tokens.next();
      tokens.skip(1);
      String value = tokens.next();
      if (tokens.atEnd()) {
        return new AccessCommand.Setting(database, name, value);
      }
    }
    throw Refusal.of(Refusal.SYNTAX, "write ALTER DATABASE SET name = value");
  }

  private AccessCommand user(String verb) throws StatementException {
    boolean isRole = SqlNames.same("ROLE", tokens.next());
    return switch (verb) {
      case "CREATE" ->
          new AccessCommand.CreateUser(
              tokens.accept("IF") && tokens.accept("NOT") && tokens.accept("EXISTS"),
              name("a user"),
              options(true, isRole ? Boolean.FALSE : null));
      case "ALTER" -> new AccessCommand.AlterUser(name("a user"), options(false, null));
      default ->
          new AccessCommand.DropUser(
              tokens.accept("IF") && tokens.accept("EXISTS"), name("a user"));
    };
  }

  private AccessCommand.UserOptions options(boolean creates, Boolean loginByDefault)
      throws StatementException {
    tokens.accept("WITH");
    require(creates || !tokens.atEnd(), "an option");
    Boolean superuser = null;
    Boolean login = loginByDefault;
    boolean setsPassword = false;
    String password = null;
    List<String> roles = List.of();
    while (!tokens.atEnd()) {
      if (tokens.atAny("SUPERUSER", "NOSUPERUSER")) {
        superuser = SqlNames.same("SUPERUSER", tokens.next());
      } else if (tokens.atAny("LOGIN", "NOLOGIN")) {
        login = SqlNames.same("LOGIN", tokens.next());
      } else if (creates && (tokens.accept("IN", "ROLE") || tokens.accept("IN", "GROUP"))) {
        roles = list(() -> name("a role"));
      } else if (!acceptIdleOption(creates)) {
        tokens.accept("ENCRYPTED");
        expect("PASSWORD");
        setsPassword = true;
        password = tokens.accept("NULL") ? null : password();
      }
    }
    return new AccessCommand.UserOptions(superuser, login, setsPassword, password, roles);
  }

  /** Skips an option that changes nothing, and refuses a restriction that would not hold. */
  private boolean acceptIdleOption(boolean creates) throws StatementException {
    String word = tokens.peek();
    if (DEFAULTS.contains(word) || NOT_KEPT.contains(word)) {
      warnIfNotKept(word);
      tokens.skip(1);
    } else if (tokens.accept("CONNECTION", "LIMIT")) {
      refuseUnless(
          tokens.accept("-") && !tokens.next().isEmpty(),
          "CONNECTION LIMIT is not supported; limit the size of the user's pool");
    } else if (tokens.accept("VALID", "UNTIL")) {
      refuseUnless(
          SqlNames.same("infinity", tokens.next()),
          "VALID UNTIL is not supported; run ALTER ROLE … NOLOGIN at that time");
    } else {
      refuseUnless(
          !word.equals("NOINHERIT"),
          "NOINHERIT is not supported: a user has the rights of all its roles");
      refuseUnless(
          !(creates && tokens.atAny("ROLE", "ADMIN", "USER")),
          "a new role cannot list its members; use GRANT role TO user");
      refuseUnless(
          creates || !tokens.atAny("SET", "RESET", "IN"),
          "roles have no settings; set them in the connection's URL");
      refuseUnless(!word.equals("RENAME"), "roles cannot be renamed; create another one");
      return false;
    }
    return true;
  }

  private void warnIfNotKept(String word) {
    if (NOT_KEPT.contains(word)) {
      warnings.add(word + " is ignored: it is no right of its own here");
    }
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
}
