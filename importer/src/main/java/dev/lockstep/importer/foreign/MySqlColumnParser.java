package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.List;

/** Reads the definition of a column of MySQL. Clauses that it does not know are reported. */
final class MySqlColumnParser {
  /**
   * The keywords that start a clause of a column definition, and thereby end the previous clause.
   */
  private static final String[] CLAUSES =
      ("NOT NULL DEFAULT CONSTRAINT CHECK PRIMARY UNIQUE REFERENCES COLLATE GENERATED"
              + " AUTO_INCREMENT ON COMMENT INVISIBLE FIRST AFTER")
          .split(" ");

  private final DumpContext context;
  private final DumpSession session;
  private final DumpTable table;
  private final DumpColumn column;
  private final ColumnCollector collector;

  /**
   * The name from a preceding {@code CONSTRAINT name} clause, to be given to the next constraint;
   * empty if there was no such clause.
   */
  private String constraintName = "";

  MySqlColumnParser(DumpContext context, DumpSession session, DumpTable table, DumpColumn column) {
    this.context = context;
    this.session = session;
    this.table = table;
    this.column = column;
    this.collector = new ColumnCollector(context, session, table, column);
  }

  /** Reads everything after the column's name. */
  void readDefinition(DumpTokens in) throws ImportException {
    if (in.isAt("SERIAL")) {
      collector.addIdentity(List.of(), List.of());
    }
    DumpTypes.readMySql(in, column, context.target());
    collate(table.defaultCollation);
    readClauses(in);
  }

  void readClauses(DumpTokens in) throws ImportException {
    while (!in.isEnd()) {
      if (!readValueClause(in) && !readConstraint(in) && !readCollation(in)) {
        readOtherClause(in);
      }
    }
  }

  private boolean readValueClause(DumpTokens in) throws ImportException {
    if (in.skip("DEFAULT")) {
      DumpTokens value = in.oneOrMoreUntil(CLAUSES);
      collector.setDefault(DumpExpression.of(value.toString()));
      // A string of MySQL may have double quotes or NUL characters.
      column.defaultLiteral = ValueTranslator.literalOf(value);
    } else if (in.skip("AUTO_INCREMENT")) {
      collector.addIdentity(List.of(), List.of());
    } else if (in.isAt("GENERATED", "AS")) {
      in.skipPast("AS");
      column.generatedAs = DumpExpression.of(in.group().toString());
      column.isStored = !in.skip("VIRTUAL") && in.skipAny("STORED", "PERSISTENT");
    } else {
      return false;
    }
    return true;
  }

  private boolean readConstraint(DumpTokens in) throws ImportException {
    String self = "(" + ImportSql.quoted(column.name) + ")";
    if (in.skip("CONSTRAINT")) {
      constraintName = in.take().text();
    } else if (in.skip("NOT", "NULL")) {
      column.isNotNull = true;
      constraintName = "";
    } else if (in.skip("CHECK")) {
      constrain("CHECK (" + in.group() + ")");
    } else if (in.skip("PRIMARY", "KEY")) {
      constrain("PRIMARY KEY " + self);
    } else if (in.skip("UNIQUE")) {
      in.skip("KEY");
      constrain("UNIQUE " + self);
    } else if (in.isAt("REFERENCES")) {
      constrain("FOREIGN KEY " + self + " " + references(in));
    } else {
      return in.skip("NULL");
    }
    return true;
  }

  /**
   * Consumes a whole REFERENCES clause, including actions such as ON DELETE SET NULL, whose
   * keywords would otherwise start a new clause.
   */
  private static DumpTokens references(DumpTokens in) {
    DumpTokens start = in.copy();
    in.oneOrMoreUntil(CLAUSES);
    while (in.skip("ON", "DELETE") || in.skip("ON", "UPDATE") || in.skip("NOT", "DEFERRABLE")) {
      if (in.skip("SET")) {
        in.take();
      }
      in.until(CLAUSES);
    }
    return start.before(in);
  }

  private boolean readCollation(DumpTokens in) {
    if (in.skipAny("COLLATE", "CHARSET") || in.skip("CHARACTER", "SET") || in.isAt("BINARY")) {
      collate(in.name().name());
      return true;
    }
    return false;
  }

  private void readOtherClause(DumpTokens in) {
    if (in.skip("COMMENT")) {
      in.take();
      context.report().leftOut("comments");
    } else if (in.skip("ON", "UPDATE")) {
      in.until(CLAUSES);
      context.report().leftOut("ON UPDATE of " + table.nameOf(column));
    } else if (in.isAt("FIRST", "AFTER")) {
      // FIRST and AFTER set the column's position, which the import does not support. Report this
      // as data loss, because an INSERT without column names would then fill the wrong columns.
      context.report().lostEffect(table.nameOf(column) + " " + in.oneOrMoreUntil(CLAUSES));
    } else {
      context.report().leftOut(in.oneOrMoreUntil(CLAUSES) + " of " + table.nameOf(column));
    }
  }

  private void constrain(String rule) throws ImportException {
    new DefinitionCollector(context, session).addConstraint(table, constraintName, rule);
    constraintName = "";
  }

  /**
   * Translates the column's collation to SQLite, where a case-insensitive collation becomes NOCASE.
   *
   * @param name a collation, or a MySQL character set whose default collation applies
   */
  private void collate(String name) {
    boolean isText = column.type.kind() == ColumnKind.TEXT;
    boolean isJson = column.type.equals(DumpType.textInPlaceOf("json"));
    boolean hasCase = name.matches("(?i)binary|.*_(?:bin|cs|cs_ks)");
    column.collation = isText && !isJson && !hasCase ? "NOCASE" : "";
  }
}
