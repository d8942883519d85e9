package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.Scan.Between;
import dev.lockstep.sql.facts.rows.Scan.Condition;
import dev.lockstep.sql.facts.rows.Scan.Equal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns a {@link Scan}, whose bounds are symbolic, into concrete key ranges. For example, {@code id
 * = ?} becomes the range {@code id = 7} once the parameter's value is known.
 */
final class Binding {
  /**
   * If a batch has more sets of parameter values than this, each scan yields one key range that
   * encloses them all, instead of separate ranges for each set.
   */
  static final int ROWS_MAX = 128;

  /**
   * The maximum number of key ranges that one table scan yields per execution. A list of values
   * that would exceed it, as in a long IN clause, becomes one range from its lowest to its highest
   * value.
   */
  private static final int RANGES_MAX = 256;

  private static final List<Object> NO_CELL = List.of(SqliteValues.UNKNOWN);

  private final Scan scan;
  private final Object[] parameters;
  private final Map<Term.Cell, List<Object>> cells;
  private int rangesMax = RANGES_MAX;
  private boolean open;

  /** Whether the scan has a {@link Term.PrefixBound}, and so needs a second range for blobs. */
  private boolean hasPrefix;

  private boolean prefixAsBlob;

  private Binding(Scan scan, Object[] parameters, Map<Term.Cell, List<Object>> cells) {
    this.scan = scan;
    this.parameters = parameters;
    this.cells = cells;
    this.open = scan.open;
  }

  /**
   * Returns, for each scan, the key ranges that it covers in a batch. Does not read the database.
   * Passes over the batch only once, because each access to a row of parameters decodes it.
   */
  static List<List<KeyRange>> bind(List<Scan> scans, List<Object[]> parameterRows, boolean read) {
    List<List<KeyRange>> byScan = new ArrayList<>(scans.size());
    scans.forEach(scan -> byScan.add(new ArrayList<>(1)));
    for (Object[] parameters : parameterRows) {
      for (int i = 0; i < scans.size(); i++) {
        Scan scan = scans.get(i);
        List<KeyRange> ranges = byScan.get(i);
        new Binding(scan, parameters, Map.of()).addTo(ranges, read);
        while (parameterRows.size() > ROWS_MAX && ranges.size() > 1) {
          ranges.set(0, ranges.get(0).hull(ranges.remove(ranges.size() - 1), scan.table));
        }
      }
    }
    if (parameterRows.size() > 1) {
      byScan.replaceAll(ranges -> new ArrayList<>(new LinkedHashSet<>(ranges)));
    }
    return byScan;
  }

  /**
   * Returns the key ranges that a scan reads for one set of parameter values.
   *
   * @param cells the values already looked up for columns that the scan's key refers to, such as
   *     join keys
   */
  static List<KeyRange> bind(Scan scan, Object[] parameters, Map<Term.Cell, List<Object>> cells) {
    List<KeyRange> ranges = new ArrayList<>();
    new Binding(scan, parameters, cells).addTo(ranges, true);
    return ranges;
  }

  /**
   * Returns the ranges of a batch without merging them, or null if there are more than {@code max}.
   */
  static Set<KeyRange> bindEach(Scan scan, List<Object[]> parameterRows, int max) {
    List<KeyRange> ranges = new ArrayList<>();
    for (Object[] parameters : parameterRows) {
      Binding binding = new Binding(scan, parameters, Map.of());
      binding.rangesMax = max;
      binding.addTo(ranges, false);
      if (ranges.size() > max) {
        return null;
      }
    }
    return new LinkedHashSet<>(ranges);
  }

  private void addTo(List<KeyRange> ranges, boolean read) {
    Interval[] box = new Interval[scan.table.axes.size()];
    List<Interval[]> boxes = null;
    for (Condition condition : scan.conditions) {
      int axis = condition.axis();
      Interval interval;
      if (condition instanceof Between between) {
        interval = between(between);
      } else if (((Equal) condition).terms().size() == 1 && cells.isEmpty()) {
        Object value = value(((Equal) condition).terms().get(0), SqliteValues.UNKNOWN, axis);
        if (value == null && skipsNull((Equal) condition)) {
          return;
        }
        interval = Interval.point(value);
      } else {
        Set<Object> values =
            values(((Equal) condition).terms(), axis, skipsNull((Equal) condition));
        if (values.isEmpty()) {
          return;
        }
        int count = boxes == null ? 1 : boxes.size();
        if (values.size() > 1
            && !values.contains(SqliteValues.UNKNOWN)
            && count * values.size() <= rangesMax) {
          boxes = product(boxes == null ? List.<Interval[]>of(box) : boxes, axis, values);
          continue;
        }
        interval = hull(values);
      }
      box[axis] = interval;
      for (int i = 0; boxes != null && i < boxes.size(); i++) {
        boxes.get(i)[axis] = interval;
      }
    }
    for (int i = 0; i < (boxes == null ? 1 : boxes.size()); i++) {
      ranges.add(
          KeyRange.of(scan.table, boxes == null ? box : boxes.get(i), scan.columns, read && open));
    }
    if (hasPrefix && !prefixAsBlob) {
      prefixAsBlob = true;
      addTo(ranges, read);
    }
  }

  private boolean skipsNull(Equal equal) {
    return equal.skipsNull() || scan.table.isRowid(equal.axis());
  }

  private static List<Interval[]> product(List<Interval[]> boxes, int axis, Set<Object> values) {
    List<Interval[]> product = new ArrayList<>();
    for (Interval[] box : boxes) {
      for (Object value : values) {
        Interval[] copy = box.clone();
        copy[axis] = Interval.point(value);
        product.add(copy);
      }
    }
    return product;
  }

  private Interval between(Between between) {
    Interval low = hull(values(between.low(), between.axis(), false));
    Interval high = hull(values(between.high(), between.axis(), false));
    if (low == null && high == null) {
      return null;
    }
    return new Interval(
        low == null ? null : low.low(),
        low != null && between.lowExcluded(),
        high == null ? SqliteValues.UNKNOWN : high.high(),
        high != null && between.highExcluded());
  }

  /**
   * Returns the smallest interval containing the values, or null if there are none or any is
   * unknown.
   */
  @SuppressWarnings("ReferenceEquality")
  private static Interval hull(Set<Object> values) {
    Interval hull = null;
    for (Object value : values) {
      if (value == SqliteValues.UNKNOWN) {
        return null;
      }
      hull = hull == null ? Interval.point(value) : Interval.hull(hull, Interval.point(value));
    }
    return hull;
  }

  private Set<Object> values(List<Term> terms, int axis, boolean withoutNull) {
    Set<Object> values = new LinkedHashSet<>(4);
    for (Term term : terms) {
      for (Object cell : candidates(term.origin())) {
        Object value = value(term, cell, axis);
        if (value != null || !withoutNull) {
          values.add(value);
        }
      }
    }
    return values;
  }

  private List<Object> candidates(Term origin) {
    if (origin instanceof Term.Member member) {
      return member.elements(parameters);
    }
    return origin instanceof Term.Cell cell ? cells.getOrDefault(cell, NO_CELL) : NO_CELL;
  }

  @SuppressWarnings("ReferenceEquality")
  private Object value(Term term, Object cell, int axis) {
    Object value = term.value(parameters, cell);
    if (term instanceof Term.PrefixBound bound) {
      hasPrefix = true;
      String text = (String) bound.text().value(parameters, cell);
      value = prefixAsBlob ? text.getBytes(StandardCharsets.UTF_8) : text;
    }
    // If the key's value is unknown, the range covers more rows than the statement really reads.
    // Mark it as "open", which may exempt it from locking. Do not mark it if the key comes from a
    // parameter or literal, because such ranges should still be locked.
    open |=
        value == SqliteValues.UNKNOWN
            && cell == SqliteValues.UNKNOWN
            && !(term.origin() instanceof Term.Parameter || term.origin() instanceof Term.Literal);
    return SqliteValues.canonical(value, scan.table.axes.get(axis).collation());
  }
}
