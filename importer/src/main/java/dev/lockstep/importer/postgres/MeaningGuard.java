package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.NotImportable;
import dev.lockstep.importer.foreign.SubstitutedColumns;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Refuses a definition that the node would accept, but that would mean something else after the
 * import's own changes: a view of a merged partition, say, or a call of a routine that is left out.
 * Names are matched as words, which errs on the side of refusing.
 */
final class MeaningGuard {
  private static final Pattern WORD =
      Pattern.compile("(?U)(?:(\\w+)\"?\\.\"?)?(\\w+)\"?\\s*+([(]?)");

  private final DumpOutline outline;
  private final TargetNames names;

  /** The columns whose types have changed, by table or view. */
  private final Map<DumpName, SubstitutedColumns> substituted = new HashMap<>();

  private final Set<String> leftOutRoutines = new HashSet<>();

  MeaningGuard(DumpOutline outline, TargetNames names) {
    this.outline = outline;
    this.names = names;
  }

  void noteLeftOut(DumpName routine) {
    leftOutRoutines.add(SqlNames.lower(routine.name()));
  }

  void noteSubstituted(DumpName table, String column, boolean keepsEquality) {
    substituted.computeIfAbsent(table, any -> new SubstitutedColumns()).add(column, keepsEquality);
  }

  /** Checks a clause or constraint of a table. */
  void check(DumpTokens part, DumpedTable table) throws NotImportable {
    checkCalls(calls(part.toString()));
    boolean computes = part.contains("CHECK") || part.contains("ALWAYS", "AS", "(");
    if (computes && substituted.containsKey(table.name)) {
      DumpTokens in = part.copy();
      while (!in.isEnd()) {
        DumpToken token = in.take();
        if (token.isName()
            && substituted.get(table.name).contains(token.text())
            && !in.isAt("IS", "IN")) {
          throw new NotImportable("it computes with " + token.text() + ", whose type has changed");
        }
      }
    }
  }

  void check(DumpDefinition definition) throws NotImportable {
    String text = definition.statements().toString();
    checkCalls(calls(text));
    if (definition.isRoutine()) {
      checkRoutine(definition, words(text));
    } else if (definition.isView()) {
      checkView(definition, words(withoutStrings(definition.first())));
    }
  }

  private void checkCalls(Set<String> called) throws NotImportable {
    for (String name : called) {
      if (leftOutRoutines.contains(name)) {
        throw new NotImportable("it calls " + name + ", which is left out");
      }
    }
  }

  /** A body is sent as it is, so it must not rely on a name that has changed. */
  private void checkRoutine(DumpDefinition routine, Set<String> words) throws NotImportable {
    checkTables(words);
    Set<String> body =
        words(
            routine.statements().stream()
                .flatMap(statement -> statement.toList().stream())
                .filter(token -> token.type() == DumpToken.Type.STRING)
                .map(DumpToken::text)
                .collect(Collectors.joining(" ")));
    for (DumpName name : names.renamed()) {
      if (isIn(body, name)) {
        throw new NotImportable("it uses " + name + ", which has another name now");
      }
    }
    for (Map.Entry<DumpName, SubstitutedColumns> table : substituted.entrySet()) {
      for (String word : isIn(words, table.getKey()) ? words : Set.<String>of()) {
        if (table.getValue().contains(word)) {
          throw new NotImportable("it uses " + word + ", which now has another type");
        }
      }
    }
  }

  private void checkView(DumpDefinition view, Set<String> words) throws NotImportable {
    checkTables(words);

    SubstitutedColumns columns = new SubstitutedColumns();
    substituted.forEach((source, ofSource) -> {
      if (isIn(words, source)) {
        columns.addAll(ofSource);
      }
    });
    if (columns.isEmpty()) {
      return;
    }
    DumpTokens query = view.first();
    query.until("AS");
    try {
      String sql = "CREATE VIEW v " + names.sql(query.until("NO")).replaceFirst(" WITH$", "");
      if (new SqlParser(sql, Dialect.DUMP).parseStatement() instanceof Definition.CreateView tree) {
        columns.check(tree.query());
      }
    } catch (StatementException e) {
      throw new NotImportable(e.error().message());
    }
    substituted.put(view.name(), columns);
  }

  private void checkTables(Set<String> words) throws NotImportable {
    for (DumpedTable table : outline.tables.values()) {
      if (table.partitionOf != null && isIn(words, table.name)) {
        throw new NotImportable("it uses " + table.name + ", which is now " + table.root().name);
      } else if (table.partitionOf == null
          && table.parents.stream().anyMatch(parent -> isIn(words, parent.name))) {
        throw new NotImportable("it would miss the rows of " + table.name);
      }
    }
  }

  private static String withoutStrings(DumpTokens statement) {
    List<DumpToken> tokens = new ArrayList<>(statement.toList());
    tokens.removeIf(token -> token.type() == DumpToken.Type.STRING);
    return DumpTokens.of(tokens).toString();
  }

  private static boolean isIn(Set<String> words, DumpName name) {
    return words.contains(SqlNames.lower(name.name()))
        && (name.isInDefaultSchema() || words.contains(SqlNames.lower(name.schema())));
  }

  /** Returns the words of a text in lower case. */
  private static Set<String> words(String text) {
    Set<String> words = new TreeSet<>();
    Matcher word = WORD.matcher(SqlNames.lower(text));
    while (word.find()) {
      words.add(word.group(2));
      if (word.group(1) != null) {
        words.add(word.group(1));
      }
    }
    return words;
  }

  /** Returns the words of a text that a parenthesis follows, in lower case. */
  static Set<String> calls(String text) {
    return WORD.matcher(SqlNames.lower(text))
        .results()
        .filter(word -> !word.group(3).isEmpty())
        .map(word -> word.group(2))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
