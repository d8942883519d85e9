package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message of a routine to its client. Notices follow the warning of an answer, each on a new
 * line, so that a client which does not split them can still show them.
 */
public record Notice(String sqlState, String message) {

  /** The maximum length of a warning with its notices. */
  public static final int TEXT_CHARACTERS_MAX = 16_000;

  private static final String WARNING_STATE = "01000";
  private static final Pattern START = Pattern.compile("(?:^|\n)NOTICE ([0-9A-Z]{5}): ");

  /** Returns the line that stands for this notice. */
  public String text() {
    return "NOTICE " + sqlState + ": " + message;
  }

  /** Puts one text of an answer after another. Either may be empty. */
  public static String join(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + "\n" + second;
  }

  /** Returns the position of the first notice in an answer's warning, or else its length. */
  public static int startIn(String text) {
    Matcher start = START.matcher(text);
    return start.find() ? start.start() : text.length();
  }

  /** Splits an answer's warning. What precedes the notices gets the state 01000. */
  public static List<Notice> split(String text) {
    List<Notice> notices = new ArrayList<>();
    Matcher start = START.matcher(text);
    String state = WARNING_STATE;
    int from = 0;
    while (start.find()) {
      if (start.start() > 0) {
        notices.add(new Notice(state, text.substring(from, start.start())));
      }
      state = start.group(1);
      from = start.end();
    }
    if (!text.isEmpty()) {
      notices.add(new Notice(state, text.substring(from)));
    }
    return notices;
  }
}
