package dev.lockstep.jdbc.metadata;

/**
 * A table with its schema. Nodes name a table as they store it: one of {@code public} by its plain
 * name, and any other with the schema and a separator in front.
 */
public record TableName(String schema, String name) {
  public static final String PUBLIC = "public";
  private static final char SEPARATOR = '∷';

  public static TableName ofStored(String stored) {
    int end = stored.indexOf(SEPARATOR);
    return end <= 0
        ? new TableName(PUBLIC, stored)
        : new TableName(stored.substring(0, end), stored.substring(end + 1));
  }

  /** Returns a stored name without its schema. */
  public static String localPart(String stored) {
    return ofStored(stored).name;
  }

  /** Returns the stored name that a name has in this table's schema. */
  public String sibling(String other) {
    return new TableName(schema, localPart(other)).stored();
  }

  public boolean isInPublic() {
    return schema.equals(PUBLIC);
  }

  public String stored() {
    return isInPublic() ? name : schema + SEPARATOR + name;
  }

  /** Returns the name for SQL, which means this table under any search path. */
  public String quoted() {
    return quoted(schema) + "." + quoted(name);
  }

  /** Returns the name for people, which leaves out {@code public}. */
  @Override
  public String toString() {
    return isInPublic() ? name : schema + "." + name;
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
