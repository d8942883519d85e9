package dev.lockstep.jdbc.cache;

import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.metadata.PostgresType;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.protocol.Column;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The parsed types of a result's columns, and an index of their labels. Thread-safe. */
public final class ResultLayout {
  private static final SqlCache<ResultLayout> CACHE = new SqlCache<>();

  /** Bounds the index: a label is kept in lower case and, on average, in one other spelling. */
  private static final int SPELLINGS_PER_COLUMN = 2;

  /** The estimated size of the objects for one column, without their characters. */
  private static final int COLUMN_BYTES = 320;

  private final String[] labels;
  private final String[] declarations;
  private final DeclaredType[] types;

  /** Filled on demand. Threads may race, since the types are immutable. */
  private final PostgresType[] postgresTypes;

  private final boolean standardMode;

  /** The one-based column numbers by label; null until a label is looked up. */
  private volatile Map<String, Integer> numbers;

  public ResultLayout(List<Column> columns, boolean standardMode) {
    this.standardMode = standardMode;
    labels = new String[columns.size()];
    declarations = new String[labels.length];
    types = new DeclaredType[labels.length];
    postgresTypes = new PostgresType[labels.length];
    for (int i = 0; i < labels.length; i++) {
      Column column = columns.get(i);
      labels[i] = column.label();
      declarations[i] = column.declaredType();
      types[i] =
          standardMode
              ? StandardTypes.asDeclared(declarations[i])
              : DeclaredType.of(declarations[i]);
    }
  }

  /**
   * Returns the layout of the columns, and reuses that of the SQL's previous result if it matches.
   * The same SQL can have other columns in another database or after a schema change.
   */
  public static ResultLayout cached(String sql, List<Column> columns, boolean standardMode) {
    ResultLayout layout = CACHE.get(sql);
    if (layout == null || layout.standardMode != standardMode || !layout.matches(columns)) {
      layout = new ResultLayout(columns, standardMode);
      CACHE.put(sql, layout, layout.estimatedBytes());
    }
    return layout;
  }

  private boolean matches(List<Column> columns) {
    if (columns.size() != labels.length) {
      return false;
    }
    for (int i = 0; i < labels.length; i++) {
      Column column = columns.get(i);
      if (!labels[i].equals(column.label()) || !declarations[i].equals(column.declaredType())) {
        return false;
      }
    }
    return true;
  }

  private long estimatedBytes() {
    long characters = 0;
    for (int i = 0; i < labels.length; i++) {
      characters +=
          (1L + SPELLINGS_PER_COLUMN) * labels[i].length()
              + declarations[i].length()
              + types[i].name().length();
    }
    return (long) COLUMN_BYTES * labels.length + Character.BYTES * characters;
  }

  public int columnCount() {
    return types.length;
  }

  /** Returns the type of a zero-based column. */
  public DeclaredType type(int index) {
    return types[index];
  }

  /** Returns the type of a zero-based column in PostgreSQL's kind. */
  public PostgresType postgresType(int index) {
    PostgresType type = postgresTypes[index];
    if (type == null) {
      type = PostgresType.ofResult(types[index]);
      postgresTypes[index] = type;
    }
    return type;
  }

  /** Returns the one-based number of the first column with the label, ignoring case, or else 0. */
  public int find(String label) {
    Map<String, Integer> index = numbers();
    Integer number = index.get(label);
    if (number == null) {
      number = index.get(label.toLowerCase(Locale.ROOT));
      if (number != null && index.size() < SPELLINGS_PER_COLUMN * labels.length) {
        index.put(label, number);
      }
    }
    return number == null ? 0 : number;
  }

  private Map<String, Integer> numbers() {
    Map<String, Integer> index = numbers;
    if (index == null) {
      index = new ConcurrentHashMap<>(labels.length);
      for (int i = 0; i < labels.length; i++) {
        index.putIfAbsent(labels[i].toLowerCase(Locale.ROOT), i + 1);
      }
      numbers = index;
    }
    return index;
  }
}
