package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.syntax.Definition;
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

  private SequenceNotes() {}

  /** Returns the note that stands before the type of the column that owns the sequence. */
  public static String owning(String sequence) {
    return "/* OWNS SEQUENCE " + URLEncoder.encode(sequence, StandardCharsets.UTF_8) + " */ ";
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
}
