package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Names the results of a query. One that is no column and has no alias is named after its text, in
 * which casts, intervals, ILIKE, clocks and a few functions are respelled. Released programs look
 * their results up by these labels, so the rules never change.
 */
public final class Labels extends TreeWalker<RuntimeException> {
  private static final Set<String> IN_LOWER_CASE =
      Set.of("greatest", "least", "date_trunc", "date_part", "trunc", "truncate");
  private static final List<String> FIELDS =
      List.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
  private static final Pattern AFTER_FIRST_UNIT = Pattern.compile("S?(\\W.*)?$", Pattern.DOTALL);
  private static final Pattern ARRAY_TYPE =
      Pattern.compile("(?is).*(\\sARRAY|\\[[\\d\\s\\[\\]]*+)");
  private static final Pattern ZONED_TYPE =
      Pattern.compile("(\\w+)\\s*+(\\([^)]*\\))?\\s*+WITH(OUT)?\\s+TIME\\s+ZONE");

  private static final Pattern LOOKUP = Pattern.compile("(?i)reg(class|type|namespace)");

  private static final Set<String> BY_NAME = Set.of("currval", "lastval", "pg_get_serial_sequence");
  private static final Set<String> OF_ENUMS = Set.of("enum_range", "enum_first", "enum_last");

  private static final Set<String> OF_ROWS =
      Set.of("row_to_json", "to_json", "to_jsonb", "json_agg", "jsonb_agg");

  private final EditedText text;
  private final Predicate<Expression> shortensLabel;
  private final Predicate<Expression> isCastToDomain;

  /** A result that depends on the definition of a domain or an enum is not respelled at all. */
  private boolean staysAsWritten;

  /** With some forms in it, a call is named after its function, and other results as written. */
  private boolean isShort;

  private Labels(
      String sql, Predicate<Expression> isCastToDomain, Predicate<Expression> shortensLabel) {
    this.shortensLabel = shortensLabel;
    this.isCastToDomain = isCastToDomain;
    this.text = new EditedText(sql);
  }

  /**
   * Returns the label of a result other than {@code *}.
   *
   * @param shortensLabel finds the calls that return sets, and the changed table's alias in
   *     RETURNING
   */
  public static String of(
      QueryTree.Output output,
      String sql,
      Predicate<Expression> isCastToDomain,
      Predicate<Expression> shortensLabel) {
    Expression inner = output.expression().bare();
    if (output.alias() != null) {
      return output.alias();
    } else if (inner.form() == Form.COLUMN && !inner.isWord("LOCALTIMESTAMP")) {
      return inner.name();
    } else if (BY_NAME.stream().anyMatch(output.expression()::isCallOf)) {
      return inner.name();
    }
    Expression value = output.expression();
    if (value.detail() instanceof Detail.Field field) {
      return field.name();
    } else if (isLookup(value)) {
      boolean castsColumn = value.form() != Form.CALL && value.operand(0).form() == Form.COLUMN;
      return castsColumn ? value.operand(0).name() : SqlNames.lower(value.name());
    }
    Labels labels = new Labels(sql, isCastToDomain, shortensLabel);
    labels.expression(value);
    if (labels.isShort && (value.form() == Form.CALL || value.form() == Form.ARRAY)) {
      return value.form() == Form.CALL ? value.name() : "array";
    }
    return labels.isShort || labels.staysAsWritten ? value.span().in(sql) : labels.textOf(value);
  }

  /**
   * Whether this is a cast such as {@code 't'::regclass}, or a call such as {@code
   * to_regclass('t')}.
   */
  private static boolean isLookup(Expression node) {
    return switch (node.form()) {
      case CAST, POSTFIX_CAST -> LOOKUP.matcher(node.name()).matches();
      case CALL ->
          node.name().startsWith("to_")
              && LOOKUP.matcher(node.name().substring("to_".length())).matches();
      default -> false;
    };
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    staysAsWritten |=
        isCastToDomain.test(node) || (node.form() == Form.CALL && OF_ENUMS.contains(node.name()));
    isShort |=
        shortensLabel.test(node)
            || (node.form() == Form.ARRAY && node.query() != null)
            || joinsDistinctTexts(node)
            || convertsRowOfSubquery(node);
    String spelling = respelled(node);
    if (spelling != null) {
      text.replace(node.span(), spelling);
    }
  }

  @Override
  protected void select(QueryTree.Select select) {
    isShort |= !select.distinctOn().isEmpty();
    super.select(select);
  }

  private static boolean joinsDistinctTexts(Expression node) {
    return node.isCallOf("string_agg")
        && node.detail() instanceof Detail.Call call
        && call.distinct()
        && !call.withinGroup()
        && node.operands().size() == 2
        && !node.operand(1).name().equals(",");
  }

  private static boolean convertsRowOfSubquery(Expression node) {
    if (node.form() != Form.CALL
        || !OF_ROWS.contains(node.name())
        || node.operands().size() != 1
        || node.operand(0).form() != Form.SUBQUERY) {
      return false;
    }
    QueryTree.Select select = node.operand(0).query().selects().get(0);
    Expression result = select.outputs().get(0).expression();
    return select.from().stream().anyMatch(join -> result.isWord(join.name()));
  }

  private @Nullable String respelled(Expression node) {
    return switch (node.form()) {
      case POSTFIX_CAST, TYPED_LITERAL -> cast(node);
      case CAST ->
          node.name().contains("(") && !typeName(node.name()).equals(node.name())
              ? cast(node)
              : null;
      case INTERVAL -> interval(node);
      case STRING ->
          Character.toUpperCase(text.charAt(node.span().start())) == 'N'
              ? Words.string(node.name())
              : null;
      case LIKE ->
          node.name().endsWith("ILIKE") && node.operand(1).form() != Form.QUANTIFIED
              ? ilike(node)
              : null;
      case COLUMN -> node.isWord("LOCALTIMESTAMP") ? "CAST(CURRENT_TIMESTAMP AS TIMESTAMP)" : null;
      case NEXT_VALUE -> nextValue(node.name());
      case CALL -> call(node);
      default -> null;
    };
  }

  private @Nullable String cast(Expression node) {
    if (ARRAY_TYPE.matcher(node.name()).matches()) {
      return null;
    }
    String operand = textOf(node.operand(0));
    return SqlNames.upper(node.name()).startsWith("INTERVAL")
        ? "interval(" + operand + ")"
        : "CAST(" + operand + " AS " + typeName(node.name()) + ")";
  }

  private static String typeName(String written) {
    Matcher zoned = ZONED_TYPE.matcher(SqlNames.upper(written));
    return zoned.matches()
        ? zoned.group(1)
            + (zoned.group(3) == null ? "TZ" : "")
            + Objects.toString(zoned.group(2), "")
        : written;
  }

  private String ilike(Expression node) {
    Expression pattern = node.operand(1);
    boolean hasPath = pattern.contains(part -> part.form() == Form.JSON_PATH);
    return (hasPath ? "%s %s lockstep_ilike() || (%s)%s" : "%s %s lockstep_ilike() || %s%s")
        .formatted(
            textOf(node.operand(0)),
            node.name().replace("ILIKE", "LIKE"),
            textOf(pattern),
            text.current(new Span(pattern.span().end(), node.span().end())));
  }

  private @Nullable String call(Expression node) {
    int start = node.span().start();
    if (IN_LOWER_CASE.contains(node.name()) && !node.operands().isEmpty()) {
      String rest = afterToken(start, node, 0);
      return (rest.startsWith("(") ? "" : "lockstep_")
          + node.name().replace("truncate", "trunc")
          + rest;
    } else if (node.name().equals("extract") && node.operands().size() == 2) {
      Span field = node.operand(0).span();
      String written = text.original(field);
      return "extract("
          + Words.string(SqlTokens.of(written).get(0).unquoted(written))
          + ","
          + afterToken(field.end(), node, 1);
    }
    return switch (node.name()) {
      case "now", "current_timestamp" -> clock(node, "TIMESTAMPTZ");
      case "nextval" -> nextValueOfCast(node);
      case "localtimestamp" -> clock(node, "TIMESTAMP");
      default -> null;
    };
  }

  private static @Nullable String nextValueOfCast(Expression call) {
    boolean isCast =
        call.operands().size() == 1
            && call.operand(0).form() == Form.POSTFIX_CAST
            && call.operand(0).operand(0).form() == Form.STRING;
    return isCast ? nextValue(NextValueFunction.sequence(call.operand(0).operand(0).name())) : null;
  }

  private static String nextValue(String sequence) {
    return "nextval(" + Words.string(sequence) + ")";
  }

  private @Nullable String clock(Expression call, String type) {
    if (call.operands().isEmpty()) {
      return "CURRENT_TIMESTAMP";
    }
    return call.operand(0).form() == Form.NUMBER
        ? "CAST(CURRENT_TIMESTAMP AS "
            + type
            + afterToken(call.span().start(), call, 0).strip()
            + ")"
        : null;
  }

  /** Returns the rest of a call after the first token between an offset and an operand. */
  private String afterToken(int offset, Expression call, int operand) {
    String before = text.original(new Span(offset, call.operand(operand).span().start()));
    return text.current(new Span(offset + SqlTokens.of(before).get(0).end(), call.span().end()));
  }

  private String interval(Expression interval) {
    String unit = unitOf(interval.name());
    Expression amount = interval.operand(0);
    Expression unsigned = amount.form() == Form.SIGN ? amount.operand(0) : amount;
    if (unit.isEmpty()) {
      return "interval(" + textOf(amount) + ")";
    } else if (unsigned.form() != Form.STRING) {
      return "( " + textOf(amount) + " * interval('1 " + unit + "'))";
    }
    String value = unsigned.name().strip();
    String ago = amount.form() == Form.SIGN && amount.name().equals("-") ? " ago" : "";
    return "interval("
        + Words.string(withUnits(value, firstUnit(value, interval.name())) + ago)
        + ")";
  }

  private static String unitOf(String fields) {
    return AFTER_FIRST_UNIT.matcher(fields).replaceFirst("");
  }

  private static String firstUnit(String value, String fields) {
    String[] range = fields.split(" TO ", 2);
    String unit = unitOf(range[value.matches("[+-]?[\\d.]+") ? range.length - 1 : 0]);
    return range.length > 1 && unit.equals("DAY") && value.matches("\\d+:\\S+") ? "HOUR" : unit;
  }

  /** Turns {@code '1 2:30' DAY TO MINUTE} into {@code 1 DAY 2 HOUR 30 MINUTE}. */
  private static String withUnits(String value, String firstUnit) {
    String[] numbers = value.split("[- :]", -1);
    int first = FIELDS.indexOf(firstUnit);
    if (first < 0 || numbers[0].isEmpty() || first + numbers.length > FIELDS.size()) {
      return value + " " + firstUnit;
    }
    return IntStream.range(0, numbers.length)
        .mapToObj(i -> numbers[i] + " " + FIELDS.get(first + i))
        .collect(Collectors.joining(" "));
  }

  private String textOf(Expression node) {
    return text.current(node.span());
  }
}
