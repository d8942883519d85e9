package dev.lockstep.sql.lower.rewrite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The rules and assumptions that one lowering may use, and those that it has used or missed. */
public final class Rewrites {
  /** Bounds the further translations of a statement. Four assumptions have this many subsets. */
  public static final int VARIANTS_MAX = 15;

  private final Set<RewriteRule> enabled;
  private final List<Assumption> granted;
  private final Set<RewriteRule> applied = EnumSet.noneOf(RewriteRule.class);
  private final Set<Assumption> missed = new LinkedHashSet<>();

  public Rewrites(Set<RewriteRule> enabled, List<Assumption> granted) {
    this.enabled = enabled;
    this.granted = granted;
  }

  public static Rewrites none() {
    return new Rewrites(Set.of(), List.of());
  }

  public boolean allows(RewriteRule rule) {
    return enabled.contains(rule);
  }

  /** Whether the rule is allowed. If so, it counts as applied. */
  public boolean apply(RewriteRule rule) {
    if (allows(rule)) {
      applied.add(rule);
    }
    return allows(rule);
  }

  /** Whether the assumption is granted. If not, it counts as missed. */
  public boolean assume(Assumption assumption) {
    if (!granted.contains(assumption)) {
      missed.add(assumption);
    }
    return granted.contains(assumption);
  }

  /** Returns the applied rules, in the order of their declaration. */
  public Set<RewriteRule> applied() {
    return Collections.unmodifiableSet(applied);
  }

  /** Returns the sets of missed assumptions that get a translation: the smallest, in that order. */
  public List<List<Assumption>> variants() {
    List<Assumption> all = List.copyOf(missed);
    List<List<Assumption>> sets = new ArrayList<>(List.of(List.of()));
    for (int i = 0; i < sets.size(); i++) {
      List<Assumption> smaller = sets.get(i);
      int next = smaller.isEmpty() ? 0 : all.indexOf(smaller.get(smaller.size() - 1)) + 1;
      for (; next < all.size() && sets.size() <= VARIANTS_MAX; next++) {
        List<Assumption> larger = new ArrayList<>(smaller);
        larger.add(all.get(next));
        sets.add(List.copyOf(larger));
      }
    }
    return sets.subList(1, sets.size());
  }
}
