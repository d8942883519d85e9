package dev.lockstep.web.server;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request's path, split into the database and the route. Every route is served at the root for
 * the first database, and below {@code /db/NAME/} for any database.
 *
 * @param database empty if the path names none
 */
record DatabasePath(String database, String route) {
  private static final String NAME = "[\\w.-]{1,128}";
  private static final Pattern NAMED = Pattern.compile("/db/(" + NAME + ")/+(.*)", Pattern.DOTALL);

  static boolean isName(String text) {
    return text.matches(NAME);
  }

  static DatabasePath of(String path) {
    Matcher named = NAMED.matcher(path);
    return named.matches()
        ? new DatabasePath(named.group(1), "/" + named.group(2))
        : new DatabasePath("", path);
  }
}
