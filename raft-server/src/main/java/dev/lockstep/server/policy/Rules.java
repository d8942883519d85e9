package dev.lockstep.server.policy;

import com.google.common.base.Splitter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The switch and the counter of each {@link Rule}. Thread-safe. */
public final class Rules {
  /** The system property with the rules that a benchmark does without, separated by commas. */
  private static final String OFF_PROPERTY = "lockstep.rulesOff";

  /** The labels of deleted rules. The switch ignores them, and their counters stay at 0. */
  private static final Set<String> RETIRED = Set.of("deadlock_forecast");

  private static final String COUNTER_PREFIX = "transactions.guesses.";

  private final Set<Rule> off = ConcurrentHashMap.newKeySet();
  private final Map<Rule, LongAdder> counts = new EnumMap<>(Rule.class);

  Rules() {
    this(System.getProperty(OFF_PROPERTY, ""));
  }

  Rules(String labelsOff) {
    for (Rule rule : Rule.values()) {
      counts.put(rule, new LongAdder());
    }
    for (String label : Splitter.on(',').trimResults().omitEmptyStrings().split(labelsOff)) {
      if (!RETIRED.contains(label.toLowerCase(Locale.ROOT))) {
        switchOff(Rule.valueOf(label.toUpperCase(Locale.ROOT)));
      }
    }
  }

  public void switchOff(Rule rule) {
    off.add(rule);
  }

  /** Returns whether the rule is on and its condition holds, and counts that. */
  boolean fires(Rule rule, boolean condition) {
    if (!condition || off.contains(rule)) {
      return false;
    }
    counts.get(rule).increment();
    return true;
  }

  /** Adds the counters to the node's status. */
  public void describe(Map<String, String> values) {
    counts.forEach((rule, count) -> values.put(COUNTER_PREFIX + rule.label(), count.toString()));
    RETIRED.forEach(label -> values.put(COUNTER_PREFIX + label, "0"));
  }
}
