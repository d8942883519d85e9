package dev.lockstep.sql.rewrite;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** The rules that one lowering may use, and those that it has used. */
public final class Rewrites {
  private final Set<RewriteRule> enabled;
  private final Set<RewriteRule> applied = EnumSet.noneOf(RewriteRule.class);

  public Rewrites(Set<RewriteRule> enabled) {
    this.enabled = enabled;
  }

  public static Rewrites none() {
    return new Rewrites(Set.of());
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

  /** Returns the applied rules, in the order of their declaration. */
  public Set<RewriteRule> applied() {
    return Collections.unmodifiableSet(applied);
  }
}
