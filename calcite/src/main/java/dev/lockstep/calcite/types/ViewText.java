package dev.lockstep.calcite.types;

import dev.lockstep.sql.types.NumberedText;

/** Extracts the query from a CREATE VIEW statement. */
final class ViewText {
  private ViewText() {}

  /** Returns the query that follows {@code CREATE VIEW name [(columns)] AS}. */
  static String query(String definition) {
    NumberedText text = NumberedText.of(definition);
    int as = text.find(0, text.size(), "AS");
    return text.source(Math.min(as + 1, text.size()), text.size());
  }
}
