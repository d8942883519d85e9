package dev.lockstep.sql.runtime.value;

/**
 * The one key of a type: an SQL function whose results SQLite orders as the type orders its values,
 * and which are equal exactly for equal values. Comparisons, sorts, groups and companion indexes
 * all use it. Indexes store keys, so a released key never changes.
 *
 * @param constant the SQL of the function's second argument, or null
 * @param hasSpellings whether equal values can be stored differently, as '1 day' and '24:00:00'. If
 *     not, tests for equality compare the stored values, which saves the calls
 * @param guard for the places that take no key, such as INTERSECT: SQL around {@code %s} that fails
 *     for a value whose duplicates SQLite might miss. Null if there is none
 * @param companion null if indexes hold only the stored values
 */
public record TypeKey(
    String function, String constant, boolean hasSpellings, String guard, Companion companion) {
  /**
   * Describes the second index that accompanies each index on a column of the type.
   *
   * @param label the last words of the index's name, before a hash
   * @param function how the index's definition calls the key
   */
  public record Companion(String label, String function) {}

  /** Returns a key for a type whose equal values are stored alike. */
  public static TypeKey of(String function) {
    return new TypeKey(function, null, false, null, null);
  }

  /** Says that equal values can be stored differently. */
  public TypeKey withSpellings(String guardSql) {
    return new TypeKey(function, constant, true, guardSql, companion);
  }

  /** Gives each index a companion. No user's index has a name with this label. */
  public TypeKey indexed() {
    return indexedAs("lockstep_key", function);
  }

  /** Like {@link #indexed}, with the names that a release has given the companions. */
  TypeKey indexedAs(String label, String call) {
    return new TypeKey(function, constant, hasSpellings, guard, new Companion(label, call));
  }

  /** Returns the SQL for the key of a value. */
  public String around(String sql) {
    return call(function, sql);
  }

  /** Like {@link #around}, in the definition of a companion. */
  public String inCompanion(String sql) {
    return call(companion.function(), sql);
  }

  private String call(String name, String sql) {
    return name + "(" + sql + (constant == null ? "" : ", " + constant) + ")";
  }
}
