package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names the results of a query as PostgreSQL does. */
public final class PostgresLabels {
  private static final String UNNAMED = "?column?";
  private static final Pattern MODIFIERS = Pattern.compile("\\([^)]*\\)|\\[[\\d\\s]*]|\\barray$");

  private PostgresLabels() {}

  /** Returns the label of a result other than {@code *}. */
  public static String of(Output output) {
    if (output.alias() != null) {
      return output.alias();
    }
    String name = nameOf(output.expression());
    return name != null ? name : kindOf(output.expression());
  }

  /** Returns the name of a column or function, which even a cast hands on. */
  private static @Nullable String nameOf(Expression value) {
    return switch (value.form()) {
      case COLUMN -> value.isWord("TRUE") || value.isWord("FALSE") ? null : value.name();
      case CALL -> functionOf(value);
      case NOW, ARRAY, ROW, EXISTS ->
          SqlNames.lower(value.form() == Form.NOW ? value.name() : value.form().name());
      case NEXT_VALUE -> "nextval";
      case OPERATOR -> value.name().equals("AT TIME ZONE") ? "timezone" : null;
      case CAST, POSTFIX_CAST, GROUP, COLLATE, SUBSCRIPT -> nameOf(value.operand(0));
      case SEARCHED_CASE, SIMPLE_CASE -> {
        int count = value.operands().size();
        boolean hasElse = count % 2 == (value.form() == Form.SIMPLE_CASE ? 0 : 1);
        yield hasElse ? nameOf(value.operand(count - 1)) : null;
      }
      case SUBQUERY -> {
        Select select = value.query().selects().get(0);
        Output first = select.outputs().get(0);
        yield select.isValues()
            ? "column1"
            : first.expression().form() == Form.STAR ? null : of(first);
      }
      default -> null;
    };
  }

  private static String functionOf(Expression call) {
    if (!call.name().equals("trim")) {
      return QualifiedName.localPart(call.name());
    }
    String side =
        call.detail() instanceof Detail.Keywords words ? words.beforeOperands().get(0) : "";
    return side.startsWith("LEADING") ? "ltrim" : side.startsWith("TRAILING") ? "rtrim" : "btrim";
  }

  private static String kindOf(Expression value) {
    return switch (value.form()) {
      case CAST, POSTFIX_CAST, TYPED_LITERAL -> internalName(value.name());
      case GROUP, COLLATE, SUBSCRIPT -> kindOf(value.operand(0));
      case SEARCHED_CASE, SIMPLE_CASE -> "case";
      case INTERVAL -> "interval";
      default -> UNNAMED;
    };
  }

  private static String internalName(String type) {
    String name =
        MODIFIERS.matcher(SqlNames.lower(type)).replaceAll(" ").strip().replaceAll("\\s+", " ");
    return switch (name) {
      case "smallint" -> "int2";
      case "int", "integer" -> "int4";
      case "bigint" -> "int8";
      case "dec", "decimal" -> "numeric";
      case "real" -> "float4";
      case "float", "double precision" -> "float8";
      case "boolean" -> "bool";
      case "char", "character", "nchar" -> "bpchar";
      case "char varying", "character varying" -> "varchar";
      case "time without time zone" -> "time";
      case "time with time zone" -> "timetz";
      case "timestamp without time zone" -> "timestamp";
      case "timestamp with time zone" -> "timestamptz";
      default ->
          QualifiedName.localPart(
              name.startsWith("\"") ? SqlTokens.of(type).get(0).unquoted(type) : name);
    };
  }
}
