package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.JsonForms;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.inverted.TermKind;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lowers the keys of a {@link GinDefinition} to those of an {@link InvertedIndex}. */
public final class InvertedKeys {
  static final SqlFunction FUNCTION =
      SqlFunction.internal(GinDefinition.KEY + "(description, value)")
          .with(takes(ParameterType.ANY, ParameterType.ANY).loweredBy(InvertedKeys::lower));

  private static final Set<String> INFALLIBLE_FUNCTIONS =
      Set.of(
          "array_to_string",
          "btrim",
          "coalesce",
          "lower",
          "ltrim",
          "nullif",
          "replace",
          "rtrim",
          "trim",
          "unaccent",
          "upper");

  private static final Set<String> CASE_FUNCTIONS = Set.of("lockstep_lower", "lockstep_upper");

  private static final Pattern TEXT_TYPE = Pattern.compile("(?i)(LOCKSTEP_(VARCHAR_)?)?TEXT");

  private InvertedKeys() {}

  /** A key that can have no terms, such as an integer, stays as it is. */
  private static Operand lower(Call call) throws StatementException {
    Operand value = call.argument(1);
    TermKind kind = kindOf(String.valueOf(call.argument(0).literal()), value);
    String sql = value.exact().sql();
    if (kind == null || call.node().operand(1).contains(InvertedKeys::mayFail)) {
      return call.result("(" + sql + ")");
    } else if (kind.equals(TermKind.TRIGRAMS)) {
      // LIKE sees the text of a nested document with PostgreSQL's blanks.
      sql = JsonForms.spaced(value).sql();
      sql = sourceOfTrigrams(new SqlParser(sql, Dialect.SQLITE).parseExpression()).span().in(sql);
    }
    return call.result(new InvertedIndex.Key(kind, sql).declared());
  }

  private static @Nullable TermKind kindOf(String description, Operand value)
      throws StatementException {
    SqlType type = value.type();
    boolean isJsonb = type.matches(JsonTypes.JSONB);
    return switch (description) {
      case "gin gin_trgm_ops", "gist gist_trgm_ops" ->
          type.is(Kind.TEXT) || CitextTypes.isCitext(value) ? TermKind.TRIGRAMS : null;
      case "gin jsonb_path_ops" -> isJsonb ? TermKind.JSONB_PATHS : null;
      case "gin", "gin jsonb_ops", "gin array_ops", "gin gin__int_ops" ->
          type.is(Kind.CUSTOM) && type.custom() instanceof ArrayType array
              ? TermKind.ofArray(array.element().sql())
              : isJsonb ? TermKind.JSONB : null;
      default -> null;
    };
  }

  /**
   * TEMP triggers compute the keys, and SQLite runs those in another order on each replica. If a
   * key could fail, replicas could thus report different errors for one write.
   */
  private static boolean mayFail(Bound part) {
    return switch (part.form()) {
      case COLUMN, NULL, NUMBER, STRING, GROUP, COLLATE, CONCATENATION -> false;
      case CAST, POSTFIX_CAST -> !part.is(Kind.TEXT) && part.operand(0).literal() == null;
      case CALL -> !INFALLIBLE_FUNCTIONS.contains(part.name());
      case JSON_PATH, OPERATOR ->
          !Set.of("->", "->>", "#>", "#>>").contains(part.name())
              || !part.operand(0).type().matches(JsonTypes.JSONB)
              || part.operand(1).contains(key -> key.form() == Form.COLUMN || isSqlitePath(key));
      default -> true;
    };
  }

  private static boolean isSqlitePath(Bound key) {
    return key.literal() instanceof String path && path.startsWith("$");
  }

  /** Whether a lowered node is a cast that changes no text. */
  public static boolean isCastToText(Expression node) {
    return node.form() == Form.CAST && TEXT_TYPE.matcher(node.name()).matches();
  }

  /** Returns a lowered text without the outer calls and casts that leave its trigrams the same. */
  public static Expression sourceOfTrigrams(Expression text) {
    Expression value = text.ungrouped();
    boolean keepsTrigrams =
        value.form() == Form.COLLATE
            || isCastToText(value)
            || (value.form() == Form.CALL && CASE_FUNCTIONS.contains(value.name()));
    return keepsTrigrams ? sourceOfTrigrams(value.operand(0)) : value;
  }
}
