package dev.lockstep.importer.shared;

import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** The definition of a virtual table, which tells whether the table has rows to copy. */
public record VirtualTable(String sql, Definition.CreateVirtualTable tree) {
  private static final Set<String> SEARCHES = Set.of("fts3", "fts4", "fts5");

  /**
   * The virtual table modules that store no data themselves, so that their tables have no rows to
   * copy.
   */
  private static final Set<String> MIRRORS =
      Set.of("fts5vocab", "fts4aux", "fts3tokenize", "dbstat");

  public static VirtualTable of(String name, String sql) throws SQLException {
    if (SqlParser.tryParse(sql) instanceof Definition.CreateVirtualTable tree) {
      return new VirtualTable(sql, tree);
    }
    throw new SQLException("cannot read the definition of table " + name);
  }

  /** Whether this is a full-text search table. */
  public boolean isSearch() {
    return SEARCHES.contains(module());
  }

  /** Whether the table stores its own rows, rather than deriving them from another table. */
  public boolean hasRows() {
    return !MIRRORS.contains(module()) && !(isSearch() && content() != null);
  }

  /** Whether this is a contentless full-text table, whose rows cannot be read back. */
  public boolean isWithoutTexts() {
    return isSearch() && "".equals(content());
  }

  private String module() {
    return SqlNames.lower(tree.module());
  }

  /** The {@code content} option of a full-text table, or null if it has none. */
  private String content() {
    // The arguments of a module are not SQL, so the tree does not take them apart.
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int i = 0; i + 2 < tokens.size(); i++) {
      if (tokens.get(i).isWord(sql, "content") && tokens.get(i + 1).isSymbol(sql, '=')) {
        SqlToken value = tokens.get(i + 2);
        return value.type() == SqlToken.Type.SYMBOL ? "" : value.unquoted(sql);
      }
    }
    return null;
  }
}
