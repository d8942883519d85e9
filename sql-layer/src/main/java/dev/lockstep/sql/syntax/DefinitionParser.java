package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Head;
import dev.lockstep.sql.syntax.Definition.ObjectKind;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses CREATE, ALTER, DROP, COMMENT ON and REFRESH. */
final class DefinitionParser {
  private final TokenCursor tokens;
  private final QueryParser queries;
  private final TableParser tables;
  private final ClauseParser clauses;

  DefinitionParser(TokenCursor tokens, QueryParser queries) {
    this.tokens = tokens;
    this.queries = queries;
    this.tables = new TableParser(tokens, queries.expressions);
    this.clauses = new ClauseParser(tokens);
  }

  Definition definition() throws StatementException {
    if (tokens.isExtended() && tokens.peek(1).equals("FEED")) {
      return feed();
    } else if (TypeDefinitionParser.isAt(tokens)) {
      return new TypeDefinitionParser(tokens, queries.expressions).definition();
    } else if (tokens.acceptExtended("CREATE", "TYPE")) {
      return enumType();
    } else if (tokens.acceptExtended("CREATE", "DOMAIN")) {
      return tables.domain();
    } else if (tokens.isStandardMode() && tokens.accept("CREATE", "MATERIALIZED", "VIEW")) {
      return materializedView();
    } else if (tokens.accept("REFRESH")) {
      return refresh();
    } else if (tokens.accept("CREATE")) {
      return create();
    } else if (tokens.accept("DROP")) {
      return drop();
    } else if (tokens.acceptExtended("COMMENT", "ON")) {
      return comment();
    } else if (tables.atChangedViewOptions()) {
      return tables.changedViewOptions();
    } else if (tokens.hints.atAlteredRelation()) {
      return alterWithHintsOnly();
    } else if (tokens.acceptExtended("ALTER", "SEQUENCE")) {
      return alterSequence();
    }
    tokens.expect("ALTER", tables.atRenamedIndexOrView() ? tokens.peek(1) : "TABLE");
    return tables.alter();
  }

  private Definition alterWithHintsOnly() throws StatementException {
    tokens.skip(2);
    Definition.AlterTable alter = tables.alter();
    tokens.require(alter.actions().isEmpty());
    return alter;
  }

  private Definition create() throws StatementException {
    boolean orReplace = tokens.acceptExtended("OR", "REPLACE");
    tokens.require(!orReplace || tokens.at("VIEW"));
    boolean temporary = tokens.acceptAny("TEMP", "TEMPORARY");
    List<Clause> added = new ArrayList<>();
    if (Set.of("TABLE", "SEQUENCE").contains(tokens.peek(1))
        && !tokens.hints.accept(Hint.Topic.LOGGING, "UNLOGGED")
        && tokens.acceptExtended("UNLOGGED")) {
      added.add(Clause.Flag.UNLOGGED);
    }
    boolean unique = tokens.at("UNIQUE", "INDEX") && tokens.accept("UNIQUE");
    boolean virtual = tokens.at("VIRTUAL", "TABLE") && tokens.accept("VIRTUAL");
    ObjectKind kind = objectKind();
    // For SQLite, CONCURRENTLY before ON is the name of the index.
    if (kind == ObjectKind.INDEX
        && !tokens.hints.accept(Hint.Topic.CONCURRENTLY, "CONCURRENTLY")
        && (tokens.isDump() || tokens.isName(1))
        && tokens.acceptExtended("CONCURRENTLY")) {
      added.add(Clause.Flag.CONCURRENTLY);
    }
    boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
    boolean unnamed = tokens.isExtended() && kind == ObjectKind.INDEX && tokens.at("ON");
    Head head =
        new Head(
            orReplace, temporary, ifNotExists, unnamed ? null : tokens.objectName(tokens::anyName));
    return switch (kind) {
      case TABLE -> virtual ? virtualTable(head) : table(head, added);
      case VIEW -> view(head);
      case INDEX -> index(head, unique, added);
      case TRIGGER -> trigger(head);
      default -> sequence(head, added);
    };
  }

  private Definition sequence(Head head, List<Clause> added) throws StatementException {
    SequenceParser sequence = new SequenceParser(tokens);
    sequence.clauses.addAll(added);
    return new Definition.CreateSequence(head, sequence.options(), sequence.clauses);
  }

  private Definition alterSequence() throws StatementException {
    boolean ifExists = tokens.accept("IF", "EXISTS");
    ObjectName name = tokens.objectName(tokens::anyName);
    SequenceParser sequence = new SequenceParser(tokens);
    return !tokens.isDump() && tokens.accept("RENAME", "TO")
        ? new Definition.RenameSequence(ifExists, name, tokens.name())
        : new Definition.AlterSequence(ifExists, name, sequence.options(), sequence.clauses);
  }

  private Definition enumType() throws StatementException {
    ObjectName name = tokens.objectName();

    tokens.expect("AS", "ENUM");
    return new Definition.CreateEnum(
        name, tokens.accept("(", ")") ? List.of() : tokens.listInParentheses(this::label));
  }

  private String label() throws StatementException {
    tokens.require(tokens.atCharacters("'"));
    return tokens.next();
  }

  private ObjectKind objectKind() throws StatementException {
    tokens.require(
        tokens.atAny("TABLE", "VIEW", "INDEX", "TRIGGER")
            || (tokens.isExtended() && tokens.at("SEQUENCE")));
    return tokens.expectOneOf(ObjectKind.values());
  }

  private Definition table(Head head, List<Clause> added) throws StatementException {
    boolean listsNames =
        tokens.isStandardMode() && tokens.at("(") && tokens.peek(tokens.afterGroup(0)).equals("AS");
    List<String> names = added.isEmpty() && listsNames ? tokens.names() : List.of();
    tokens.hints.optionsBeforeQuery(clauses);
    return added.isEmpty() && tokens.accept("AS")
        ? new Definition.CreateTableAs(
            head, names, queries.query(), !tokens.isStandardMode() || withData())
        : tables.create(head, added);
  }

  private Definition virtualTable(Head head) throws StatementException {
    tokens.expect("USING");
    String module = tokens.name();
    int start = tokens.start();
    if (tokens.at("(")) {
      tokens.skip(tokens.afterGroup(0) - 1);
      tokens.expect(")");
    }
    return new Definition.CreateVirtualTable(head, module, tokens.textSince(start));
  }

  private Definition view(Head head) throws StatementException {
    List<String> columns = tokens.names();
    List<ViewOption> options =
        tokens.acceptExtended("WITH") ? ViewOptions.parse(tokens, false) : List.of();
    tokens.expect("AS");
    return new Definition.CreateView(head, columns, options, queries.query());
  }

  private Definition materializedView() throws StatementException {
    boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
    Head head = new Head(false, false, ifNotExists, tokens.objectName(tokens::anyName));
    List<String> columns = tokens.names();
    tokens.hints.optionsBeforeQuery(clauses);
    tokens.expect("AS");
    return new Definition.CreateMaterializedView(head, columns, queries.query(), withData());
  }

  private Definition refresh() throws StatementException {
    tokens.expect("MATERIALIZED", "VIEW");
    boolean concurrently = tokens.accept("CONCURRENTLY");
    return new Definition.Refresh(concurrently, tokens.objectName(tokens::anyName), withData());
  }

  private boolean withData() {
    return tokens.accept("WITH", "DATA") || !tokens.accept("WITH", "NO", "DATA");
  }

  private Definition index(Head head, boolean unique, List<Clause> added)
      throws StatementException {
    tokens.expect("ON");
    if (tokens.isName(1)
        && !tokens.hints.accept(Hint.Topic.DEFAULT, "ONLY")
        && tokens.acceptExtended("ONLY")) {
      added.add(Clause.Flag.ONLY);
    }
    ObjectName table = tokens.objectName();
    if (!unique && tokens.hints.searchIndex(table)) {
      return new Definition.CreateIndex(
          head, false, table, null, new IndexKey(List.of(), null), added);
    }
    String method = indexMethod();
    List<Expression> keys = new ArrayList<>();
    tokens.expect("(");
    int start = tokens.start();
    do {
      keys.add(indexKey(keys.size(), added));
    } while (tokens.accept(","));
    Span keySpan = tokens.since(start);
    tokens.expect(")");
    if (!unique) {
      tokens.hints.include(keySpan);
    }
    added.addAll(clauses.repeated(clauses::ofIndex, HintParser::ofKey));
    IndexKey key = new IndexKey(keys, queries.expressions.conditionAfter("WHERE"));
    return new Definition.CreateIndex(head, unique, table, method, key, added);
  }

  private String indexMethod() throws StatementException {
    if (tokens.hints.accept(Hint.Topic.INDEX_METHOD, "USING", "BRIN")
        || tokens.hints.accept(Hint.Topic.INDEX_METHOD, "USING", "HASH")) {
      return null;
    }
    return tokens.acceptExtended("USING") ? tokens.name() : null;
  }

  /** Parses a sort key that may have an operator class before its direction. */
  private Expression indexKey(int number, List<Clause> added) throws StatementException {
    Expression value = queries.expressions.expression();
    if (!tokens.hints.operatorClass()
        && tokens.isExtended()
        && tokens.isName(0)
        && !tokens.atAny("ASC", "DESC", "NULLS")) {
      added.add(new Clause.OperatorClass(number, tokens.objectName()));
    }
    boolean descending = !tokens.accept("ASC") && tokens.accept("DESC");
    int start = tokens.start();
    Detail.Nulls nulls = tokens.acceptOneOf(Detail.Nulls.values());
    boolean isHint = nulls != null && tokens.hints.take(Hint.Topic.NULLS_ORDER, start);
    Detail order = new Detail.Order(descending, isHint ? null : nulls);
    return queries.expressions.node(Form.SORT_KEY, value.span().start(), "", value).with(order);
  }

  private Definition trigger(Head head) throws StatementException {
    Definition.Timing timing = tokens.acceptOneOf(Definition.Timing.values());
    Definition.Event event = tokens.expectOneOf(Definition.Event.values());
    List<String> columns =
        event == Definition.Event.UPDATE && tokens.accept("OF")
            ? tokens.list(tokens::name)
            : List.of();
    tokens.expect("ON");
    ObjectName table = tokens.objectName();
    boolean forEachRow = tokens.accept("FOR", "EACH", "ROW");
    Expression when = queries.expressions.conditionAfter("WHEN");
    tokens.expect("BEGIN");
    List<StatementTree> body = new ArrayList<>();
    do {
      body.add(new ChangeParser(tokens, queries).queryOrChange());
      tokens.expect(";");
    } while (!tokens.accept("END"));
    return new Definition.CreateTrigger(
        head, timing, event, columns, table, forEachRow, when, body);
  }

  private Definition drop() throws StatementException {
    ObjectKind kind =
        tokens.isStandardMode() && tokens.accept("MATERIALIZED", "VIEW")
            ? ObjectKind.MATERIALIZED_VIEW
            : objectKind();
    if (kind == ObjectKind.INDEX && tokens.type(1) != null) {
      tokens.hints.accept(Hint.Topic.CONCURRENTLY, "CONCURRENTLY");
    }
    boolean ifExists = tokens.accept("IF", "EXISTS");
    List<ObjectName> names = new ArrayList<>();
    do {
      names.add(tokens.objectName(tokens::anyName));
    } while (tokens.acceptExtended(","));
    ifExists |= tokens.acceptExtended("IF", "EXISTS");
    return new Definition.Drop(kind, ifExists, names, tables.dropBehavior());
  }

  private Definition comment() throws StatementException {
    ObjectKind kind = tokens.expectOneOf(ObjectKind.values());
    String member = null;
    if (tokens.peek(1).equals("ON") && kind != ObjectKind.COLUMN) {
      member = tokens.next();
      tokens.skip(1);
    }
    // As in 0.2.0, other words before the object's name are ignored.
    while (!tokens.atEnd() && !tokens.peek(1).equals(".") && !tokens.peek(1).equals("IS")) {
      tokens.skip(1);
    }
    ObjectName object = commentedObject(kind == ObjectKind.COLUMN);
    if (kind == ObjectKind.COLUMN) {
      tokens.expect(".");
      member = tokens.anyName();
    }
    tokens.expect("IS");
    if (tokens.type(1) == SqlToken.Type.STRING && tokens.accept("E")) {
      return new Definition.Comment(kind, object, member, EscapedStrings.cStyle(tokens.next()));
    }
    tokens.require(tokens.at("NULL") || tokens.type() == SqlToken.Type.STRING);
    return new Definition.Comment(
        kind, object, member, tokens.accept("NULL") ? null : tokens.next());
  }

  /** Parses {@code [[database.]schema.]name}. There is one database, so its name is ignored. */
  private ObjectName commentedObject(boolean beforeColumn) throws StatementException {
    int start = tokens.start();
    String schema = null;
    String name = tokens.anyName();
    while ((!beforeColumn || tokens.peek(2).equals(".")) && tokens.accept(".")) {
      schema = name;
      name = tokens.anyName();
    }
    return new ObjectName(tokens.since(start), schema, name);
  }

  private Definition feed() {
    int start = tokens.start();
    while (!tokens.atEnd()) {
      tokens.skip(1);
    }
    return new Definition.Feed(tokens.textSince(start));
  }
}
