package dev.lockstep.server.state;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Sets;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The stored definitions of one schema version. Comparing two versions shows what DDL has touched.
 *
 * @param relations the tables and views, by their names in lower case
 */
public record Definitions(Map<String, Relation> relations) {
  public static final Definitions NONE = new Definitions(Map.of());

  /** A name with one of these characters may be spelled with escapes. */
  private static final CharMatcher ESCAPED = CharMatcher.anyOf("\"'`\\");

  /**
   * A table or view.
   *
   * @param id its rowid in {@code sqlite_schema}, which changes if a table is rebuilt
   * @param attached the SQL of its indexes and triggers
   * @param triggers the SQL of its triggers alone
   * @param hasUsersTrigger whether a user has written one of them, in SQLite's syntax
   */
  public record Relation(
      long id,
      boolean isView,
      String sql,
      String attached,
      String triggers,
      boolean hasUsersTrigger) {}

  /**
   * The relations for which a statement may have other key ranges than before.
   *
   * @param views the views among them, which no key range names
   */
  public record Difference(Set<String> relations, Set<String> views) {
    /** Whether a statement may use one of the views. */
    public boolean isViewIn(String sql) {
      return views.stream().anyMatch(view -> mayName(sql, view));
    }
  }

  /** Returns what a statement that was valid under the former definitions may find changed. */
  public Difference since(Definitions former) {
    Set<String> changed = new HashSet<>();
    Deque<String> unsearched = new ArrayDeque<>();
    Set<String> views = new HashSet<>();
    for (String name : Sets.union(relations.keySet(), former.relations.keySet())) {
      Relation before = former.relations.get(name);
      Relation now = relations.get(name);
      if (Objects.equals(before, now)) {
        continue;
      }
      changed.add(name);
      if (now != null) {
        // A write to a parent checks its children, or cascades to them.
        changed.addAll(parentsIn(now.sql));
      }
      if (before != null && before.isView && views.add(name)) {
        unsearched.add(name);
      }
    }
    while (!unsearched.isEmpty()) {
      String view = unsearched.remove();
      relations.forEach((name, user) -> {
        if (mayName(user.attached, view) || (user.isView && mayName(user.sql, view))) {
          changed.add(name);
          if (user.isView && views.add(name)) {
            unsearched.add(name);
          }
        }
      });
    }
    return new Difference(changed, views);
  }

  /**
   * Whether a table's rows and columns are still known by the same keys and positions. That holds
   * after a new index, trigger, column or constraint, but not if the table was renamed or rebuilt,
   * or has lost a column.
   */
  public boolean keepsRowsOf(String table, Definitions former) {
    Relation before = former.relations.get(table);
    Relation now = relations.get(table);
    return before == null
        || (now != null && now.id == before.id && hasOnlyGrown(before.sql, now.sql));
  }

  /** Whether no enum or domain has been changed or dropped. */
  public boolean keepsTypesOf(Definitions former) {
    return former.relations.entrySet().stream()
        .filter(type -> type.getKey().startsWith(InternalTables.TYPE_VIEW_PREFIX))
        .allMatch(type ->
            relations.containsKey(type.getKey())
                && relations.get(type.getKey()).sql.equals(type.getValue().sql));
  }

  /** Whether a write of the table fires the same triggers as before. */
  public boolean keepsTriggersOf(String table, Definitions former) {
    return triggersOf(table).equals(former.triggersOf(table));
  }

  /** A trigger with a function is stored as a view, which names its table. */
  private Set<String> triggersOf(String table) {
    Set<String> triggers = new HashSet<>();
    relations.forEach((name, relation) -> {
      if (name.equals(table)) {
        triggers.add(relation.triggers);
      } else if (name.startsWith(InternalTables.TRIGGER_VIEW_PREFIX)
          && mayName(relation.sql, table)) {
        triggers.add(relation.sql);
      }
    });
    return triggers;
  }

  /** Whether the second text is the first one with at most one insertion. */
  private static boolean hasOnlyGrown(String before, String now) {
    int same = 0;
    while (same < Math.min(before.length(), now.length())
        && before.charAt(same) == now.charAt(same)) {
      same++;
    }
    return now.length() >= before.length() && now.endsWith(before.substring(same));
  }

  private static Set<String> parentsIn(String sql) {
    Set<String> parents = new HashSet<>(0);
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int i = 1; i < tokens.size(); i++) {
      if (tokens.get(i - 1).isWord(sql, "REFERENCES")) {
        parents.add(SqlNames.lower(tokens.get(i).unquoted(sql)));
      }
    }
    return parents;
  }

  /** A false match only costs time. */
  private static boolean mayName(String sql, String name) {
    return !sql.isEmpty() && (ESCAPED.matchesAnyOf(name) || SqlNames.lower(sql).contains(name));
  }
}
