package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses the elements of CREATE TABLE and the actions of ALTER TABLE. */
final class TableParser {
  private static final Set<String> ACTIONS = Set.of("ADD", "DROP", "ALTER", "RENAME");

  private final TokenCursor tokens;
  private final ExpressionParser expressions;
  private final ConstraintParser constraints;
  private final TypeParser types;

  TableParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
    this.constraints = new ConstraintParser(tokens, expressions);
    this.types = new TypeParser(tokens);
  }

  /** Parses what follows the table's name in CREATE TABLE. */
  Definition create(Definition.Head head) throws StatementException {
    List<Definition.Column> columns = new ArrayList<>();
    List<Constraint> ofTable = new ArrayList<>();
    tokens.expect("(");
    do {
      if (!constraints.atTableConstraint()) {
        columns.add(column());
      }
      // SQLite needs no comma between two constraints.
      while (constraints.atTableConstraint()) {
        ofTable.add(constraints.ofTable());
      }
    } while (tokens.accept(","));
    tokens.expect(")");
    boolean strict = false;
    boolean withoutRowid = false;
    do {
      if (tokens.accept("STRICT")) {
        strict = true;
      } else {
        withoutRowid |= tokens.accept("WITHOUT", "ROWID");
      }
    } while (tokens.accept(","));
    return new Definition.CreateTable(head, columns, ofTable, strict, withoutRowid);
  }

  private Definition.Column column() throws StatementException {
    int start = tokens.start();
    String name = tokens.name();
    TypeName type = types.declared();
    List<Constraint> ofColumn = constraints.ofColumn();
    return new Definition.Column(tokens.since(start), name, type, ofColumn);
  }

  /** Parses what follows ALTER TABLE. */
  Definition alter() throws StatementException {
    boolean ifExists = tokens.acceptExtended("IF", "EXISTS");
    if (!ACTIONS.contains(tokens.peek(1))) {
      tokens.acceptExtended("ONLY");
    }
    ObjectName name = tokens.objectName(tokens::anyName);
    return new Definition.AlterTable(
        ifExists, name, tokens.isExtended() ? tokens.list(this::action) : List.of(action()));
  }

  private Alteration action() throws StatementException {
    tokens.require(ACTIONS.contains(tokens.peek()));
    return switch (SqlNames.upper(tokens.next())) {
      case "ADD" -> add();
      case "DROP" -> drop();
      case "ALTER" -> alterColumn();
      default -> rename();
    };
  }

  private Alteration add() throws StatementException {
    if (constraints.atTableConstraint()) {
      return new Alteration.AddConstraint(constraints.ofTable());
    }
    tokens.accept("COLUMN");
    return new Alteration.AddColumn(tokens.acceptExtended("IF", "NOT", "EXISTS"), column());
  }

  private Alteration drop() throws StatementException {
    if (tokens.acceptExtended("PRIMARY", "KEY")) {
      return new Alteration.DropConstraint(false, null, dropBehavior());
    } else if (tokens.accept("CONSTRAINT") || tokens.acceptExtended("FOREIGN", "KEY")) {
      return new Alteration.DropConstraint(
          tokens.acceptExtended("IF", "EXISTS"), tokens.anyName(), dropBehavior());
    }
    tokens.accept("COLUMN");
    return new Alteration.DropColumn(tokens.acceptExtended("IF", "EXISTS"), tokens.name());
  }

  Definition.DropBehavior dropBehavior() {
    return tokens.isExtended() ? tokens.acceptOneOf(Definition.DropBehavior.values()) : null;
  }

  private Alteration rename() throws StatementException {
    if (tokens.accept("TO")) {
      return new Alteration.RenameTable(tokens.name());
    }
    tokens.accept("COLUMN");
    String column = tokens.name();
    tokens.expect("TO");
    return new Alteration.RenameColumn(column, tokens.name());
  }

  private Alteration alterColumn() throws StatementException {
    tokens.accept("COLUMN");
    String column = tokens.anyName();
    if (tokens.accept("SET", "NOT", "NULL")) {
      return new Alteration.SetNullable(
          column, new Constraint.Nullable(false, constraints.onConflict()));
    } else if (tokens.accept("DROP", "NOT", "NULL")) {
      return new Alteration.SetNullable(column, new Constraint.Nullable(true, null));
    }
    tokens.require(tokens.isExtended());
    if (tokens.accept("SET", "DEFAULT")) {
      return new Alteration.SetDefault(column, expressions.expression());
    } else if (tokens.accept("DROP", "DEFAULT")) {
      return new Alteration.SetDefault(column, null);
    } else if (tokens.accept("TO")) {
      return new Alteration.Redefine(column, column());
    }
    tokens.accept("SET", "DATA");
    tokens.expect("TYPE");
    tokens.require(tokens.isName(0));
    return new Alteration.SetType(column, types.declared(), expressions.expressionAfter("USING"));
  }
}
