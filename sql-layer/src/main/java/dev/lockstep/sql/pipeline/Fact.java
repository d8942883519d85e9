package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.facts.rows.FlooredInsert;
import dev.lockstep.sql.facts.rows.RowAccess;
import dev.lockstep.sql.facts.rows.RowAccesses;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.Variant;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.util.Optional;

/**
 * A kind of result that the {@link AnalysisCache} holds for a text.
 *
 * @param scope the options of the sessions for which the result holds, or empty for all sessions
 * @param outlivesSchema whether a result is cached even if it was found under a newer schema than
 *     the cache's
 */
record Fact<T>(String name, String scope, boolean outlivesSchema, Weigher<T> weigher) {
  private Fact(String name, boolean outlivesSchema, Weigher<T> weigher) {
    this(name, "", outlivesSchema, weigher);
  }

  /** Returns the memory that a result takes, in characters of SQL, or {@link #UNCACHED}. */
  interface Weigher<T> {
    long weigh(String text, T result);
  }

  static final long UNCACHED = -1;

  static final Fact<RequiredRights> RIGHTS = new Fact<>("rights", false, Fact::weighRights);
  static final Fact<StatementRanges> RANGES = new Fact<>("ranges", false, Fact::weighRanges);
  static final Fact<TableUse> TABLES =
      new Fact<>("tables", false, (text, use) -> Fact.NAME_CHARACTERS);

  // A resumed INSERT must get its key even while the cache is still of an older schema.
  static final Fact<RowAccess> ROW_ACCESS =
      new Fact<>("row access", true, (text, access) -> weighInsert(text));
  static final Fact<Optional<FlooredInsert>> FLOORED =
      new Fact<>("floored", true, (text, insert) -> weighInsert(text));

  static final Fact<Optional<SerialInsert>> SERIAL =
      new Fact<>(
          "serial",
          true,
          (text, insert) -> insert.map(each -> (long) each.sql().length()).orElse(0L));

  static final Fact<OpenParameters> OPEN_PARAMETERS =
      new Fact<>("open parameters", false, (text, open) -> weighNote(text, open.size()));

  private static final Weigher<DescribedStatement> DESCRIPTION = Fact::weighDescription;

  /** What is known about one column, parameter or table counts as this many characters. */
  private static final long NAME_CHARACTERS = 128;

  /** Each unit of {@link StatementRanges#size} counts as this many characters. */
  private static final long TERM_CHARACTERS = 64;

  /** A rewritten INSERT counts as this many copies of its text. */
  private static final long INSERT_COPIES = 8;

  /** Returns the fact for the translation of a text. */
  static Fact<Analysis> analysis(ClientOptions options) {
    return new Fact<>(
        "analysis", options.key(), false, (text, analysis) -> weighAnalysis(analysis));
  }

  /** Returns the fact that a text cannot be translated. */
  static Fact<Boolean> refusal(ClientOptions options) {
    return new Fact<>("refusal", options.key(), false, (text, isRefused) -> weighNote(text, 0));
  }

  /** Returns the fact for the types of the statement with this 0-based index in its text. */
  static Fact<DescribedStatement> description(ClientOptions options, int number) {
    return new Fact<>("description " + number, options.key(), false, DESCRIPTION);
  }

  /**
   * A statement such as CREATE USER may contain a password, so its text is never kept. Nor is a
   * translation that relies on the roles, which change without the schema.
   */
  private static long weighAnalysis(Analysis analysis) {
    return analysis.statements().stream()
            .anyMatch(each ->
                each.access() != null
                    || RoleList.isGuard(each.sql())
                    || ScriptSchema.isSkippedWithoutUsers(each))
        ? UNCACHED
        : analysis.statements().stream().mapToLong(Fact::weighColumns).sum();
  }

  /** A short {@code SELECT *} can have hundreds of columns. */
  private static long weighColumns(AnalyzedStatement statement) {
    return NAME_CHARACTERS * statement.columns().size()
        + weighProgram(statement)
        + statement.variants().stream()
            .map(Variant::statement)
            .mapToLong(variant -> variant.sql().length() + weighColumns(variant))
            .sum();
  }

  /** The text of a call says nothing about the size of its program. */
  private static long weighProgram(AnalyzedStatement statement) {
    return statement.program() == null
        ? 0
        : 2L * statement.sql().length() + NAME_CHARACTERS * statement.program().parts().size();
  }

  private static long weighRights(String sql, RequiredRights rights) {
    return AccessTable.isChange(sql) || DatabaseSettings.isChange(sql)
        ? UNCACHED
        : NAME_CHARACTERS * rights.demands().size();
  }

  private static long weighRanges(String sql, StatementRanges ranges) {
    return ranges.isOpaque() && changesAccess(sql) ? UNCACHED : TERM_CHARACTERS * ranges.size();
  }

  private static long weighNote(String text, int parameters) {
    return changesAccess(text) ? UNCACHED : TERM_CHARACTERS * parameters;
  }

  private static long weighInsert(String sql) {
    return sql.length() > RowAccesses.CHARACTERS_MAX ? UNCACHED : INSERT_COPIES * sql.length();
  }

  private static long weighDescription(String text, DescribedStatement described) {
    AnalyzedStatement statement = described.statement();
    return changesAccess(text)
        ? UNCACHED
        : statement.sql().length()
            + 2 * weighColumns(statement)
            + NAME_CHARACTERS * statement.parameterCount();
  }

  private static boolean changesAccess(String text) {
    return StatementSplitter.split(text).stream()
        .map(StatementShape::of)
        .anyMatch(AccessStatements::isMeantBy);
  }
}
