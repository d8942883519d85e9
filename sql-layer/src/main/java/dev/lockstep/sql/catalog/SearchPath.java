package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of the setting {@code search_path}: the schemas in which a name without a schema is
 * looked up. They need not exist.
 *
 * @param user the name for which {@code $user} stands, or null if it stands for none
 * @param isOfRoutine whether a routine has set this path in place of the session's setting
 */
public record SearchPath(List<String> names, String user, boolean isOfRoutine) {
  public static final String SETTING = "search_path";

  /** The path of a session that has not set one. */
  public static final String DEFAULT = "\"$user\", public";

  /** In a routine's path, the path of its caller. */
  public static final String CALLER = "$caller";

  /** In the path of a trigger's function, the schema of the trigger's table. */
  public static final String TABLE = "$table";

  public static final SearchPath PUBLIC =
      new SearchPath(List.of(QualifiedName.PUBLIC), null, false);

  private static final Pattern ITEM = Pattern.compile("\"((?:[^\"]++|\"\")*+)\"|[^,\\s]++");

  public SearchPath {
    names = List.copyOf(names);
  }

  /** Reads a list such as {@code "$user", billing, public}. */
  public static SearchPath parse(String setting, String user) {
    List<String> names = new ArrayList<>();
    for (Matcher item = ITEM.matcher(setting); item.find(); ) {
      names.add(
          item.group(1) == null
              ? SqlNames.lower(item.group())
              : item.group(1).replace("\"\"", "\""));
    }
    return new SearchPath(names, user, false);
  }

  /** Whether a routine's path, which may be null, has {@link #CALLER} or {@link #TABLE}. */
  public static boolean isRelative(List<String> path) {
    return path != null && (path.contains(CALLER) || path.contains(TABLE));
  }

  /** Returns another path of the same user. */
  public SearchPath with(List<String> others) {
    return new SearchPath(others, user, isOfRoutine);
  }

  /**
   * Returns the path inside a routine, if this is that of its caller. {@link #CALLER} stays in it
   * as a mark between the routine's own schemas and those that the session has chosen.
   */
  SearchPath inside(List<String> declared) {
    int at = declared.indexOf(CALLER);
    if (at < 0) {
      return new SearchPath(declared, user, true);
    }
    List<String> own = joined(declared.subList(0, at), beforeCaller());
    List<String> rest = joined(afterCaller(), declared.subList(at + 1, declared.size()));
    return with(
        own.isEmpty()
            ? rest
            : Stream.of(own, List.of(CALLER), rest).flatMap(List::stream).toList());
  }

  static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  List<String> beforeCaller() {
    return names.subList(0, Math.max(0, names.indexOf(CALLER)));
  }

  List<String> afterCaller() {
    return names.subList(names.indexOf(CALLER) + 1, names.size());
  }

  /** Returns the names, with the user's in place of {@code $user}. */
  List<String> expanded() {
    return names.stream()
        .filter(name -> user != null || !name.equals("$user"))
        .map(name -> name.equals("$user") ? user : name)
        .toList();
  }
}
