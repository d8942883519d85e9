package dev.lockstep.jdbc.metadata;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The schemas that the arguments of a metadata method select. Objects are handled by their
 * {@linkplain TableName#stored stored names}, which are unique in the database.
 */
final class SelectedSchemas {
  /** The name to show for each selected schema. It differs only for a second name of public. */
  private final Map<String, String> shown = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private final List<String> inViews = new ArrayList<>();

  /**
   * Selects schemas by a test of their names.
   *
   * @param preferred decides between the two names of public; may be null
   */
  SelectedSchemas(PostgresCatalog.Schemas all, String preferred, Predicate<String> test) {
    List<String> ofPublic = all.namesOfPublic().stream().filter(test).toList();
    if (!ofPublic.isEmpty()) {
      shown.put(
          TableName.PUBLIC,
          ofPublic.stream()
              .filter(name -> name.equalsIgnoreCase(preferred))
              .findFirst()
              .orElse(ofPublic.get(0)));
      inViews.addAll(all.namesOfPublic());
    }
    for (String name : all.further()) {
      if (test.test(name)) {
        shown.put(name, name);
        inViews.add(name);
      }
    }
  }

  boolean isEmpty() {
    return shown.isEmpty();
  }

  /** Returns the names that {@code information_schema} may have for these schemas. */
  Collection<String> inViews() {
    return inViews;
  }

  /** Returns the name of an object's schema, or null if that is not selected. */
  String of(String stored) {
    return shown.get(TableName.ofStored(stored).schema());
  }

  /** Returns the stored names that a name has in these schemas. Null, for all names, stays null. */
  List<String> stored(String name) {
    return name == null
        ? Collections.singletonList(null)
        : shown.keySet().stream().map(schema -> new TableName(schema, name).stored()).toList();
  }
}
