package dev.lockstep.sql.rows;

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
  public static final RowAccess UNKNOWN = new RowAccess(null, null, Map.of(), true);

  /** Of SKIP LOCKED and NOWAIT: it waits for no rows, and has locks for those that it takes. */
  public static final RowAccess NOT_WAITING = new RowAccess(List.of(), null, Map.of(), false);

  /** Which row is meant by a key whose values are left out, or have a NULL. */
  enum WhenNull {
    /** None that anybody finds by this key. */
    NO_ROW,
    /** REPLACE takes the column's default. */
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
   * A row, or any row of a table.
   *
   * @param key the number of the table's key, from 1; 0 for any row
   * @param values for the columns of that key
   */
  record Touch(String table, int key, List<Operand> values, Use use, WhenNull whenNull) {
    static Touch ofTable(String table, Use use) {
      return new Touch(table, 0, List.of(), use, WhenNull.NO_ROW);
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
  private final KeyedInsert keyedInsert;
  private final Map<String, Long> numbers;
  private final boolean returnsRows;

  RowAccess(
      List<Touch> touches,
      KeyedInsert keyedInsert,
      Map<String, Long> numbers,
      boolean returnsRows) {
    this.numbers = numbers;
    this.touches = touches;
    this.keyedInsert = keyedInsert;
    this.returnsRows = returnsRows;
  }

  /** Of the same query with FOR UPDATE: what it reads counts as changed. */
  public RowAccess forUpdate() {
    return isKnown()
        ? new RowAccess(touches.stream().map(Touch::forUpdate).toList(), null, numbers, true)
        : this;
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
    return isKnown() && touches.stream().anyMatch(touch -> touch.table().equals(table));
  }

  public boolean returnsRows() {
    return returnsRows;
  }

  /** Whether it may read rows that it neither changes nor takes with FOR UPDATE. */
  public boolean readsUnlocked() {
    return !isKnown() || touches.stream().anyMatch(touch -> touch.use() == Use.READ);
  }

  /** Tells of each table that it is known to touch. */
  public void forEachTable(Consumer<String> action) {
    if (isKnown()) {
      touches.forEach(touch -> action.accept(touch.table()));
    }
  }

  /** Tells of each table in which it changes or deletes rows. */
  public void forEachChangedTable(Consumer<String> action) {
    for (Touch touch : touches == null ? List.<Touch>of() : touches) {
      if (touch.use() == Use.UPDATE || touch.use() == Use.DELETE) {
        action.accept(touch.table());
      }
    }
  }

  /**
   * What it touches with these rows of parameters.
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
            touch.use() == Use.READ && forUpdate.test(touch.table()) ? Use.UPDATE : touch.use();
        List<Object> values = new ArrayList<>(touch.values().size());
        touch.values().forEach(operand -> values.add(operand.value(parameters)));
        if (touch.numbered() >= 0) {
          if (numberedKeys.add(List.of(touch, values))
              && !addNumbered(footprint, touch, values, reserved)) {
            return Footprint.everything();
          }
        } else if (touch.whenNull().isNewRowid() && (values.isEmpty() || values.contains(null))) {
          addNewRowid(footprint, touch, drawsKeys);
        } else if (touch.key() == 0
            || (touch.whenNull() == WhenNull.ANY_ROW && values.contains(null))) {
          footprint.addTable(touch.table(), use);
        } else if (use == Use.INSERT && values.contains(null)) {
          footprint.addWithoutKey(touch.table(), touch.key());
        } else if (!values.contains(null) || use != Use.EXISTS) {
          footprint.addRow(touch.table(), touch.key(), values, use);
        }
      }
    }
    return footprint;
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
              footprint.addRow(touch.table(), touch.key(), key, touch.use());
              return !footprint.isFull();
            });
  }

  private void addNewRowid(Footprint footprint, Touch touch, boolean drawn) {
    if (drawn) {
      footprint.addDrawing(touch.table(), touch.key());
    } else if ((returnsRows && touch.key() != 0) || touch.whenNull() == WhenNull.CHECKED_ROWID) {
      // Only a rowid that is a column can be among what a simple statement returns.
      footprint.addTable(touch.table(), Use.INSERT);
    } else {
      footprint.addAppended(touch.table(), touch.key());
    }
  }
}
