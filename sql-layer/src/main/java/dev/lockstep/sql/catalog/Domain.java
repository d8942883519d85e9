package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A type with constraints. All SQL is as the client wrote it.
 *
 * @param collation the name after COLLATE, or null
 * @param defaultValue null if there is none
 * @param checks the conditions on VALUE, by the names of their constraints
 */
public record Domain(
    String name,
    String baseType,
    String collation,
    String defaultValue,
    boolean notNull,
    Map<String, String> checks) {
  public static Domain of(String sql, Definition.CreateDomain create) throws StatementException {
    Domain domain =
        new Domain(create.name().name(), create.type().text(), null, null, false, Map.of());
    for (Constraint constraint : create.constraints()) {
      domain = domain.with(sql, constraint);
    }
    return domain;
  }

  /** Adds a constraint that stands in {@code sql}. */
  public Domain with(String sql, Constraint constraint) throws StatementException {
    if (constraint.rule() instanceof Constraint.Default given) {
      return withDefault(given.value().span().in(sql));
    } else if (constraint.rule() instanceof Constraint.Collation own) {
      return withCollation(own.name());
    } else if (constraint.rule() instanceof Constraint.Nullable nullable) {
      return withNotNull(!nullable.allowed());
    } else if (constraint.rule() instanceof Constraint.Check check
        && constraint.clauses().isEmpty()) {
      String key =
          SqlNames.lower(
              Objects.requireNonNullElse(
                  constraint.name(), QualifiedName.localPart(name) + "_check"));
      for (int i = 1; checks.containsKey(key); i++) {
        if (constraint.name() != null) {
          throw Refusal.of(
              SqlState.DUPLICATE_OBJECT, "domain " + name + " already has a constraint " + key);
        }
        key = SqlNames.lower(QualifiedName.localPart(name)) + "_check" + i;
      }
      return withCheck(key, check.condition().span().in(sql));
    }
    throw Refusal.unsupported(
        constraint.span().in(sql) + " is not supported in a domain; declare it with the columns");
  }

  public Domain withName(String other) {
    return new Domain(other, baseType, collation, defaultValue, notNull, checks);
  }

  public Domain withCollation(String other) {
    return new Domain(name, baseType, other, defaultValue, notNull, checks);
  }

  /** Returns the COLLATE clause after a blank, or an empty text. */
  public String collateClause() {
    return collation == null ? "" : " COLLATE " + SqlNames.quoted(collation);
  }

  /** Returns the base type for a column, with the domain's collation unless it has its own. */
  public String typeFor(List<Constraint> ofColumn) {
    boolean hasOwn =
        ofColumn.stream().anyMatch(each -> each.rule() instanceof Constraint.Collation);
    return baseType + (hasOwn ? "" : collateClause());
  }

  public Domain withDefault(String value) {
    return new Domain(name, baseType, collation, value, notNull, checks);
  }

  public Domain withNotNull(boolean required) {
    return new Domain(name, baseType, collation, defaultValue, required, checks);
  }

  /** Sets a check, or removes it if the condition is null. */
  public Domain withCheck(String constraint, String condition) {
    Map<String, String> changed = new TreeMap<>(checks);
    changed.compute(SqlNames.lower(constraint), (key, old) -> condition);
    return new Domain(name, baseType, collation, defaultValue, notNull, changed);
  }

  /** Returns the statement that creates this domain. */
  public String sql() {
    StringBuilder sql =
        new StringBuilder(
            "CREATE DOMAIN " + SqlNames.quoted(name) + " AS " + baseType + collateClause());
    sql.append(notNull ? " NOT NULL" : "")
        .append(defaultValue == null ? "" : " DEFAULT " + defaultValue);
    checks.forEach((key, condition) ->
        sql.append(" CONSTRAINT " + SqlNames.quoted(key) + " CHECK (" + condition + ")"));
    return sql.toString();
  }

  /** Returns a condition that is true if the value fits, and raises an error otherwise. */
  public String condition(String value) throws StatementException {
    StringBuilder branches = new StringBuilder();
    if (notNull) {
      branches.append(
          failure(
              value + " IS NULL",
              SqlState.NOT_NULL_VIOLATION,
              "domain " + name + " does not allow null values"));
    }
    for (Map.Entry<String, String> check : checks.entrySet()) {
      branches.append(
          failure(
              "NOT (" + withValue(respelled(check.getValue()), value) + ")",
              SqlState.CHECK_VIOLATION,
              "value for domain " + name + " violates check constraint " + check.getKey()));
    }
    return branches.isEmpty() ? "1 = 1" : "CASE" + branches + " END IS NULL";
  }

  /** Replaces the spellings that SQLite lacks, such as {@code E'…'}. */
  private static String respelled(String check) throws StatementException {
    String query = "SELECT " + check;
    EditedText text = new EditedText(query);
    ParsedStatement.of(query, Dialect.EXTENDED).synonyms().forEach(text::replace);
    return text.current().substring("SELECT ".length());
  }

  private static String withValue(String check, String value) {
    Words words = new Words(check, ClientTokens.of(check));
    return words.replaceEach(i ->
        words.tokens().get(i).isName() && SqlNames.same("value", words.unquoted(i)) ? value : null);
  }

  private static String failure(String condition, SqlState state, String message) {
    return " WHEN "
        + condition
        + " THEN "
        + new InvalidValueException(state.code(), message).raisingSql();
  }
}
