package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.Set;

/** Finds the {@link SchemaObject#usedNames}, which no encoding records. */
final class UsedNames {
  private final Set<String> names = new HashSet<>();

  private UsedNames() {}

  static Set<String> of(SchemaObject object) {
    UsedNames used = new UsedNames();
    if (object.owner() != null) {
      used.add(object.owner().storedName());
    }
    switch (object.kind()) {
      case TABLE -> used.addThoseOfTable(object);
      case VIEW,
          MATERIALIZED_QUERY,
          UNPOPULATED_QUERY,
          TRIGGER,
          DERIVED_TRIGGER,
          VIRTUAL_TABLE,
          FEED -> {
        used.addAllIn(object.stored().sql());
        used.addAllIn(object.definition());
      }
      case ROUTINE, FUNCTION_TRIGGER, TYPE -> used.addAllIn(object.definition());
      default -> {}
    }
    return Set.copyOf(used.names);
  }

  /** A table uses its parents, its columns' types, and the sequences in its defaults. */
  private void addThoseOfTable(SchemaObject table) {

    table.foreignKeys().forEach(key -> add(key.parent()));
    ParsedStatement written = table.parsedWritten();
    if (written != null && written.tree() instanceof Definition.CreateTable tree) {
      tree.columns().forEach(column -> addAllIn(column.type().text()));
    }
    Words words = Words.of(table.stored().sql());
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "NEXTVAL") && words.is(i + 2, SqlToken.Type.STRING)) {
        addName(words.unquoted(i + 2));
      }
    }
  }

  /** A string may be a name, as in {@code nextval('s')}, or the body of a routine. */
  private void addAllIn(String sql) {
    Words words = Words.of(sql);
    for (int i = 0; i < words.size(); i++) {
      if (words.is(i, SqlToken.Type.STRING)) {
        // A string with a prefix, such as N'a', keeps its quotes, and would be read for ever.
        if (!words.unquoted(i).equals(words.text(i, i + 1))) {
          addName(words.unquoted(i));
        }
      } else if (words.tokens().get(i).isName()) {
        add(words.unquoted(i));
      }
    }
  }

  private void addName(String string) {
    add(string);
    addAllIn(string);
  }

  private void add(String name) {
    names.add(SqlNames.lower(name));
  }
}
