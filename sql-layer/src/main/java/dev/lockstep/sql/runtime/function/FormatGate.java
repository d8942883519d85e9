package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.text.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the leader which translated SQL must stay out of the log until the cluster has agreed on
 * {@link FunctionFamilies#FORMAT}. Strings are searched too, because they can hold definitions.
 */
public final class FormatGate {
  private static final Pattern MARK = Pattern.compile("/\\*format 4: ([^*]{1,80})\\*/");
  private static final Pattern NAME = Pattern.compile("\\blockstep_(\\w+)");

  private FormatGate() {}

  /**
   * Returns a comment by which a translator says that its SQL needs the format.
   *
   * @param feature the subject of the refusal, such as {@code CREATE TYPE}
   */
  public static String mark(String feature) {
    return "/*format 4: " + feature + "*/";
  }

  /** Returns the name of a feature in the SQL that needs the format, or null. */
  public static String newFeatureIn(String sql) {
    Matcher mark = MARK.matcher(sql);
    if (mark.find()) {
      return mark.group(1);
    }
    return NAME.matcher(SqlNames.lower(sql))
        .results()
        .filter(name -> FunctionFamilies.NAMES.contains(name.group()))
        .map(name -> name.group(1) + "()")
        .findFirst()
        .orElse(null);
  }
}
