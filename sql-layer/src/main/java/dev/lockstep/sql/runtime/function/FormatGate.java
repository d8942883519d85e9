package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the leader which translated SQL must stay out of the log until the cluster has agreed on a
 * newer format. Strings are searched too, because they can hold definitions. The same signs tell a
 * read replica which tables it must leave to nodes of a later version.
 */
public final class FormatGate {
  private static final String ALL_TABLES = " for all tables";
  private static final Pattern MARK =
      Pattern.compile("/\\*format (\\d)(" + ALL_TABLES + ")?: ([^*]{1,80})\\*/");
  private static final Pattern NAME = Pattern.compile("\\blockstep_(\\w+)");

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

  /** Like {@link #mark(int, String)}, for an object that changes what any query may mean. */
  public static String markAllTables(int format, String feature) {
    return "/*format " + format + ALL_TABLES + ": " + feature + "*/";
  }

  /** Whether a definition has a mark or a type that only a later version knows. */
  public static boolean isOfLaterVersion(String sql) {
    return laterMarks(sql).findAny().isPresent() || StoredTypeName.mentionsLaterType(sql);
  }

  /** Whether a later version has given a definition the mark {@link #markAllTables}. */
  public static boolean makesAllTablesLater(String sql) {
    return laterMarks(sql).anyMatch(mark -> mark.group(2) != null);
  }

  private static Stream<MatchResult> laterMarks(String sql) {
    return MARK.matcher(sql)
        .results()
        .filter(mark -> Integer.parseInt(mark.group(1)) > FirstFormat.NEWEST);
  }

  /** Returns the name of a feature in the SQL that needs a newer format, or null. */
  public static String newFeatureIn(String sql, int agreedFormat) {
    if (agreedFormat >= FirstFormat.NEWEST) {
      return null;
    }
    Matcher mark = MARK.matcher(sql);
    while (mark.find()) {
      if (agreedFormat < Integer.parseInt(mark.group(1))) {
        return mark.group(3);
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
