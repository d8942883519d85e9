package dev.lockstep.sql.runtime.access;

import java.util.Arrays;
import java.util.stream.Collectors;

/** What a role can hold. Sets of privileges are stored as bit masks, so no bit may change. */
public enum Privilege {
  SELECT(1),
  INSERT(2),
  UPDATE(4),
  DELETE(8),
  TRUNCATE(256),
  REFERENCES(512),
  TRIGGER(1024),
  /**
   * On a schema or the database, allows creating there. Without an object, as in {@code GRANT
   * CREATE TO}, it allows all that any owner may do.
   */
  CREATE(16),
  /** Allows everything, including the administration of users and the cluster. */
  SUPERUSER(32),
  EXECUTE(64),
  /** Allows naming the objects of a schema, or {@code nextval()} of a sequence. */
  USAGE(128),
  CONNECT(2048),
  TEMPORARY(4096),
  /** What ALL TABLES gives on a feed: reading it, as long as one may read all of its tables. */
  FOLLOW(8192),
  /** Exactly one role has this on each object. */
  OWNER(16384),
  /**
   * Marks a view, routine or trigger that was created before objects had owners. Such a view or
   * trigger runs such a routine with all rights on tables. The mark ends with a new owner.
   */
  ALL_RIGHTS(32768);

  /** The privileges on the rows of a table. */
  public static final int ON_ROWS = maskOf(SELECT, INSERT, UPDATE, DELETE);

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

  public static int maskOf(Privilege... privileges) {
    return Arrays.stream(privileges).mapToInt(Privilege::bit).sum();
  }

  /** Formats a bit mask as a list, such as {@code SELECT, INSERT}. */
  public static String describe(int set) {
    return Arrays.stream(values())
        .filter(each -> each.in(set))
        .map(Privilege::name)
        .collect(Collectors.joining(", "));
  }
}
