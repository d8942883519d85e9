package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the leader which translated SQL must stay out of the log until the cluster has agreed on a
 * newer format. Strings are searched too, because they can hold definitions.
 */
public final class FormatGate {
  private static final Pattern MARK = Pattern.compile("/\\*format (\\d): ([^*]{1,80})\\*/");
  private static final Pattern NAME = Pattern.compile("\\blockstep_(\\w+)");

  /** The newest format that has added a function or a type. */
  private static final int NEWEST_FORMAT =
      TypeRegistry.ALL.stream()
          .mapToInt(TypeDefinition::format)
          .reduce(FunctionFamilies.NEWEST_FORMAT, Math::max);

  private FormatGate() {}

  /**
   * Returns a comment by which a translator says that its SQL needs format 4.
   *
   * @param feature the subject of the refusal, such as {@code CREATE TYPE}
   */
  public static String mark(String feature) {
    return mark(FirstFormat.MARKED_DEFINITIONS, feature);
  }

  /** Like {@link #mark(String)}, for any format. */
  public static String mark(int format, String feature) {
    return "/*format " + format + ": " + feature + "*/";
  }

  /** Returns the name of a feature in the SQL that needs a newer format, or null. */
  public static String newFeatureIn(String sql, int agreedFormat) {
    if (agreedFormat >= NEWEST_FORMAT) {
      return null;
    }
    Matcher mark = MARK.matcher(sql);
    while (mark.find()) {
      if (agreedFormat < Integer.parseInt(mark.group(1))) {
        return mark.group(2);
      }
    }
    String lower = SqlNames.lower(sql);
    for (TypeDefinition type : TypeRegistry.ALL) {
      if (agreedFormat < type.format() && StoredTypeName.isMentioned(type, lower)) {
        return "the type " + type.name();
      }
    }
    return NAME.matcher(lower)
        .results()
        .filter(name -> FunctionFamilies.formatOf(name.group()) > agreedFormat)
        .map(name -> name.group(1) + "()")
        .findFirst()
        .orElse(null);
  }
}
