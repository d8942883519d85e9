package dev.lockstep.sql.syntax.text;

import java.util.Set;

/** The names of the aggregate functions of SQLite and Lockstep. */
public final class AggregateNames {
  /** The aggregates that Lockstep adds or replaces, in lower case. */
  private static final Set<String> IN_JAVA =
      Set.of(
          ("corr covar_pop covar_samp lockstep_avg lockstep_sum regr_avgx regr_avgy regr_count"
               + " regr_intercept regr_r2 regr_slope regr_sxx regr_sxy regr_syy stddev stddev_pop"
               + " stddev_samp var_pop var_samp mode lower_quartile upper_quartile")
              .split(" "));

  /** The names in lower case. With several arguments, min and max are scalar functions. */
  public static final Set<String> ALL =
      Set.of(
          ("avg count group_concat json_group_array json_group_object jsonb_group_array"
                  + " jsonb_group_object max median min percentile percentile_cont"
                  + " percentile_disc stdev string_agg sum total variance "
                  + String.join(" ", IN_JAVA))
              .split(" "));

  private AggregateNames() {}

  /** Whether a lower-case name is that of an aggregate. */
  public static boolean contains(String name) {
    return ALL.contains(name) || isOfFamily(name);
  }

  public static boolean isInJava(String name) {
    return IN_JAVA.contains(name) || isOfFamily(name);
  }

  /** The aggregates of function families are known by the form of their names. */
  private static boolean isOfFamily(String name) {
    return name.startsWith("lockstep_") && name.endsWith("_agg");
  }
}
