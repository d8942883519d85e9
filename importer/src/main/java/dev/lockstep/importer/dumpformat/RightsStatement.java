package dev.lockstep.importer.dumpformat;

import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * A GRANT, REVOKE, OWNER TO, ALTER DEFAULT PRIVILEGES or CREATE ROLE of a script. It is read only
 * far enough to know its roles and objects, so that a form which the node lacks still reaches it.
 */
public final class RightsStatement {
  /** What a statement does. */
  public enum Action {
    GRANT,
    REVOKE,
    SET_OWNER,
    CREATE_ROLE
  }

  /** Stands in a dump for the database into which it is loaded. {@code psql} replaces it too. */
  public static final String THIS_DATABASE = ":\"DBNAME\"";

  private static final String[] KINDS =
      "TABLE VIEW FEED SEQUENCE TYPE DOMAIN SCHEMA DATABASE FUNCTION PROCEDURE ROUTINE".split(" ");
  private static final Words.Range NONE = new Words.Range(0, 0);

  private final Words words;
  private final Action action;

  /** The places of the names after FOR ROLE, and of the grantees or the new owner. */
  private final Words.Range creators;

  private final Words.Range roles;

  /** What follows ON or ALTER, up to the roles; for a membership, the granted roles. */
  private final Words.Range subject;

  private RightsStatement(Words words, Action action) {
    this.words = words;
    this.action = action;
    int size = words.size();
    if (action == Action.CREATE_ROLE) {
      int name = words.are(2, "IF", "NOT", "EXISTS") ? 5 : 2;
      roles = new Words.Range(name, Math.min(name + 1, size));
      creators = NONE;
      subject = NONE;
    } else if (action == Action.SET_OWNER) {
      roles = new Words.Range(size - 1, size);
      creators = NONE;
      subject = new Words.Range(words.are(1, "MATERIALIZED") ? 2 : 1, size - 3);
    } else {
      int verb = find(words, 0, "GRANT", "REVOKE");
      int forRole = find(words, 0, "FOR");
      int to = find(words, verb, action == Action.GRANT ? "TO" : "FROM");
      int on = find(words, verb, "ON");
      int first = Math.min(to + 1, size);
      roles = new Words.Range(first, find(words, first, "WITH", "GRANTED", "CASCADE", "RESTRICT"));
      creators =
          forRole + 2 < verb
              ? new Words.Range(forRole + 2, find(words, forRole + 2, "IN", "GRANT", "REVOKE"))
              : NONE;
      subject = new Words.Range(Math.min((on < to ? on : verb) + 1, to), to);
    }
  }

  /** Returns null for any other statement. */
  public static RightsStatement of(Words words) {
    if (words.isOneOf(0, "GRANT", "REVOKE") || words.are(0, "ALTER", "DEFAULT", "PRIVILEGES")) {
      boolean grants = words.are(find(words, 0, "GRANT", "REVOKE"), "GRANT");
      return new RightsStatement(words, grants ? Action.GRANT : Action.REVOKE);
    } else if (words.are(0, "ALTER")
        && words.size() > 5
        && words.are(words.size() - 3, "OWNER", "TO")
        && find(words, 0, "RENAME") == words.size()) {
      return new RightsStatement(words, Action.SET_OWNER);
    }
    return words.are(0, "CREATE") && words.isOneOf(1, "ROLE", "USER")
        ? new RightsStatement(words, Action.CREATE_ROLE)
        : null;
  }

  /** Returns the place of the next of some keywords outside parentheses, or the end. */
  private static int find(Words words, int from, String... keywords) {
    int depth = 0;
    for (int i = from; i < words.size(); i++) {
      depth += words.isSymbol(i, '(') ? 1 : words.isSymbol(i, ')') ? -1 : 0;
      if (depth == 0 && words.isOneOf(i, keywords) && (i == 0 || !words.isSymbol(i - 1, '.'))) {
        return i;
      }
    }
    return words.size();
  }

  public Action action() {
    return action;
  }

  /** Returns the grantees, the new owner or the new role. */
  public List<String> roles() {
    return names(roles);
  }

  /** Returns the roles after FOR ROLE. */
  public List<String> creators() {
    return names(creators);
  }

  /** Returns the roles in which the statement grants or revokes a membership. */
  public List<String> groups() {
    return hasObject() || isOfCreate() ? List.of() : names(subject);
  }

  private List<String> names(Words.Range range) {
    return range.size() <= 0
        ? List.of()
        : words.items(range.begin(), range.end()).stream()
            .filter(item -> item.size() > 0)
            .map(item -> folded(words, item.end() - 1))
            .toList();
  }

  /** Returns a role's name: in lower case, unless it has quotes. */
  public static String folded(Words words, int at) {
    return words.is(at, SqlToken.Type.WORD)
        ? SqlNames.lower(words.unquoted(at))
        : words.unquoted(at);
  }

  private boolean hasObject() {
    return action == Action.SET_OWNER
        || (subject.size() > 0 && words.are(subject.begin() - 1, "ON"));
  }

  /** Whether this is Lockstep's {@code GRANT CREATE TO}, or its REVOKE. */
  public boolean isOfCreate() {
    return !hasObject() && words.are(1, "CREATE");
  }

  public boolean isOfDefaults() {
    return words.are(1, "DEFAULT", "PRIVILEGES");
  }

  public boolean isOnAll() {
    return hasObject() && words.are(subject.begin(), "ALL");
  }

  public boolean isOnDatabase() {
    return isOn("DATABASE");
  }

  public boolean isOnRoutine() {
    return isOn("FUNCTION", "PROCEDURE", "ROUTINE");
  }

  public boolean isOn(String... kinds) {
    return hasObject() && subject.size() > 1 && words.isOneOf(subject.begin(), kinds);
  }

  /** Whether it changes the owner of something that has none here, such as a collation. */
  public boolean isOfOwnerless() {
    return action == Action.SET_OWNER && !isOn(KINDS);
  }

  public boolean revokesOnlyOption() {
    return words.isOneOf(find(words, 0, "REVOKE") + 1, "GRANT", "ADMIN");
  }

  /** Returns the ids of the named objects. All routines of one name have the same. */
  public List<String> objects() {
    if (!hasObject() || isOfDefaults() || isOnAll() || subject.size() <= 0) {
      return List.of();
    } else if (isOnDatabase()) {
      return List.of(Securable.DATABASE);
    }
    int first = subject.begin() + (isOn(KINDS) ? 1 : 0);
    return words.items(first, subject.end()).stream()
        .filter(item -> item.size() > 0)
        .map(item -> idOf(words, subject.begin(), item.begin()))
        .toList();
  }

  /** Returns the id of an object, given the places of its kind and its name in any statement. */
  public static String idOf(Words words, int kind, int at) {
    String name =
        SqlNames.lower(
            words.isSymbol(at + 1, '.') && at + 2 < words.size()
                ? new QualifiedName(words.unquoted(at), words.unquoted(at + 2)).stored()
                : words.unquoted(at));
    if (kind == at) {
      return name;
    } else if (words.isOneOf(kind, "FUNCTION", "PROCEDURE", "ROUTINE")) {
      return RoutineView.nameOf(name);
    } else if (words.isOneOf(kind, "TYPE", "DOMAIN")) {
      return InternalTables.TYPE_VIEW_PREFIX + name;
    }
    return words.are(kind, "SCHEMA") ? Securable.idOfSchema(name) : name;
  }

  /**
   * Returns the statement for one of its roles, without its options.
   *
   * @param creator stands for all {@link #creators}; null if there are none
   * @param database stands for the named database
   */
  public String sql(String role, String creator, String database) {
    String head = words.text(0, roles.begin());
    if (creator != null) {
      head =
          "%s %s %s"
              .formatted(
                  words.text(0, creators.begin()),
                  SqlNames.quoted(creator),
                  words.text(creators.end(), roles.begin()));
    } else if (isOnDatabase()) {
      head =
          "%s %s %s"
              .formatted(
                  words.text(0, subject.begin() + 1),
                  SqlNames.quoted(database),
                  words.text(subject.end(), roles.begin()));
    } else if (action == Action.SET_OWNER && words.are(1, "MATERIALIZED")) {
      head = "ALTER TABLE " + words.text(3, roles.begin());
    }
    return head + " " + ListedRights.sql(role);
  }

  public boolean hasGrantOption() {
    return words.are(roles.end(), "WITH", "GRANT");
  }
}
