package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of the setting {@code search_path}: the schemas in which a name without a schema is
 * looked up. They need not exist.
 *
 * @param user the name for which {@code $user} stands, or null if it stands for none
 */
public record SearchPath(List<String> names, String user) {
  public static final String SETTING = "search_path";

  /** The path of a session that has not set one. */
  public static final String DEFAULT = "\"$user\", public";

  public static final SearchPath PUBLIC = new SearchPath(List.of(QualifiedName.PUBLIC), null);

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
    return new SearchPath(names, user);
  }

  /** Returns another path of the same user. */
  public SearchPath with(List<String> others) {
    return new SearchPath(others, user);
  }

  /** Returns the names, with the user's in place of {@code $user}. */
  List<String> expanded() {
    return names.stream()
        .filter(name -> user != null || !name.equals("$user"))
        .map(name -> name.equals("$user") ? user : name)
        .toList();
  }
}
