package dev.lockstep.server.sequence;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.query.Plan;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a translated statement does to sequences, apart from taking numbers. A sequence goes by its
 * name in lower case, and a table's counter by {@link StepNumbers#keysOf}.
 */
sealed interface SequenceChange {
  /** Drops a table, which may be a sequence or have a counter. */
  record Drop(String table) implements SequenceChange {}

  record Rename(String table, String newName) implements SequenceChange {}

  /**
   * Writes the state of sequences within the transaction.
   *
   * @param sequences empty for all counters
   * @param restarts whether it is an ALTER SEQUENCE, after which numbers may come again
   */
  record Overwrite(List<String> sequences, boolean restarts) implements SequenceChange {}

  /** Calls {@code setval()}. */
  record SetValue(String sequence) implements SequenceChange {}

  Pattern OF_ROW =
      Pattern.compile(
          "(?i)(?:UPDATE|INSERT\\s++INTO)\\s++((?:`[^`]*+`|\"[^\"]*+\"|[^\\s(])++)\\s*+(?:SET\\s|\\()"
              + "\\s*+[`\"]?(?:next_val|increment_by)\\b");

  Pattern OF_COUNTERS =
      Pattern.compile(
          "(?i)(?:UPDATE|DELETE\\s++FROM|(?:INSERT|REPLACE)(?:\\s++OR\\s++\\w++)?\\s++INTO)\\s++"
              + "(?:main\\.)?[`\"]?"
              + CounterUpdate.TABLE
              + "\\b");

  /** Unlike Hibernate's UPDATE of its own table, ALTER SEQUENCE has no WHERE clause. */
  Pattern RESTART_OF_ROW =
      Pattern.compile("(?i)next_val[`\"]? = -?\\d++$|, [`\"]?increment_by[`\"]? = ");

  /** Returns null if the statement changes no sequence. */
  static SequenceChange of(Plan.Statement statement) {
    StatementCall call = statement.call();
    if (!statement.analyzed().writes() || statement.analyzed().program() != null) {
      return null;
    }
    Matcher row = OF_ROW.matcher(call.sql());
    if (row.lookingAt()) {
      return SequenceUpdate.queryOf(call.sql()) != null
          ? null
          : new Overwrite(
              List.of(nameAt(Words.of(row.group(1)), 0)),
              RESTART_OF_ROW.matcher(call.sql()).find());
    } else if (OF_COUNTERS.matcher(call.sql()).lookingAt()) {
      return ofCounters(call);
    }
    return statement.analyzed().kind() == StatementKind.DDL
        ? ofDefinition(call.sql())
        : ofSetValue(call.sql());
  }

  /** Recognizes the translation of {@code setval()}; returns null for any other statement. */
  static SetValue ofSetValue(String sql) {
    int call = sql.startsWith("WITH ") ? sql.lastIndexOf(CurrentValueFunctions.SET + "(") : -1;
    if (call < 0) {
      return null;
    }
    Words words = Words.of(sql);
    Words.Range all = new Words.Range(0, words.size());
    String name = null;
    for (int i = 0; i + 2 < words.size(); i++) {
      if (words.are(i, SqlNames.upper(CurrentValueFunctions.SET))
          && words.is(i + 2, SqlToken.Type.STRING)) {
        name = words.unquoted(i + 2);
      }
    }
    return name == null
        ? null
        : new SetValue(words.contains(all, "REPLACE", "INTO") ? StepNumbers.keysOf(name) : name);
  }

  private static SequenceChange ofCounters(StatementCall call) {
    String sql = call.sql();
    if (SequenceUpdate.queryOf(sql) != null || CounterUpdate.isOfRebuild(sql)) {
      return null;
    }
    List<String> tables = new ArrayList<>();
    Words words = Words.of(sql);
    for (int i = 0; i < words.size(); i++) {
      if (words.is(i, SqlToken.Type.STRING)) {
        tables.add(words.unquoted(i));
      }
    }
    call.parameterRows().stream()
        .flatMap(Arrays::stream)
        .filter(String.class::isInstance)
        .forEach(bound -> tables.add((String) bound));
    return new Overwrite(
        tables.stream().map(SqlNames::lower).distinct().map(StepNumbers::keysOf).toList(),
        words.are(0, "REPLACE"));
  }

  private static SequenceChange ofDefinition(String sql) {
    Words words = Words.of(sql);
    if (words.are(0, "DROP", "TABLE")) {
      return new Drop(nameAt(words, words.are(2, "IF", "EXISTS") ? 4 : 2));
    }
    int action = words.afterName(2);
    return words.are(0, "ALTER", "TABLE") && words.are(action, "RENAME", "TO")
        ? new Rename(nameAt(words, 2), nameAt(words, action + 2))
        : null;
  }

  private static String nameAt(Words words, int index) {
    return SqlNames.lower(words.unquoted(Math.max(index, words.afterName(index) - 1)));
  }
}
