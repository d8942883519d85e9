package dev.lockstep.calcite.types;

import static dev.lockstep.sql.pipeline.inference.ValueType.ANY;
import static dev.lockstep.sql.pipeline.inference.ValueType.BIGINT;
import static dev.lockstep.sql.pipeline.inference.ValueType.BLOB;
import static dev.lockstep.sql.pipeline.inference.ValueType.INTEGER;
import static dev.lockstep.sql.pipeline.inference.ValueType.NULL;
import static dev.lockstep.sql.pipeline.inference.ValueType.NUMERIC;
import static dev.lockstep.sql.pipeline.inference.ValueType.REAL;
import static dev.lockstep.sql.pipeline.inference.ValueType.TEXT;

import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The signature of an SQLite function.
 *
 * @param result computes the result type from the argument types
 * @param argument the expected argument types; the last applies to all further arguments
 * @param alike whether all arguments share one type, as in coalesce()
 * @param notNull whether the function never returns NULL
 * @param aggregate whether the function is an aggregate when called without OVER
 */
record FunctionType(
    Function<List<ValueType>, ValueType> result,
    List<ValueType> argument,
    boolean alike,
    boolean notNull,
    boolean aggregate) {
  private static final Map<String, FunctionType> KNOWN = new HashMap<>();

  private static final FunctionType UNKNOWN =
      new FunctionType(types -> ANY, List.of(), false, false, false);

  private static final Set<String> ALWAYS_AGGREGATE =
      Set.of(
          "avg",
          "corr",
          "count",
          "covar_pop",
          "covar_samp",
          "group_concat",
          "json_group_array",
          "json_group_object",
          "jsonb_group_array",
          "jsonb_group_object",
          "lower_quartile",
          "median",
          "mode",
          "percentile",
          "percentile_cont",
          "percentile_disc",
          "regr_avgx",
          "regr_avgy",
          "regr_count",
          "regr_intercept",
          "regr_r2",
          "regr_slope",
          "regr_sxx",
          "regr_sxy",
          "regr_syy",
          "stddev",
          "stddev_pop",
          "stddev_samp",
          "stdev",
          "string_agg",
          "sum",
          "total",
          "upper_quartile",
          "var_pop",
          "var_samp",
          "variance");

  private static final Set<String> NEVER_NULL =
      Set.of(
          "changes",
          "count",
          "cume_dist",
          "current_date",
          "current_time",
          "current_timestamp",
          "dense_rank",
          "last_insert_rowid",
          "ntile",
          "percent_rank",
          "pi",
          "quote",
          "random",
          "rank",
          "row_number",
          "sqlite_version",
          "total",
          "total_changes",
          "typeof");

  static {
    // Functions that return text.
    fixed(TEXT, List.of(TEXT), "date", "datetime", "strftime", "time", "timediff");
    fixed(TEXT, List.of(TEXT), "json", "json_pretty", "json_patch", "json_remove", "json_type");
    fixed(TEXT, List.of(TEXT), "lower", "upper", "ltrim", "rtrim", "trim", "replace", "reverse");
    fixed(TEXT, List.of(TEXT), "proper", "strfilter", "unistr", "unistr_quote", "soundex");
    fixed(TEXT, List.of(TEXT, ANY), "format", "printf", "concat_ws");
    fixed(TEXT, List.of(TEXT, TEXT, ANY), "json_insert", "json_replace", "json_set");
    fixed(TEXT, List.of(TEXT, TEXT, ANY), "json_array_insert");
    fixed(TEXT, List.of(ANY), "json_array", "json_object", "json_quote", "json_group_array");
    fixed(TEXT, List.of(ANY), "hex", "quote", "typeof", "concat");
    fixed(TEXT, List.of(TEXT, ANY), "json_group_object");
    fixed(TEXT, List.of(ANY, TEXT), "group_concat", "string_agg");
    fixed(TEXT, List.of(BIGINT), "char");
    fixed(TEXT, List.of(), "current_date", "current_time", "current_timestamp");
    fixed(TEXT, List.of(), "sqlite_version", "sqlite_source_id", "fts5_source_id");
    fixed(TEXT, List.of(), "gen_random_uuid");
    fixed(TEXT, List.of(ANY, BIGINT, TEXT, TEXT, TEXT, BIGINT), "snippet");
    fixed(TEXT, List.of(ANY, BIGINT, TEXT, TEXT), "highlight");
    fixed(TEXT, List.of(ANY), "offsets", "rtreecheck", "rtreenode", "fts5_get_locale");
    fixed(TEXT, List.of(BIGINT), "sqlite_compileoption_get");
    // Functions that return integers.
    fixed(INTEGER, List.of(ANY), "length", "octet_length", "subtype", "sign", "rtreedepth");
    fixed(INTEGER, List.of(TEXT), "instr", "charindex", "unicode", "like", "glob", "regexp");
    fixed(INTEGER, List.of(TEXT), "difference", "match", "sqlite_compileoption_used");
    fixed(INTEGER, List.of(TEXT), "json_array_length", "json_error_position");
    fixed(INTEGER, List.of(TEXT, INTEGER), "json_valid");
    fixed(INTEGER, List.of(TEXT, INTEGER), "lockstep_lock", "lockstep_unlock");
    fixed(BIGINT, List.of(ANY), "count");
    fixed(BIGINT, List.of(BIGINT), "ntile");
    fixed(BIGINT, List.of(), "row_number", "rank", "dense_rank", "random");
    fixed(BIGINT, List.of(), "changes", "total_changes", "last_insert_rowid");
    // Functions that return other numbers.
    fixed(REAL, List.of(TEXT), "julianday");
    fixed(REAL, List.of(REAL), "acos", "acosh", "asin", "asinh", "atan", "atanh", "atan2");
    fixed(REAL, List.of(REAL), "atn2", "cos", "cosh", "cot", "coth", "sin", "sinh", "tan");
    fixed(REAL, List.of(REAL), "tanh", "degrees", "radians", "exp", "ln", "log", "log10");
    fixed(REAL, List.of(REAL), "log2", "mod", "pow", "power", "sqrt");
    fixed(REAL, List.of(NUMERIC), "avg", "total", "median", "percentile", "percentile_cont");
    fixed(REAL, List.of(NUMERIC), "percentile_disc", "stdev", "variance");
    fixed(REAL, List.of(NUMERIC), "stddev", "stddev_pop", "stddev_samp", "var_pop", "var_samp");
    fixed(REAL, List.of(NUMERIC), "covar_pop", "covar_samp", "corr", "regr_avgx", "regr_avgy");
    fixed(REAL, List.of(NUMERIC), "regr_sxx", "regr_syy", "regr_sxy", "regr_slope", "regr_r2");
    fixed(REAL, List.of(NUMERIC), "regr_intercept");
    fixed(BIGINT, List.of(NUMERIC), "regr_count");
    fixed(REAL, List.of(NUMERIC, INTEGER), "round");
    fixed(REAL, List.of(), "pi", "cume_dist", "percent_rank", "bm25");
    fixed(NUMERIC, List.of(NUMERIC), "lower_quartile", "upper_quartile", "square");
    fixed(NUMERIC, List.of(TEXT), "unixepoch");
    add(List.of(NUMERIC), types -> first(types).number(), "abs", "sum");
    add(List.of(NUMERIC), types -> first(types).number(), "ceil", "ceiling", "floor", "trunc");
    // Functions that return blobs.
    fixed(BLOB, List.of(BIGINT), "randomblob", "zeroblob");
    fixed(BLOB, List.of(TEXT), "unhex", "fts5_locale");
    fixed(BLOB, List.of(TEXT, TEXT, ANY), "jsonb_insert", "jsonb_replace", "jsonb_set");
    fixed(BLOB, List.of(TEXT, TEXT, ANY), "jsonb_array_insert");
    fixed(BLOB, List.of(TEXT), "jsonb", "jsonb_patch", "jsonb_remove");
    fixed(BLOB, List.of(ANY), "jsonb_array", "jsonb_object", "jsonb_group_array", "matchinfo");
    fixed(BLOB, List.of(TEXT, ANY), "jsonb_group_object");
    // Functions whose result type depends on their arguments.
    add(List.of(TEXT, BIGINT), FunctionType::part, "substr", "substring");
    add(List.of(ANY), FunctionType::first, "likely", "unlikely", "mode");
    add(List.of(ANY, REAL), FunctionType::first, "likelihood");
    add(List.of(ANY), FunctionType::first, "first_value", "last_value");
    add(List.of(ANY, BIGINT), FunctionType::first, "nth_value");
    add(
        List.of(ANY, BIGINT, ANY),
        types -> types.size() > 2 ? types.get(0).or(types.get(2)) : first(types),
        "lag",
        "lead");
    alike(FunctionType::first, "nullif");
    alike(FunctionType::common, "coalesce", "ifnull", "max", "min");
    add(List.of(), FunctionType::branches, "iif", "if");
    fixed(ANY, List.of(TEXT), "json_extract", "jsonb_extract");
    fixed(ANY, List.of(ANY), "fts5", "fts5_insttoken", "fts3_tokenizer", "optimize");
    fixed(ANY, List.of(ANY), "load_extension", "sqlite_log", "lockstep_error");
    // Lockstep's own functions, which implement type conversions and the standard SQL mode. Most
    // are declared to return ANY, because their result type depends on an argument's value.
    fixed(TEXT, List.of(TEXT), "lockstep_upper", "lockstep_lower", "lockstep_glob");
    fixed(TEXT, List.of(ANY), "lockstep_time_text", "lockstep_json_quoted", "lockstep_ilike");
    fixed(ANY, List.of(ANY), "lockstep_as", "lockstep_cast", "lockstep_comparand", "lockstep_fits");
    fixed(ANY, List.of(ANY), "lockstep_sum", "lockstep_avg", "lockstep_digits", "lockstep_trunc");
    fixed(ANY, List.of(ANY), "lockstep_datetime", "lockstep_field", "lockstep_date_trunc");
    fixed(ANY, List.of(ANY), "lockstep_interval", "lockstep_extract", "lockstep_date_part");
    fixed(ANY, List.of(ANY), "lockstep_math", "lockstep_substring_bound", "lockstep_real_text");
    fixed(ANY, List.of(ANY, TEXT), "lockstep_within");
    fixed(BIGINT, List.of(TEXT), "nextval");
    fixed(TEXT, List.of(TEXT, BIGINT), "leftstr", "rightstr", "padl", "padr", "padc");
    fixed(TEXT, List.of(TEXT, BIGINT), "replicate");
    fixed(ANY, List.of(ANY, TEXT), "->>");
    fixed(TEXT, List.of(TEXT), "->");
  }

  /** Returns whether a signature is registered for the function. */
  static boolean knows(String name) {
    return KNOWN.containsKey(SqlNames.lower(name));
  }

  /** Returns the function's signature. An unknown function has the result type ANY. */
  static FunctionType of(String name) {
    return KNOWN.getOrDefault(SqlNames.lower(name), UNKNOWN);
  }

  /** Whether the function is an aggregate when called with this many arguments. */
  static boolean aggregates(String name, int arguments) {
    String lower = SqlNames.lower(name);
    boolean extreme = lower.equals("max") || lower.equals("min");
    return of(name).aggregate() || extreme && arguments == 1;
  }

  private static void fixed(ValueType result, List<ValueType> argument, String... names) {
    add(argument, types -> result, names);
  }

  private static void add(
      List<ValueType> argument, Function<List<ValueType>, ValueType> result, String... names) {
    for (String name : names) {
      put(name, argument, result, false);
    }
  }

  private static void alike(Function<List<ValueType>, ValueType> result, String... names) {
    for (String name : names) {
      put(name, List.of(), result, true);
    }
  }

  private static void put(
      String name,
      List<ValueType> argument,
      Function<List<ValueType>, ValueType> result,
      boolean alike) {
    KNOWN.put(
        name,
        new FunctionType(
            result, argument, alike, NEVER_NULL.contains(name), ALWAYS_AGGREGATE.contains(name)));
  }

  private static ValueType first(List<ValueType> types) {
    return types.isEmpty() ? ANY : types.get(0);
  }

  /**
   * Returns the result type of {@code substr}: BLOB or ANY if the first argument has that type, and
   * otherwise TEXT.
   */
  private static ValueType part(List<ValueType> types) {
    return switch (first(types).family()) {
      case BLOB -> BLOB;
      case ANY -> ANY;
      default -> TEXT;
    };
  }

  static ValueType common(List<ValueType> types) {
    ValueType common = NULL;
    for (ValueType type : types) {
      common = common.or(type);
    }
    return common;
  }

  /** Returns the result type of {@code iif(condition, value, condition, value, …, otherwise)}. */
  private static ValueType branches(List<ValueType> types) {
    ValueType common = NULL;
    for (int i = 0; i < types.size(); i++) {
      if (i % 2 == 1 || i == types.size() - 1 && types.size() % 2 == 1) {
        common = common.or(types.get(i));
      }
    }
    return common;
  }
}
