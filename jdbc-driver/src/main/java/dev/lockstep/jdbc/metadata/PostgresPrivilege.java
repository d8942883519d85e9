package dev.lockstep.jdbc.metadata;

import java.sql.Array;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A privilege on a table, taken from an access control list such as {@code {ann=rw/admin}}. */
record PostgresPrivilege(String name, String grantee, String owner) {

  /** PostgreSQL's letters for the {@link #NAMES}. */
  private static final String LETTERS = "arwdDxt";

  private static final List<String> NAMES =
      List.of("INSERT", "SELECT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES", "TRIGGER");

  private static final Pattern ITEM = Pattern.compile("(?:\"((?:[^\"]|\"\")+)\"|(\\w+))?=(\\w*)/");

  /**
   * Returns the privileges in the order of their names.
   *
   * @param acl null if only the owner has rights
   */
  static List<PostgresPrivilege> allIn(Array acl, String owner) throws SQLException {
    List<PostgresPrivilege> all = new ArrayList<>();
    if (acl == null) {
      NAMES.forEach(name -> all.add(new PostgresPrivilege(name, owner, owner)));
    } else {
      for (Object each : (Object[]) acl.getArray()) {
        addItem(each.toString(), owner, all);
      }
    }
    all.sort(Comparator.comparing(PostgresPrivilege::name));
    return all;
  }

  private static void addItem(String text, String owner, List<PostgresPrivilege> all)
      throws SQLException {
    Matcher item = ITEM.matcher(text);
    if (!item.lookingAt()) {
      throw new SQLException("not an item of an access control list: " + text, "XX000");
    }
    String grantee = item.group(1) == null ? item.group(2) : item.group(1).replace("\"\"", "\"");
    for (int i = 0; i < LETTERS.length(); i++) {
      if (item.group(3).indexOf(LETTERS.charAt(i)) >= 0) {
        all.add(new PostgresPrivilege(NAMES.get(i), grantee == null ? "PUBLIC" : grantee, owner));
      }
    }
  }

  /** Returns JDBC's word for whether the grantee can pass it on, as only an owner can. */
  String grantable() {
    return grantee.equals(owner) ? "YES" : "NO";
  }
}
