package dev.lockstep.sql.rows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows and tables that statements touch, or more. Statements whose footprints do not conflict
 * have the same results in any order. Not safe for use by several threads while it grows.
 *
 * <p>A row is known by one of its table's unique keys. What is found by different keys may be the
 * same row, so each table has a byte for each of its keys, with the uses that were made of it.
 */
public final class Footprint {
  /** Keys of a table, numbered from 1; the number 0 stands for the whole table. */
  static final int KEYS_MAX = 7;

  /** With more rows it is cheaper to run alone than to compare them. */
  static final int CLAIMS_MAX = 512;

  private static final long EACH_KEY = 0x0101010101010101L;
  private static final int NEW_ROWS = Use.INSERT.bit() | Use.APPEND.bit() | Use.DRAW.bit();
  private static final int FOUND_ROWS = Use.READ.bit() | Use.UPDATE.bit() | Use.DELETE.bit();

  /** A row, or with the key 0 a table. */
  private record Place(int hash, String table, int key, List<Object> values) {
    Place(String table, int key, List<Object> values) {
      this(31 * (31 * table.hashCode() + key) + values.hashCode(), table, key, values);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Place place
          && key == place.key
          && table.equals(place.table)
          && values.equals(place.values);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private record Claim(long uses, long excludes) {
    Claim with(Claim other) {
      return new Claim(uses | other.uses, excludes | other.excludes);
    }

    boolean conflicts(Claim other) {
      return (uses & other.excludes) != 0 || (other.uses & excludes) != 0;
    }
  }

  private final Map<Place, Claim> claims = new HashMap<>();
  private boolean everything;
  private boolean wide;
  private boolean appends;

  /** Of what may touch anything, such as DDL. */
  public static Footprint everything() {
    Footprint all = new Footprint();
    all.everything = true;
    return all;
  }

  public boolean isEverything() {
    return everything;
  }

  /** Whether it has a whole table, or more. */
  public boolean isWide() {
    return wide || everything;
  }

  /** Whether it adds rows whose rowids depend on which others have come before. */
  public boolean appends() {
    return appends;
  }

  /** Whether it has more rows than are worth comparing. */
  boolean isFull() {
    return claims.size() > CLAIMS_MAX;
  }

  public void add(Footprint other) {
    wide |= other.wide;
    appends |= other.appends;
    everything |= other.everything || isFull();
    if (everything) {
      claims.clear();
    } else {
      other.claims.forEach((place, claim) -> claims.merge(place, claim, Claim::with));
    }
  }

  public boolean conflicts(Footprint other) {
    return everything || other.everything || contested(other) != null;
  }

  /**
   * Whether it needs more of rows than another one has. Rows that it adds or refers to count only
   * if the other one has looked for them.
   */
  public boolean reachesBeyond(Footprint other) {
    if (isWide()) {
      return true;
    }
    for (Map.Entry<Place, Claim> own : claims.entrySet()) {
      Claim claim = own.getValue();
      Claim theirs = other.claims.get(own.getKey());
      boolean more =
          theirs == null
              ? (claim.uses & FOUND_ROWS) != 0
              : (claim.excludes & ~theirs.excludes) != 0;
      if (more && own.getKey().key() != 0) {
        return true;
      }
    }
    return false;
  }

  /** Where it conflicts with another one, for a person; null if it does not. */
  public String describeConflict(Footprint other) {
    if (everything || other.everything) {
      return "the database";
    }
    Place place = contested(other);
    return place == null ? null : place.table() + (place.key() == 0 ? "" : " " + place.values());
  }

  private Place contested(Footprint other) {
    if (claims.size() > other.claims.size()) {
      return other.contested(this);
    }
    for (Map.Entry<Place, Claim> own : claims.entrySet()) {
      Claim theirs = other.claims.get(own.getKey());
      if (theirs != null && theirs.conflicts(own.getValue())) {
        return own.getKey();
      }
    }
    return null;
  }

  /** Any row of a table. */
  void addTable(String table, Use use) {
    wide |= use != Use.EXISTS;
    claimTable(table, use.bit(), EACH_KEY * use.conflicts());
  }

  /** The row with these values in a key. */
  void addRow(String table, int key, List<Object> values, Use use) {
    // A new row is claimed under all its keys. A deleted one frees keys that nobody knows.
    int byOtherKeys =
        switch (use) {
          case INSERT -> 0;
          case DELETE -> use.conflicts();
          default -> use.conflicts() & ~NEW_ROWS;
        };
    claimTable(table, at(key, use.bit()), (EACH_KEY - at(key, 1)) * byOtherKeys);
    claimRow(table, key, values, use);
  }

  /** A new row that has a NULL in this key, and so is like no other. */
  void addWithoutKey(String table, int key) {
    claimTable(table, at(key, Use.INSERT.bit()), 0);
  }

  /**
   * A row whose rowid SQLite chooses.
   *
   * @param rowidKey the number of the key that is the rowid; 0 if there is none
   */
  void addAppended(String table, int rowidKey) {
    int others = Use.APPEND.conflicts() & ~Use.INSERT.bit();
    appends = true;
    claimTable(table, Use.APPEND.bit(), EACH_KEY * others | at(rowidKey, Use.INSERT.bit()));
  }

  /** A row whose rowid is going to be drawn. */
  void addDrawing(String table, int rowidKey) {
    claimTable(table, at(rowidKey, Use.DRAW.bit()), at(rowidKey, Use.INSERT.bit()));
  }

  /** That row, once its rowid is known. */
  void addDrawn(String table, int rowidKey, long rowid) {
    claimRow(table, rowidKey, List.of(rowid), Use.INSERT);
  }

  private static long at(int key, int uses) {
    return (long) uses << (Byte.SIZE * key);
  }

  private void claimTable(String table, long uses, long excludes) {
    claims.merge(new Place(table, 0, List.of()), new Claim(uses, excludes), Claim::with);
  }

  private void claimRow(String table, int key, List<Object> values, Use use) {
    claims.merge(new Place(table, key, values), new Claim(use.bit(), use.conflicts()), Claim::with);
  }
}
