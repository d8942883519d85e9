package dev.lockstep.cli.check;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Guesses whether an error only follows from an earlier one, as when a refused table is missing.
 */
final class FollowUps {
  private static final Pattern WORD = Pattern.compile("(?U)\\w+");
  private static final Pattern DEFINITION = Pattern.compile("(?i)CREATE|ALTER|DROP|DO");
  private static final Pattern CHANGE =
      Pattern.compile("(?i)INSERT|UPDATE|DELETE|WITH|MERGE|DO|CALL");
  private static final Pattern ROUTINE_OR_TYPE =
      Pattern.compile(
          "(?iU)CREATE\\s+(?:OR\\s+REPLACE\\s+)?(?:FUNCTION|PROCEDURE|AGGREGATE|TYPE)\\s+(?:\\S+\\.)?\"?(\\w+)");

  /** Finds the name in a message about a missing or duplicate object. */
  private static final Pattern SUBJECT =
      Pattern.compile(
          "(?U)(?:: |named |to the type )\"?(?:\\w+\\.)*(\\w+)|(\\w+)\"? (?:already exists|exists"
              + " already|does not exist)");

  private static final Set<String> MISSING_OR_DUPLICATE =
      Set.of("42P01", "42703", "42704", "42P07", "42701", "42710");

  /** The words of the definitions that have failed, in lower case. */
  private final Set<String> names = new HashSet<>();

  private final Set<String> routinesAndTypes = new HashSet<>();
  private boolean rowsDiffer;

  boolean isLikely(SQLException error) {
    String state = String.valueOf(error.getSQLState());
    if (state.startsWith("23")) {
      return rowsDiffer;
    }
    Matcher subject =
        SUBJECT.matcher(error.getMessage().replaceFirst("^error in \\w+ \\w+[^:]*: ", ""));
    if (!subject.find()) {
      return false;
    }
    String name = SqlNames.lower(subject.group(subject.group(1) == null ? 2 : 1));
    return routinesAndTypes.contains(name)
        || (MISSING_OR_DUPLICATE.contains(state) && names.contains(name));
  }

  void noteFailure(String sql) {
    Matcher created = ROUTINE_OR_TYPE.matcher(sql);
    if (created.lookingAt()) {
      routinesAndTypes.add(SqlNames.lower(created.group(1)));
    } else if (DEFINITION.matcher(sql).lookingAt()) {
      WORD.matcher(sql).results().forEach(word -> names.add(SqlNames.lower(word.group())));
    }
    rowsDiffer |= CHANGE.matcher(sql).lookingAt();
  }
}
