package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A statement from which hints are being removed, and the warnings that say so. */
final class HintedStatement {
  final Outline outline;

  private final Catalog catalog;
  private final EditedText text;
  private final Set<String> warnings = new LinkedHashSet<>();

  HintedStatement(Words words, Catalog catalog) {
    this.outline = Outline.of(words);
    this.catalog = catalog;
    this.text = new EditedText(words.sql());
  }

  Catalog catalog() {
    return catalog;
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  /** Removes a clause that states a default. Does nothing for null. */
  void remove(Outline clause) {
    if (clause != null) {
      boolean touchesNext =
          clause.span().end() < outline.span().end()
              && Character.isLetter(text.charAt(clause.span().end()));
      text.replace(clause.spanWithGap(), touchesNext ? " " : "");
    }
  }

  /** Removes a clause with a warning. Does nothing for null. */
  void remove(Outline clause, String warning) {
    if (clause != null) {
      remove(clause);
      warn(warning);
    }
  }

  void replace(Outline part, String sql) {
    text.replace(part.span(), sql);
  }

  /** Returns a part without the hints that have been removed so far. */
  String current(Outline part) {
    return part.sql().isEmpty() ? "" : text.current(part.span());
  }

  /** Leaves nothing to run. */
  void skip(String warning) {
    replace(outline, "");
    warn(warning);
  }

  /** Fails unless a table, view, sequence or index has this name. */
  void requireRelation(Outline name) throws StatementException, SQLException {
    if (!isOfThisSchema(name) || !(catalog.isUsed(name.value()) || isImplicit(name))) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name.sql()).at(name.span());
    }
  }

  /** Whether PostgreSQL would give this name to a key's index or a serial column's sequence. */
  static boolean isImplicit(Outline name) {
    return SqlNames.lower(name.value()).matches(".+_(seq|pkey|key)\\d*");
  }

  static boolean isOfThisSchema(Outline name) {
    return name.names().size() < 2 || isThisSchema(name.names().get(0));
  }

  static boolean isThisSchema(String schema) {
    return SqlNames.same("public", schema) || SqlNames.same("main", schema);
  }

  Hints result() {
    return new Hints(text.current(), List.copyOf(warnings));
  }
}
