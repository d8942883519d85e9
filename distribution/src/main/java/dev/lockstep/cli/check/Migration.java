package dev.lockstep.cli.check;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.shared.SourceText;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of one script. Its lines end with a line feed. */
record Migration(Path file, String text) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}\\n]+)}");

  /** With this comment, goose, dbmate and sql-migrate begin the part that undoes a migration. */
  private static final Pattern UNDO =
      Pattern.compile("(?ims)^-- *(\\+goose |\\+migrate |migrate:)down\\b.*");

  /** A statement, and the line on which it begins. */
  record Step(Path file, int line, String sql) {}

  static Migration read(Path file, Charset encoding) throws IOException {
    try (SourceText source = new SourceText(file, encoding)) {
      String text = source.takeThrough(character -> false).replaceAll("\r\n?", "\n");
      if (text.indexOf('\0') >= 0) {
        throw new IOException(file + " holds a NUL character; save it as text in UTF-8");
      }
      return new Migration(file, UNDO.matcher(text).replaceFirst(""));
    } catch (ImportException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Replaces placeholders as Flyway does: whatever their case, and also in strings and comments.
   */
  Migration withPlaceholders(Map<String, String> given, String defaultSchema) throws IOException {
    Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    values.put("flyway:defaultSchema", defaultSchema);
    values.put("flyway:database", "main");
    values.put("flyway:user", ThrowawayNode.ADMINISTRATOR);
    values.put("flyway:table", "flyway_schema_history");
    values.put("flyway:timestamp", "2000-01-01 00:00:00");
    values.put("flyway:filename", file.getFileName().toString());
    values.putAll(given);
    StringBuilder replaced = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(text);
    while (placeholder.find()) {
      String value = values.get(placeholder.group(1));
      if (value == null) {
        throw new IOException(
            "%s:%s: %s has no value; add --placeholder %s=VALUE, or --no-placeholders"
                .formatted(
                    file,
                    1 + lineFeeds(0, placeholder.start()),
                    placeholder.group(),
                    placeholder.group(1)));
      }
      placeholder.appendReplacement(replaced, Matcher.quoteReplacement(value));
    }
    return new Migration(file, placeholder.appendTail(replaced).toString());
  }

  List<Step> steps() {
    List<String> statements = StatementSplitter.split(text);
    List<Integer> starts = StatementSplitter.startsOf(text);
    List<Step> steps = new ArrayList<>();
    int line = 1;
    for (int i = 0; i < statements.size(); i++) {
      line += lineFeeds(i == 0 ? 0 : starts.get(i - 1), starts.get(i));
      steps.add(new Step(file, line, statements.get(i)));
    }
    return steps;
  }

  /** Returns the commit that follows the last line. */
  Step commit() {
    return new Step(file, (int) text.lines().count(), "COMMIT");
  }

  private int lineFeeds(int start, int end) {
    return (int) text.substring(start, end).chars().filter(c -> c == '\n').count();
  }
}
