package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.catalog.SearchPath;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/**
 * The settings that a call has changed. The driver keeps those of the session, so a change cannot
 * outlast the call. Immutable.
 *
 * @param values by name in lower case
 * @param lasting the names whose change would outlast the call in PostgreSQL
 */
record Settings(Map<String, String> values, Set<String> lasting) {
  static final Settings UNCHANGED = new Settings(Map.of(), Set.of());

  private static final String TIME_ZONE = "timezone";

  /** A SET or RESET. The value is null for the default. */
  record Change(String name, String value, boolean isLocal) {

    static Change of(String sql) throws StatementException {
      Words words = Words.of(sql);
      int at = words.isOneOf(1, "LOCAL", "SESSION") ? 2 : 1;
      String name;
      if (words.are(at, "TIME", "ZONE")) {
        name = TIME_ZONE;
        at += 2;
      } else if (words.are(at, "SCHEMA")) {
        name = SearchPath.SETTING;
        at++;
      } else {
        name = namePart(words, at++);
        for (; words.isSymbol(at, '.'); at += 2) {
          name += "." + namePart(words, at + 1);
        }
        at++;
      }
      name = SqlNames.lower(name);
      StringJoiner value = new StringJoiner(", ");
      boolean isDefault = at >= words.size() || words.isOneOf(at, "DEFAULT", "LOCAL");
      for (Words.Range item : isDefault ? List.<Words.Range>of() : words.items(at, words.size())) {
        String text = item.size() == 1 ? words.unquoted(item.begin()) : words.text(item);
        text = words.is(item.begin(), SqlToken.Type.WORD) ? SqlNames.lower(text) : text;
        value.add(name.equals(SearchPath.SETTING) ? SqlNames.quoted(text) : text);
      }
      return new Change(name, isDefault ? null : value.toString(), words.are(1, "LOCAL"));
    }

    private static String namePart(Words words, int index) throws StatementException {
      if (index >= words.size()) {
        throw Refusal.of(Refusal.SYNTAX, "syntax error: the name of a setting is incomplete");
      }
      return words.unquoted(index);
    }

    /** Whether the setting changes results. A node judges all others as it does for a client. */
    boolean hasEffect() {
      return name.contains(".") || name.equals(SearchPath.SETTING) || name.equals(TIME_ZONE);
    }
  }

  Settings with(String name, String value, boolean isLasting) {
    Map<String, String> newValues = new HashMap<>(values);
    Set<String> newLasting = new TreeSet<>(lasting);
    newValues.compute(name, (any, old) -> value);
    if (isLasting) {
      newLasting.add(name);
    }
    return new Settings(newValues, newLasting);
  }

  /** Returns these settings, in which one is as it was before. */
  Settings restored(String name, Settings before) {
    Set<String> newLasting = new TreeSet<>(lasting);
    if (!before.lasting.contains(name)) {
      newLasting.remove(name);
    }
    return new Settings(with(name, before.values.get(name), false).values, newLasting);
  }
}
