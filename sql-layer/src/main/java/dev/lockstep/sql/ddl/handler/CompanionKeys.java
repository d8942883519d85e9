package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.lower.value.DecimalOrder;
import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeKey;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.runtime.value.WideDecimal;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes the companions for the indexes of one table.
 *
 * @param ofDatabase the collation of the columns that declare none
 * @param enums finds an enum with its labels by its name; gives null if the table gets no ranks
 */
record CompanionKeys(TableModel table, Collation ofDatabase, Function<String, EnumType> enums) {
  /** Stands for the key of any enum, which is no function but a CASE. */
  private static final TypeKey RANK = TypeKey.of("rank").indexed();

  /** Only names the companion that enforces NULLS NOT DISTINCT. */
  private static final TypeKey EQUAL_NULLS = TypeKey.of("ifnull").indexed();

  /** Names ignore the labels, so that a companion keeps its name when its enum is altered. */
  private static final EnumType ANY_ENUM = new EnumType("", List.of());

  /**
   * Adds the definitions of an index's companions under their names. Texts, decimals and enums are
   * tested for equality without their keys. So an index on {@code (a, b)} gets one companion for
   * {@code ORDER BY a, b}, and one for {@code WHERE a = ? ORDER BY b}.
   */
  void addCompanions(String sql, Definition.CreateIndex index, Map<String, String> companions) {
    Map<Expression, TypeKey> keyed = keyedTerms(index);
    if (index.unique() && EqualNulls.isIn(sql)) {
      addForEqualNulls(sql, index, keyed, companions);
    }
    for (Expression term : List.copyOf(keyed.keySet())) {
      addCompanion(sql, index, keyed, companions);
      TypeKey key = keyed.remove(term);
      if (!key.function().equals(Collation.KEY)
          && !key.equals(WideDecimal.KEY)
          && !key.equals(RANK)) {
        return;
      }
    }
  }

  private void addForEqualNulls(
      String sql,
      Definition.CreateIndex index,
      Map<Expression, TypeKey> keyed,
      Map<String, String> companions) {
    StringJoiner terms = new StringJoiner(", ", "(", ")");
    for (Expression term : index.key().sortKeys()) {
      Expression value = term.operand(0).bare();
      String plain = value.form() == Form.COLUMN ? Words.name(value.name()) : value.span().in(sql);
      TypeKey key = keyed.get(term);
      terms.add(
          key != null && key.hasSpellings()
              ? EqualNulls.term(key.inCompanion(plain), null)
              : EqualNulls.term(plain, sqliteCollationOf(term.operand(0).ungrouped())));
    }
    Expression where = index.key().where();
    String body = terms + (where == null ? "" : " WHERE " + where.span().in(sql));
    String columns = String.join("_", GeneratedNames.namesOf(index.key().sortKeys()));
    String name = GeneratedNames.companionIndex(table.name(), columns, EQUAL_NULLS, body);
    companions.put(
        name,
        "CREATE UNIQUE INDEX %s ON %s %s"
            .formatted(Words.name(name), Words.name(table.name()), body));
  }

  /** Returns the collation of a term if it makes different texts equal, and else null. */
  private String sqliteCollationOf(Expression value) {
    String name =
        switch (value.form()) {
          case COLLATE -> value.name();
          case COLUMN -> table.collations().get(SqlNames.lower(value.name()));
          default -> null;
        };
    return name != null && SqlNames.lower(name).matches("nocase|rtrim") ? name : null;
  }

  private void addCompanion(
      String sql,
      Definition.CreateIndex index,
      Map<Expression, TypeKey> keyed,
      Map<String, String> companions) {
    TypeKey first =
        TypeRegistry.INDEXED.stream()
            .map(TypeDefinition::key)
            .filter(keyed::containsValue)
            .findFirst()
            .orElse(keyed.values().iterator().next());
    // Without spellings, the index itself finds all duplicates.
    String kind = index.unique() && first.hasSpellings() ? "UNIQUE INDEX" : "INDEX";
    String terms = terms(sql, index, keyed, enums);
    String columns =
        keyed.keySet().stream()
            .map(term -> term.operand(0).bare())
            .map(value -> value.form() == Form.COLUMN ? value.name() : "expr")
            .collect(Collectors.joining("_"));
    String identity = kind + terms(sql, index, keyed, any -> ANY_ENUM);
    String name = GeneratedNames.companionIndex(table.name(), columns, first, identity);
    companions.put(
        name,
        "CREATE %s %s ON %s %s".formatted(kind, Words.name(name), Words.name(table.name()), terms));
  }

  /**
   * Returns the terms of an index whose keys its companion holds. If some have spellings, only
   * those count: the companion must then serve tests for equality, and those compare the stored
   * values of the others.
   */
  private Map<Expression, TypeKey> keyedTerms(Definition.CreateIndex index) {
    Map<Expression, TypeKey> keyed = new LinkedHashMap<>();
    for (Expression term : index.key().sortKeys()) {
      TypeKey key = keyOf(term.operand(0).ungrouped());
      if (key != null) {
        keyed.put(term, key);
      }
    }
    if (keyed.values().stream().anyMatch(TypeKey::hasSpellings)) {
      keyed.values().removeIf(key -> !key.hasSpellings());
    }
    return keyed;
  }

  private TypeKey keyOf(Expression value) {
    ColumnType type = typeOf(value.bare());
    if (type.custom() instanceof TypeDefinition defined && TypeRegistry.INDEXED.contains(defined)) {
      return defined.key();
    } else if (type.custom() instanceof EnumType labelled) {
      return enums.apply(labelled.name()) == null ? null : RANK;
    } else if (type.isWide()) {
      return WideDecimal.KEY;
    } else if (value.form() == Form.COLLATE) {
      return keyOfCollation(value.name());
    } else if (type.kind() != ColumnType.Kind.TEXT) {
      return null;
    }
    String declared = table.collations().get(SqlNames.lower(value.name()));
    return declared == null ? ofDatabase.key() : keyOfCollation(declared);
  }

  private static TypeKey keyOfCollation(String name) {
    Collation collation = Collations.builtIn(name);
    return collation == null ? null : collation.key();
  }

  /** Returns the type of a column, and ANY for an expression. */
  private ColumnType typeOf(Expression value) {
    return table.columns().stream()
        .filter(column -> value.form() == Form.COLUMN && SqlNames.same(column.name(), value.name()))
        .map(column -> ColumnType.of(table.text(column.type().span())))
        .findFirst()
        .orElse(ColumnType.ANY);
  }

  private String terms(
      String sql,
      Definition.CreateIndex index,
      Map<Expression, TypeKey> keyed,
      Function<String, EnumType> labels) {
    StringJoiner terms = new StringJoiner(", ", "(", ")");
    for (Expression term : index.key().sortKeys()) {
      Expression value = term.operand(0).bare();
      String direction = new Span(term.operand(0).span().end(), term.span().end()).in(sql);
      String argument =
          value.form() == Form.COLUMN ? Words.name(value.name()) : value.span().in(sql);
      TypeKey key = keyed.get(term);
      if (WideDecimal.KEY.equals(key)) {
        DecimalOrder.keysOfColumn(argument).forEach(each -> terms.add(each + direction));
      } else if (RANK.equals(key)) {
        terms.add(
            EnumSql.sortKey(argument, labels.apply(typeOf(value).custom().name())) + direction);
      } else {
        terms.add(key == null ? term.span().in(sql) : key.inCompanion(argument) + direction);
      }
    }
    Expression where = index.key().where();
    return terms + (where == null ? "" : " WHERE " + where.span().in(sql));
  }
}
