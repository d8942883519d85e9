package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.text.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the leader which translated SQL must stay out of the log until the cluster has agreed on a
 * newer format. Strings are searched too, because they can hold definitions.
 */
public final class FormatGate {
  private static final int MARK_FORMAT = 4;
  private static final Pattern MARK = Pattern.compile("/\\*format 4: ([^*]{1,80})\\*/");
  private static final Pattern NAME = Pattern.compile("\\blockstep_(\\w+)");

  private static final String INTERVAL = SqlNames.lower(IntervalType.INTERVAL.storedName());

  private FormatGate() {}

  /**
   * Returns a comment by which a translator says that its SQL needs format 4.
   *
   * @param feature the subject of the refusal, such as {@code CREATE TYPE}
   */
  public static String mark(String feature) {
    return "/*format 4: " + feature + "*/";
  }

  /** Returns the name of a feature in the SQL that needs a newer format, or null. */
  public static String newFeatureIn(String sql, int agreedFormat) {
    if (agreedFormat >= FunctionFamilies.NEWEST_FORMAT) {
      return null;
    }
    Matcher mark = MARK.matcher(sql);
    if (agreedFormat < MARK_FORMAT && mark.find()) {
      return mark.group(1);
    }
    String lower = SqlNames.lower(sql);
    if (agreedFormat < IntervalType.FORMAT && lower.contains(INTERVAL)) {
      return "the type INTERVAL";
    }
    return NAME.matcher(lower)
        .results()
        .filter(name -> FunctionFamilies.formatOf(name.group()) > agreedFormat)
        .map(name -> name.group(1) + "()")
        .findFirst()
        .orElse(null);
  }
}
