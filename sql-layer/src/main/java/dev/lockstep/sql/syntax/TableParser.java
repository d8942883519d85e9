package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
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
  private final ClauseParser clauses;

  TableParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
    this.constraints = new ConstraintParser(tokens, expressions);
    this.types = new TypeParser(tokens);
    this.clauses = new ClauseParser(tokens);
  }

  /** Parses what follows the table's name in CREATE TABLE, and adds to the clauses before it. */
  Definition create(Definition.Head head, List<Clause> added) throws StatementException {
    List<Definition.Column> columns = new ArrayList<>();
    List<Constraint> ofTable = new ArrayList<>();
    constraints.beginNewTable();
    ObjectName parent = tokens.acceptExtended("PARTITION", "OF") ? tokens.objectName() : null;
    boolean isEmpty =
        (tokens.isDump() || tokens.peek(2).equals("INHERITS")) && tokens.acceptExtended("(", ")");
    if (!isEmpty && (parent == null || tokens.at("("))) {
      elements(columns, ofTable, added);
    }
    if (parent != null) {
      added.add(new Clause.PartitionOf(parent, clauses.partitionBound()));
    }
    added.addAll(clauses.repeated(clauses::ofTable, HintParser::ofTable));
    if (tokens.isDump() && !tokens.atEnd() && !tokens.at("AS")) {
      added.add(tokens.skipUntil(() -> tokens.atAny("AS", "SELECT", "INHERITS")));
    }
    boolean strict = false;
    boolean withoutRowid = false;
    do {
      if (tokens.accept("STRICT")) {
        strict = true;
      } else {
        withoutRowid |= tokens.accept("WITHOUT", "ROWID");
      }
    } while (tokens.accept(","));
    return new Definition.CreateTable(head, columns, ofTable, strict, withoutRowid, added);
  }

  private void elements(
      List<Definition.Column> columns, List<Constraint> ofTable, List<Clause> added)
      throws StatementException {
    tokens.expect("(");
    do {
      if (clauses.atLike()) {
        added.add(clauses.like());
      } else if (!constraints.atTableConstraint()) {
        columns.add(column());
        continue;
      }
      // SQLite needs no comma between two constraints.
      while (constraints.atTableConstraint()) {
        ofTable.add(constraints.ofTable());
      }
    } while (tokens.accept(","));
    tokens.expect(")");
  }

  /** Parses what follows CREATE DOMAIN. */
  Definition domain() throws StatementException {
    ObjectName name = tokens.objectName();
    tokens.accept("AS");
    tokens.require(tokens.isName(0));
    return new Definition.CreateDomain(name, types.ofColumn(), constraints.ofColumn());
  }

  private Definition.Column column() throws StatementException {
    int start = tokens.start();
    String name = tokens.isDump() ? tokens.anyName() : tokens.name();
    TypeName type = types.ofColumn();
    List<Constraint> ofColumn = constraints.ofColumn();
    return new Definition.Column(tokens.since(start), name, type, ofColumn);
  }

  /**
   * Whether ALTER INDEX or ALTER VIEW with RENAME TO follows, which means the same as ALTER TABLE.
   */
  boolean atRenamedIndexOrView() {
    int name = tokens.peek(2).equals("IF") ? 4 : 2;
    int action = name + (tokens.peek(name + 1).equals(".") ? 3 : 1);
    return tokens.isExtended()
        && !tokens.isDump()
        && (tokens.at("ALTER", "INDEX") || tokens.at("ALTER", "VIEW"))
        && tokens.peek(action).equals("RENAME")
        && tokens.peek(action + 1).equals("TO");
  }

  /** Whether ALTER VIEW with {@code SET (…)} or {@code RESET (…)} follows. */
  boolean atChangedViewOptions() {
    int name = tokens.peek(2).equals("IF") ? 4 : 2;
    int action = name + (tokens.peek(name + 1).equals(".") ? 3 : 1);
    return tokens.isExtended()
        && tokens.at("ALTER", "VIEW")
        && (tokens.peek(action).equals("SET") || tokens.peek(action).equals("RESET"))
        && tokens.peek(action + 1).equals("(");
  }

  /** Parses that statement. Unlike those of a table, the options of a view are no hints. */
  Definition.AlterTable changedViewOptions() throws StatementException {
    tokens.expect("ALTER", "VIEW");
    boolean ifExists = tokens.accept("IF", "EXISTS");
    ObjectName name = tokens.objectName(tokens::anyName);
    List<Alteration> actions = new ArrayList<>();
    List<Span> spans = new ArrayList<>();
    do {
      int start = tokens.start();
      actions.add(viewOptions());
      spans.add(tokens.since(start));
    } while (tokens.accept(","));
    return new Definition.AlterTable(ifExists, name, actions, spans);
  }

  private Alteration viewOptions() throws StatementException {
    boolean resets = tokens.accept("RESET");
    tokens.require(resets || tokens.accept("SET"));
    return new Alteration.SetViewOptions(ViewOptions.parse(tokens, resets));
  }

  /** Parses what follows ALTER TABLE. */
  Definition.AlterTable alter() throws StatementException {
    boolean ifExists = tokens.acceptExtended("IF", "EXISTS");
    if (!ACTIONS.contains(tokens.peek(1))) {
      tokens.acceptExtended("ONLY");
    }
    ObjectName name = tokens.objectName(tokens::anyName);
    List<Alteration> actions = new ArrayList<>();
    List<Span> spans = new ArrayList<>();
    do {
      int start = tokens.start();
      if (!tokens.hints.action()) {
        actions.add(action());
        spans.add(tokens.since(start));
      }
    } while (tokens.acceptExtended(","));
    return new Definition.AlterTable(ifExists, name, actions, spans);
  }

  private Alteration action() throws StatementException {
    if (tokens.isExtended() && ViewOptions.areChangedAt(tokens)) {
      return viewOptions();
    } else if (tokens.acceptExtended("ATTACH", "PARTITION")) {
      return new Alteration.AttachPartition(tokens.objectName(), clauses.partitionBound());
    } else if (tokens.acceptExtended("OWNER", "TO")) {
      return new Alteration.SetOwner(tokens.name());
    }
    if (!tokens.isDump() && tokens.acceptExtended("VALIDATE", "CONSTRAINT")) {
      return new Alteration.ValidateConstraint(tokens.anyName());
    }
    tokens.require(ACTIONS.contains(tokens.peek()));
    return switch (SqlNames.upper(tokens.next())) {
      case "ADD" -> add();
      case "DROP" -> drop();
      case "ALTER" -> alterColumn();
      default -> rename();
    };
  }

  private boolean atKeyUsingIndex() {
    int rule = tokens.at("CONSTRAINT") ? 2 : 0;
    int using = rule + (tokens.peek(rule).equals("PRIMARY") ? 2 : 1);
    return tokens.isExtended()
        && !tokens.isDump()
        && tokens.peek(using).equals("USING")
        && tokens.peek(using + 1).equals("INDEX");
  }

  private Alteration keyUsingIndex() throws StatementException {
    String name = tokens.accept("CONSTRAINT") ? tokens.name() : null;
    boolean primary = tokens.accept("PRIMARY", "KEY");
    tokens.require(primary || tokens.accept("UNIQUE"));
    tokens.expect("USING", "INDEX");
    return new Alteration.AddKeyUsingIndex(name, primary, tokens.name());
  }

  private Alteration add() throws StatementException {
    if (atKeyUsingIndex()) {
      return keyUsingIndex();
    } else if (constraints.atTableConstraint()) {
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
    return new Alteration.DropColumn(
        tokens.acceptExtended("IF", "EXISTS"), tokens.name(), dropBehavior());
  }

  Definition.DropBehavior dropBehavior() {
    return tokens.isExtended() ? tokens.acceptOneOf(Definition.DropBehavior.values()) : null;
  }

  private Alteration rename() throws StatementException {
    if (tokens.accept("TO")) {
      return new Alteration.RenameTable(tokens.name());
    } else if (!tokens.isDump() && tokens.acceptExtended("CONSTRAINT")) {
      String name = tokens.anyName();
      tokens.expect("TO");
      return new Alteration.RenameConstraint(name, tokens.name());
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
      return tokens.recovering(
          () -> setDefault(column),
          () -> new Alteration.UnparsedDefault(column, tokens.skipUntil(tokens::atEndOfItem)));
    } else if (tokens.accept("DROP", "DEFAULT")) {
      return new Alteration.SetDefault(column, null);
    } else if (tokens.accept("TO")) {
      return new Alteration.Redefine(column, column());
    } else if (tokens.accept("ADD")) {
      return new Alteration.AddIdentity(column, constraints.identity());
    } else if (!tokens.isDump() && tokens.accept("DROP", "IDENTITY")) {
      return new Alteration.DropIdentity(column, tokens.accept("IF", "EXISTS"));
    } else if (tokens.at("RESTART")
        || (!tokens.isDump()
            && Set.of("INCREMENT", "START", "CACHE").contains(tokens.peek(1))
            && tokens.accept("SET"))) {
      return new Alteration.RestartIdentity(column, new SequenceParser(tokens).option());
    }
    tokens.accept("SET", "DATA");
    tokens.expect("TYPE");
    tokens.require(tokens.isName(0));
    return new Alteration.SetType(
        column, types.ofColumn(), constraints.ofColumn(), expressions.expressionAfter("USING"));
  }

  private Alteration setDefault(String column) throws StatementException {
    Expression value = expressions.expression();
    tokens.require(tokens.atEndOfItem());
    return new Alteration.SetDefault(column, value);
  }
}
