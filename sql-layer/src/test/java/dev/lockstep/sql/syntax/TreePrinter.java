package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.IndexHint;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Limit;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.StatementTree.Upsert;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a tree without looking at its text, and so shows whatever the parser has dropped. */
final class TreePrinter {
  private static final List<String> JOIN_WORDS =
      List.of("NATURAL", "LEFT", "RIGHT", "FULL", "OUTER", "INNER", "CROSS", "JOIN", "APPLY");

  private final Map<Class<?>, Function<Object, String>> forms = new HashMap<>();

  /** Creates a printer. With {@code showsPrecedence}, every operation gets parentheses. */
  TreePrinter(boolean showsPrecedence) {
    add(Expression.class, new ExpressionPrinter(this, showsPrecedence)::print);
    addQueries();
    addSources();
    addChanges();
    addDefinitions();
    addTables();
    addAlterations();
    addClauses();
    addCommands();
    addAccess();
  }

  private <T> void add(Class<T> type, Function<T, String> form) {
    forms.put(type, node -> form.apply(type.cast(node)));
  }

  /** Prints a node, a keyword, a list with commas, or nothing for null. */
  String print(Object part) {
    if (part == null || part instanceof String) {
      return Objects.toString(part, "");
    } else if (part instanceof Enum<?> keyword) {
      return keyword.name().replace('_', ' ');
    } else if (part instanceof List<?> list) {
      return list.stream().map(this::print).collect(Collectors.joining(", "));
    }
    return forms.get(part.getClass()).apply(part);
  }

  String join(Object... parts) {
    return Stream.of(parts)
        .map(this::print)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** Puts a part in the place of the pattern's %s, or prints nothing if the part is absent. */
  String optional(String pattern, Object part) {
    String text = print(part);
    return text.isEmpty() ? "" : pattern.formatted(text);
  }

  static String when(boolean condition, String text) {
    return condition ? text : "";
  }

  static String name(String name) {
    return quoted("`", name);
  }

  static String quoted(String quote, String text) {
    return text == null ? null : quote + text.replace(quote, quote + quote) + quote;
  }

  private String names(String pattern, List<String> names) {
    return optional(pattern, names.stream().map(TreePrinter::name).toList());
  }

  private void addQueries() {
    add(StatementTree.Read.class, n -> join(n.query(), n.waiting()));
    add(
        StatementTree.Wait.class,
        n ->
            join(
                "WAIT",
                n.amount(),
                n.unit(),
                when(n.forChange(), "FOR CHANGE"),
                optional("FROM %s", n.fingerprint())));
    add(
        QueryTree.class,
        n ->
            join(
                with(n.with()),
                terms(n),
                optional("ORDER BY %s", n.orderBy()),
                n.limit(),
                join(n.locks().toArray())));
    add(
        CommonTable.class,
        n ->
            join(
                name(n.name()),
                names("(%s)", n.columns()),
                "AS",
                n.hint(),
                "(",
                n.query(),
                ")",
                n.cycle()));
    add(
        QueryTree.Cycle.class,
        n ->
            join(
                names("CYCLE %s SET", n.columns()),
                name(n.mark()),
                optional("TO %s", n.ifCycle()),
                optional("DEFAULT %s", n.otherwise()),
                "USING",
                name(n.path())));
    add(QueryTree.NamedWindow.class, n -> join(name(n.name()), "AS", n.definition()));
    add(Output.class, n -> join(n.expression(), optional("AS %s", name(n.alias()))));
    add(
        LockingClause.class,
        n -> join("FOR", n.strength(), optional("OF %s", n.targets()), n.policy(), n.seconds()));
    add(Limit.class, this::limit);
  }

  private String with(List<CommonTable> with) {
    return optional(
        with.stream().anyMatch(CommonTable::recursive) ? "WITH RECURSIVE %s" : "WITH %s", with);
  }

  private String terms(QueryTree query) {
    List<String> parts = new ArrayList<>(List.of(select(query.selects().get(0))));
    for (Connector connector : query.connectors()) {
      Select next = query.selects().get(parts.size());
      parts.add(
          connector == Connector.NEXT_ROW
              ? join(", (", next.outputs(), ")")
              : join(connector, select(next)));
    }
    return join(parts.toArray());
  }

  private String select(Select n) {
    return n.isValues()
        ? join("VALUES (", n.outputs(), ")")
        : join(
            "SELECT",
            when(n.distinct(), "DISTINCT"),
            optional("ON (%s)", n.distinctOn()),
            n.outputs(),
            optional("FROM %s", joins(n.from())),
            where(n.where()),
            optional(n.distinctGroups() ? "GROUP BY DISTINCT %s" : "GROUP BY %s", n.groupBy()),
            optional("HAVING %s", n.having()),
            optional("WINDOW %s", n.windows()),
            optional("QUALIFY %s", n.qualify()));
  }

  private String where(Expression condition) {
    return optional("WHERE %s", condition);
  }

  private String limit(Limit n) {
    String offset = optional("OFFSET %s", n.offset());
    return n.withTies()
        ? join(offset, "FETCH FIRST", n.count(), "ROWS WITH TIES")
        : join(optional("LIMIT %s", n.count()), offset);
  }

  private String joins(List<Join> joins) {
    String text = "";
    for (Join next : joins) {
      String words = join(JOIN_WORDS.stream().filter(next.words()::contains).toArray());
      text = join(text, words.isEmpty() && !text.isEmpty() ? "," : words, next);
    }
    return text;
  }

  private void addSources() {
    add(IndexHint.class, n -> n.index() == null ? "NOT INDEXED" : "INDEXED BY " + name(n.index()));
    add(ObjectName.class, n -> join(optional("%s.", name(n.schema())), name(n.name())));
    add(
        Join.class,
        n ->
            join(
                n.source(),
                optional("AS %s", name(n.alias())),
                names("(%s)", n.columns()),
                n.hint(),
                optional("ON %s", n.on()),
                names("USING (%s)", n.using())));
    add(
        QueryTree.Named.class,
        n ->
            join(
                optional("%s.", name(n.schema())),
                name(n.name()),
                optional("(%s)", n.arguments()),
                when(n.withOrdinality(), "WITH ORDINALITY")));
    add(QueryTree.Derived.class, n -> join(when(n.lateral(), "LATERAL"), "(", n.query(), ")"));
    add(QueryTree.Nested.class, n -> join("(", joins(n.joins()), ")"));
    add(
        QueryTree.Pivot.class,
        n ->
            join(
                n.input(),
                "PIVOT (",
                n.aggregates(),
                names("FOR (%s) IN (", n.keys()),
                n.values(),
                "))"));
    add(
        QueryTree.Unpivot.class,
        n ->
            join(
                n.input(),
                n.includesNulls() ? "UNPIVOT INCLUDE NULLS" : "UNPIVOT",
                names("((%s)", n.measures()),
                names("FOR (%s)", n.keys()),
                optional("IN (%s))", n.groups())));
    add(
        QueryTree.UnpivotGroup.class,
        n -> join(names("(%s)", n.columns()), optional("AS %s", n.key())));
  }

  private void addChanges() {
    add(
        StatementTree.Insert.class,
        n ->
            join(
                target("INSERT", "INTO", n.target()),
                names("(%s)", n.columns()),
                n.rows() == null ? "DEFAULT VALUES" : n.rows(),
                join(n.upserts().toArray()),
                optional("RETURNING %s", n.returning())));
    add(
        Upsert.class,
        n ->
            join(
                "ON CONFLICT",
                n.key(),
                optional("ON CONSTRAINT %s", n.constraint()),
                n.assignments().isEmpty() ? "DO NOTHING" : "DO UPDATE SET",
                n.assignments(),
                where(n.where())));
    add(
        StatementTree.Update.class,
        n -> join(target("UPDATE", "", n.target()), "SET", n.assignments(), search(n)));
    add(StatementTree.Delete.class, n -> join(target("DELETE", "FROM", n.target()), search(n)));
    add(
        StatementTree.Deletion.class,
        n -> join("WHEN MATCHED", optional("AND %s", n.condition()), "THEN DELETE"));
    add(
        Assignment.class,
        n ->
            join(
                optional("%s.", name(n.qualifier())),
                names(n.columns().size() == 1 ? "%s =" : "(%s) =", n.columns()),
                n.value()));
    add(
        StatementTree.Merge.class,
        n ->
            join(
                target("MERGE", "INTO", n.target()),
                "USING",
                n.source(),
                optional("WHEN MATCHED THEN UPDATE SET %s", n.assignments()),
                n.deletion(),
                when(n.values() != null, "WHEN NOT MATCHED THEN INSERT"),
                names("(%s)", n.columns()),
                n.values(),
                optional("RETURNING %s", n.returning())));
    add(
        StatementTree.Truncate.class,
        n ->
            join(
                "TRUNCATE",
                n.tables(),
                when(n.restartsIdentity(), "RESTART IDENTITY"),
                when(n.cascades(), "CASCADE")));
  }

  private String target(String verb, String preposition, Target n) {
    return join(
        with(n.with()),
        verb,
        optional("OR %s", n.resolution()),
        preposition,
        n.name(),
        when(!n.alias().equals(n.table()), "AS " + name(n.alias())),
        n.hint());
  }

  private String search(StatementTree.SearchedChange n) {
    return join(
        optional(n instanceof StatementTree.Delete ? "USING %s" : "FROM %s", joins(n.from())),
        where(n.where()),
        optional("RETURNING %s", n.returning()),
        optional("ORDER BY %s", n.orderBy()),
        n.limit());
  }

  private String create(String kind, Definition.Head n) {
    return join(
        "CREATE",
        when(n.orReplace(), "OR REPLACE"),
        when(n.temporary(), "TEMP"),
        kind,
        when(n.ifNotExists(), "IF NOT EXISTS"),
        n.name());
  }

  private void addDefinitions() {
    add(Definition.Feed.class, Definition.Feed::text);
    add(
        Definition.CreateTableAs.class,
        n ->
            join(
                create("TABLE", n.head()),
                names("(%s)", n.columns()),
                "AS",
                n.query(),
                when(!n.withData(), "WITH NO DATA")));
    add(
        Definition.CreateVirtualTable.class,
        n -> join(create("VIRTUAL TABLE", n.head()), "USING", name(n.module()), n.arguments()));
    add(
        Definition.CreateView.class,
        n ->
            join(
                create("VIEW", n.head()),
                names("(%s)", n.columns()),
                new ViewOptions(n.options()).clause().strip(),
                "AS",
                n.query()));
    add(
        Alteration.SetViewOptions.class,
        n ->
            n.options().get(0).value() == null
                ? names("RESET (%s)", n.options().stream().map(ViewOption::name).toList())
                : new ViewOptions(n.options()).clause().replace(" WITH", "SET"));
    add(
        Definition.CreateMaterializedView.class,
        n ->
            join(
                create("MATERIALIZED VIEW", n.head()),
                names("(%s)", n.columns()),
                "AS",
                n.query(),
                when(!n.withData(), "WITH NO DATA")));
    add(
        Definition.Refresh.class,
        n ->
            join(
                "REFRESH MATERIALIZED VIEW",
                when(n.concurrently(), "CONCURRENTLY"),
                n.name(),
                when(!n.withData(), "WITH NO DATA")));
    add(Definition.CreateIndex.class, this::index);
    add(
        Definition.CreateEnum.class,
        n ->
            join(
                "CREATE TYPE",
                n.name(),
                "AS ENUM (",
                n.labels().stream().map(TreePrinter::textOrNull).toList(),
                ")"));
    add(
        Definition.CreateDomain.class,
        n ->
            join(
                "CREATE DOMAIN", n.name(), "AS", n.type().text(), join(n.constraints().toArray())));
    add(Definition.ChangeType.class, n -> join("ALTER TYPE", n.name(), n.action()));
    add(TypeAction.RenameType.class, n -> join("RENAME TO", name(n.newName())));
    add(
        TypeAction.RenameValue.class,
        n -> join("RENAME VALUE", textOrNull(n.label()), "TO", textOrNull(n.newLabel())));
    add(
        TypeAction.AddValue.class,
        n ->
            join(
                "ADD VALUE",
                when(n.ifNotExists(), "IF NOT EXISTS"),
                textOrNull(n.label()),
                when(
                    n.neighbor() != null,
                    (n.before() ? "BEFORE " : "AFTER ") + textOrNull(n.neighbor()))));
    add(
        Definition.RenameSequence.class,
        n ->
            join(
                "ALTER SEQUENCE",
                when(n.ifExists(), "IF EXISTS"),
                n.name(),
                "RENAME TO",
                name(n.newName())));
    add(IndexKey.class, n -> join("(", n.sortKeys(), ")", where(n.where())));
    add(
        Definition.CreateTrigger.class,
        n ->
            join(
                create("TRIGGER", n.head()),
                join(n.timing(), n.event(), names("OF %s", n.columns()), "ON", n.table()),
                when(n.forEachRow(), "FOR EACH ROW"),
                optional("WHEN %s", n.when()),
                n.body().stream()
                    .map(this::print)
                    .collect(Collectors.joining("; ", "BEGIN ", "; END"))));
    add(
        Definition.CreateSequence.class,
        n ->
            join(
                create(join(only(n.clauses(), Flag.UNLOGGED), "SEQUENCE"), n.head()),
                join(n.options().toArray()),
                except(n.clauses(), Flag.UNLOGGED)));
    add(
        Definition.AlterSequence.class,
        n ->
            join(
                "ALTER SEQUENCE",
                when(n.ifExists(), "IF EXISTS"),
                n.name(),
                n.options(),
                except(n.clauses())));
    add(SequenceOption.class, n -> join(n.kind(), n.value()));
    add(
        Definition.Drop.class,
        n -> join("DROP", n.kind(), when(n.ifExists(), "IF EXISTS"), n.names(), n.behavior()));
    add(
        Definition.Comment.class,
        n ->
            join(
                "COMMENT ON",
                n.kind(),
                n.kind() == Definition.ObjectKind.COLUMN
                    ? join(n.object(), ".", name(n.member()))
                    : join(optional("%s ON", name(n.member())), n.object()),
                "IS",
                textOrNull(n.text())));
  }

  private static String textOrNull(String text) {
    return text == null ? "NULL" : quoted("'", text);
  }

  private String conflict(Resolution resolution) {
    return optional("ON CONFLICT %s", resolution);
  }

  private String primaryKey(Constraint.PrimaryKey n) {
    String numbering = when(n.autoincrement(), "AUTOINCREMENT");
    return n.sortKeys().isEmpty()
        ? join("PRIMARY KEY", when(n.descending(), "DESC"), conflict(n.onConflict()), numbering)
        : join("PRIMARY KEY (", n.sortKeys(), numbering, ")", conflict(n.onConflict()));
  }

  private void addTables() {
    add(Constraint.PrimaryKey.class, this::primaryKey);
    add(Definition.CreateTable.class, this::table);
    add(Constraint.RequiredColumn.class, n -> join("NOT NULL", name(n.column())));
    add(
        Definition.Column.class,
        n -> join(name(n.name()), n.type().text(), join(n.constraints().toArray())));
    add(Constraint.class, n -> join(optional("CONSTRAINT %s", name(n.name())), rule(n)));
    add(
        Constraint.Unique.class,
        n -> join("UNIQUE", optional("(%s)", n.sortKeys()), conflict(n.onConflict())));
    add(
        Constraint.Nullable.class,
        n -> join(n.allowed() ? "NULL" : "NOT NULL", conflict(n.onConflict())));
    add(Constraint.Check.class, n -> join("CHECK (", n.condition(), ")", conflict(n.onConflict())));
    add(Constraint.Default.class, n -> join("DEFAULT", n.value()));
    add(Constraint.Collation.class, n -> join("COLLATE", name(n.name())));
    add(
        Constraint.Generated.class,
        n -> join("GENERATED ALWAYS AS (", n.value(), ")", when(n.stored(), "STORED")));
    add(
        Constraint.Identity.class,
        n ->
            join(
                "GENERATED",
                n.generation(),
                "AS IDENTITY",
                optional("(%s)", join(except(n.clauses()), n.options()))));
    add(
        Constraint.ForeignKey.class,
        n ->
            join(
                names("FOREIGN KEY (%s)", n.columns()),
                join("REFERENCES", n.parent(), names("(%s)", n.parentColumns())),
                optional("MATCH %s", name(n.match())),
                join(n.reactions().toArray()),
                n.deferral()));
    add(
        Constraint.Reaction.class,
        n -> join("ON", n.event(), n.action(), names("(%s)", n.columns())));
    add(
        Constraint.Deferral.class,
        n ->
            join(
                n.deferrable() ? "DEFERRABLE" : "NOT DEFERRABLE",
                when(n.initiallyDeferred(), "INITIALLY DEFERRED")));
  }

  private static String alter(String column) {
    return "ALTER COLUMN " + name(column);
  }

  private void addAlterations() {
    add(
        Definition.AlterTable.class,
        n -> join("ALTER TABLE", when(n.ifExists(), "IF EXISTS"), n.name(), n.actions()));
    add(
        Alteration.RenameConstraint.class,
        n -> join("RENAME CONSTRAINT", name(n.name()), "TO", name(n.newName())));
    add(Alteration.ValidateConstraint.class, n -> join("VALIDATE CONSTRAINT", name(n.name())));
    add(
        Alteration.AddKeyUsingIndex.class,
        n ->
            join(
                "ADD",
                n.name() == null ? "" : "CONSTRAINT " + name(n.name()),
                n.primary() ? "PRIMARY KEY" : "UNIQUE",
                "USING INDEX",
                name(n.index())));
    add(Alteration.RenameTable.class, n -> join("RENAME TO", name(n.newName())));
    add(
        Alteration.RenameColumn.class,
        n -> join("RENAME COLUMN", name(n.column()), "TO", name(n.newName())));
    add(
        Alteration.AddColumn.class,
        n -> join("ADD COLUMN", when(n.ifNotExists(), "IF NOT EXISTS"), n.column()));
    add(
        Alteration.DropColumn.class,
        n -> join("DROP COLUMN", when(n.ifExists(), "IF EXISTS"), name(n.column()), n.behavior()));
    add(Alteration.AddConstraint.class, n -> join("ADD", n.constraint()));
    add(
        Alteration.DropConstraint.class,
        n ->
            join(
                n.name() == null ? "DROP PRIMARY KEY" : "DROP CONSTRAINT",
                when(n.ifExists(), "IF EXISTS"),
                name(n.name()),
                n.behavior()));
    add(
        Alteration.SetType.class,
        n ->
            join(
                alter(n.column()),
                "TYPE",
                n.type().text(),
                join(n.constraints().toArray()),
                optional("USING %s", n.using())));
    add(
        Alteration.SetDefault.class,
        n -> join(alter(n.column()), n.value() == null ? "DROP" : "SET", "DEFAULT", n.value()));
    add(
        Alteration.SetNullable.class,
        n -> join(alter(n.column()), n.rule().allowed() ? "DROP NOT" : "SET", n.rule()));
    add(Alteration.Redefine.class, n -> join(alter(n.column()), "TO", n.definition()));
    add(Alteration.AddIdentity.class, n -> join(alter(n.column()), "ADD", n.identity()));
    add(Alteration.RestartIdentity.class, n -> join(alter(n.column()), n.restart()));
    add(Alteration.AttachPartition.class, n -> join("ATTACH PARTITION", n.partition(), n.bound()));
    add(Alteration.SetOwner.class, n -> join("OWNER TO", name(n.user())));
  }

  private String table(Definition.CreateTable n) {
    List<Object> elements = new ArrayList<>(only(n.clauses(), Clause.Like.class));
    elements.addAll(n.columns());
    elements.addAll(n.constraints());
    String body = join("(", elements, ")");
    for (Clause clause : n.clauses()) {
      if (clause instanceof Clause.PartitionOf of) {
        body = join("PARTITION OF", of.parent(), optional("(%s)", elements), of.bound());
      }
    }
    return join(
        create(join(only(n.clauses(), Flag.UNLOGGED), "TABLE"), n.head()),
        body,
        except(n.clauses(), Flag.UNLOGGED, Clause.Like.class, Clause.PartitionOf.class),
        when(n.strict(), n.withoutRowid() ? "STRICT," : "STRICT"),
        when(n.withoutRowid(), "WITHOUT ROWID"));
  }

  private String index(Definition.CreateIndex n) {
    List<Object> keys = new ArrayList<>(n.key().sortKeys());
    for (Clause clause : n.clauses()) {
      if (clause instanceof Clause.OperatorClass operators) {
        Expression key = n.key().sortKeys().get(operators.key());
        Detail.Order order = (Detail.Order) key.detail();
        keys.set(
            operators.key(),
            join(
                key.operand(0), operators.name(), when(order.descending(), "DESC"), order.nulls()));
      }
    }
    return join(
        create(
            join(when(n.unique(), "UNIQUE"), "INDEX", only(n.clauses(), Flag.CONCURRENTLY)),
            n.head()),
        join("ON", only(n.clauses(), Flag.ONLY), n.table()),
        optional("USING %s", name(n.method())),
        join("(", keys, ")"),
        except(n.clauses(), Flag.CONCURRENTLY, Flag.ONLY, Clause.OperatorClass.class),
        where(n.key().where()));
  }

  private String rule(Constraint n) {
    Object[] nulls = {Flag.NULLS_DISTINCT, Flag.NULLS_NOT_DISTINCT};
    return n.rule() instanceof Constraint.Unique key && !key.sortKeys().isEmpty()
        ? join(
            "UNIQUE",
            only(n.clauses(), nulls),
            join("(", key.sortKeys(), ")"),
            conflict(key.onConflict()),
            except(n.clauses(), nulls))
        : join(n.rule(), except(n.clauses()));
  }

  /** Returns the clauses of the given kinds, each of which is a flag or a class. */
  private static List<Clause> only(List<Clause> clauses, Object... kinds) {
    return clauses.stream()
        .filter(each -> List.of(kinds).contains(each instanceof Flag ? each : each.getClass()))
        .toList();
  }

  private String except(List<Clause> clauses, Object... kinds) {
    return join(clauses.stream().filter(each -> !only(clauses, kinds).contains(each)).toArray());
  }

  private void addClauses() {
    add(Unparsed.class, n -> "<" + n.text() + ">");
    add(Clause.Like.class, n -> join("LIKE", n.source(), join(n.options().toArray())));
    add(
        Clause.LikeOption.class,
        n -> join(n.includes() ? "INCLUDING" : "EXCLUDING", name(n.property())));
    add(Clause.Inherits.class, n -> join("INHERITS (", n.parents(), ")"));
    add(Clause.PartitionBy.class, n -> join("PARTITION BY", name(n.strategy()), n.keys()));
    add(Clause.AccessMethod.class, n -> join("USING", name(n.name())));
    add(Clause.Storage.class, n -> join("WITH", n.parameters()));
    add(Clause.Tablespace.class, n -> join("TABLESPACE", name(n.name())));
    add(Clause.Include.class, n -> names("INCLUDE (%s)", n.columns()));
    add(
        Clause.OwnedBy.class,
        n -> join("OWNED BY", n.table() == null ? "NONE" : join(n.table(), ".", name(n.column()))));
    add(Clause.SequenceName.class, n -> join("SEQUENCE NAME", n.name()));
  }

  private void addCommands() {
    add(StatementTree.Explain.class, n -> join("EXPLAIN", n.subject(), n.explained()));
    add(Command.Begin.class, n -> join("BEGIN", n.mode()));
    add(Command.Commit.class, n -> join("COMMIT"));
    add(Command.Rollback.class, n -> join("ROLLBACK", optional("TO %s", name(n.savepoint()))));
    add(Command.Savepoint.class, n -> join("SAVEPOINT", name(n.name())));
    add(Command.Release.class, n -> join("RELEASE", name(n.savepoint())));
    add(
        Command.Pragma.class,
        n -> join("PRAGMA", n.name(), optional("= %s", quoted("'", n.value()))));
    add(Command.Analyze.class, n -> join("ANALYZE", n.object()));
    add(Command.Reindex.class, n -> join("REINDEX", n.object()));
    add(Command.Vacuum.class, n -> join("VACUUM", name(n.schema()), optional("INTO %s", n.into())));
    add(
        Command.Attach.class,
        n -> join("ATTACH", n.file(), "AS", n.schema(), optional("KEY %s", n.key())));
    add(Command.Detach.class, n -> join("DETACH", n.schema()));
  }

  private void addAccess() {
    add(
        DatabaseCommand.Create.class,
        n ->
            join(
                "CREATE DATABASE",
                when(n.ifNotExists(), "IF NOT EXISTS"),
                name(n.name()),
                names("ON NODES (%s)", n.nodes()),
                when(n.sqlMode() != null, "SQL_MODE = " + n.sqlMode()),
                when(n.upload() != null, "UPLOAD " + textOrNull(n.upload()))));
    add(
        DatabaseCommand.Move.class,
        n ->
            join(
                "ALTER DATABASE",
                name(n.name()),
                n.nodes().isEmpty() ? "SET NODES DEFAULT" : names("SET NODES (%s)", n.nodes())));
    add(
        DatabaseCommand.Drop.class,
        n ->
            join(
                "DROP DATABASE",
                when(n.ifExists(), "IF EXISTS"),
                name(n.name()),
                when(n.force(), "WITH (FORCE)")));
    add(
        AccessCommand.CreateUser.class,
        n ->
            join(
                "CREATE USER",
                when(n.ifNotExists(), "IF NOT EXISTS"),
                name(n.name()),
                n.options()));
    add(AccessCommand.AlterUser.class, n -> join("ALTER USER", name(n.name()), n.options()));
    add(
        AccessCommand.UserOptions.class,
        n ->
            join(
                n.superuser() == null ? "" : when(!n.superuser(), "NO") + "SUPERUSER",
                when(n.setsPassword(), "PASSWORD " + textOrNull(n.password()))));
    add(
        AccessCommand.DropUser.class,
        n -> join("DROP USER", when(n.ifExists(), "IF EXISTS"), name(n.name())));
    add(
        AccessCommand.Setting.class,
        n -> join("ALTER DATABASE SET", name(n.name()), "=", name(n.value())));
    add(
        AccessCommand.Membership.class,
        n -> grant(n.grants(), n.grantees(), names("%s", n.roles())));
    add(AccessCommand.CreateRight.class, n -> grant(n.grants(), n.grantees(), "CREATE"));
    add(
        RightsCommand.OnObjects.class,
        n ->
            grant(
                n.grants(),
                n.grantees(),
                privileges(n.privileges()),
                "ON",
                n.subject() == RightsCommand.Subject.TABLE ? "" : n.subject().name(),
                n.names()));
    add(
        RightsCommand.OnAll.class,
        n ->
            grant(
                n.grants(),
                n.grantees(),
                privileges(n.privileges()),
                "ON ALL " + n.subject() + "S",
                names("IN SCHEMA %s", n.schemas())));
  }

  private static Object privileges(List<String> privileges) {
    return privileges.isEmpty() ? "ALL" : privileges;
  }

  private String grant(boolean grants, List<String> grantees, Object... rights) {
    return join(
        grants ? "GRANT" : "REVOKE", join(rights), names(grants ? "TO %s" : "FROM %s", grantees));
  }
}
