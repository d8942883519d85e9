package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An entry of an access control list, as PostgreSQL's catalog shows it: {@code ann=rw/admin}. Roles
 * have the names that an {@link AccessRow} gives them.
 */
public record AclItem(String grantee, int rights, String grantor) {

  /** The name and the OID under which the catalog shows {@link AccessRow#BUILT_IN_OWNER}. */
  public static final String BUILT_IN_NAME = "pg_database_owner";

  public static final long BUILT_IN_OID = 6_171;

  /** PostgreSQL's letters for the {@link #PRIVILEGES}, in its order. */
  private static final String LETTERS = "arwdDxtXUCTc";

  private static final List<Privilege> PRIVILEGES =
      List.of(
          Privilege.INSERT,
          Privilege.SELECT,
          Privilege.UPDATE,
          Privilege.DELETE,
          Privilege.TRUNCATE,
          Privilege.REFERENCES,
          Privilege.TRIGGER,
          Privilege.EXECUTE,
          Privilege.USAGE,
          Privilege.CREATE,
          Privilege.TEMPORARY,
          Privilege.CONNECT);

  private static final String ROLE = "(\"(?:[^\"]++|\"\")++\"|\\w++)";
  private static final Pattern ITEM =
      Pattern.compile(ROLE + "?=([" + LETTERS + "]*+)/" + ROLE + "(?: |$)");
  private static final Pattern PLAIN_NAME = Pattern.compile("\\w+");

  /** Returns a role's name in the catalog. */
  public static String nameOf(String role) {
    return role.equals(AccessRow.BUILT_IN_OWNER) ? BUILT_IN_NAME : role;
  }

  /** Returns a role's OID, which is 0 for PUBLIC. */
  public static long oidOf(String role) {
    return switch (role) {
      case AccessTable.EVERYBODY -> 0;
      case AccessRow.BUILT_IN_OWNER, BUILT_IN_NAME -> BUILT_IN_OID;
      default -> NameNumbers.ROLE.of(role);
    };
  }

  /** Parses items with a blank between them. */
  public static List<AclItem> parse(String items) throws InvalidValueException {
    List<AclItem> all = new ArrayList<>();
    Matcher item = ITEM.matcher(items);
    for (int at = 0; at < items.length(); at = item.end()) {
      if (!item.region(at, items.length()).lookingAt()) {
        throw new InvalidValueException(
            SqlState.INVALID_TEXT_REPRESENTATION.code(), "not an access control list");
      }
      int rights = 0;
      for (int i = item.start(2); i < item.end(2); i++) {
        rights |= PRIVILEGES.get(LETTERS.indexOf(items.charAt(i))).bit();
      }
      String grantee = item.group(1) == null ? AccessTable.EVERYBODY : unquoted(item.group(1));
      all.add(new AclItem(grantee, rights, unquoted(item.group(3))));
    }
    return all;
  }

  /** Returns a name without its double quotes, if it has some. */
  static String unquoted(String name) {
    return name.length() > 2 && name.startsWith("\"") && name.endsWith("\"")
        ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
        : name;
  }

  /** Returns the text of an array. */
  public static String arrayOf(List<AclItem> items) {
    return items.stream()
        .map(item -> '"' + item.text().replace("\\", "\\\\").replace("\"", "\\\"") + '"')
        .collect(Collectors.joining(",", "{", "}"));
  }

  public List<Privilege> privileges() {
    return PRIVILEGES.stream().filter(each -> each.in(rights)).toList();
  }

  boolean isForEverybody() {
    return grantee.equals(AccessTable.EVERYBODY);
  }

  private String text() {
    StringBuilder text = new StringBuilder(isForEverybody() ? "" : spelled(grantee)).append('=');
    privileges().forEach(each -> text.append(LETTERS.charAt(PRIVILEGES.indexOf(each))));
    return text.append('/').append(spelled(grantor)).toString();
  }

  private static String spelled(String role) {
    String name = nameOf(role);
    return PLAIN_NAME.matcher(name).matches() ? name : '"' + name.replace("\"", "\"\"") + '"';
  }

  /**
   * Returns the privileges in a list such as {@code select, update}. A privilege WITH GRANT OPTION
   * becomes {@link Privilege#OWNER}, because only an owner can grant.
   *
   * @param valid the privileges that the list may name
   */
  public static int privilegesIn(String list, int valid) throws InvalidValueException {
    int rights = 0;
    for (String written : list.split(",", -1)) {
      String whole = SqlNames.upper(written.strip());
      String name = whole.replaceFirst(" WITH GRANT OPTION$", "");
      Privilege privilege =
          PRIVILEGES.stream()
              .filter(each -> each.in(valid))
              .filter(each -> each.name().equals(name.equals("TEMP") ? "TEMPORARY" : name))
              .findAny()
              .orElseThrow(() -> unrecognized(written));
      rights |= (name.equals(whole) ? privilege : Privilege.OWNER).bit();
    }
    return rights;
  }

  static InvalidValueException unrecognized(String privilege) {
    return new InvalidValueException(
        SqlState.INVALID_PARAMETER_VALUE.code(),
        "unrecognized privilege type: \"" + privilege.strip() + "\"");
  }
}
