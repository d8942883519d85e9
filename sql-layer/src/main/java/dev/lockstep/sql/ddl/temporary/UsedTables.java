package dev.lockstep.sql.ddl.temporary;

import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.Set;

/** Finds the tables and views that a stored definition reads, writes or refers to. */
final class UsedTables extends TreeWalker<RuntimeException> {
  private final Set<String> names = new HashSet<>();

  private UsedTables() {}

  /** Returns their names in lower case. */
  static Set<String> of(String definition) {
    UsedTables used = new UsedTables();
    StatementTree tree = SqlParser.tryParse(definition);
    if (tree != null) {
      used.statement(tree);
    }
    Words words = Words.of(definition);
    for (int i = 1; i < words.size(); i++) {
      if (words.are(i - 1, "REFERENCES")) {
        used.names.add(SqlNames.lower(words.unquoted(i)));
      } else if (isCommonTable(words, i)) {
        used.names.remove(SqlNames.lower(words.unquoted(i)));
      }
    }
    return used.names;
  }

  private static boolean isCommonTable(Words words, int at) {
    int as = words.isSymbol(at + 1, '(') ? words.close(at + 1) + 1 : at + 1;
    return (words.isOneOf(at - 1, "WITH", "RECURSIVE") || words.isSymbol(at - 1, ','))
        && words.are(as, "AS")
        && (words.isSymbol(as + 1, '(') || words.isOneOf(as + 1, "NOT", "MATERIALIZED"));
  }

  @Override
  protected void target(StatementTree.Target target) {
    names.add(SqlNames.lower(target.table()));
    super.target(target);
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named) {
      names.add(SqlNames.lower(named.name()));
    }
    super.join(join);
  }
}
