package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/**
 * An object of the model, with what a dump needs to know besides.
 *
 * @param materialized null unless the object is the table of a materialized view
 */
record DumpedObject(SchemaObject model, MaterializedView materialized) {

  /** A materialized view counts as a view, since its rows are not dumped. */
  SchemaObject.Kind kind() {
    return materialized == null ? model.kind() : SchemaObject.Kind.VIEW;
  }

  /** Returns the object that has the query of a view. */
  DumpedObject query() {
    return materialized == null ? this : new DumpedObject(materialized.query(), null);
  }

  /** Returns the name in SQLite. */
  String name() {
    return model.stored().name();
  }

  /** Returns the id by which the object has an owner and rights. */
  String id() {
    return SqlNames.lower(name());
  }

  /** Returns the table of an index or trigger. */
  String table() {
    return model.stored().table();
  }

  /** Returns the definition as its author wrote it, or else the stored one. */
  String written() {
    return model.definition();
  }

  /** Returns the definition that SQLite runs. */
  String stored() {
    return model.stored().sql();
  }

  /** Returns PostgreSQL's name for the object: in lower case, unless it was defined in quotes. */
  String postgresName() {
    Words words = Words.of(written());
    for (int i = 0; i < words.size(); i++) {
      if (words.unquoted(i).equals(name())) {
        return PostgresText.folded(words.text(i, i + 1));
      }
    }
    return name();
  }

  String quotedName() {
    return SqlNames.quoted(postgresName());
  }

  /** Returns the tree of the written definition. */
  StatementTree tree() throws SQLException {
    ParsedStatement parsed = model.parsedWritten();
    StatementTree tree = parsed == null ? SqlParser.tryParse(written()) : parsed.tree();
    if (tree == null) {
      throw new SQLException("cannot read the definition of " + name());
    }
    return tree;
  }

  RoutineView routineView() {
    return RoutineView.of(model);
  }

  /** Returns the CREATE FEED statement, which is the last text in a feed's view. */
  String feedDefinition() {
    Words words = Words.of(stored());
    return words.unquoted(words.size() - 4);
  }
}
