package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.Respelling;
import dev.lockstep.sql.syntax.SelectInto;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Replaces the names in a statement with {@linkplain QualifiedName#stored stored names}. A text
 * must be resolved only once, because the stored names of {@code public} look like names without a
 * schema. A statement that has no qualified name is not looked at unless the search path has more
 * or less than {@code public}.
 */
public final class NameResolution {
  private static final String SELECT = "SELECT ";
  private static final Pattern BUILT_IN = Pattern.compile("(?i)pg_catalog|_pg_");
  private static final Pattern PUBLIC = Pattern.compile("(?i)public|search_path");

  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?is)(CREATE|ALTER|DROP|COMMENT)\\b.*?(\\.|FUNCTION|PROCEDURE|current_schema)");

  /** Follows the first token of a statement that has stored names. */
  private static final String RESOLVED = " /*stored names*/";

  private NameResolution() {}

  /** Keeps a statement from being resolved a second time. What it calls still gets the path. */
  public static String markedAsResolved(String sql) {
    int end = ClientTokens.of(sql).getFirst().end();
    return sql.substring(0, end) + RESOLVED + sql.substring(end);
  }

  private static boolean isResolved(String sql) {
    return sql.contains(RESOLVED)
        && ClientTokens.of(sql).stream()
            .limit(1)
            .anyMatch(first -> sql.startsWith(RESOLVED, first.end()));
  }

  /**
   * Resolves a statement.
   *
   * @throws StatementException if a new object has no schema, or if the statement cannot be parsed
   *     and a later stage might therefore take a name for that of another object
   */
  public static String ofStatement(String written, Namespace namespace) throws StatementException {
    if (isResolved(written)) {
      return written;
    }
    String sql = BUILT_IN.matcher(written).find() ? Prefixes.withoutBuiltIn(written) : written;
    if (namespace.isPublicOnly() && !mentionsSchema(sql, namespace.schema()) && !isChecked(sql)) {
      return sql;
    }
    try {
      return resolve(sql, namespace);
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
  }

  /** Resolves a statement of a routine's body. */
  public static String ofBody(String written, Namespace namespace) throws StatementException {
    try {
      return ofStatement(
          OwnPathSetting.writtenInto(written, namespace.options().searchPath()), namespace);
    } catch (StatementException e) {
      throw MissingFeatures.explain(written, e).withoutPlace();
    }
  }

  /** Resolves whatever may follow SELECT. */
  public static String ofExpression(String written, Namespace namespace) throws StatementException {
    return ofBody(SELECT + written, namespace).substring(SELECT.length());
  }

  /** A definition may name a missing schema, or need the path of its creation. */
  private static boolean isChecked(String sql) {
    return DEFINITION.matcher(sql).lookingAt();
  }

  private static boolean mentionsSchema(String sql, Schema schema) {
    if (PUBLIC.matcher(sql).find()) {
      return true;
    } else if (schema.schemas().size() == 1 && schema.name().equals(Schema.PUBLIC)) {
      return false;
    }
    // A schema may also stand in a string, as that of a sequence does.
    String lower = SqlNames.lower(sql);
    return lower.indexOf('.') >= 0
        && (lower.contains(SqlNames.lower(schema.name()))
            || schema.schemas().stream().anyMatch(each -> lower.contains(beforeQuotes(each))));
  }

  /** Returns the part of a name that stays the same inside any quotes. */
  private static String beforeQuotes(String name) {
    return SqlNames.lower(name).split("['\"`]", 2)[0];
  }

  private static String resolve(String sql, Namespace namespace) throws StatementException {
    StatementNames names = new StatementNames(sql, namespace);
    if (RoutineCommandParser.isCommand(sql) || isDropOfTrigger(names.words)) {
      new RoutineNames(names).resolve();
      return names.text();
    } else if (names.words.are(0, "DO") || needsNoTree(names)) {
      names.resolveRemaining(false);
      return names.text();
    }
    String joined = SelectInto.asDefinition(Prefixes.joined(names.words, namespace));
    try {
      return onTree(joined, namespace);
    } catch (StatementException e) {
      throw e.tracedBack(joined, sql);
    }
  }

  private static boolean isDropOfTrigger(Words words) {
    return words.are(0, "DROP", "TRIGGER")
        && words.contains(new Words.Range(3, words.size()), "ON");
  }

  /** Whether {@code public.} is the only schema in the text, and can be nothing but a schema. */
  private static boolean needsNoTree(StatementNames names) {
    Words words = names.words;
    return names.namespace.isPublicOnly()
        && !isChecked(words.sql())
        && names.namespace.schema().schemas().size() == 1
        && names.namespace.schema().name().equals(Schema.PUBLIC)
        && IntStream.range(0, words.size())
            .noneMatch(i ->
                words.are(i, "WITH")
                    || (words.afterName(i) == i + 1
                        && SqlNames.same(words.unquoted(i), Schema.PUBLIC)));
  }

  private static String onTree(String sql, Namespace namespace) throws StatementException {
    StatementNames names = new StatementNames(sql, namespace);
    StatementException failure;
    try {
      if (walk(names)) {
        return names.text();
      }
      failure =
          Refusal.unsupported(
              "this statement cannot use the search path; give each name its schema, and SET"
                  + " search_path = public");
    } catch (StatementException e) {
      if (!e.error().sqlState().equals(Refusal.SYNTAX)) {
        throw e;
      }
      String respelled = Respelling.of(sql);
      if (!respelled.equals(sql)) {
        return onTree(respelled, namespace);
      }
      failure = e;
    }
    names.resolveRemaining(false);
    if (names.dependsOnPath()) {
      throw failure;
    }
    return names.text();
  }

  /** Returns false for a kind of statement whose names are not known. */
  private static boolean walk(StatementNames names) throws StatementException {
    ParsableText parsable = new ParsableText(names.words);
    String sql = parsable.toString();
    DefinitionNames walker = new DefinitionNames(names);
    SqlParser parser = new SqlParser(sql, Dialect.EXTENDED);
    Utility utility = parser.parseUtility();
    StatementTree tree = null;
    if (utility != null) {
      walker.resolve(utility);
    } else if (parsable.isCall()) {
      walker.expression(parser.parseExpression());
    } else if (WritingWith.isMeantBy(StatementShape.of(sql))) {
      walker.writingWith(WritingWith.parse(sql));
    } else {
      tree = parser.parseWithHints().tree();
      tree = tree == null ? inSqlitesDialect(sql) : tree;
      if (!walker.resolve(tree)) {
        return false;
      }
    }
    walker.finish();
    names.resolveRemaining(tree instanceof Definition.CreateIndex);
    return true;
  }

  /** Parses a text that uses a word such as OFFSET as a name, or reports the syntax error. */
  private static StatementTree inSqlitesDialect(String sql) throws StatementException {
    try {
      return ParsedStatement.of(sql, Dialect.UNAMBIGUOUS_SQLITE).tree();
    } catch (StatementException invalid) {
      return ParsedStatement.of(sql, Dialect.EXTENDED).tree();
    }
  }

  /** Resolves the type of a routine's variable. */
  public static RoutineType ofVariable(RoutineType type, Namespace namespace)
      throws StatementException {
    if (type.schema() == null && namespace.isPublicOnly()) {
      return type;
    }
    String name = type.path().get(0);
    boolean isTable =
        switch (type.kind()) {
          case ROW_OF -> true;
          case TYPE_OF -> type.path().size() > 1;
          default -> RoutineNames.isTable(type.schema(), name, namespace);
        };
    String stored = namespace.find(isTable ? Space.RELATION : Space.TYPE, type.schema(), name);
    if (stored != null && (isTable || type.kind() == RoutineType.Kind.NAMED)) {
      return type.withStoredName(stored);
    } else if (type.schema() == null) {
      return type;
    }
    String schema = namespace.schema().schemaNamed(type.schema());
    if (schema == null) {
      throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + type.schema());
    }
    return type.withStoredName(new QualifiedName(schema, name).stored());
  }
}
