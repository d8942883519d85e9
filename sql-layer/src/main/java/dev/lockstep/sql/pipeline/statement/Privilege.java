package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * A privilege that a user can hold. Sets of privileges are bit masks stored in {@code
 * sqlite_lockstep_access}, so the bits must never change.
 */
public enum Privilege {
  SELECT(1),
  INSERT(2),
  UPDATE(4),
  DELETE(8),
  /**
   * Allows defining tables, views, triggers and indexes, and therefore reading and writing
   * everything.
   */
  CREATE(16),
  /** Allows everything, including the administration of users and the cluster. */
  SUPERUSER(32),
  /** Allows calling a routine. It is granted on the view that stores the routine. */
  EXECUTE(64),
  /** Allows {@code nextval()} of a sequence. SELECT and UPDATE together include it. */
  USAGE(128);

  /** The bit mask of all privileges that can be granted on a table. */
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

  /** Formats a bit mask of privileges as a comma-separated list, such as {@code SELECT, INSERT}. */
  public static String describe(int set) {
    StringBuilder text = new StringBuilder();
    for (Privilege privilege : values()) {
      if (privilege.in(set)) {
        text.append(text.length() == 0 ? "" : ", ").append(privilege.name());
      }
    }
    return text.toString();
  }

  /** Returns the bit of the named table privilege, or 0 for any other word. */
  public static int onTable(String word) {
    return switch (SqlNames.upper(word)) {
      case "SELECT" -> SELECT.bit;
      case "INSERT" -> INSERT.bit;
      case "UPDATE" -> UPDATE.bit;
      case "DELETE" -> DELETE.bit;
      case "EXECUTE" -> EXECUTE.bit;
      case "USAGE" -> USAGE.bit;
      default -> 0;
    };
  }
}
