package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.request.Contention;
import dev.lockstep.sql.pipeline.AccessStatements;
import dev.lockstep.sql.runtime.system.SystemContent;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;

/**
 * Collects execution statistics per statement, keyed by the SQL without its literals. Thread-safe.
 * Updating a statement that is already tracked takes no lock, and evicting old statements blocks no
 * other thread.
 */
public final class StatementStatistics {
  /** The maximum number of distinct statements tracked. */
  static final int TEXTS_MAX = 1_000;

  static final int CHARACTERS_MAX = 1 << 20;

  /** The length at which statements are truncated. */
  public static final int TEXT_CHARACTERS_MAX = 4_096;

  /**
   * When too many statements are tracked, the least recently used ones are evicted. The capacity
   * divided by this number is how much is freed at once, so 10 means a tenth.
   */
  private static final int MAKES_ROOM = 10;

  /**
   * The maximum size of {@code byAlias}, in characters. That cache finds a statement's counters by
   * its exact SQL, which avoids tokenizing the SQL to remove its literals on every execution.
   */
  private static final int ALIAS_CHARACTERS_MAX = 1 << 20;

  /**
   * The size of the cache {@link #byAlias} is measured in characters of SQL. Each entry counts as
   * this many additional characters, to account for its memory overhead.
   */
  private static final int ALIAS_CHARACTERS = 64;

  private static final Pattern PASSWORD = Pattern.compile("password", Pattern.CASE_INSENSITIVE);

  /** Keywords that form a prefix of another statement, as in {@code EXPLAIN QUERY PLAN SELECT}. */
  private static final Set<String> BEFORE_STATEMENT =
      Set.of("EXPLAIN", "QUERY", "PLAN", "LOCKSTEP", "ANALYZE", "VERBOSE");

  private static final StatementCall COMMIT = new StatementCall("COMMIT");

  private static final double NANOS_PER_MILLI = 1e6;

  private final Map<String, Counters> byText = new ConcurrentHashMap<>();
  private final Map<String, Counters> byAlias = new ConcurrentHashMap<>();
  private final AtomicLong characters = new AtomicLong();
  private final AtomicLong aliasCharacters = new AtomicLong();
  private final AtomicBoolean makingRoom = new AtomicBoolean();

  /** The totals of all evicted statements. */
  private final Counters others = new Counters(null);

  /** The counters of one statement. */
  private static final class Counters {
    private final String text;
    private final LongAdder calls = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder conflicts = new LongAdder();
    private final LongAdder lockWaits = new LongAdder();
    private final LongAdder lockWaitNanos = new LongAdder();
    private final LongAdder rows = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final LongAccumulator nanosMax = new LongAccumulator(Math::max, 0);
    private volatile long lastUsedMillis;

    /**
     * Whether this statement has been evicted from the statistics. Its counts then belong to {@code
     * others}, the totals of all evicted statements.
     */
    private volatile boolean gone;

    Counters(String text) {
      this.text = text;
    }

    void addAll(Counters from) {
      calls.add(from.calls.sumThenReset());
      errors.add(from.errors.sumThenReset());
      conflicts.add(from.conflicts.sumThenReset());
      lockWaits.add(from.lockWaits.sumThenReset());
      lockWaitNanos.add(from.lockWaitNanos.sumThenReset());
      rows.add(from.rows.sumThenReset());
      nanos.add(from.nanos.sumThenReset());
      nanosMax.accumulate(from.nanosMax.getThenReset());
      lastUsedMillis = Math.max(lastUsedMillis, from.lastUsedMillis);
    }
  }

  /**
   * Records a finished request in the statistics.
   *
   * @param answer the request's answer; nothing is recorded if it shows that execution was not
   *     attempted
   * @param nanos the time from the request's arrival to its answer
   */
  public void executed(Execute execute, ServerMessage answer, long nanos) {
    executed(execute.calls(), answer, nanos);
  }

  /** Records a finished commit, as the statement {@code COMMIT}. */
  public void committed(ServerMessage answer, long nanos) {
    executed(List.of(COMMIT), answer, nanos);
  }

  /**
   * Records a request's waits for locks with its first statement, and its conflict with the
   * statement whose result has changed.
   */
  public void contended(ClientMessage request, Contention contention) {
    if (contention.lockWaits() > 0 && (request instanceof Execute || request instanceof Commit)) {
      Counters counters =
          counters((request instanceof Execute execute ? execute.calls().get(0) : COMMIT).sql());
      counters.lockWaits.add(contention.lockWaits());
      counters.lockWaitNanos.add(contention.lockWaitNanos());
      settle(counters);
    }
    if (contention.conflictingSql() != null) {
      Counters counters = counters(contention.conflictingSql());
      counters.conflicts.increment();
      settle(counters);
    }
  }

  private void executed(List<StatementCall> calls, ServerMessage answer, long nanos) {
    ServerMessage.Failure failure = null;
    List<StatementResult> results = List.of();
    if (answer instanceof ServerMessage.Executed executed) {
      results = executed.results();
    } else if (answer instanceof ServerMessage.Stepped stepped) {
      failure = stepped.failure();
      results = stepped.executed() == null ? List.of() : stepped.executed().results();
    } else if (answer instanceof ServerMessage.Failure failed) {
      failure = failed;
    }
    if (failure != null
        && failure.kind() != FailureKind.STATEMENT
        && failure.kind() != FailureKind.TRANSACTION_LOST) {
      return;
    }
    long now = System.currentTimeMillis();
    for (int i = 0; i < calls.size(); i++) {
      Counters counters = counters(calls.get(i).sql());
      counters.calls.add(calls.get(i).parameterRows().size());
      counters.nanos.add(nanos / calls.size());
      counters.nanosMax.accumulate(nanos / calls.size());
      counters.lastUsedMillis = now;
      if (failure != null) {
        counters.errors.increment();
      }
      // Attribute result i to SQL string i, and any remaining results to the last string. There can
      // be more results than strings, because a string may contain several statements.
      int until = i + 1 == calls.size() ? results.size() : Math.min(i + 1, results.size());
      for (int result = Math.min(i, results.size()); result < until; result++) {
        counters.rows.add(rows(results.get(result)));
      }
      settle(counters);
    }
  }

  /** Returns the number of rows that a statement returned or changed. */
  public static long rows(StatementResult result) {
    long rows = result.rows() == null ? 0 : result.rows().batch().rowCount();
    long changed = 0;
    for (long count : result.updateCounts()) {
      changed += count;
    }
    // With RETURNING, the returned rows are the changed rows, so do not count them twice.
    return Math.max(rows, changed);
  }

  /** Adds the rows of a later fetch to a statement's row count. */
  void fetched(String sql, int rows) {
    Counters counters = counters(sql);
    counters.rows.add(rows);
    settle(counters);
  }

  /**
   * Call after updating a statement's counters. Another thread may have evicted the statement
   * meanwhile, which would lose the update. If so, this method adds the counters to the totals of
   * all evicted statements.
   */
  private void settle(Counters counters) {
    if (counters.gone) {
      others.addAll(counters);
    }
  }

  private Counters counters(String sql) {
    Counters known = byAlias.get(sql);
    if (known != null && !known.gone) {
      return known;
    }
    String text = withoutLiterals(sql);
    Counters counters = byText.get(text);
    if (counters == null) {
      Counters added = new Counters(text);
      counters = byText.putIfAbsent(text, added);
      if (counters == null) {
        counters = added;
        counters.lastUsedMillis = System.currentTimeMillis();
        if (characters.addAndGet(text.length()) > CHARACTERS_MAX || byText.size() > TEXTS_MAX) {
          makeRoom();
        }
      }
    }
    if (sql.length() <= TEXT_CHARACTERS_MAX) {
      // Charge a fixed overhead per cache entry, since even an empty SQL string takes memory.
      if (aliasCharacters.addAndGet(sql.length() + ALIAS_CHARACTERS) > ALIAS_CHARACTERS_MAX) {
        byAlias.clear();
        aliasCharacters.set(0);
      }
      byAlias.put(sql, counters);
    }
    return counters;
  }

  /** Evicts the least recently used statements. Other threads may add a few meanwhile. */
  private void makeRoom() {
    if (!makingRoom.compareAndSet(false, true)) {
      return;
    }
    try {
      List<Counters> all = new ArrayList<>(byText.values());
      // Sort by a copy of the last-use times, because other threads may update them during the
      // sort.
      Map<Counters, Long> times = new IdentityHashMap<>();
      all.forEach(each -> times.put(each, each.lastUsedMillis));
      all.sort(Comparator.comparing(times::get));
      int removed = 0;
      for (Counters each : all) {
        boolean enough =
            removed >= TEXTS_MAX / MAKES_ROOM
                && characters.get() <= CHARACTERS_MAX - CHARACTERS_MAX / MAKES_ROOM;
        if (enough) {
          break;
        }
        byText.remove(each.text);
        characters.addAndGet(-each.text.length());
        each.gone = true;
        others.addAll(each);
        removed++;
      }
      byAlias.values().removeIf(each -> each.gone);
    } finally {
      makingRoom.set(false);
    }
  }

  /** Returns the SQL unchanged, or with its literals removed if it may contain a password. */
  public static String withoutPasswords(String sql) {
    return PASSWORD.matcher(sql).find() ? withoutLiterals(sql) : sql;
  }

  /**
   * Normalizes SQL: replaces literals with question marks, and collapses whitespace and comments
   * into single spaces.
   */
  public static String withoutLiterals(String sql) {
    String read = sql.length() <= TEXT_CHARACTERS_MAX ? sql : sql.substring(0, TEXT_CHARACTERS_MAX);
    StringBuilder out = new StringBuilder(read.length());
    int end = 0;
    List<SqlToken> tokens = ClientTokens.ofBeginning(read);
    boolean begins = true;
    int secretFrom = Integer.MAX_VALUE;
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.isSymbol(read, ';')) {
        secretFrom = Integer.MAX_VALUE;
      } else if (i >= secretFrom) {
        // This statement may contain a password. Drop everything after its first two words, such as
        // CREATE USER, so that even a wrongly quoted password is hidden.
        continue;
      } else if (begins
          && i + 1 < tokens.size()
          && AccessStatements.mayHoldPassword(word(read, token), word(read, tokens.get(i + 1)))) {
        secretFrom = i + 2;
      }
      begins =
          token.isSymbol(read, ';')
              || (begins && BEFORE_STATEMENT.contains(word(read, token).toUpperCase(Locale.ROOT)));
      if (token.start() > end && out.length() > 0) {
        out.append(' ');
      }
      end = token.end();
      boolean literal =
          token.type() == SqlToken.Type.STRING || token.type() == SqlToken.Type.NUMBER;
      if (literal) {
        out.append('?');
      } else {
        out.append(read, token.start(), token.end());
      }
    }
    return out.length() < TEXT_CHARACTERS_MAX || read.length() == sql.length()
        ? out.toString()
        : out + "…";
  }

  private static String word(String text, SqlToken token) {
    return text.substring(token.start(), token.end());
  }

  /** Gives the rows of {@code lockstep.statements}. */
  void read(SystemContent.Rows rows) throws SQLException {
    for (Counters each : byText.values()) {
      add(each, rows);
    }
    add(others, rows);
  }

  private static void add(Counters counters, SystemContent.Rows rows) throws SQLException {
    if (counters.calls.sum() == 0) {
      // Queries divide by the calls.
      return;
    }
    rows.add(
        counters.text,
        counters.calls.sum(),
        counters.errors.sum(),
        counters.rows.sum(),
        counters.nanos.sum() / NANOS_PER_MILLI,
        counters.nanosMax.get() / NANOS_PER_MILLI,
        SystemTables.time(counters.lastUsedMillis),
        counters.conflicts.sum(),
        counters.lockWaits.sum(),
        counters.lockWaitNanos.sum() / NANOS_PER_MILLI);
  }

  /** Returns the number of distinct statements tracked. */
  int texts() {
    return byText.size();
  }
}
