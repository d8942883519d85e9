package dev.lockstep.sql.rows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows and tables that statements touch, or more. Statements whose footprints do not conflict
 * have the same results in any order. Not safe for use by several threads while it grows.
 *
 * <p>A row is claimed by the values of a {@link Key}. What is found by different keys may be the
 * same row, so a change is complete only with what its {@link KeyLookup} finds.
 */
public final class Footprint {
  /** With more claims it is cheaper to run alone than to compare them. */
  static final int CLAIMS_MAX = 1_024;

  private static final int FOUND_ROWS = Use.READ.bit() | Use.UPDATE.bit() | Use.DELETE.bit();

  /** Among the uses of a table: a row gets a rowid that its statement gives. */
  private static final int GIVES_ROWID = 1 << Use.values().length;

  /** A row or a group; without values any group of the key; without a key the table. */
  private record Place(int hash, String table, Key key, List<Object> values) {
    Place(String table, Key key, List<Object> values) {
      this(31 * (31 * table.hashCode() + numberOf(key)) + values.hashCode(), table, key, values);
    }

    private static int numberOf(Key key) {
      return key == null ? 0 : key.number();
    }

    String describe() {
      if (values.isEmpty()) {
        return table;
      }
      boolean primary = key.isUnique() && key.number() == 1;
      return table + (primary ? "" : " (" + String.join(", ", key.columns()) + ")") + " " + values;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Place place
          && numberOf(key) == numberOf(place.key)
          && table.equals(place.table)
          && values.equals(place.values);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /**
   * @param rowid of a table: the greatest one that a row may have which is looked for
   * @param appendsAfter of a table: a rowid below those of the rows that are appended
   */
  private record Claim(int uses, int excludes, long rowid, long appendsAfter) {
    Claim(int uses, int excludes) {
      this(uses, excludes, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    Claim(Use use) {
      this(use.bit(), use.conflicts());
    }

    Claim with(Claim other) {
      return new Claim(
          uses | other.uses,
          excludes | other.excludes,
          Math.max(rowid, other.rowid),
          Math.min(appendsAfter, other.appendsAfter));
    }

    boolean conflicts(Claim other) {
      return keepsOut(other) || other.keepsOut(this);
    }

    private boolean keepsOut(Claim other) {
      return (excludes & other.uses) != 0 || appendsAfter < other.rowid;
    }
  }

  private final Map<Place, Claim> claims = new HashMap<>();
  private boolean everything;
  private boolean wide;
  private boolean groups;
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

  /** Whether it has a whole group, or more: which rows these are depends on other statements. */
  public boolean hasGroups() {
    return groups || isWide();
  }

  /** Whether it adds rows whose rowids depend on which others have come before. */
  public boolean appends() {
    return appends;
  }

  /** Whether it has any rows of a table, in lower case. */
  public boolean touches(String table) {
    return everything || claims.containsKey(new Place(table, null, List.of()));
  }

  /** Whether it has more rows than are worth comparing. */
  boolean isFull() {
    return claims.size() > CLAIMS_MAX;
  }

  public void add(Footprint other) {
    wide |= other.wide;
    groups |= other.groups;
    appends |= other.appends;
    everything |= other.everything || isFull();
    if (everything) {
      claims.clear();
    } else {
      other.claims.forEach((place, claim) -> claims.merge(place, claim, Claim::with));
    }
  }

  /** Whether adding the other one would change nothing. */
  public boolean covers(Footprint other) {
    if (everything || other.everything) {
      return everything;
    }
    return other.claims.entrySet().stream()
        .allMatch(
            theirs -> {
              Claim own = claims.get(theirs.getKey());
              return own != null && own.with(theirs.getValue()).equals(own);
            });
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
      if (more && !own.getKey().values().isEmpty()) {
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
    return place == null ? null : place.describe();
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
    claimTable(table, new Claim(use));
  }

  /** The row or the group that is looked for by these values of a key. */
  void addRow(Key key, List<Object> values, Use use) {
    claim(key, values, new Claim(use));
    claimTable(key.table(), new Claim(use.bit(), 0, greatestRowid(key, values), Long.MAX_VALUE));
    if (!key.isUnique()) {
      groups = true;
      claim(key, List.of(), new Claim(use.bit(), 0));
    }
  }

  private static long greatestRowid(Key key, List<Object> values) {
    return key.isRowid() && values.get(0) instanceof Long rowid ? rowid : Long.MAX_VALUE;
  }

  /** A key of a row that is added, or is claimed already. */
  void addKeyOfRow(Key key, List<Object> values, Use use) {
    claim(key, values, new Claim(key.isUnique() ? use : Use.MEMBER));
    int givesRowid = use == Use.INSERT && key.isRowid() ? GIVES_ROWID : 0;
    if (key.isUnique()) {
      claimTable(key.table(), new Claim(use.bit() | givesRowid, 0));
    }
  }

  /** A row joins a group that is not known. */
  void addToAnyGroup(Key key) {
    claim(key, List.of(), new Claim(0, Use.MEMBER.conflicts()));
  }

  /** A new row that has a NULL in a unique key, and so is like no other. */
  void addWithoutKey(String table) {
    claimTable(table, new Claim(Use.INSERT.bit(), 0));
  }

  /** A row whose rowid SQLite chooses, above this one. */
  void addAppended(String table, long after) {
    appends = true;
    int excludes = Use.DELETE.bit() | Use.DRAW.bit() | GIVES_ROWID;
    claimTable(table, new Claim(Use.APPEND.bit(), excludes, Long.MIN_VALUE, after));
  }

  /** Its rows may get the rowids that those of the other one have at present. */
  public void mayAppendBefore(Footprint other) {
    if (appends && other.appends) {
      claims.replaceAll(
          (place, own) -> {
            Claim theirs = other.claims.get(place);
            return theirs == null || own.appendsAfter == Long.MAX_VALUE
                ? own
                : own.with(new Claim(0, 0, Long.MIN_VALUE, theirs.appendsAfter));
          });
    }
  }

  /** A row whose rowid is going to be drawn. */
  void addDrawing(String table) {
    claimTable(table, new Claim(Use.DRAW.bit(), GIVES_ROWID));
  }

  /** That row, once its rowid is known. */
  void addDrawn(Key rowid, long value) {
    claim(rowid, List.of(value), new Claim(Use.INSERT));
  }

  private void claimTable(String table, Claim claim) {
    claims.merge(new Place(table, null, List.of()), claim, Claim::with);
  }

  private void claim(Key key, List<Object> values, Claim claim) {
    claims.merge(new Place(key.table(), key, values), claim, Claim::with);
  }
}
