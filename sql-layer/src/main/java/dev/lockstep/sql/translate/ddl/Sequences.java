package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates statements on sequences. A sequence is a one-row table holding the next value and the
 * increment, so it is replicated, copied and listed like any table. Hibernate emulates sequences in
 * the same way.
 */
public final class Sequences {
  private static final String NEXT = "next_val";
  private static final String INCREMENT = "increment_by";

  /** The column list that ends the definition of every sequence table. */
  public static final String COLUMNS =
      "(" + NEXT + " BIGINT NOT NULL, " + INCREMENT + " BIGINT NOT NULL)";

  private Sequences() {}

  /** Translates {@code CREATE SEQUENCE [IF NOT EXISTS] name …}. */
  static List<String> create(String sql, Definition.CreateSequence create, SchemaReader schema)
      throws UntranslatableException, SQLException {
    SequenceOptions options = SequenceOptions.of(create.options());
    if (options == null) {
      return null;
    }
    Definition.Head head = create.head();
    List<String> statements = statements(head.name().span().in(sql), head.ifNotExists(), options);
    return head.ifNotExists() && schema.isUsed(head.name().name())
        ? statements.subList(0, 1)
        : statements;
  }

  /**
   * Returns the statements that create a sequence's table and insert its row.
   *
   * @param sequence the name as written in SQL
   */
  static List<String> statements(String sequence, boolean ifNotExists, SequenceOptions options) {
    return List.of(
        "CREATE TABLE %s%s %s".formatted(ifNotExists ? "IF NOT EXISTS " : "", sequence, COLUMNS),
        "INSERT INTO %s (%s, %s) SELECT %d, %d WHERE NOT EXISTS (SELECT 1 FROM %s)"
            .formatted(sequence, NEXT, INCREMENT, options.start(), options.increment(), sequence));
  }

  /** Translates {@code DROP SEQUENCE [IF EXISTS] name [IF EXISTS] [RESTRICT]}. */
  static List<String> drop(String sql, Definition.Drop drop, SchemaReader schema)
      throws UntranslatableException, SQLException {
    if (drop.behavior() == Definition.DropBehavior.CASCADE) {
      return null;
    }
    if (drop.ifExists() && !schema.isUsed(drop.name().name())) {
      // DROP TABLE would hit a table that another client creates under this name meanwhile.
      return List.of(AlterConditions.nothing(drop.name().name()));
    }
    check(drop.name().name(), schema);
    return List.of(
        "DROP TABLE " + (drop.ifExists() ? "IF EXISTS " : "") + drop.name().span().in(sql));
  }

  /** Translates {@code ALTER SEQUENCE name {RESTART WITH n | INCREMENT BY n} …}. */
  static List<String> alter(String sql, Definition.AlterSequence alter, SchemaReader schema)
      throws UntranslatableException, SQLException {
    List<String> changes = new ArrayList<>();
    for (SequenceOption option : alter.options()) {
      boolean restarts = option.kind() == SequenceOption.Kind.RESTART;
      if (!restarts && option.kind() != SequenceOption.Kind.INCREMENT) {
        return null;
      } else if (option.value() == null) {
        throw new UntranslatableException(option.kind() + " without a number");
      }
      long number = whole(option.value());
      if (!restarts && number == 0) {
        throw SequenceOptions.cannotCount();
      }
      changes.add((restarts ? NEXT : INCREMENT) + " = " + number);
    }
    if (changes.isEmpty()) {
      return null;
    }
    check(alter.name().name(), schema);
    return List.of("UPDATE " + alter.name().span().in(sql) + " SET " + String.join(", ", changes));
  }

  private static long whole(String number) throws InvalidStatementException {
    try {
      return Long.parseLong(number);
    } catch (NumberFormatException e) {
      throw SequenceOptions.cannotCount();
    }
  }

  /**
   * Translates a statement that only fetches a sequence's next value, in standard, PostgreSQL,
   * Oracle or DB2 syntax: {@code SELECT NEXT VALUE FOR s}, {@code VALUES NEXT VALUE FOR s}, {@code
   * CALL NEXT VALUE FOR s}, {@code SELECT nextval('s')}, {@code SELECT s.nextval FROM dual}.
   *
   * @return null for any other statement
   */
  public static String next(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    if (!words.isOneOf(0, "SELECT", "VALUES", "CALL")) {
      return null;
    }
    int begin = words.isSymbol(1, '(') && words.are(0, "VALUES") ? 2 : 1;
    Call call = Call.at(words, begin);
    if (call == null) {
      call = Call.ofOracle(words, begin);
    }
    if (call == null) {
      return null;
    }
    int end = call.end() + (begin == 2 && words.isSymbol(call.end(), ')') ? 1 : 0);
    String label = words.text(begin, call.end());
    int alias = words.are(end, "AS") ? end + 1 : end;
    if (words.are(0, "SELECT")
        && words.afterName(alias) == alias + 1
        && !words.are(alias, "FROM")) {
      label = words.unquoted(alias);
      end = alias + 1;
    }
    if (words.are(end, "FROM") && words.isOneOf(end + 1, "DUAL", "SYSIBM")) {
      end = words.are(end + 1, "DUAL") ? end + 2 : words.afterName(end + 1);
    }
    if (end < words.size()) {
      return null;
    }
    check(call.sequence(), schema);
    return SequenceUpdate.ofQuery(call.sequence(), label);
  }

  /**
   * Rewrites every next-value expression in the statement as {@code nextval('s')}.
   *
   * @return null if nothing needs rewriting
   */
  public static String withCalls(Words words) {
    StringBuilder out = new StringBuilder();
    int written = 0;
    for (int i = 1; i < words.size(); i++) {
      Call call = Call.at(words, i);
      boolean isDefault = words.are(i - 1, "DEFAULT");
      boolean plain = words.are(i, "NEXTVAL") && words.close(i + 1) == i + 3;
      if (call == null || plain && !isDefault) {
        continue;
      }
      String function = "nextval(" + Words.string(call.sequence()) + ")";
      out.append(words.sql(), written, words.tokens().get(i).start())
          .append(isDefault ? "(" + function + ")" : function);
      written = words.tokens().get(call.end() - 1).end();
      i = call.end() - 1;
    }
    return written == 0 ? null : out.append(words.sql().substring(written)).toString();
  }

  private static void check(String name, SchemaReader schema)
      throws UntranslatableException, SQLException {
    List<SchemaReader.TableColumn> columns = schema.columns(name);
    if (columns.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such sequence: " + name);
    }
    if (columns.size() != 2
        || !SqlNames.same(NEXT, columns.get(0).name())
        || !SqlNames.same(INCREMENT, columns.get(1).name())) {
      throw new InvalidStatementException(
          SqlState.WRONG_OBJECT_TYPE.code(), name + " is not a sequence");
    }
  }

  /**
   * A next-value expression.
   *
   * @param end the index after its last token
   */
  record Call(String sequence, int end) {
    /** Returns the next-value expression that starts at {@code index}, or null. */
    static Call at(Words words, int index) {
      if (words.are(index, "NEXT", "VALUE", "FOR") || words.are(index, "NEXTVAL", "FOR")) {
        int name = words.are(index, "NEXT") ? index + 3 : index + 2;
        int end = words.afterName(name);
        return end == name ? null : new Call(words.unquoted(end - 1), end);
      }
      if (words.are(index, "NEXTVAL") && words.isSymbol(index + 1, '(')) {
        int close = words.close(index + 1);
        boolean plain =
            words.is(index + 2, SqlToken.Type.STRING)
                && (close == index + 3
                    // Also accept PostgreSQL's nextval('s'::regclass).
                    || close == index + 6 && words.isSymbol(index + 3, ':'));
        return plain
            ? new Call(NextValueFunction.sequence(words.unquoted(index + 2)), close + 1)
            : null;
      }
      return null;
    }

    /**
     * Parses Oracle's syntax {@code name.nextval}, or returns null. Use only for a statement that
     * does nothing but fetch the value; elsewhere the same syntax is a column reference.
     */
    static Call ofOracle(Words words, int index) {
      int end = words.afterName(index);
      return end > index + 1 && words.are(end - 1, "NEXTVAL")
          ? new Call(words.unquoted(index), end)
          : null;
    }
  }
}
