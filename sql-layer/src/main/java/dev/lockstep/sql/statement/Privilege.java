package dev.lockstep.sql.statement;

import dev.lockstep.sql.text.SqlNames;

/**
 * What a user may be allowed to do. Sets of them are numbers, as stored in {@code
 * sqlite_lockstep_access}: the bits never change their meaning.
 */
public enum Privilege {
  SELECT(1),
  INSERT(2),
  UPDATE(4),
  DELETE(8),
  /** To define tables, views, triggers and indexes, and so to read and write everything. */
  CREATE(16),
  /** To do everything, the administration of users and the cluster too. */
  SUPERUSER(32);

  /** What can be granted on a table. */
  public static final int ALL_ON_TABLES = 15;

  private final int bit;

  Privilege(int bit) {
    this.bit = bit;
  }

  public int bit() {
    return bit;
  }

  public boolean in(int set) {
    return (set & bit) != 0;
  }

  /** The set as a list with commas, such as {@code SELECT, INSERT}. */
  public static String describe(int set) {
    StringBuilder text = new StringBuilder();
    for (Privilege privilege : values()) {
      if (privilege.in(set)) {
        text.append(text.length() == 0 ? "" : ", ").append(privilege.name());
      }
    }
    return text.toString();
  }

  /** The bit of a word, or 0 if it is no right on a table. */
  public static int onTable(String word) {
    return switch (SqlNames.upper(word)) {
      case "SELECT" -> SELECT.bit;
      case "INSERT" -> INSERT.bit;
      case "UPDATE" -> UPDATE.bit;
      case "DELETE" -> DELETE.bit;
      default -> 0;
    };
  }
}
