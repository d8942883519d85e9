package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.List;
import java.util.regex.Pattern;

/** The well-known functions of PostgreSQL and its extensions that Lockstep lacks, with remedies. */
public final class MissingFunctions {
  private record Missing(Pattern names, String remedy) {
    Missing(String names, String remedy) {
      this(Pattern.compile(names), remedy);
    }
  }

  private static final List<Missing> ALL =
      List.of(
          new Missing("crypt|gen_salt", "hash the password in the application, and store the hash"),
          new Missing(
              "hmac|(en|de)crypt(_iv)?|pgp_\\w+|(de)?armor", "hash or encrypt in the application"),
          new Missing(
              "jsonb_path_\\w+", "in place of jsonpath, use @>, #> or jsonb_array_elements()"),
          new Missing("jsonb?_(to|populate)_record(set)?", "read the members with ->>"),
          new Missing(
              "uuid_generate_v(3|5)", "use gen_random_uuid(), or make the UUID in the application"),
          new Missing(
              "(strict_)?word_similarity|show_trgm|levenshtein\\w*|soundex|d?metaphone",
              "use similarity() or ILIKE"),
          new Missing("(set|show)_limit", "use the setting pg_trgm.similarity_threshold"),
          new Missing(
              "\\w*to_ts(vector|query)|ts_(rank|rank_cd|headline)|setweight",
              "for text search, use an FTS5 table and MATCH"),
          new Missing("pg_notify", "read the changes from a feed"),
          new Missing(
              "pg_trigger_depth", "keep a trigger from firing itself with UPDATE OF or WHEN (…)"),
          new Missing("hstore", "use JSONB"),
          new Missing("crosstab", "use PIVOT, or aggregates with FILTER"),
          new Missing(
              "st_\\w+|ll_to_earth|earth_(distance|box)",
              "store coordinates as numbers, and index them with an R*Tree"),
          new Missing(
              "(current|session)_user|current_role|current_setting",
              "it needs the standard mode, and current_user takes no parentheses"),
          new Missing(
              "current_(database|catalog)",
              "it works only in queries and writes of the standard mode, not in stored"
                  + " definitions"));

  /** The functions that change the session. The driver executes them, since it keeps that. */
  private static final Pattern OF_THE_DRIVER =
      Pattern.compile("set_config|pg_(try_)?advisory_\\w+");

  private MissingFunctions() {}

  /** Throws if the lower-case name is that of such a function. */
  public static void refuse(String name) throws StatementException {
    for (Missing missing : ALL) {
      if (missing.names().matcher(name).matches()) {
        throw Refusal.unsupported(
            "the function " + name + " is not supported; " + missing.remedy());
      }
    }
    if (OF_THE_DRIVER.matcher(name).matches()) {
      throw Refusal.unsupported(
          "the function "
              + name
              + " is not supported here; in the standard mode, the JDBC driver runs it as SELECT "
              + name
              + "(…), without other expressions or clauses, and outside routines and batches"
              + (name.equals("set_config")
                  ? ""
                  : ". It can also be a whole column of a simple query, or a condition of WHERE"));
    }
  }
}
