package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.runtime.stored.InternalTables;
import java.sql.SQLException;
import java.util.Set;

/**
 * Lists what is known to give the same result on every node. A statement that uses nothing else is
 * <em>plain</em>. The members compare the result of any other statement before it takes effect, so
 * a gap in this list costs time, but no data.
 */
public final class PlainRules {
  private static final String OWN_PREFIX = "lockstep_";

  private static final Set<String> FUNCTIONS =
      Set.of(
          """
          -> ->> abs acos acosh asin asinh atan atan2 atanh avg ceil ceiling changes char
          charindex coalesce concat concat_ws corr cos cosh count covar_pop covar_samp cume_dist
          current_date current_time current_timestamp date datetime degrees dense_rank exp
          first_value floor format fts5_get_locale fts5_insttoken gen_random_uuid glob
          group_concat hex highlight if ifnull iif instr json json_array json_array_insert
          json_array_length json_error_position json_extract json_group_array json_group_object
          json_insert json_object json_patch json_pretty json_quote json_remove json_replace
          json_set json_type json_valid jsonb jsonb_array jsonb_array_insert jsonb_extract
          jsonb_group_array jsonb_group_object jsonb_insert jsonb_object jsonb_patch jsonb_remove
          jsonb_replace jsonb_set julianday lag last_insert_rowid last_value lead length like
          likelihood likely ln log log10 log2 lower lower_quartile ltrim match matchinfo max
          median min mod mode nextval nth_value ntile nullif octet_length offsets percent_rank
          percentile percentile_cont percentile_disc pi pow power printf quote radians random
          randomblob rank regexp regr_avgx regr_avgy regr_count regr_intercept regr_r2 regr_slope
          regr_sxx regr_sxy regr_syy replace reverse round row_number rtrim sign sin sinh snippet
          sqrt square stddev stddev_pop stddev_samp stdev strfilter strftime string_agg substr
          substring sum tan tanh time timediff total total_changes trim trunc typeof unhex unicode
          unistr unistr_quote unixepoch unlikely upper upper_quartile var_pop var_samp variance
          zeroblob
          """
              .split("\\s+"));

  private PlainRules() {}

  /**
   * Whether a statement, with its views and triggers, is plain.
   *
   * @param shadowRoots the root pages of the tables behind virtual tables
   */
  public static boolean isPlain(Program program, VirtualTables tables, Set<Integer> shadowRoots)
      throws SQLException {
    for (Program part : tables.withContent(program)) {
      if (!part.functions().stream().allMatch(PlainRules::isListed)
          || part.touches(shadowRoots)
          || !tables.areOrdinary(part.virtualTables())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isListed(String function) {
    // The triggers of feeds call internal functions.
    return FUNCTIONS.contains(function)
        || function.startsWith(OWN_PREFIX)
        || function.startsWith(InternalTables.PREFIX);
  }
}
