package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Writes the views of {@link UserTypes}, and finds the uses of a type. */
record TypeStore(SchemaPatch patch) {
  static final Set<String> BUILT_IN =
      Set.of(
          "bigint",
          "bool",
          "boolean",
          "bytea",
          "char",
          "citext",
          "date",
          "decimal",
          "float",
          "int",
          "integer",
          "interval",
          "json",
          "jsonb",
          "numeric",
          "real",
          "serial",
          "smallint",
          "text",
          "time",
          "timestamp",
          "timestamptz",
          "uuid",
          "varchar");

  /** A column of a table. */
  record Column(String table, String name) {
    String alter() {
      return SequenceChanges.alterColumn(table, name);
    }
  }

  Catalog catalog() throws StatementException, SQLException {
    return patch.workspace().catalog();
  }

  void create(String name, String definition) throws StatementException, SQLException {
    if (catalog().isUsed(TypeView.PREFIX + name) || BUILT_IN.contains(SqlNames.lower(name))) {
      throw Refusal.of(SqlState.DUPLICATE_OBJECT, "type " + name + " already exists");
    }
    // After a DROP, the analysis of a script reads its catalog again.
    drop(name);
    String view = TypeView.sql(name, definition);
    patch.workspace().addVerbatim(view);
    patch.texts().record(view, definition);
  }

  void drop(String name) {
    patch
        .workspace()
        .addVerbatim(
            "DROP VIEW %s IF EXISTS %s"
                .formatted(
                    FormatGate.mark("CREATE TYPE or DOMAIN"), Words.name(TypeView.PREFIX + name)));
    patch.texts().prune();
  }

  /** Stores a type's new definition. A new name also enters the texts that use the type. */
  void replace(String name, String newName, String definition)
      throws StatementException, SQLException {
    if (name.equals(newName)) {
      String view = TypeView.PREFIX + name;
      patch.doNothing();
      patch.set(
          new StoredDefinition("view", view, view, catalog().table(view).view()),
          TypeView.sql(name, definition),
          definition);
      return;
    }
    drop(name);
    create(newName, definition);
    patch
        .workspace()
        .catalogChanges()
        .rename(ObjectId.ofRelation(TypeView.PREFIX + name), TypeView.PREFIX + newName);
    patch.editAll(stored -> stored, written -> renamed(written, name, newName));
    for (Domain user : domainsUsing(name)) {
      replace(user.name(), user.name(), renamed(user.sql(), name, newName));
    }
  }

  List<Domain> domainsUsing(String type) throws StatementException, SQLException {
    return catalog().types().domains().stream()
        .filter(domain -> !usesIn(domain.sql(), type).isEmpty())
        .toList();
  }

  /** Returns the columns whose stored definitions pass a test. */
  List<Column> columns(Predicate<String> test) throws StatementException, SQLException {
    List<Column> columns = new ArrayList<>();
    for (SchemaObject table : patch.workspace().model().objects(SchemaObject.Kind.TABLE)) {
      String stored = table.stored().sql();
      if (test.test(stored)) {
        table.table().columns().stream()
            .filter(column -> test.test(column.span().in(stored)))
            .forEach(column -> columns.add(new Column(table.name(), column.name())));
      }
    }
    return columns;
  }

  static String renamed(String written, String type, String newName) {
    EditedText edited = new EditedText(written);
    usesIn(written, type).forEach(name -> edited.replace(name, SqlNames.quoted(newName)));
    return edited.current();
  }

  /** Returns the places where a written text names a type. */
  static List<Span> usesIn(String written, String type) {
    SourceText text = new SourceText(written);
    List<Span> types = new ArrayList<>();
    StatementTree tree =
        SqlNames.lower(written).contains(SqlNames.lower(type))
            ? SqlTexts.tryParse(written, Dialect.EXTENDED)
            : null;
    if (tree instanceof Definition.CreateDomain domain) {
      types.add(text.firstToken(domain.type().span()));
    }
    new TreeWalker<RuntimeException>() {
      @Override
      protected void column(Definition.Column column) {
        types.add(text.firstToken(column.type().span()));
        super.column(column);
      }

      @Override
      public void expression(Expression node) {
        Words name =
            Words.of(
                node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST ? node.name() : "");
        if (name.size() > 0) {
          String first = name.text(0, 1);
          int start = written.lastIndexOf(first, node.span().end() - first.length());
          types.add(new Span(start, start + first.length()));
        }
        super.expression(node);
      }
    }.statement(tree);
    return types.stream()
        .filter(name ->
            name.start() > 0
                && name.end() > name.start()
                && SqlNames.same(type, Words.of(text.of(name)).unquoted(0)))
        .toList();
  }
}
