package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.sql.text.SqlNames;
import java.util.List;

/**
 * A constraint or an index, in the dump's dialect.
 *
 * @param name empty if it has none
 * @param content what its parentheses hold: the columns, or the condition of a CHECK
 * @param options what follows the parentheses, such as REFERENCES or WHERE
 */
record DumpConstraint(Kind kind, String name, DumpTokens content, DumpTokens options) {
  enum Kind {
    PRIMARY_KEY,
    UNIQUE,
    FOREIGN_KEY,
    CHECK,
    INDEX,
    UNIQUE_INDEX;

    String sql() {
      return name().replace('_', ' ');
    }
  }

  /**
   * Returns the tokens inside the constraint's parentheses, as a copy that the caller may consume.
   */
  @Override
  public DumpTokens content() {
    return content.copy();
  }

  /**
   * Returns the clauses that follow the constraint's parentheses, such as REFERENCES or WHERE. The
   * result is a copy, because reading tokens consumes them.
   */
  @Override
  public DumpTokens options() {
    return options.copy();
  }

  boolean isIndex() {
    return kind == Kind.INDEX || kind == Kind.UNIQUE_INDEX;
  }

  /** The columns of a key, in lower case. */
  List<String> columnNames() {
    return content().items().stream().map(item -> SqlNames.lower(item.take().text())).toList();
  }

  /**
   * Returns the constraint's SQL without its name, such as {@code CHECK (price > 0)}, for comparing
   * the constraints of different tables.
   */
  String definition() {
    return (kind.sql() + " (" + content + ") " + options).strip();
  }

  /** Returns the text that identifies this constraint or index in the import report. */
  String description() {
    return isIndex() && !name.isEmpty() ? SqlNames.lower(kind.sql()) + " " + name : definition();
  }
}
