package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Definition;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The comments in a stored CREATE TABLE that say what SQLite does not know about sequences. They
 * follow their table through renames, rebuilds and backups.
 */
public final class SequenceNotes {
  private static final Pattern OWNED =
      Pattern.compile("/\\* OWNS SEQUENCE ((?:[\\w.*+-]|%\\p{XDigit}{2})++) \\*/");
  private static final Pattern START = Pattern.compile("/\\* STARTS WITH (-?\\d{1,18}) \\*/");
  private static final String LIMITS_MARK =
      FormatGate.mark(FirstFormat.SEQUENCE_LIMITS, "a sequence with limits");
  private static final Pattern LIMITS =
      Pattern.compile(
          Pattern.quote(LIMITS_MARK)
              + "/\\* (UP|DOWN) MINVALUE (-?\\d{1,19}) MAXVALUE (-?\\d{1,19})( CYCLE)? \\*/ ");

  private SequenceNotes() {}

  /** Returns the note that stands before the type of the column that owns the sequence. */
  public static String owning(String sequence) {
    return "/* OWNS SEQUENCE " + URLEncoder.encode(sequence, StandardCharsets.UTF_8) + " */ ";
  }

  /** Returns a text without the notes of {@link #owning}. */
  public static String withoutOwned(String sql) {
    String rest = sql;
    for (String sequence : ownedIn(sql)) {
      rest = rest.replace(owning(sequence), "");
    }
    return rest;
  }

  /** Returns the note on a sequence's first value, which is empty for 1. */
  public static String starting(long start) {
    return start == 1 ? "" : "/* STARTS WITH " + start + " */ ";
  }

  static List<String> ownedIn(String sql) {
    return OWNED
        .matcher(sql)
        .results()
        .map(note -> URLDecoder.decode(note.group(1), StandardCharsets.UTF_8))
        .toList();
  }

  /** Returns the names in the notes of each column that has any. */
  static Map<String, List<String>> ownedByColumns(TableModel table) {
    Map<String, List<String>> owned = new LinkedHashMap<>();
    for (Definition.Column column : table.columns()) {
      List<String> names = ownedIn(table.text(column.span()));
      if (!names.isEmpty()) {
        owned.put(column.name(), names);
      }
    }
    return Collections.unmodifiableMap(owned);
  }

  static long startIn(String sql) {
    Matcher note = START.matcher(sql);
    return note.find() ? Long.parseLong(note.group(1)) : 1;
  }

  /** Returns the notes of a sequence's own table. Limits that the start implies need none. */
  public static String of(long start, SequenceLimits limits) {
    return limits.equals(SequenceLimits.impliedBy(start))
        ? starting(start)
        : "%s%s/* %s %s */ "
            .formatted(
                starting(start), LIMITS_MARK, limits.descends() ? "DOWN" : "UP", limits.options());
  }

  /** Returns the definition of a sequence's own table with other notes. */
  public static String replacedIn(String sql, long start, SequenceLimits limits) {
    return LIMITS
        .matcher(sql.replace(starting(startIn(sql)), ""))
        .replaceFirst("")
        .replace(SequenceUpdate.COLUMNS, of(start, limits) + SequenceUpdate.COLUMNS);
  }

  static SequenceLimits limitsIn(String sql) {
    Matcher note = LIMITS.matcher(sql);
    return note.find()
        ? new SequenceLimits(
            new BigInteger(note.group(2)).longValue(),
            new BigInteger(note.group(3)).longValue(),
            note.group(1).equals("DOWN"),
            note.group(4) != null)
        : SequenceLimits.impliedBy(startIn(sql));
  }
}
