package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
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

  /** Options that say what holds anyway. */
  private static final Set<String> DEFAULTS =
      Set.of("INHERIT", "NOCREATEDB", "NOCREATEROLE", "NOREPLICATION", "NOBYPASSRLS");

  /** Options and privileges that only a SUPERUSER or the privilege CREATE has here. */
  private static final Set<String> NOT_KEPT =
      Keywords.setOf(
          "CREATEDB CREATEROLE REPLICATION BYPASSRLS TRUNCATE REFERENCES TRIGGER TEMPORARY TEMP");

  private static final Set<String> ON_TABLES =
      Keywords.setOf("SELECT INSERT UPDATE DELETE EXECUTE TRUNCATE REFERENCES TRIGGER");
  private static final Set<String> ON_SEQUENCES = Set.of("USAGE", "SELECT", "UPDATE");
  private static final Set<String> ON_DATABASES =
      Set.of("CREATE", "CONNECT", "USAGE", "TEMPORARY", "TEMP");

  private final TokenCursor tokens;

  /** What the statement asks for in vain. None of it would restrict a user. */
  private final List<String> warnings = new ArrayList<>();

  /** The schemas in which the statement gives or takes rights. */
  private final List<String> schemas = new ArrayList<>();

  /** The statement's first words, with which its errors begin. */
  private final String title;

  AccessParser(TokenCursor tokens) {
    this.tokens = tokens;
    this.title = tokens.peek() + (USER.contains(tokens.peek(1)) ? " " + tokens.peek(1) : "");
  }

  static boolean isNext(TokenCursor tokens) {
    return tokens.atAny("GRANT", "REVOKE")
        || tokens.at("ALTER", "DATABASE")
        || tokens.at("ALTER", "DEFAULT", "PRIVILEGES")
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
          default -> {
            if (tokens.accept("DEFAULT", "PRIVILEGES")) {
              yield defaultRights();
            }
            yield tokens.accept("DATABASE") ? setting() : user(verb);
          }
        };
    require(tokens.atEnd(), "nothing more");
    command = schemas.isEmpty() ? command : new AccessCommand.InSchemas(command, schemas);
    return warnings.isEmpty() ? command : new AccessCommand.InPart(command, warnings);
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
    tokens.skip(1);
    return switch (verb) {
      case "CREATE" ->
          new AccessCommand.CreateUser(
              tokens.accept("IF") && tokens.accept("NOT") && tokens.accept("EXISTS"),
              name("a user"),
              options(true));
      case "ALTER" -> new AccessCommand.AlterUser(name("a user"), options(false));
      default ->
          new AccessCommand.DropUser(
              tokens.accept("IF") && tokens.accept("EXISTS"), name("a user"));
    };
  }

  private AccessCommand.UserOptions options(boolean creates) throws StatementException {
    tokens.accept("WITH");
    require(creates || !tokens.atEnd(), "an option");
    Boolean superuser = null;
    Boolean login = null;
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

  private static void refuseUnless(boolean condition, String why) throws StatementException {
    if (!condition) {
      throw Refusal.unsupported(why);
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

  private AccessCommand rights(boolean grants) throws StatementException {
    if (!hasOnClause()) {
      return tokens.accept("CREATE")
          ? new AccessCommand.CreateRight(grants, true, grantees(grants))
          : new AccessCommand.Membership(grants, list(() -> name("a role")), grantees(grants));
    }
    List<String> privileges = privileges();
    boolean onSchema = acceptKind("SCHEMA");
    if (onSchema || acceptKind("DATABASE")) {
      return databaseRights(grants, onSchema, only(ON_DATABASES, privileges));
    } else if (acceptAll("SEQUENCES")) {
      return new AccessCommand.SequenceRights(
          grants, only(ON_SEQUENCES, privileges), List.of(), grantees(grants));
    } else if (acceptKind("SEQUENCE")) {
      return new AccessCommand.SequenceRights(
          grants, only(ON_SEQUENCES, privileges), list(this::table), grantees(grants));
    }
    List<ObjectName> tables = List.of();
    if (!acceptAll("TABLES")) {
      tokens.accept("TABLE");
      tables = list(this::table);
    }
    return new AccessCommand.TableRights(
        grants, only(ON_TABLES, privileges), tables, grantees(grants));
  }

  /** Accepts a word such as SCHEMA, unless it is the name of a table. */
  private boolean acceptKind(String kind) {
    return !Set.of("TO", "FROM", ",", ".").contains(tokens.peek(1)) && tokens.accept(kind);
  }

  private boolean acceptAll(String kind) throws StatementException {
    boolean isAll = tokens.accept("ALL", kind);
    if (isAll) {
      acceptSchema();
    }
    return isAll;
  }

  private void acceptSchema() throws StatementException {
    if (tokens.accept("IN")) {
      expect("SCHEMA");
      schemas.add(name("a schema"));
    }
  }

  /** ALL does not grant CREATE, which unlike PostgreSQL's includes every table's rows. */
  private AccessCommand databaseRights(boolean grants, boolean onSchema, List<String> privileges)
      throws StatementException {
    String object = name(onSchema ? "a schema" : "a database");
    List<String> grantees = grantees(grants);
    boolean isAll = privileges.isEmpty();
    refuseUnless(
        grants
            || !(privileges.contains("CONNECT")
                || privileges.contains("USAGE")
                || (isAll && grantees.contains("public"))),
        "every user may connect and use the schema; revoke CREATE or the rights on tables, or run"
            + " ALTER ROLE … NOLOGIN");
    if (isAll) {
      warnings.add(
          grants
              ? "ALL does not include CREATE, which allows reading and writing every table here; if"
                  + " you mean that, GRANT CREATE"
              : "only CREATE is revoked: every user may connect and use the schema");
    }
    boolean hasCreate = privileges.contains("CREATE") || (isAll && !grants);
    if (onSchema && hasCreate) {
      schemas.add(object);
    }
    return new AccessCommand.CreateRight(grants, hasCreate, grantees);
  }

  private AccessCommand defaultRights() throws StatementException {
    acceptSchema();
    boolean grants = tokens.accept("GRANT");
    refuseUnless(
        grants || tokens.accept("REVOKE"),
        "ALTER DEFAULT PRIVILEGES takes one schema, and no FOR ROLE; without that, it covers the"
            + " objects that anybody creates");
    List<String> privileges = privileges();
    boolean onSequences = tokens.accept("SEQUENCES");
    refuseUnless(
        onSequences || tokens.accept("TABLES"),
        "only tables and sequences have default privileges; GRANT or REVOKE after CREATE");
    return new AccessCommand.DefaultRights(
        grants,
        onSequences,
        only(onSequences ? ON_SEQUENCES : ON_TABLES, privileges),
        grantees(grants));
  }

  /** Reads the privileges and the ON after them. Returns none for ALL. */
  private List<String> privileges() throws StatementException {
    List<String> privileges =
        tokens.accept("ALL", "PRIVILEGES") || tokens.accept("ALL")
            ? List.of()
            : list(this::privilege);
    refuseUnless(!tokens.at("("), "rights on columns are not supported; grant rights on a view");
    expect("ON");
    return privileges;
  }

  private List<String> only(Set<String> allowed, List<String> privileges)
      throws StatementException {
    for (String privilege : privileges) {
      if (!allowed.contains(privilege)) {
        throw Refusal.of(
            Refusal.SYNTAX, title + ": " + privilege + " is no privilege on such an object");
      }
      warnIfNotKept(privilege);
    }
    return privileges;
  }

  private boolean hasOnClause() {
    return IntStream.iterate(0, i -> tokens.type(i) != null, i -> i + 1)
        .anyMatch(i -> tokens.peek(i).equals("ON"));
  }

  private String privilege() throws StatementException {
    require(
        ON_TABLES.contains(tokens.peek()) || ON_DATABASES.contains(tokens.peek()),
        "SELECT, INSERT, UPDATE, DELETE or ALL");
    return SqlNames.upper(tokens.next());
  }

  private ObjectName table() throws StatementException {
    require(atName(), "a table");
    ObjectName table = tokens.objectName(tokens::next);
    if (table.schema() != null) {
      schemas.add(table.schema());
    }
    return table;
  }

  private List<String> grantees(boolean grants) throws StatementException {
    expect(grants ? "TO" : "FROM");
    List<String> grantees = list(() -> name("a user"));
    if (!grants) {
      // Nobody can pass a right on, so nothing depends on it.
      tokens.acceptAny("CASCADE", "RESTRICT");
    } else if (tokens.accept("WITH", "GRANT", "OPTION")
        || tokens.accept("WITH", "ADMIN", "OPTION")) {
      warnings.add("the OPTION is ignored: the grantee cannot pass the right on");
    }
    return grantees;
  }

  private <T> List<T> list(TokenCursor.Rule<T> item) throws StatementException {
    return tokens.list(() -> {
      T parsed = item.parse();
      if (tokens.at(",") && tokens.position() > LIST_TOKENS_MAX) {
        throw Refusal.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "more than " + LIST_TOKENS_MAX + " names and signs");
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
