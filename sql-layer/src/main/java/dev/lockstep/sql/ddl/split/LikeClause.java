package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Clause.Like;
import dev.lockstep.sql.syntax.Clause.LikeOption;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Replaces {@code LIKE source} in CREATE TABLE with the source's columns, as its user wrote them.
 */
record LikeClause(
    TableModel table, Span span, String source, List<LikeOption> options, SchemaObjects schema) {
  private static final Set<String> PROPERTIES =
      Set.of(
          "ALL",
          "COMMENTS",
          "COMPRESSION",
          "CONSTRAINTS",
          "DEFAULTS",
          "GENERATED",
          "IDENTITY",
          "INDEXES",
          "STATISTICS",
          "STORAGE");

  /** Returns a LIKE of the table, or null if it has none. */
  static LikeClause firstIn(TableModel table, SchemaObjects schema) throws SQLException {
    SourceText text = table.source();
    for (var clause : table.tree().clauses()) {
      if (clause instanceof Like like) {
        Span name = like.source().span();
        Span span =
            text.tokenBefore(name)
                .through(text.token(text.lastToken(name), 2 * like.options().size()));
        String prefix = like.source().isInMain() ? "" : like.source().schema() + ".";
        return new LikeClause(table, span, prefix + like.source().name(), like.options(), schema);
      }
    }
    // Without options, the parser reads a column named LIKE. It is one if a known type follows.
    for (Definition.Column column : table.columns()) {
      String name = text.unquoted(column.type().span());
      if (SqlNames.same("LIKE", text.of(text.firstToken(column.span())))
          && !name.isEmpty()
          && column.constraints().isEmpty()
          && (schema.catalog().isUsed(name) || ColumnType.of(name).equals(ColumnType.ANY))) {
        return new LikeClause(table, column.span(), name, List.of(), schema);
      }
    }
    return null;
  }

  /**
   * Returns the CREATE TABLE, followed by the statements that copy indexes, and checks of other
   * time zones.
   */
  List<Step> steps() throws StatementException, SQLException {
    for (LikeOption option : options) {
      if (!PROPERTIES.contains(option.property())) {
        throw Refusal.of(Refusal.SYNTAX, "LIKE has no option " + option.property());
      }
    }
    StoredDefinition stored = schema.catalog().definition(source);
    if (stored == null) {
      throw schema.catalog().isUsed(source)
          ? Refusal.unsupported(
              "LIKE needs an ordinary table; use CREATE TABLE … AS SELECT … LIMIT 0")
          : Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + source);
    }
    TableModel written = TableModel.parse(schema.text(stored), Dialect.EXTENDED);
    List<String> elements = new ArrayList<>();
    for (Definition.Column column : written.columns()) {
      elements.add(column(written, column));
    }
    if (includes("GENERATED")
        && !schema.otherZonesIn(stored, Constraint.Generated.class).isEmpty()) {
      throw Refusal.unsupported(
          "a generated column of " + source + " was created in UTC; SET TIME ZONE 'UTC' first");
    }
    Map<Span, ZoneId> zones =
        includes("CONSTRAINTS") ? schema.otherZonesIn(stored, Constraint.Check.class) : Map.of();
    List<Step> steps = new ArrayList<>();
    elements.addAll(constraints(written, zones, steps));
    steps.add(0, new Step.Written(table.source().replace(span, String.join(", ", elements))));
    for (StoredDefinition index : schema.ofType("index")) {
      if (includes("INDEXES")
          && SqlNames.same(source, index.table())
          && !GeneratedNames.isCompanionIndex(index.name())) {
        steps.add(new Step.InZone(index(schema.text(index)), schema.zoneOf(index)));
      }
    }
    return steps;
  }

  private String column(TableModel written, Definition.Column column) throws SQLException {
    Span name = written.source().firstToken(column.span());
    String serial = serialType(column.type().text());
    List<String> parts = new ArrayList<>();
    parts.add(
        written.text(
            includes("COMMENTS")
                ? new Span(name.start(), TableEditor.endOfComment(written.sql(), name.end()))
                : name));
    parts.add(Objects.requireNonNullElse(serial, column.type().text()));
    if (schema.catalog().table(source).column(column.name()).notNull()) {
      parts.add("NOT NULL");
    }
    Sequence sequence =
        serial == null
            ? null
            : schema.catalog().sequencesAround(source).ownedBy(source, column.name());
    if (sequence != null && includes("DEFAULTS")) {
      // As in PostgreSQL, both tables then draw from one sequence.
      parts.add("DEFAULT nextval(%s)".formatted(Words.string(SqlNames.quoted(sequence.name()))));
    }
    column.constraints().stream()
        .filter(each -> isCopied(each.rule()))
        .forEach(each -> parts.add(written.text(each.span())));
    return String.join(" ", parts);
  }

  private static String serialType(String type) {
    return type.matches("(?i)(SMALL|BIG)?SERIAL[248]?") ? ColumnType.of(type).sql() : null;
  }

  private boolean isCopied(Constraint.Rule rule) {
    return rule instanceof Constraint.Collation
        || (rule instanceof Constraint.Default && includes("DEFAULTS"))
        || (rule instanceof Constraint.Generated && includes("GENERATED"))
        || (rule instanceof Constraint.Identity && includes("IDENTITY"));
  }

  /**
   * Checks keep their names, keys get new ones, and foreign keys are never copied.
   *
   * @param later receives the checks that have one of the zones, since a statement has only one
   */
  private List<String> constraints(TableModel written, Map<Span, ZoneId> zones, List<Step> later) {
    List<String> copied = new ArrayList<>();
    ConstraintNames names = new ConstraintNames(written);
    for (Clause clause : names.constraints()) {
      if (clause.rule() instanceof Constraint.Check check && includes("CONSTRAINTS")) {
        String copy =
            TableEditor.named(
                names.of(clause), "CHECK (" + OwnColumns.withoutQualifiers(check, written) + ")");
        ZoneId zone = zones.get(check.condition().span());
        if (zone == null) {
          copied.add(copy);
        } else {
          later.add(
              new Step.InZone("ALTER TABLE " + Words.name(table.name()) + " ADD " + copy, zone));
        }
      } else if (clause.kind() == Kind.PRIMARY_KEY && includes("INDEXES")) {
        copied.add("PRIMARY KEY " + Additions.list(clause.columns()));
      } else if (clause.kind() == Kind.UNIQUE && includes("INDEXES")) {
        copied.add(
            "UNIQUE"
                + EqualNulls.clauseOf(written.text(clause.span()))
                + " "
                + Additions.list(clause.columns()));
      }
    }
    return copied;
  }

  private String index(String sql) throws StatementException {
    Definition.CreateIndex index =
        (Definition.CreateIndex) new SqlParser(sql, Dialect.EXTENDED).parseStatement();
    return "CREATE %sINDEX ON %s%s"
        .formatted(
            index.unique() ? "UNIQUE " : "",
            Words.name(table.name()),
            sql.substring(index.table().span().end()));
  }

  /** The last option that covers a property decides. */
  private boolean includes(String property) {
    return options.stream()
        .filter(option -> option.property().equals(property) || option.property().equals("ALL"))
        .map(LikeOption::includes)
        .reduce(false, (earlier, later) -> later);
  }
}
