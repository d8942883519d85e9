package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts the arguments of the functions on JSON, and types their results. */
final class JsonCalls {
  private enum Parameter {
    DOCUMENT,
    /** Any value or row, which becomes JSON. */
    VALUE,
    FLAG,
    /** A key, an index or an array of them. */
    PATH
  }

  /**
   * The types of a function.
   *
   * @param result null for a document
   * @param parameters the last one stands for all further ones
   */
  private record Signature(OperandType result, List<Parameter> parameters) {
    static Signature of(OperandType result, Parameter... parameters) {
      return new Signature(result, List.of(parameters));
    }
  }

  private static final Pattern JAVA_NAME = Pattern.compile("lockstep_(?:to_jsonb?|jsonb?_(\\w+))");

  private final RewriteContext context;
  private final JsonRules rules;

  JsonCalls(RewriteContext context, JsonRules rules) {
    this.context = context;
    this.rules = rules;
  }

  private static Signature signature(String function) {
    Matcher name = JAVA_NAME.matcher(function);
    if (!name.matches()) {
      return null;
    }
    return switch (Objects.toString(name.group(1), "to")) {
      case "to", "agg", "object_agg", "build_array", "build_object" ->
          Signature.of(null, Parameter.VALUE);
      case "concat", "strip_nulls" -> Signature.of(null, Parameter.DOCUMENT);
      case "delete", "delete_all", "delete_path", "extract_path" ->
          Signature.of(null, Parameter.DOCUMENT, Parameter.PATH);
      case "set", "insert" ->
          Signature.of(
              null, Parameter.DOCUMENT, Parameter.PATH, Parameter.DOCUMENT, Parameter.FLAG);
      case "contains" -> Signature.of(OperandType.BOOLEAN, Parameter.DOCUMENT);
      case "exists", "exists_all", "exists_any" ->
          Signature.of(OperandType.BOOLEAN, Parameter.DOCUMENT, Parameter.PATH);
      case "extract_path_text", "pretty", "rows", "typeof" ->
          Signature.of(OperandType.TEXT, Parameter.DOCUMENT, Parameter.PATH);
      case "array_length" -> Signature.of(OperandType.INTEGER, Parameter.DOCUMENT);
      default -> null;
    };
  }

  /** Rewrites a call, or returns null if the ordinary rules apply. */
  Operand apply(Expression node, List<Operand> arguments) throws StatementException {
    String name = node.name();
    if (signature(name) != null) {
      converted(name, arguments).forEach(context::put);
      if (node.detail() instanceof Detail.Call call && call.distinct() && arguments.size() == 1) {
        sortDistinct(node, arguments.get(0));
      }
      return result(node, name, context.text.current(node.span()));
    } else if ((name.equals("jsonb_set") || name.equals("jsonb_insert"))
        && hasPostgresPath(arguments)) {
      Operand flag =
          arguments.size() == 4
              ? arguments.get(3)
              : new Operand(null, name.equals("jsonb_set") ? "1" : "0", OperandType.BOOLEAN);
      return call(node, name, List.of(arguments.get(0), arguments.get(1), arguments.get(2), flag));
    } else if (name.startsWith("json")) {
      // SQLite's functions embed a document only if it comes straight from one of them.
      for (Operand argument : arguments) {
        if (rules.owns(argument.type().custom())
            && argument.column() == null
            && !name.equals("json")) {
          context.put(argument.with("json(" + argument.sql() + ")", argument.type()));
        }
      }
    } else if (name.matches("lockstep_(greatest|least)")
        && arguments.stream().anyMatch(each -> each.type().matches(JsonRules.JSONB))) {
      throw Refusal.unsupported("greatest() and least() are not supported for JSONB; use CASE");
    }
    return null;
  }

  /** PostgreSQL finds an aggregate's distinct values by sorting them, and queries rely on that. */
  private void sortDistinct(Expression call, Operand value) throws StatementException {
    if (value.isRepeatable()
        && call.clauses().stream().noneMatch(each -> each.form() == Form.SORT_KEY)) {
      Span span = value.node().span();
      String key = Objects.toString(rules.casts().customs.sortKey(value), value.sql());
      context.text.replace(span, context.text.current(span) + " ORDER BY " + key + " NULLS LAST");
    }
  }

  /** SQLite has functions of the same names, whose paths begin with a dollar sign. */
  private static boolean hasPostgresPath(List<Operand> arguments) {
    return arguments.size() == 4
        || (arguments.size() == 3
            && (JsonRules.isArray(arguments.get(1))
                || (arguments.get(1).literal() instanceof String path && !path.startsWith("$"))));
  }

  /**
   * Replaces a node with a call of the Java function that has this name after {@code lockstep_}.
   */
  Operand call(Expression node, String name, List<Operand> arguments) throws StatementException {
    String function = "lockstep_" + name;
    return result(
        node,
        function,
        converted(function, arguments).stream()
            .map(Operand::sql)
            .collect(Collectors.joining(", ", function + "(", ")")));
  }

  private static Operand result(Expression node, String function, String sql) {
    OperandType type =
        Objects.requireNonNullElse(signature(function).result(), documentType(function));
    return new Operand(node, TypeMarker.around(sql, type), type);
  }

  private static OperandType documentType(String function) {
    return function.contains("jsonb") ? JsonRules.JSONB : JsonRules.JSON;
  }

  private List<Operand> converted(String function, List<Operand> arguments)
      throws StatementException {
    List<Parameter> parameters = signature(function).parameters();
    List<Operand> converted = new ArrayList<>();
    for (Operand argument : arguments) {
      converted.add(
          switch (parameters.get(Math.min(converted.size(), parameters.size() - 1))) {
            case DOCUMENT -> rules.as(documentType(function), argument);
            case VALUE -> argument.with(toJson(argument), JsonRules.JSON);
            case FLAG -> rules.casts().toCondition(argument);
            case PATH -> path(function, argument);
          });
    }
    return converted;
  }

  private static Operand path(String function, Operand argument) throws StatementException {
    if (JsonRules.isJson(argument)) {
      throw TypeErrors.noFunction(function, argument);
    }
    return argument;
  }

  /** Returns SQL for a value as a JSON text, or for NULL as NULL. */
  private String toJson(Operand value) throws StatementException {
    TypeErrors.refuseInterval(value.type());
    if (JsonRules.isJson(value)) {
      return rules.as(JsonRules.JSON, value).sql();
    } else if (value.literal() != null) {
      return Coercion.literal(Json.text(value.literal()));
    }
    if (value.is(Kind.ANY)) {
      context.restrictParameters(value, ParameterCheck.Rule.NO_TYPED_VALUE);
    }
    return "lockstep_json_of(%s, %s)"
        .formatted(
            PaddingRules.withPadding(value).sql(),
            Coercion.literal(value.type().toConversionTarget().sql()));
  }

  /**
   * Rewrites an argument that names a table, as in {@code to_jsonb(t)}. Returns null for others.
   */
  Operand row(Expression call, Expression argument, NameScope scope) throws StatementException {
    String alias = call.form() == Form.CALL ? tableName(call, argument, scope) : null;
    Relation table = alias == null ? null : scope.table(alias);
    if (table == null) {
      return null;
    }
    String qualifier = Words.name(alias) + ".";
    StringJoiner members = new StringJoiner(" || ", "", " || '}'");
    String separator = "{";
    for (Relation.Column column : table.columns()) {
      if (!column.hidden()) {
        members.add(Coercion.literal(separator + Json.quoted(column.name()) + ":"));
        members.add(
            "ifnull("
                + toJson(column.operand(qualifier + Words.name(column.name())))
                + ", 'null')");
        separator = ",";
      }
    }
    // A row of NULLs is taken for the one that an outer join has not found.
    String isMissing =
        table.columns().stream()
            .filter(column -> !column.hidden())
            .map(column -> qualifier + Words.name(column.name()) + " IS NULL")
            .collect(Collectors.joining(" AND "));
    String sql =
        table.optional() || !table.primaryKey().isEmpty()
            ? "iif(%s, NULL, %s)".formatted(isMissing, members)
            : members.toString();
    return new Operand(argument, sql, JsonRules.JSON);
  }

  /** Returns the name in {@code t.*}, or a bare name that no column has; otherwise null. */
  private static String tableName(Expression call, Expression argument, NameScope scope) {
    Signature signature = signature(call.name());
    if (signature == null || !signature.parameters().contains(Parameter.VALUE)) {
      return null;
    } else if ("ROW".equals(OperatorRules.nameOf(argument)) && argument.operands().size() == 2) {
      return argument.operand(1).name();
    }
    boolean isBare = argument.form() == Form.COLUMN && argument.qualifier() == null;
    return isBare && scope.resolve(null, argument.name()) == null ? argument.name() : null;
  }
}
