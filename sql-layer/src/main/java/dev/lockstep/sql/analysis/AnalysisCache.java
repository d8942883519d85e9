package dev.lockstep.sql.analysis;

import dev.lockstep.sql.rows.FlooredInsert;
import dev.lockstep.sql.rows.RowAccess;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.rows.StatementRanges;
import dev.lockstep.sql.rows.TableUse;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.RequiredRights;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A two-generation cache of analysis results for one schema version. When the young generation is
 * full, it replaces the old one; a hit in the old generation is copied to the young one. This keeps
 * entries that are in use without locking readers.
 *
 * <p>Thread-safe.
 */
final class AnalysisCache {
  /**
   * The maximum number of entries in each of the cache's two generations (young and old). {@code
   * CHARACTERS_MAX} likewise limits the total length of their SQL.
   */
  static final int ANSWERS_MAX = 8_192;

  static final long CHARACTERS_MAX = 16L << 20;

  /**
   * The cache of required privileges holds at most one statement that is longer than this. It is
   * cleared before such a statement is added.
   */
  private static final int REQUIRED_CHARACTERS_MAX = 16 << 10;

  private static final int ROW_ACCESSES_MAX = 512;
  private static final int TABLE_USES_MAX = 512;

  /**
   * The cache measures its size in characters of SQL. Cached key ranges count as {@code
   * StatementRanges.size()} times this many characters.
   */
  private static final int TERM_CHARACTERS = 64;

  /** What is known about one column counts as this many characters. */
  private static final int COLUMN_CHARACTERS = 128;

  private static final class Half {
    final ConcurrentHashMap<String, Analysis> answers = new ConcurrentHashMap<>();
    final ConcurrentHashMap<String, StatementRanges> ranges = new ConcurrentHashMap<>();
    final AtomicLong characters = new AtomicLong();
  }

  /** The cached rewriting of a statement; {@code insert} is null if it cannot be rewritten. */
  record Floored(FlooredInsert insert) {}

  private record Halves(Half young, Half old) {}

  private final int schemaVersion;
  private final ConcurrentHashMap<String, RequiredRights> required = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<String, RowAccess> rowAccesses = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<String, Floored> floored = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<String, TableUse> tableUses = new ConcurrentHashMap<>();
  private final DescriptionCache descriptions = new DescriptionCache();
  private final AtomicReference<Halves> halves =
      new AtomicReference<>(new Halves(new Half(), new Half()));

  AnalysisCache(int schemaVersion) {
    this.schemaVersion = schemaVersion;
  }

  int schemaVersion() {
    return schemaVersion;
  }

  DescriptionCache descriptions() {
    return descriptions;
  }

  /** Returns the cached privileges that a statement requires, or null. */
  RequiredRights required(String statement) {
    return required.get(statement);
  }

  void putRequired(String statement, RequiredRights rights) {
    // To bound memory use, simply clear the whole map, since privileges are cheap to recompute. The
    // keys take little extra memory, because the cached analyses hold most of these SQL strings
    // anyway.
    if (required.size() >= ANSWERS_MAX || statement.length() > REQUIRED_CHARACTERS_MAX) {
      required.clear();
    }
    required.put(statement, rights);
  }

  /**
   * Returns the cached description of how a statement uses row keys and sequences, or null if none
   * is cached.
   */
  RowAccess rowAccess(String statement) {
    return rowAccesses.get(statement);
  }

  void putRowAccess(String statement, RowAccess access) {
    if (rowAccesses.size() >= ROW_ACCESSES_MAX) {
      rowAccesses.clear();
    }
    rowAccesses.put(statement, access);
  }

  /** Returns the cached rewriting of a statement, or null. */
  Floored floored(String statement) {
    return floored.get(statement);
  }

  void putFloored(String statement, FlooredInsert insert) {
    if (floored.size() >= ROW_ACCESSES_MAX) {
      floored.clear();
    }
    if (statement.length() <= RowAccesses.CHARACTERS_MAX) {
      floored.put(statement, new Floored(insert));
    }
  }

  /** Returns the cached table usage of a statement, or null. */
  TableUse tableUse(String statement) {
    return tableUses.get(statement);
  }

  void putTableUse(String statement, TableUse use) {
    if (tableUses.size() >= TABLE_USES_MAX) {
      tableUses.clear();
    }
    tableUses.put(statement, use);
  }

  Analysis get(String text) {
    Halves present = halves.get();
    Analysis analysis = present.young.answers.get(text);
    if (analysis != null) {
      return analysis;
    }
    analysis = present.old.answers.get(text);
    if (analysis != null) {
      put(text, analysis);
    }
    return analysis;
  }

  void put(String text, Analysis analysis) {
    Halves present = halves.get();
    Half young = present.young;
    if (young.answers.put(text, analysis) == null
        && (young.characters.addAndGet(text.length() + columnWeight(analysis)) > CHARACTERS_MAX
            || young.answers.size() > ANSWERS_MAX)) {
      halves.compareAndSet(present, new Halves(new Half(), young));
    }
  }

  /** A short {@code SELECT *} can have hundreds of columns. */
  private static long columnWeight(Analysis analysis) {
    return COLUMN_CHARACTERS
        * analysis.statements().stream()
            .mapToLong(each -> each.columns().size() + each.mode().assumed().size())
            .sum();
  }

  /** Returns the cached key ranges that a statement reads and writes, or null. */
  StatementRanges ranges(String statement) {
    Halves present = halves.get();
    StatementRanges ranges = present.young.ranges.get(statement);
    if (ranges == null) {
      ranges = present.old.ranges.get(statement);
      if (ranges != null) {
        putRanges(statement, ranges);
      }
    }
    return ranges;
  }

  void putRanges(String statement, StatementRanges ranges) {
    Halves present = halves.get();
    Half young = present.young;
    long characters = statement.length() + (long) TERM_CHARACTERS * ranges.size();
    if (young.ranges.put(statement, ranges) == null
        && (young.characters.addAndGet(characters) > CHARACTERS_MAX
            || young.ranges.size() > ANSWERS_MAX)) {
      halves.compareAndSet(present, new Halves(new Half(), young));
    }
  }

  int size() {
    Halves present = halves.get();
    return present.young.answers.size() + present.old.answers.size();
  }
}
