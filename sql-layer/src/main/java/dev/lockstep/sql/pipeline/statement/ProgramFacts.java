package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.facts.bytecode.PairwiseCalls;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the leader knows about a program, beyond what it writes to the log.
 *
 * @param parts the analysis of each SQL statement in the program, except for probes
 * @param rights what the caller needs besides the rights for the parts, such as EXECUTE
 * @param needsSteps whether the program fails at statements that the leader can run as the steps of
 *     a transaction
 * @param deferred by its key, each trigger that the program would fire if it had events. Only those
 *     that the transaction may have queued need their rights
 */
public record ProgramFacts(
    RoutineProgram code,
    List<Part> parts,
    RequiredRights rights,
    boolean needsSteps,
    Map<String, AnalyzedStatement> deferred) {

  /** Finds the calls that can make a huge value out of a number. */
  private static final Pattern LENGTHENING =
      Pattern.compile("(?i)(zeroblob|randomblob)\\(|%[-.0]*\\*");

  /**
   * One statement of a program. It must give the same result on every node.
   *
   * @param actor who needs the rights for it
   * @param bounded whether a probe or a small LIMIT bounds its loops, so that it needs no dry run
   */
  public record Part(AnalyzedStatement statement, Actor actor, boolean bounded) {}

  public ProgramFacts {
    parts = List.copyOf(parts);
    deferred = Map.copyOf(deferred);
  }

  public ProgramFacts(
      RoutineProgram code, List<Part> parts, RequiredRights rights, boolean needsSteps) {
    this(code, parts, rights, needsSteps, Map.of());
  }

  public ProgramFacts withDeferred(Map<String, AnalyzedStatement> triggers) {
    return new ProgramFacts(code, parts, rights, needsSteps, triggers);
  }

  /** Returns the keys of the triggers whose events the program may queue. */
  public List<String> queuedTriggers() {
    return code.routines().stream()
        .flatMap(routine -> routine.code().stream())
        .flatMap(op -> op instanceof Op.Defer defer ? Stream.of(defer.trigger()) : Stream.empty())
        .toList();
  }

  /**
   * Returns the statement that runs the program. It is DML if a part writes or locks rows, and
   * otherwise a query. {@link AnalyzedStatement#withMode} adds the conversions of its parameters
   * and the types of its columns.
   */
  public AnalyzedStatement toStatement() {
    return builder()
        .columns(
            code.columns().stream()
                .map(column -> new ColumnInfo(column.label(), "", column.declaredType()))
                .toList())
        .build();
  }

  /** Returns the statement that replaces the client's, which is the program's {@link Op.Answer}. */
  public AnalyzedStatement inPlaceOf(AnalyzedStatement write) {
    return builder()
        .columns(write.columns())
        .insertTarget(write.insertTarget())
        .mode(write.mode())
        .build();
  }

  /** Returns the client's own write, if the program only runs it and its triggers; else null. */
  public AnalyzedStatement answer() {
    if (!code.hasAnswer() || code.routines().get(0).code().size() > 1) {
      return null;
    }
    String sql = code.statements().get(0).text();
    return parts.stream()
        .map(Part::statement)
        .filter(each -> each.sql().equals(sql))
        .findFirst()
        .orElseThrow();
  }

  /** Whether the program's result is that of an INSERT, UPDATE or DELETE. */
  boolean answersWithChange() {
    return code.routines().get(0).code().stream()
        .anyMatch(
            op -> op instanceof Op.Answer answer && answer.sql().effect() == Op.Effect.CHANGE);
  }

  /** Returns the row locks of the routines' statements, by the SQL of those statements. */
  public Map<String, RowLock> routineLocks() {
    Map<String, RowLock> locks = new HashMap<>(0);
    for (Part part : parts) {
      AnalyzedStatement statement = part.statement();
      RowLock lock = markedLockOf(statement);
      if (lock != null) {
        locks.put(statement.sql(), lock);
      }
    }
    return locks;
  }

  /**
   * Returns a routine's statement as it stands in a program. If it locks rows, a comment tells it
   * from the same statement without a lock, or with another one.
   */
  public static AnalyzedStatement marked(AnalyzedStatement statement) {
    RowLock lock = lockOf(statement);
    return lock == null ? statement : statement.withSql(statement.sql() + markOf(lock));
  }

  private static RowLock lockOf(AnalyzedStatement statement) {
    return statement.lock() != null ? statement.lock() : statement.sharedRows();
  }

  private static RowLock markedLockOf(AnalyzedStatement statement) {
    RowLock lock = lockOf(statement);
    return lock != null && statement.sql().endsWith(markOf(lock)) ? lock : null;
  }

  private boolean writes() {
    return code.hasAnswer()
        || code.has(Op.OnDeferred.class)
        || parts.stream()
            .map(Part::statement)
            .anyMatch(each -> each.writes() || each.lock() != null || markedLockOf(each) != null);
  }

  /** Whether a FOR SHARE takes no row locks. */
  private static boolean claims(AnalyzedStatement part) {
    return part.sharesLock() && (part.sharedRows() == null || markedLockOf(part) == null);
  }

  private static String markOf(RowLock lock) {
    return " /* %s %s: %s */"
        .formatted(
            lock.isShared() ? lock.strength().name() : "locks",
            Integer.toHexString(lock.keys().toString().hashCode()),
            lock.whenTaken().name());
  }

  /** Returns these facts after a RETURNING clause was added to the {@link Op.Answer}. */
  ProgramFacts withReturning(String clause) {
    Set<String> answers = new HashSet<>();
    RoutineProgram changed =
        code.map(op -> {
          if (!(op instanceof Op.Answer answer)) {
            return op;
          }
          Op.Sql sql = answer.sql();
          answers.add(sql.text());
          return new Op.Answer(op.line(), sql.with(sql.text() + clause, sql.arguments()));
        });
    List<Part> all = new ArrayList<>(parts);
    for (Part part : parts) {
      AnalyzedStatement write = part.statement();
      if (answers.contains(write.sql())) {
        all.add(new Part(write.withSql(write.sql() + clause), part.actor(), part.bounded()));
      }
    }
    return new ProgramFacts(changed, all, rights, needsSteps, deferred);
  }

  /** Finds the rights for one SQL statement, or null if they are not known. */
  public interface RightsSource<A extends Exception, B extends Exception> {
    RequiredRights of(AnalyzedStatement statement) throws A, B;
  }

  /** Returns all rights that the caller needs, or null if those of a part are not known. */
  public <A extends Exception, B extends Exception> RequiredRights required(
      RightsSource<A, B> source) throws A, B {
    List<RequiredRights> all = new ArrayList<>(List.of(rights));
    for (Part part : parts) {
      if (!part.actor().equals(Actor.SYSTEM)) {
        RequiredRights more = source.of(part.statement());
        if (more == null) {
          return null;
        }
        all.add(more.as(part.actor()));
      }
    }
    return RequiredRights.all(all);
  }

  private StatementBuilder builder() {
    String text = code.text();
    // A malformed program must fail here, and not on the replicas.
    RoutineProgram.parse(text);
    List<AnalyzedStatement> all = parts.stream().map(Part::statement).toList();
    boolean writes = writes();
    StatementKind kind = writes ? StatementKind.DML : StatementKind.QUERY;
    return new StatementBuilder(text, kind)
        .program(this)
        .writes(writes)
        .sharesLock(all.stream().anyMatch(ProgramFacts::claims))
        .emptiesTable(all.stream().anyMatch(AnalyzedStatement::emptiesTable))
        .parameterCount(code.parameters())
        .usesLastInsertRowid(all.stream().anyMatch(AnalyzedStatement::usesLastInsertRowid))
        .usesChanges(all.stream().anyMatch(AnalyzedStatement::usesChanges))
        .usesSettings(all.stream().anyMatch(AnalyzedStatement::usesSettings))
        .dates(all.stream().map(AnalyzedStatement::dates).reduce(DateUse.NONE, ProgramFacts::max))
        .plain(all.stream().allMatch(AnalyzedStatement::plain))
        .cost(cost());
  }

  /** Returns the cost of the dearest part. Fuel bounds how often the parts run. */
  private StatementCost cost() {
    Loops loops = Loops.NONE;
    int largeValues = 0;
    PairwiseCalls pairwise = null;
    for (Part part : parts) {
      StatementCost cost = part.statement().cost();
      loops = max(loops, part.bounded() ? Loops.NONE : cost.loops());
      pairwise = PairwiseCalls.union(pairwise, cost.pairwiseCalls());
      // Fuel does not count the values that stay inside SQLite, so these need a dry run.
      if (pairwise != null || LENGTHENING.matcher(part.statement().sql()).find()) {
        loops = max(loops, Loops.OVER_ROWS);
      }
      largeValues = Math.max(largeValues, cost.largeValues());
    }
    return new StatementCost(loops, largeValues, pairwise == null ? null : pairwise.inProgram());
  }

  private static <T extends Comparable<T>> T max(T first, T second) {
    return Collections.max(List.of(first, second));
  }
}
