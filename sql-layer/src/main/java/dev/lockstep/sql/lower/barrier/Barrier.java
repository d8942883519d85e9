package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the risky conditions of one block from the hidden rows of its sources. A condition gets
 * {@link Probes} if that is enough, and else waits for the {@link Gate}. Where neither works, the
 * source gets a {@link Fence}, which costs a join its index.
 */
final class Barrier {
  /** True for every group. SQLite moves no condition with an aggregate from HAVING to WHERE. */
  private static final Guard GROUP_IS_COMPLETE = new Guard("count(*) > 0");

  private final Block block;
  private final Scope scope;
  private final Edits edits;
  private final Stars stars;
  private final Entry entry;
  private final Gate gate;
  private final Fence fence;
  private final JoinOrder order;
  private final boolean mayBeFlattened;

  /** The sources that hide rows, and have no fence. */
  private final List<Source> open = new ArrayList<>();

  private final List<Source> fenced = new ArrayList<>();

  /** The conditions to add to WHERE. */
  private final Set<String> added = new LinkedHashSet<>();

  private Barrier(
      Block block,
      Edits edits,
      List<Output> outputs,
      @Nullable QueryTree whole,
      boolean mayBeFlattened) {
    this.block = block;
    this.scope = block.scope();
    this.edits = edits;
    this.stars = new Stars(block, edits, outputs);
    this.entry = new Entry(block, edits);
    this.fence = new Fence(block, edits);
    this.order = new JoinOrder(block, edits);
    this.gate = new Gate(block, edits, whole);
    this.mayBeFlattened = mayBeFlattened;
    scope.sources.stream()
        .filter(source -> source.join != null && source.rows.hiding() != Hiding.NONE)
        .forEach(open::add);
  }

  /** Protects a SELECT of a query. Returns what that leaves for its own reader to mind. */
  static Hiding inSelect(
      Block block, Select select, QueryTree query, boolean isSource, Edits edits) {
    boolean isWhole = !isSource && query.selects().size() == 1;
    boolean mayBeFlattened = isSource && query.limit().offset() == null;
    Barrier barrier =
        new Barrier(block, edits, select.outputs(), isWhole ? query : null, mayBeFlattened);
    barrier.fenceSources();
    if (!barrier.open.isEmpty() && !select.groupBy().isEmpty()) {
      Block.conjuncts(select.having()).forEach(barrier::keepInHaving);
    }
    barrier.protectConditions();
    return barrier.hiding();
  }

  /** Protects an UPDATE or DELETE, whose first source is its target. */
  static void inChange(Block block, StatementTree.Target target, Edits edits) {
    Barrier barrier = new Barrier(block, edits, List.of(), null, /* mayBeFlattened= */ false);
    barrier.fenceSources();
    Source changed = block.scope().sources.getFirst();
    if (changed.rows.hiding() != Hiding.NONE) {
      barrier.added.addAll(new ChangedView(block, edits).protect(target, changed));
    }
    barrier.protectConditions();
  }

  private Hiding hiding() {
    return block.hidingOf(open);
  }

  private void fenceSources() {
    for (List<Source> next = toFence(); !next.isEmpty(); next = toFence()) {
      fenced.addAll(next);
      open.removeAll(next);
    }
    fenced.forEach(fence::around);
    open.stream().filter(source -> !threatsTo(source).isEmpty()).forEach(order::fix);
  }

  private List<Source> toFence() {
    if (open.isEmpty() || block.mergesRiskyColumn()) {
      return List.copyOf(open);
    }
    for (Block.Condition condition : exposed()) {
      if (probesOf(condition) == null && !canWait(condition)) {
        List<Source> read =
            open.stream().filter(block.effectsOf(condition).reads()::contains).toList();
        return read.isEmpty() ? List.copyOf(open) : read;
      }
    }
    return open.stream()
        .filter(source -> !threatsTo(source).isEmpty() && !isBetterReadLater(source))
        .toList();
  }

  /** Returns the other sources that may fail while SQLite holds a row that this one will hide. */
  private List<Source> threatsTo(Source source) {
    boolean takesLoops = block.hidingOf(List.of(source)).isAfter(Hiding.IN_ONE_LOOP);
    return scope.sources.stream()
        .filter(other -> other != source && !order.isFixed(other, source))
        .filter(other ->
            (other.rows.floats() && !fenced.contains(other)) || (takesLoops && mayFail(other)))
        .toList();
  }

  /** Without a filter, a fence would read all rows. After its threats, a source can be searched. */
  private boolean isBetterReadLater(Source source) {
    return JoinOrder.canFix(source)
        && threatsTo(source).stream().allMatch(other -> order.precedes(other, source))
        && !fence.hasFilter(source);
  }

  /** Where SQLite stores the rows of a source, it also computes their columns. */
  private boolean mayFail(Source source) {
    boolean mayBeStored = source.isLeftJoined() || source.isNested || block.hasRightJoin();
    return fenced.contains(source)
        || (mayBeStored ? source.rows.wholeRisk() : source.rows.risk()) != Risk.NONE;
  }

  /** Returns the conditions that may meet a hidden row, or be tested only if one exists. */
  private List<Block.Condition> exposed() {
    Hiding hiding = hiding();
    return block.conditions().stream()
        .filter(each -> hiding != Hiding.NONE && !block.effectsOf(each).isLeakproof())
        .filter(each -> !gate.holdsBack(each) || !gate.canFollow(hiding))
        .filter(each ->
            hiding != Hiding.IN_ONE_LOOP
                || block.effectsOf(each).readsAny(open)
                || !block.readsTable(each.node()))
        .toList();
  }

  private @Nullable Probes probesOf(Block.Condition condition) {
    Set<Source> earlier = new HashSet<>();
    if (hiding() == Hiding.IN_ONE_LOOP) {
      scope.sources.stream().filter(source -> !open.contains(source)).forEach(earlier::add);
    }
    Probes probes = new Probes.Finder(block, edits, earlier).of(condition);
    boolean addsTable = probes != null && (mayBeFlattened || !probes.atEntry().isEmpty());
    boolean takesTable = stars.canBeReplaced() && gate.hasFreeName() && !block.hasRightJoin();
    return !addsTable || takesTable ? probes : null;
  }

  /** The only link of a join must not wait, or it would be tested for all pairs of rows. */
  private boolean canWait(Block.Condition condition) {
    Expression node = condition.node();
    if (!gate.canFollow(hiding())
        || scope.isSearch(node)
        || scope.hasCandidates(node)
        || block.isOnlyLink(condition)) {
      return false;
    } else if (condition.filtersAllRows()) {
      return stars.canBeReplaced();
    }
    return !condition.isNested()
        && block.namesColumn(node)
        && open.stream()
            .map(source -> source.rows)
            .allMatch(rows -> rows.hiding() == Hiding.IN_ONE_LOOP || !rows.isJoin());
  }

  private void protectConditions() {
    Probes all = Probes.none();
    boolean needsGate = false;
    boolean waits = gate.exists();
    for (Block.Condition condition : exposed()) {
      Probes probes = probesOf(condition);
      if (probes == null) {
        holdBack(condition);
        waits = true;
        needsGate |= condition.filtersAllRows();
      } else {
        all.addAll(probes);
        // On the right of a LEFT JOIN, a probe would become part of ON, unless the block is a join.
        needsGate |= mayBeFlattened;
      }
    }
    added.addAll(all.inWhere());
    Block.conjuncts(block.where()).forEach(present -> added.remove(edits.current(present.span())));
    boolean addsEntry = !all.atEntry().isEmpty() && !entry.exists(all.atEntry());
    boolean addsGate = needsGate && !gate.exists();
    if (addsEntry || addsGate) {
      stars.replace();
    }
    if (addsEntry) {
      entry.add(all.atEntry());
    }
    if (addsGate) {
      gate.add();
    }
    addToWhere();
    if (waits && hiding() == Hiding.IN_AN_ADDED_LOOP) {
      gate.stayLast();
    }
  }

  private void holdBack(Block.Condition condition) {
    Span span = condition.node().span();
    String sql = edits.current(span);
    if (condition.join() == null) {
      edits.replace(span, Gate.behind(sql));
    } else if (condition.filtersAllRows()) {
      edits.replace(span, "1 = 1");
      added.add(Gate.behind(sql));
    } else if (condition.node().form() != Form.SUBQUERY) {
      // The ON of a LEFT JOIN cannot read the gate. But correlated subqueries come last in a loop.
      edits.replace(span, "(SELECT " + sql + " AS " + AddedQueries.ONE_ROW + ")");
    }
  }

  private void addToWhere() {
    if (added.isEmpty()) {
      return;
    }
    Expression where = block.where();
    String all = String.join(" AND ", added);
    Span place = where == null ? block.from().getLast().span() : where.span();
    String present = edits.current(place);
    edits.replace(
        place, where == null ? present + " WHERE " + all : "(" + present + ") AND " + all);
  }

  private void keepInHaving(Expression condition) {
    boolean comparesAggregate =
        condition.form() == Form.COMPARISON && condition.operand(0).isAggregateCall();
    if (!scope.effectsOf(condition).isLeakproof()
        && !comparesAggregate
        && !GROUP_IS_COMPLETE.guards(condition, edits)) {
      edits.replace(condition.span(), GROUP_IS_COMPLETE.around(edits.current(condition.span())));
    }
  }
}
