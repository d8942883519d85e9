package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.RightsCommand.Subject;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Parses GRANT, REVOKE, ALTER DEFAULT PRIVILEGES and the statements on owners. */
final class RightsParser extends AccessTokens {

  private static final Set<String> PRIVILEGES =
      Keywords.setOf(
          "SELECT INSERT UPDATE DELETE TRUNCATE REFERENCES TRIGGER EXECUTE USAGE CREATE CONNECT"
              + " TEMPORARY TEMP");

  /** The words that name a kind of object, other than those for tables. */
  private static final Map<String, Subject> SUBJECTS =
      Map.of(
          "SEQUENCE", Subject.SEQUENCE,
          "TYPE", Subject.TYPE,
          "DOMAIN", Subject.TYPE,
          "SCHEMA", Subject.SCHEMA,
          "DATABASE", Subject.DATABASE);

  private static final Map<String, Subject> PLURALS =
      Map.of(
          "TABLES", Subject.TABLE,
          "SEQUENCES", Subject.SEQUENCE,
          "FUNCTIONS", Subject.ROUTINE,
          "ROUTINES", Subject.ROUTINE,
          "TYPES", Subject.TYPE,
          "SCHEMAS", Subject.SCHEMA);

  RightsParser(TokenCursor tokens) {
    super(tokens);
  }

  static boolean isNext(TokenCursor tokens) {
    return tokens.atAny("GRANT", "REVOKE")
        || tokens.at("ALTER", "DEFAULT", "PRIVILEGES")
        || (tokens.atAny("ALTER", "DROP", "REASSIGN")
            && IntStream.range(1, 9).anyMatch(i -> tokens.peek(i).startsWith("OWNE"))
            && RightsCommand.isOnOwners(Words.of(tokens.sql())));
  }

  @Override
  AccessCommand parse() throws StatementException {
    if (tokens.accept("ALTER", "DEFAULT", "PRIVILEGES")) {
      return defaultRights();
    } else if (tokens.accept("ALTER")) {
      return setOwner();
    } else if (tokens.accept("REASSIGN", "OWNED")) {
      expect("BY");
      List<String> roles = list(this::role);
      expect("TO");
      return new RightsCommand.ReassignOwned(roles, role());
    } else if (tokens.accept("DROP", "OWNED")) {
      expect("BY");
      List<String> roles = list(this::role);
      tokens.acceptAny("CASCADE", "RESTRICT");
      return new RightsCommand.DropOwned(roles);
    }
    return rights(SqlNames.same("GRANT", tokens.next()));
  }

  private AccessCommand setOwner() throws StatementException {
    Subject subject = SUBJECTS.getOrDefault(SqlNames.upper(tokens.next()), Subject.TABLE);
    boolean ifExists = tokens.accept("IF", "EXISTS");
    tokens.accept("ONLY");
    ObjectName name = object(subject);
    tokens.expect("OWNER", "TO");
    return new RightsCommand.SetOwner(subject, ifExists, name, role());
  }

  private AccessCommand rights(boolean grants) throws StatementException {
    if (!hasOnClause()) {
      return tokens.accept("CREATE")
          ? new AccessCommand.CreateRight(grants, grantees(grants))
          : new AccessCommand.Membership(grants, list(() -> name("a role")), grantees(grants));
    }
    List<String> privileges = privileges();
    if (tokens.at("ALL", "TABLES") || tokens.at("ALL", "SEQUENCES")) {
      tokens.skip(1);
      return new RightsCommand.OnAll(grants, privileges, plural(), schemas(), grantees(grants));
    }
    Subject subject = subject();
    return new RightsCommand.OnObjects(
        grants, privileges, subject, list(() -> object(subject)), grantees(grants));
  }

  /** Accepts a word such as SCHEMA, unless it is the name of a table. */
  private Subject subject() throws StatementException {
    if (SUBJECTS.containsKey(tokens.peek())
        && !Set.of("TO", "FROM", ",", ".").contains(tokens.peek(1))) {
      return SUBJECTS.get(SqlNames.upper(tokens.next()));
    }
    tokens.accept("TABLE");
    return Subject.TABLE;
  }

  private Subject plural() throws StatementException {
    require(PLURALS.containsKey(tokens.peek()), "TABLES, SEQUENCES, FUNCTIONS or SCHEMAS");
    return PLURALS.get(SqlNames.upper(tokens.next()));
  }

  private List<String> schemas() throws StatementException {
    if (!tokens.accept("IN")) {
      return List.of();
    }
    expect("SCHEMA");
    return list(() -> name("a schema"));
  }

  private AccessCommand defaultRights() throws StatementException {
    List<String> schemas = schemas();
    List<String> creators =
        tokens.accept("FOR", "ROLE") || tokens.accept("FOR", "USER") ? list(this::role) : List.of();
    schemas = schemas.isEmpty() ? schemas() : schemas;
    boolean grants = tokens.accept("GRANT");
    require(grants || tokens.accept("REVOKE"), "GRANT or REVOKE");
    return new RightsCommand.OnNew(
        grants, privileges(), plural(), creators, schemas, grantees(grants));
  }

  /** Reads the privileges and the ON after them. Returns none for ALL. */
  private List<String> privileges() throws StatementException {
    refuseUnless(
        !tokens.at("GRANT", "OPTION"), "nobody has a GRANT OPTION: only an owner can grant");
    List<String> privileges =
        tokens.accept("ALL", "PRIVILEGES") || tokens.accept("ALL")
            ? List.of()
            : list(this::privilege);
    refuseUnless(!tokens.at("("), "rights on columns are not supported; grant rights on a view");
    expect("ON");
    return privileges;
  }

  private boolean hasOnClause() {
    return IntStream.iterate(0, i -> tokens.type(i) != null, i -> i + 1)
        .anyMatch(i -> tokens.peek(i).equals("ON"));
  }

  private String privilege() throws StatementException {
    require(PRIVILEGES.contains(tokens.peek()), "SELECT, INSERT, UPDATE, DELETE or ALL");
    String privilege = SqlNames.upper(tokens.next());
    return privilege.equals("TEMP") ? "TEMPORARY" : privilege;
  }

  private ObjectName object(Subject subject) throws StatementException {
    require(atName(), "a " + SqlNames.lower(subject.name()));
    return tokens.objectName(subject == Subject.DATABASE ? () -> name("a database") : tokens::next);
  }

  private String role() throws StatementException {
    if (tokens.at("SESSION_USER")) {
      throw Refusal.unsupported("SESSION_USER cannot stand for a role; write its name");
    }
    return tokens.acceptAny("CURRENT_USER", "CURRENT_ROLE")
        ? RightsCommand.CURRENT_USER
        : name("a user");
  }

  private List<String> grantees(boolean grants) throws StatementException {
    expect(grants ? "TO" : "FROM");
    List<String> grantees = list(this::role);
    if (!grants) {
      // Only an owner can grant, so nothing depends on a right.
      tokens.acceptAny("CASCADE", "RESTRICT");
    } else if (tokens.accept("WITH", "GRANT", "OPTION")
        || tokens.accept("WITH", "ADMIN", "OPTION")) {
      warnings.add("the OPTION is ignored: the grantee cannot pass the right on");
    }
    return grantees;
  }
}
