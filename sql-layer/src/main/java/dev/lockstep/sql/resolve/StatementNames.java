package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** The tokens of one statement, with the stored names that replace some of them. */
final class StatementNames {
  private static final Pattern PLAIN_SCHEMA = Pattern.compile("[a-z_][a-z0-9_]*");

  /** The tables and functions that need no schema on the search path. */
  private static final Pattern BUILT_IN = Pattern.compile("(?is)(sqlite|pragma|lockstep)_.*");

  /** The schemas that later stages resolve. */
  private static final Set<String> SPECIAL =
      Set.of("main", "temp", "pg_temp", "pg_catalog", "information_schema", "lockstep");

  /**
   * A name in the statement.
   *
   * @param tokens those of the name and its schema
   * @param schema null if it has none
   */
  record Name(Words.Range tokens, String schema, String name) {}

  final Words words;
  final Namespace namespace;

  private final Map<Integer, String> edits = new HashMap<>();
  private final Map<Integer, String> suffixes = new HashMap<>();

  /** The tokens whose meaning is known. */
  private final Set<Integer> settled = new HashSet<>();

  StatementNames(String sql, Namespace namespace) {
    this.words = new Words(sql, ClientTokens.of(sql));
    this.namespace = namespace;
  }

  Name at(int index) {
    return in(new Words.Range(index, Math.max(index + 1, words.afterName(index))));
  }

  Name in(Span span) {
    return in(words.range(span));
  }

  Name in(Words.Range tokens) {
    String name = words.unquoted(tokens.end() - 1);
    if (tokens.size() > 1) {
      return new Name(tokens, words.unquoted(tokens.end() - 3), name);
    }
    QualifiedName joined = QualifiedName.ofStored(name);
    return joined.name().equals(name) || namespace.schema().schemaNamed(joined.schema()) == null
        ? new Name(tokens, null, name)
        : new Name(tokens, joined.schema(), joined.name());
  }

  /** Resolves the name of an existing object, and returns its stored name. */
  String use(Name name, Space space) throws StatementException {
    String stored = storedName(name, space);
    if (stored != null || !isMissing(name.schema())) {
      return write(name, stored);
    } else if (!words.are(2, "IF", "EXISTS") && !words.are(3, "IF", "EXISTS")) {
      throw refusal(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + name.schema(), name);
    }
    return write(name, new QualifiedName(name.schema(), name.name()).stored());
  }

  /** Some later stages would overlook an unknown schema, and change an object of public. */
  private boolean isMissing(String schema) {
    return words.isOneOf(0, "DROP", "ALTER", "COMMENT")
        && !SPECIAL.contains(SqlNames.lower(schema));
  }

  /** Resolves the name of a table, which may be the one that the statement is creating. */
  void useOrCreated(Name name, String created, boolean isTemporary) throws StatementException {
    boolean isNew = created != null && !namespace.exists(Space.RELATION, created);
    QualifiedName table = isNew ? QualifiedName.ofStored(created) : null;
    if (isNew
        && name.schema() == null
        && SqlNames.same(table.name(), name.name())
        && (isTemporary || isFoundFirst(table))) {
      write(name, table.sibling(name.name()).stored());
    } else {
      use(name, Space.RELATION);
    }
  }

  /** Whether the search path will find a new table before any other of its name. */
  private boolean isFoundFirst(QualifiedName table) {
    for (String schema : namespace.path()) {
      if (SqlNames.same(schema, table.schema())) {
        return true;
      } else if (namespace.find(Space.RELATION, schema, table.name()) != null) {
        return false;
      }
    }
    return false;
  }

  /**
   * Resolves the name of a function or type. Those that are built in have no schema, but a client
   * may expect one in the schema of its extension.
   */
  String useOrBuiltIn(Name name, Space space) throws StatementException {
    String stored = storedName(name, space);
    boolean isBuiltIn =
        stored != null && !namespace.exists(space, stored) && !namespace.exists(space, name.name());
    return write(name, isBuiltIn ? name.name() : stored);
  }

  /**
   * Returns the stored name that a name means, or null if it has a schema that is none of the
   * database's. A missing object gets a name that nothing has.
   */
  String storedName(Name name, Space space) throws StatementException {
    if (name.schema() != null) {
      return qualified(name);
    } else if (namespace.isPublicOnly() || name.name().indexOf(QualifiedName.SEPARATOR) > 0) {
      return name.name();
    }
    String found = namespace.find(space, null, name.name());
    if (found == null && BUILT_IN.matcher(name.name()).matches()) {
      return name.name();
    }
    String first = Objects.requireNonNullElse(namespace.current(), "(no schema)");
    return found != null ? found : new QualifiedName(first, name.name()).stored();
  }

  private String qualified(Name name) {
    String schema = namespace.schema().schemaNamed(name.schema());
    return schema == null ? null : new QualifiedName(schema, name.name()).stored();
  }

  /** Resolves the name of a new object, and returns its stored name. */
  String create(Name name, boolean isTemporary) throws StatementException {
    String stored = name.schema() != null ? qualified(name) : name.name();
    if (name.schema() == null && !isTemporary) {
      if (namespace.current() == null) {
        throw refusal(
            SqlState.INVALID_SCHEMA_NAME, "no schema has been selected to create in", name);
      }
      stored = new QualifiedName(namespace.current(), name.name()).stored();
    }
    if (stored == null && !SPECIAL.contains(SqlNames.lower(name.schema()))) {
      throw refusal(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + name.schema(), name);
    } else if (isTemporary && stored != null && !stored.equals(name.name())) {
      throw Refusal.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot create a temporary object in the schema " + name.schema());
    }
    return write(name, stored);
  }

  /**
   * Puts a name without a schema into that of another object, such as an index into its table's.
   */
  void beside(Name name, String other) throws StatementException {
    String schema = other == null ? Schema.PUBLIC : QualifiedName.ofStored(other).schema();
    write(
        name,
        name.schema() == null ? new QualifiedName(schema, name.name()).stored() : qualified(name));
  }

  StatementException refusal(SqlState state, String message, Name name) {
    return Refusal.of(state, message)
        .at(
            new Span(
                words.tokens().get(name.tokens().begin()).start(),
                words.tokens().get(name.tokens().end() - 1).end()));
  }

  /** Replaces a name with a stored one, unless that is null. Returns the stored name. */
  String write(Name name, String stored) {
    int last = name.tokens().end() - 1;
    if (stored == null || (name.tokens().size() == 1 && stored.equals(words.unquoted(last)))) {
      settle(name.tokens());
    } else if (stored.equals(words.unquoted(last))) {
      replace(name.tokens(), words.text(last, last + 1));
    } else {
      replace(name.tokens(), spelled(stored, name));
    }
    return stored;
  }

  /** Spells a stored name in the way in which a name of the statement is quoted. */
  String spelled(String stored, Name like) {
    return spelled(stored, !words.is(like.tokens().end() - 1, SqlToken.Type.WORD));
  }

  static String spelled(String stored, boolean isQuoted) {
    QualifiedName parts = QualifiedName.ofStored(stored);
    if (isQuoted) {
      return SqlNames.quoted(stored);
    } else if (PLAIN_SCHEMA.matcher(parts.schema()).matches()) {
      return stored;
    }
    // The parser folds no name in quotes.
    return SqlNames.quoted(parts.sibling(SqlNames.lower(parts.name())).stored());
  }

  void replace(Words.Range tokens, String text) {
    settle(tokens);
    for (int i = tokens.begin(); i < tokens.end(); i++) {
      edits.put(i, i == tokens.begin() ? text : "");
    }
  }

  void append(int index, String text) {
    suffixes.put(index, text);
  }

  /** Notes that tokens name nothing that has a schema. */
  void settle(Words.Range tokens) {
    for (int i = tokens.begin(); i < tokens.end(); i++) {
      settled.add(i);
    }
  }

  /**
   * Resolves the remaining qualified names, such as those in a statement that has no tree.
   *
   * @param mayBeBuiltIn whether a name that nothing has is that of an operator class or the like
   */
  void resolveRemaining(boolean mayBeBuiltIn) throws StatementException {
    for (int i = 0; i < words.size(); i++) {
      if (!settled.contains(i)
          && words.tokens().get(i).isName()
          && (i == 0 || !words.isSymbol(i - 1, '.'))) {
        Name name = at(i);
        if (name.schema() != null && isCollation(i)) {
          write(name, qualified(name) == null ? null : name.name());
        } else if (name.schema() != null && mayBeBuiltIn) {
          useOrBuiltIn(name, Space.ROUTINE);
        } else if (name.schema() != null) {
          write(name, qualified(name));
        }
      }
    }
  }

  /** All collations share one namespace. */
  private boolean isCollation(int at) {
    return words.are(1, "COLLATION") || (at > 0 && words.are(at - 1, "COLLATE"));
  }

  /** Whether the search path could change the meaning of a token that has not been resolved. */
  boolean dependsOnPath() {
    if (namespace.isPublicOnly()) {
      return false;
    }
    for (int i = 0; i < words.size(); i++) {
      if (!settled.contains(i) && words.tokens().get(i).isName()) {
        String name = words.unquoted(i);
        for (Space space : Space.values()) {
          String inPublic = namespace.exists(space, name) ? name : null;
          if (!Objects.equals(inPublic, namespace.find(space, null, name))) {
            return true;
          }
        }
      }
    }
    return words.are(0, "CREATE") && !Schema.PUBLIC.equals(namespace.current());
  }

  String text() {
    return words.replaceEach(i ->
        suffixes.containsKey(i)
            ? edits.getOrDefault(i, words.text(i, i + 1)) + suffixes.get(i)
            : edits.get(i));
  }
}
