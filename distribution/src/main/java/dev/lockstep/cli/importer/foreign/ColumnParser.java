package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpToken;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.cli.importer.foreign.DumpConstraint.Kind;
import java.util.Set;

/** Reads the definition of one column or domain. Clauses that it does not know are reported. */
final class ColumnParser {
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

  /**
   * The name from a preceding {@code CONSTRAINT name} clause, to be given to the next constraint;
   * empty if there was no such clause.
   */
  private String constraintName = "";

  ColumnParser(DumpContext context, DumpSession session, DumpTable table, DumpColumn column) {
    this.context = context;
    this.session = session;
    this.table = table;
    this.column = column;
  }

  /** Reads everything after the column's name. */
  void readDefinition(DumpTokens in) throws ImportException {
    if (in.isAt("SERIAL", "BIGSERIAL", "SMALLSERIAL", "SERIAL2", "SERIAL4", "SERIAL8")) {
      addIdentity(DumpTokens.of());
    }
    if (context.isMySql()) {
      DumpTypes.readMySql(in, column);
      collate(table.defaultCollation);
    } else {
      DumpTypes.readPostgres(
          in, column, name -> context.schema().types.get(session.qualified(name)));
    }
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
      setDefault(in.oneOrMoreUntil(CLAUSES));
    } else if (in.skip("AUTO_INCREMENT")) {
      addIdentity(DumpTokens.of());
    } else if (in.isAt("GENERATED", "AS")) {
      in.skipPast("AS");
      if (in.skip("IDENTITY")) {
        addIdentity(in.group());
      } else {
        column.generatedAs = in.group();
        column.isStored = !in.skip("VIRTUAL") && in.skipAny("STORED", "PERSISTENT");
      }
    } else {
      return false;
    }
    return true;
  }

  private boolean readConstraint(DumpTokens in) {
    DumpTokens self = DumpTokens.of(DumpToken.quotedName(column.name));
    if (in.skip("CONSTRAINT")) {
      constraintName = in.take().text();
    } else if (in.skip("NOT", "NULL")) {
      column.isNotNull = true;
      constraintName = "";
    } else if (in.skip("CHECK")) {
      constrain(Kind.CHECK, in.group(), DumpTokens.of());
    } else if (in.skip("PRIMARY", "KEY")) {
      constrain(Kind.PRIMARY_KEY, self, DumpTokens.of());
    } else if (in.skip("UNIQUE")) {
      in.skip("KEY");
      constrain(Kind.UNIQUE, self, DumpTokens.of());
    } else if (in.isAt("REFERENCES")) {
      constrain(Kind.FOREIGN_KEY, self, references(in));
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
      context.loseStatement(table.nameOf(column) + " " + in.oneOrMoreUntil(CLAUSES));
    } else {
      context.report().leftOut(in.oneOrMoreUntil(CLAUSES) + " of " + table.nameOf(column));
    }
  }

  private void constrain(Kind kind, DumpTokens content, DumpTokens options) {
    table.constraints.add(new DumpConstraint(kind, constraintName, content, options));
    constraintName = "";
  }

  /**
   * Translates the column's collation to SQLite, where a case-insensitive collation becomes NOCASE.
   *
   * @param name a collation, or a MySQL character set whose default collation applies
   */
  private void collate(String name) {
    if (context.isMySql()) {
      boolean isText = column.type.kind() == ColumnKind.TEXT;
      boolean isJson = column.type.equals(DumpType.textInPlaceOf("json"));
      boolean hasCase = name.matches("(?i)binary|.*_(?:bin|cs|cs_ks)");
      column.collation = isText && !isJson && !hasCase ? "NOCASE" : "";
    } else if (context.schema().caseInsensitiveCollations.contains(name)) {
      column.collation = "NOCASE";
    } else if (!Set.of("C", "POSIX", "default", "ucs_basic").contains(name)) {
      context.report().leftOut("collation " + name + " of " + table.nameOf(column));
    }
  }

  private void setDefault(DumpTokens value) {
    column.sequence = null;
    DumpTokens call = value.copy();
    if (call.name().name().equalsIgnoreCase("nextval")) {
      DumpName name = sequenceName(call.group());
      if (call.isEnd()) {
        column.sequence = context.schema().findSequence(session.qualified(name));
      }
    }
    column.defaultValue = column.sequence == null ? value : null;
  }

  /**
   * Parses the sequence name from the first argument of nextval or setval, which is a string in
   * PostgreSQL and an identifier in MariaDB.
   */
  static DumpName sequenceName(DumpTokens argument) {
    argument.skip("(");
    // Drop the database qualifier, which MariaDB writes here but not in the dump's CREATE SEQUENCE.
    return argument.peek().isName()
        ? new DumpName("", argument.name().name())
        : DumpName.parse(argument.take().text());
  }

  private void addIdentity(DumpTokens options) throws ImportException {
    DumpTokens named = options.copy();
    DumpName name =
        named.skipPast("SEQUENCE", "NAME")
            ? session.qualified(named.name())
            : new DumpName(table.name.schema(), table.name.name() + "_" + column.name + "_seq");
    if (context.schema().find(name) instanceof DumpSequence known) {
      column.sequence = known;
    } else {
      column.sequence = new DumpSequence(name);
      context.schema().add(column.sequence);
    }
    column.sequence.readOptions(options, context.report());
  }
}
