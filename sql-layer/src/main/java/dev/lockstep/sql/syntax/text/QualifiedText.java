package dev.lockstep.sql.syntax.text;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the {@linkplain QualifiedName#stored stored names} in a statement as a client would. */
public final class QualifiedText {
  private final Map<String, String> schemas = new TreeMap<>(SqlNames.ORDER);

  /** Takes the schemas of the database. A name that begins with no such schema stays as it is. */
  public QualifiedText(List<String> schemas) {
    schemas.forEach(schema -> this.schemas.put(schema, schema));
  }

  /** Returns a statement that keeps its stored names, and that a node accepts from a client. */
  public static String unambiguous(String sql) {
    return new QualifiedText(List.of()).of(sql);
  }

  /** Returns the statement with {@code schema.name} for each stored name. */
  public String of(String sql) {
    if (sql.indexOf(QualifiedName.SEPARATOR) < 0) {
      return sql;
    }
    Words words = new Words(sql, ClientTokens.of(sql));
    return words.replaceEach(i -> replacement(words, i));
  }

  private String replacement(Words words, int at) {
    if (words.is(at, SqlToken.Type.STRING)) {
      return namesRelation(words, at) ? Words.string(of(words.unquoted(at))) : null;
    }
    String stored = words.unquoted(at);
    QualifiedName name = QualifiedName.ofStored(stored);
    if (name.isInPublic() && isAmbiguousQualifier(words, at)) {
      return QualifiedName.PUBLIC + "." + words.text(at, at + 1);
    }
    String schema = name.isInPublic() ? null : schemas.get(name.schema());
    if (schema == null || !words.tokens().get(at).isName()) {
      return null;
    }
    boolean isQuoted = words.is(at, SqlToken.Type.QUOTED);
    String local = isQuoted ? SqlNames.quoted(name.name()) : name.name();
    if (takesNoSchema(words, at)) {
      return local;
    }
    // Without quotes, a stored name has only schemas that need none.
    return (isQuoted ? SqlNames.quoted(schema) : schema) + "." + local;
  }

  /** Whether a column is qualified by a table of public whose name another table here has, too. */
  private static boolean isAmbiguousQualifier(Words words, int at) {
    if (!words.isSymbol(at + 1, '.') || (at > 0 && words.isSymbol(at - 1, '.'))) {
      return false;
    }
    String table = words.unquoted(at);
    boolean isRead = false;
    boolean hasNamesake = false;
    for (int i = 1; i < words.size(); i++) {
      if (!words.tokens().get(i).isName() || words.isSymbol(i + 1, '.')) {
        continue;
      } else if (!SqlNames.same(words.unquoted(i), table)) {
        hasNamesake |= SqlNames.same(QualifiedName.localPart(words.unquoted(i)), table);
      } else if (words.isOneOf(i - 1, "FROM", "JOIN") || words.isSymbol(i - 1, ',')) {
        isRead = true;
      } else if (isAliasOfTable(words, i)) {
        return false;
      }
    }
    return isRead && hasNamesake;
  }

  private static boolean isAliasOfTable(Words words, int at) {
    int table = at - (words.are(at - 1, "AS") ? 2 : 1);
    return table > 0
        && words.isOneOf(table - 1, "FROM", "JOIN")
        && !words.isSymbol(at - 1, '.')
        && !words.isOneOf(table, "FROM", "JOIN");
  }

  /** Whether a string is the name of a sequence or table, and not a user's text. */
  private static boolean namesRelation(Words words, int at) {
    return (at > 1 && words.isOneOf(at - 2, "NEXTVAL", "CURRVAL", "SETVAL"))
        || (words.isSymbol(at + 1, ':') && words.are(at + 3, "REGCLASS"));
  }

  /** Whether the name is that of an index, trigger or constraint, or a new name. */
  private static boolean takesNoSchema(Words words, int at) {
    return (at > 0 && words.isOneOf(at - 1, "INDEX", "TRIGGER", "CONSTRAINT"))
        || (at > 1 && words.are(at - 2, "RENAME", "TO"));
  }
}
