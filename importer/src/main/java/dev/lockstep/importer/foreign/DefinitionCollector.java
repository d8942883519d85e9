package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.foreign.DumpConstraint.Kind;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Unparsed;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Parses definitions with the SQL layer's parser, and enters them into the {@link DumpSchema}. It
 * reads all definitions of PostgreSQL, and the parts of MySQL's that are standard SQL.
 */
final class DefinitionCollector {
  private final DumpContext context;
  private final DumpSession session;
  private final DumpSchema schema;
  private final ImportReport report;

  DefinitionCollector(DumpContext context, DumpSession session) {
    this.context = context;
    this.session = session;
    this.schema = context.schema();
    this.report = context.report();
  }

  /** Returns the tree of a dump's statement, or null if it does not parse. */
  static StatementTree parse(String sql) {
    try {
      return new SqlParser(sql, Dialect.DUMP).parseStatement();
    } catch (StatementException e) {
      return null;
    }
  }

  /** Reads a CREATE or an ALTER SEQUENCE. Returns false if the caller must report the statement. */
  boolean read(String sql) throws ImportException {
    StatementTree tree = parse(sql);
    if (tree instanceof Definition.CreateTable table) {
      createTable(table, sql);
    } else if (tree instanceof Definition.CreateIndex index) {
      // The table is unknown if it is a materialized view.
      DumpTable table = schema.findTable(session.qualified(index.table()));
      if (table == null) {
        return false;
      }
      new ConstraintCollector(report, table, sql).add(index);
    } else if (tree instanceof Definition.CreateSequence create) {
      DumpSequence sequence = new DumpSequence(session.qualified(create.head().name()));
      sequence.isDeclared = true;
      sequence.apply(create.options(), create.clauses(), report);
      schema.add(sequence);
    } else if (tree instanceof Definition.AlterSequence alter
        && schema.find(session.qualified(alter.name())) instanceof DumpSequence sequence
        && !sequence.isExisting) {
      sequence.apply(alter.options(), alter.clauses(), report);
    } else {
      return false;
    }
    return true;
  }

  /** Reads an enum or a domain. Returns false if the caller must report the statement. */
  boolean readType(String sql) throws ImportException {
    StatementTree tree = parse(sql);
    if (tree instanceof Definition.CreateDomain domain) {
      createDomain(domain, sql);
    } else if (tree instanceof Definition.CreateEnum create) {
      DumpColumn type = new DumpColumn(create.name().name());
      type.setLabels(
          create.labels().stream().map(ImportSql::literal).collect(Collectors.joining(", ")));

      schema.types.put(session.qualified(create.name()), type);
    } else {
      return false;
    }
    return true;
  }

  /** Reads a domain as a column named VALUE, which is the name that its checks use. */
  private void createDomain(Definition.CreateDomain create, String sql) throws ImportException {
    DumpTable holder = new DumpTable(session.qualified(create.name()));
    DumpColumn domain = new DumpColumn("VALUE");
    new ColumnCollector(context, session, holder, domain)
        .define(create.type(), create.constraints(), sql);
    for (DumpConstraint constraint : holder.constraints) {
      if (constraint.kind() == Kind.CHECK) {
        domain.domainChecks.add(constraint.condition());
      } else {
        report.leftOut(constraint.description() + " of " + holder.name);
      }
    }

    schema.types.put(holder.name, domain);
  }

  private void createTable(Definition.CreateTable create, String sql) throws ImportException {
    DumpTable table = new DumpTable(session.qualified(create.head().name()));
    for (Clause clause : create.clauses()) {
      apply(table, clause);
    }
    for (Definition.Column column : create.columns()) {
      addColumn(table, column, sql);
    }
    for (Constraint constraint : create.constraints()) {
      new ConstraintCollector(report, table, sql).add(constraint, null);
    }
    context.addTable(table);
  }

  /** Applies a clause of CREATE TABLE. Those that only concern storage are ignored. */
  private void apply(DumpTable table, Clause clause) throws ImportException {
    if (clause instanceof Clause.PartitionOf partition) {
      table.partitionOf = inherit(table, partition.parent());
    } else if (clause instanceof Clause.Inherits inherits) {
      for (ObjectName parent : inherits.parents()) {
        table.inheritsFrom.add(inherit(table, parent));
      }
    } else if (clause instanceof Clause.PartitionBy) {
      table.isPartitioned = true;
    } else if (clause instanceof Clause.Like like) {
      context.report().lostEffect("LIKE " + DumpName.of(like.source()) + " in table " + table.name);
    } else if (clause instanceof Unparsed unparsed) {
      report.leftOut(unparsed.text() + " of " + table.name);
    }
  }

  /** Gives a table the columns of a parent, and returns the parent. */
  private DumpTable inherit(DumpTable child, ObjectName parentName) throws ImportException {
    DumpTable parent = schema.table(session.qualified(parentName));
    for (DumpColumn inherited : parent.columns()) {
      DumpColumn column = new DumpColumn(inherited.name);
      column.inherit(inherited);
      child.put(column);
    }
    return parent;
  }

  private void addColumn(DumpTable table, Definition.Column definition, String sql)
      throws ImportException {
    DumpColumn former = table.findColumn(definition.name());
    if (table.isExisting) {
      context.report().lostEffect(definition.span().in(sql) + " in table " + table.name);
    } else if (table.partitionOf != null) {
      report.leftOut(definition.span().in(sql) + " of partition " + table.name);
    } else if (former != null && !former.name.equals(definition.name())) {
      throw new ImportException(
          "the columns %s and %s of %s differ only in case; rename one of them"
              .formatted(former.name, definition.name(), table.name));
    } else {
      DumpColumn column = new DumpColumn(definition.name());
      table.put(column);
      new ColumnCollector(context, session, table, column)
          .define(definition.type(), definition.constraints(), sql);
    }
  }

  /** Applies one action of ALTER TABLE. Returns false if the caller must report the action. */
  boolean alter(DumpTable table, String text) throws ImportException {
    String sql = "ALTER TABLE t " + text;
    Alteration action =
        parse(sql) instanceof Definition.AlterTable alter ? alter.actions().get(0) : null;
    if (action instanceof Alteration.AddColumn add) {
      addColumn(table, add.column(), sql);
    } else if (action instanceof Alteration.AddConstraint add) {
      new ConstraintCollector(report, table, sql).add(add.constraint(), null);
    } else if (action instanceof Alteration.AttachPartition attach) {
      attach(table, session.qualified(attach.partition()));
    } else {
      return !table.isExisting && alterColumn(table, action, sql);
    }
    return true;
  }

  /** Adds a constraint of a table, or reports it. The name may be empty. */
  void addConstraint(DumpTable table, String name, String rule) throws ImportException {
    if (!alter(
        table,
        (name.isEmpty() ? "ADD " : "ADD CONSTRAINT " + ImportSql.quoted(name) + " ") + rule)) {
      report.leftOut(rule + " of " + table.name);
    }
  }

  private void attach(DumpTable table, DumpName name) {
    if (schema.find(name) instanceof DumpTable partition && !partition.equals(table.root())) {
      partition.partitionOf = partition.partitionOf == null ? table : partition.partitionOf;
    } else {
      report.lost("the rows of partition " + name + ", which the dump does not create");
    }
  }

  private boolean alterColumn(DumpTable table, Alteration action, String sql)
      throws ImportException {
    DumpColumn column =
        action instanceof Alteration.OfColumn of ? table.findColumn(of.column()) : null;
    if (column == null) {
      return false;
    }
    ColumnCollector collector = new ColumnCollector(context, session, table, column);
    if (action instanceof Alteration.SetDefault set && set.value() != null) {
      column.hasLateDefault |= table.hasRows;
      collector.setDefault(DumpExpression.of(set.value(), sql));
    } else if (action instanceof Alteration.UnparsedDefault set) {
      collector.setDefault(new DumpExpression(set.value().text(), null));
    } else if (action instanceof Alteration.SetNullable set && !set.rule().allowed()) {
      column.isNotNull = true;
    } else if (action instanceof Alteration.AddIdentity add) {
      collector.addIdentity(add.identity().options(), add.identity().clauses());
    } else if (action instanceof Alteration.RestartIdentity restart && column.sequence != null) {
      column.sequence.apply(List.of(restart.restart()), List.of(), report);
    } else {
      return false;
    }
    return true;
  }
}
