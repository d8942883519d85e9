package dev.lockstep.sql.rewrite;

import java.util.Locale;

/** A way to lower a statement so that SQLite finds the same result faster. */
public enum RewriteRule {
  OPTIONAL_FILTER("leaves out a condition that a parameter switches off");

  private final String description;

  RewriteRule(String description) {
    this.description = description;
  }

  /** Returns the name that users see, such as {@code optional filter}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns what the rule does, as a sentence without its subject. */
  public String description() {
    return description;
  }
}
