package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What a statement touches, given its parameters. Immutable; a fact about one schema. */
public final class RowAccess {
  /** Of a statement that may touch anything. */
  public static final RowAccess UNKNOWN = new RowAccess(null, null, null, true);

  /** Of a query with SKIP LOCKED: it waits for no rows, and has locks for those that it takes. */
  public static final RowAccess SKIPPING = new RowAccess(List.of(), null, null, false);

  /**
   * A row, or any row of a table.
   *
   * @param key the number of the table's key, from 1; 0 for any row
   * @param values for the columns of that key
   */
  record Touch(String table, int key, List<Operand> values, Use use, boolean isNewRowid) {
    static Touch ofTable(String table, Use use) {
      return new Touch(table, 0, List.of(), use, false);
    }
  }

  private final List<Touch> touches;
  private final KeyedInsert keyedInsert;
  private final NumberedInsert numberedInsert;
  private final boolean returnsRows;

  RowAccess(
      List<Touch> touches,
      KeyedInsert keyedInsert,
      NumberedInsert numberedInsert,
      boolean returnsRows) {
    this.numberedInsert = numberedInsert;
    this.touches = touches;
    this.keyedInsert = keyedInsert;
    this.returnsRows = returnsRows;
  }

  /** The statement with its key as a parameter; null if it is no INSERT that allows that. */
  public KeyedInsert keyedInsert() {
    return keyedInsert;
  }

  /** The statement with the number of a sequence as a parameter; null if it does not allow that. */
  public NumberedInsert numberedInsert() {
    return numberedInsert;
  }

  public boolean returnsRows() {
    return returnsRows;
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
   */
  public Footprint footprint(List<Object[]> rows, boolean drawsKeys, Predicate<String> forUpdate) {
    if (touches == null || (long) rows.size() * touches.size() > Footprint.CLAIMS_MAX) {
      return Footprint.everything();
    }
    Footprint footprint = new Footprint();
    for (Object[] parameters : rows) {
      for (Touch touch : touches) {
        Use use =
            touch.use() == Use.READ && forUpdate.test(touch.table()) ? Use.UPDATE : touch.use();
        List<Object> values = new ArrayList<>(touch.values().size());
        touch.values().forEach(operand -> values.add(operand.value(parameters)));
        if (touch.isNewRowid() && (values.isEmpty() || values.contains(null))) {
          addNewRowid(footprint, touch, drawsKeys);
        } else if (touch.key() == 0) {
          footprint.addTable(touch.table(), use);
        } else if (!values.contains(null) || use != Use.EXISTS) {
          footprint.addRow(touch.table(), touch.key(), values, use);
        }
      }
    }
    return footprint;
  }

  private void addNewRowid(Footprint footprint, Touch touch, boolean drawn) {
    if (drawn) {
      footprint.addDrawing(touch.table(), touch.key());
    } else if (returnsRows) {
      footprint.addTable(touch.table(), Use.INSERT);
    } else {
      footprint.addAppended(touch.table(), touch.key());
    }
  }
}
