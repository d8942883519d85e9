package dev.lockstep.sql.rows;

import dev.lockstep.sql.rows.Visit.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** What a statement touches, given its parameters. Immutable; a fact about one schema. */
public final class RowAccess {
  /** Of a statement that may touch anything. */
  public static final RowAccess UNKNOWN = new RowAccess(null, List.of(), null, Map.of(), true);

  /** Of SKIP LOCKED and NOWAIT: it waits for no rows, and has locks for those that it takes. */
  public static final RowAccess NOT_WAITING =
      new RowAccess(List.of(), List.of(), null, Map.of(), false);

  /** Which row is meant by a key whose values are left out, or have a NULL. */
  enum WhenNull {
    /** None that anybody finds by this key. */
    NO_ROW,
    /** REPLACE takes the column's default, and a rowid is chosen. */
    ANY_ROW,
    /** A new one at the end. */
    NEXT_ROWID,
    /** The same, and whether the statement fails depends on that rowid. */
    CHECKED_ROWID;

    boolean isNewRowid() {
      return this == NEXT_ROWID || this == CHECKED_ROWID;
    }
  }

  /**
   * A row, a group, or any row of a table.
   *
   * @param key null for any row
   * @param values for the columns of that key; none where they are left out or computed
   */
  record Touch(String table, Key key, List<Operand> values, Use use, WhenNull whenNull) {
    static Touch ofTable(String table, Use use) {
      return new Touch(table, null, List.of(), use, WhenNull.NO_ROW);
    }

    static Touch of(Key key, List<Operand> values, Use use) {
      return new Touch(key.table(), key, values, use, WhenNull.NO_ROW);
    }

    Touch forUpdate() {
      return use == Use.READ ? new Touch(table, key, values, Use.UPDATE, whenNull) : this;
    }

    /** The place of the value that is the next number of a sequence, or -1. */
    int numbered() {
      int place = values.size() - 1;
      while (place >= 0 && !values.get(place).isNumbered()) {
        place--;
      }
      return place;
    }
  }

  private final List<Touch> touches;

  /** The ways to those of their rows that may have to be looked up. */
  private final List<Path> roots;

  /** The touches, and the tables that those ways lead to. */
  private final List<Touch> reached = new ArrayList<>();

  private final boolean locks;
  private final KeyedInsert keyedInsert;
  private final Map<String, Long> numbers;
  private final boolean returnsRows;

  RowAccess(
      List<Touch> touches,
      List<Path> roots,
      KeyedInsert keyedInsert,
      Map<String, Long> numbers,
      boolean returnsRows) {
    this(touches, roots, keyedInsert, numbers, returnsRows, false);
  }

  private RowAccess(
      List<Touch> touches,
      List<Path> roots,
      KeyedInsert keyedInsert,
      Map<String, Long> numbers,
      boolean returnsRows,
      boolean locks) {
    this.numbers = numbers;
    this.touches = touches;
    this.roots = roots;
    this.locks = locks;
    this.keyedInsert = keyedInsert;
    this.returnsRows = returnsRows;
    reached.addAll(touches == null ? List.of() : touches);
    roots.stream()
        .map(root -> root.visit)
        .distinct()
        .forEach(visit -> visit.paths.forEach(path -> path.visit.forEachTable(reached::add)));
  }

  /** Of the same query with FOR UPDATE: what it reads counts as changed. */
  public RowAccess forUpdate() {
    return isKnown() ? new RowAccess(touches, roots, null, numbers, true, true) : this;
  }

  /** What completes its {@link #footprint}, whose arguments these are; null if nothing does. */
  public KeyLookup lookup(List<Object[]> rows, boolean drawsKeys, Predicate<String> forUpdate) {
    Key appended = drawsKeys ? null : appendedTo(rows);
    if (roots.isEmpty() && appended == null) {
      return null;
    }
    Set<String> changed = new HashSet<>();
    forEachTable(changed::add);
    // A change reads children only to see that there are none.
    changed.removeIf(table -> !isQuery() || !(locks || forUpdate.test(table)));
    KeyLookup lookup = new KeyLookup(roots, appended, changed);
    return lookup.isNeeded() ? lookup : null;
  }

  /** The rowid that it leaves to SQLite in one of the rows, or null. */
  private Key appendedTo(List<Object[]> rows) {
    for (Touch touch : reached) {
      if (touch.key() != null
          && touch.whenNull().isNewRowid()
          && touch.numbered() < 0
          && (touch.values().isEmpty()
              || rows.stream().anyMatch(row -> touch.values().get(0).given(row) == null))) {
        return touch.key();
      }
    }
    return null;
  }

  public boolean isQuery() {
    return reached.stream().allMatch(touch -> touch.use() == Use.READ);
  }

  /** The statement with its key as a parameter; null if it is no INSERT that allows that. */
  public KeyedInsert keyedInsert() {
    return keyedInsert;
  }

  /**
   * How many numbers an execution takes of each sequence, as far as the text and the defaults of an
   * INSERT … VALUES tell. It may take more.
   */
  public Map<String, Long> numbers() {
    return numbers;
  }

  /** Whether it is known which tables it touches. {@code nextval()} counts as touching none. */
  public boolean isKnown() {
    return touches != null;
  }

  /** Whether it is known to touch a table, in lower case. */
  public boolean touches(String table) {
    return reached.stream().anyMatch(touch -> touch.table().equals(table));
  }

  public boolean returnsRows() {
    return returnsRows;
  }

  /** Whether it may read rows that it neither changes nor takes with FOR UPDATE. */
  public boolean readsUnlocked() {
    return !isKnown() || (!locks && reached.stream().anyMatch(touch -> touch.use() == Use.READ));
  }

  /** Tells of each table that it is known to touch. */
  public void forEachTable(Consumer<String> action) {
    reached.forEach(touch -> action.accept(touch.table()));
  }

  /** Tells of each table in which it adds, changes or deletes rows. */
  public void forEachChangedTable(Consumer<String> action) {
    for (Touch touch : reached) {
      if (locks || (touch.use() != Use.READ && touch.use() != Use.EXISTS)) {
        action.accept(touch.table());
      }
    }
  }

  /**
   * What it touches with these rows of parameters, as far as that is known without a {@link
   * #lookup}.
   *
   * @param drawsKeys whether it runs as its {@link #keyedInsert}
   * @param forUpdate whether what is read in a table is to count as changed
   * @param reserved the numbers that it is given of a sequence
   */
  public Footprint footprint(
      List<Object[]> rows,
      boolean drawsKeys,
      Predicate<String> forUpdate,
      Function<String, LongStream> reserved) {
    if (touches == null || (long) rows.size() * touches.size() > Footprint.CLAIMS_MAX) {
      return Footprint.everything();
    }
    Footprint footprint = new Footprint();
    Set<List<Object>> numberedKeys = new HashSet<>(0);
    for (Object[] parameters : rows) {
      for (Touch touch : touches) {
        Use use =
            touch.use() == Use.READ && (locks || forUpdate.test(touch.table()))
                ? Use.UPDATE
                : touch.use();
        List<Object> values = new ArrayList<>(touch.values().size());
        touch.values().forEach(operand -> values.add(Operand.alike(operand.given(parameters))));
        if (touch.numbered() >= 0) {
          if (numberedKeys.add(List.of(touch, values))
              && !addNumbered(footprint, touch, values, reserved)) {
            return Footprint.everything();
          }
        } else if (touch.whenNull().isNewRowid() && (values.isEmpty() || values.contains(null))) {
          addNewRowid(footprint, touch, drawsKeys);
        } else {
          add(footprint, touch, values, use);
        }
      }
    }
    return footprint;
  }

  private static void add(Footprint footprint, Touch touch, List<Object> values, Use use) {
    boolean hasNull = values.contains(null);
    boolean anyRow = values.isEmpty() || (hasNull && touch.whenNull() == WhenNull.ANY_ROW);
    if (anyRow && use == Use.MEMBER) {
      footprint.addToAnyGroup(touch.key());
    } else if (anyRow) {
      footprint.addTable(touch.table(), use);
    } else if (hasNull && use == Use.INSERT) {
      footprint.addWithoutKey(touch.table());
    } else if (!hasNull && (use == Use.INSERT || use == Use.MEMBER)) {
      footprint.addKeyOfRow(touch.key(), values, Use.INSERT);
    } else if (!hasNull) {
      footprint.addRow(touch.key(), values, use);
    }
  }

  /**
   * Claims the row under each of the numbers: the order of the calls is SQLite's affair.
   *
   * @return false if these are too many
   */
  private static boolean addNumbered(
      Footprint footprint,
      Touch touch,
      List<Object> values,
      Function<String, LongStream> reserved) {
    int place = touch.numbered();
    return reserved
        .apply(touch.values().get(place).sequence())
        .allMatch(
            number -> {
              List<Object> key = new ArrayList<>(values);
              key.set(place, number);
              add(footprint, touch, key, touch.use());
              return !footprint.isFull();
            });
  }

  private void addNewRowid(Footprint footprint, Touch touch, boolean drawn) {
    if (drawn) {
      footprint.addDrawing(touch.table());
    } else if ((returnsRows && touch.key() != null) || touch.whenNull() == WhenNull.CHECKED_ROWID) {
      // Only a rowid that is a column can be among what a simple statement returns.
      footprint.addTable(touch.table(), Use.INSERT);
    } else {
      // The lookup tells where. A rowid that is no column is nobody's concern.
      footprint.addAppended(touch.table(), Long.MAX_VALUE - (touch.key() == null ? 0 : 1));
    }
  }
}
