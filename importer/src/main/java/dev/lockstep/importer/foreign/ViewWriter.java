package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.ViewOptions;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes the CREATE VIEW for a view of PostgreSQL, with the target's names of its tables. */
final class ViewWriter extends TargetSql {
  /** A view that the target now has. */
  record Imported(String name, SubstitutedColumns substituted) {}

  final SubstitutedColumns substituted = new SubstitutedColumns();
  private final DumpView view;
  private final DumpSchema schema;
  private final Map<DumpName, Imported> imported;
  private final Set<String> commonTables = new TreeSet<>(SqlNames.ORDER);

  ViewWriter(DumpView view, DumpContext context, Map<DumpName, Imported> imported) {
    super(view.sql(), context, view.searchSchema());
    this.view = view;
    this.schema = context.schema();
    this.imported = imported;
  }

  String write(String targetName) throws NotImportable {
    try {
      if (!(new SqlParser(view.sql(), Dialect.DUMP).parseStatement()
          instanceof Definition.CreateView create)) {
        throw new NotImportable("it is no view");
      }
      query(create.query());
      substituted.check(create.query());
      substituted.rename(create.columns());
      String columns =
          create.columns().stream()
              .map(ImportSql::quoted)
              .collect(Collectors.joining(", ", " (", ")"));
      return "CREATE VIEW %s%s%s AS %s"
          .formatted(
              ImportSql.quoted(targetName),
              create.columns().isEmpty() ? "" : columns,
              new ViewOptions(create.options()).clause(),
              text.current(create.query().span()));
    } catch (StatementException e) {
      throw new NotImportable(e.error().message());
    } catch (StackOverflowError e) {
      throw new NotImportable("it is nested too deeply");
    }
  }

  @Override
  public void query(QueryTree query) throws NotImportable {
    for (QueryTree.CommonTable table : query.with()) {
      // Once names have lost their schemas, a common table could hide a table or view.
      if (schema.isTaken(table.name())) {
        throw hidden(table.name());
      }
      commonTables.add(table.name());
    }
    super.query(query);
  }

  @Override
  protected void output(QueryTree.Output output) throws NotImportable {
    super.output(output);
    // PostgreSQL names a result after its column or function, where SQLite takes its whole text.
    Expression value = DumpExpression.uncast(output.expression());
    if (output.alias() == null
        && output.expression().form() != Form.COLUMN
        && (value.form() == Form.COLUMN || value.form() == Form.CALL)) {
      text.replace(
          output.span(), text.current(output.span()) + " AS " + ImportSql.quoted(value.name()));
    }
  }

  @Override
  protected void select(QueryTree.Select select) throws NotImportable {
    if (!select.isValues()) {
      super.select(select);
      return;
    }
    for (QueryTree.Output value : select.outputs()) {
      expression(value.expression());
    }
  }

  @Override
  protected void join(QueryTree.Join join) throws NotImportable {
    super.join(join);
    if (!(join.source() instanceof QueryTree.Named source)
        || (source.schema() == null && commonTables.contains(source.name()))) {
      return;
    }
    String name =
        targetName(
            new DumpName(
                Objects.requireNonNullElse(source.schema(), view.searchSchema()), source.name()));
    if (commonTables.contains(name)) {
      throw hidden(name);
    }
    int start = join.span().start();
    int length =
        SqlTokens.of(text.original(join.span())).get(source.schema() == null ? 0 : 2).end();
    boolean needsAlias = join.alias() == null && !SqlNames.same(name, source.name());
    text.replace(
        new Span(start, start + length),
        ImportSql.quoted(name) + (needsAlias ? " AS " + ImportSql.quoted(source.name()) : ""));
  }

  private String targetName(DumpName name) throws NotImportable {
    Imported other = imported.get(name);
    if (other != null) {
      substituted.addAll(other.substituted());
      return other.name();
    }
    if (!(schema.find(name) instanceof DumpTable table)
        || table.isDropped
        || table.partitionOf != null) {
      throw new NotImportable("it reads " + name + ", which is no table or view of the import");
    }
    for (DumpTable child : schema.tables()) {
      if (child.partitionOf == null
          && child.inheritsFrom.stream().anyMatch(parent -> parent.root().equals(table))) {
        throw new NotImportable("it would miss the rows of " + child.name);
      }
    }
    substituted.addAll(table);
    return table.targetName;
  }

  private static NotImportable hidden(String name) {
    return new NotImportable("its WITH clause would hide " + name);
  }
}
