package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Set;

/** Parses a {@link Definition.ChangeType}. */
final class TypeDefinitionParser {
  private static final Set<String> TEXT_TYPES = Set.of("TEXT", "VARCHAR", "CHARACTER VARYING");

  private final TokenCursor tokens;
  private final ExpressionParser expressions;

  TypeDefinitionParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
  }

  static boolean isAt(TokenCursor tokens) {
    return tokens.isExtended()
        && !tokens.isDump()
        && (tokens.peek(1).equals("CAST")
            || (tokens.atAny("ALTER", "DROP")
                && Set.of("TYPE", "DOMAIN").contains(tokens.peek(1))));
  }

  Definition.ChangeType definition() throws StatementException {
    if (tokens.accept("ALTER", "TYPE")) {
      return new Definition.ChangeType(tokens.objectName(), ofEnum());
    } else if (tokens.accept("ALTER", "DOMAIN")) {
      return new Definition.ChangeType(tokens.objectName(), ofDomain());
    } else if (tokens.accept("CREATE", "CAST") || tokens.accept("DROP", "CAST")) {
      return cast();
    }
    tokens.expect("DROP");
    tokens.skip(1);
    boolean ifExists = tokens.accept("IF", "EXISTS");
    List<ObjectName> names = tokens.list(tokens::objectName);
    return new Definition.ChangeType(
        names.get(0), new TypeAction.DropType(ifExists, names, behavior()));
  }

  private Definition.DropBehavior behavior() {
    return tokens.acceptOneOf(Definition.DropBehavior.values());
  }

  private TypeAction ofEnum() throws StatementException {
    if (tokens.accept("ADD", "VALUE")) {
      return new TypeAction.AddValue(
          tokens.accept("IF", "NOT", "EXISTS"),
          label(),
          tokens.at("BEFORE"),
          tokens.acceptAny("BEFORE", "AFTER") ? label() : null);
    } else if (tokens.accept("RENAME", "VALUE")) {
      String label = label();
      tokens.expect("TO");
      return new TypeAction.RenameValue(label, label());
    }
    return rename();
  }

  private String label() throws StatementException {
    tokens.require(tokens.atCharacters("'"));
    return tokens.next();
  }

  private TypeAction ofDomain() throws StatementException {
    if (tokens.accept("SET", "DEFAULT")) {
      return new TypeAction.SetDefault(expressions.expression());
    } else if (tokens.accept("DROP", "DEFAULT")) {
      return new TypeAction.SetDefault(null);
    } else if (tokens.accept("SET", "NOT", "NULL")) {
      return new TypeAction.SetNotNull(true);
    } else if (tokens.accept("DROP", "NOT", "NULL")) {
      return new TypeAction.SetNotNull(false);
    } else if (tokens.accept("ADD")) {
      tokens.require(tokens.atAny("CONSTRAINT", "CHECK"));
      return new TypeAction.AddCheck(new ConstraintParser(tokens, expressions).ofTable());
    } else if (tokens.accept("DROP", "CONSTRAINT")) {
      TypeAction drop = new TypeAction.DropCheck(tokens.accept("IF", "EXISTS"), tokens.name());
      behavior();
      return drop;
    }
    return rename();
  }

  private TypeAction rename() throws StatementException {
    tokens.expect("RENAME", "TO");
    return new TypeAction.RenameType(tokens.name());
  }

  private Definition.ChangeType cast() throws StatementException {
    tokens.accept("IF", "EXISTS");
    tokens.expect("(");
    TypeName source = new TypeParser(tokens).standard();
    tokens.expect("AS");
    TypeName target = new TypeParser(tokens).standard();
    tokens.expect(")");
    if (tokens.accept("WITH", "INOUT") && tokens.accept("AS")) {
      tokens.require(tokens.acceptAny("IMPLICIT", "ASSIGNMENT"));
    }
    behavior();
    if (!tokens.atEnd() || isText(source) == isText(target)) {
      throw Refusal.unsupported(
          "CREATE CAST is supported only WITH INOUT between a text and an enum; cast in the"
              + " statements");
    }
    TypeName type = isText(source) ? target : source;
    return new Definition.ChangeType(
        new ObjectName(type.span(), null, type.name()), new TypeAction.TextCast());
  }

  private static boolean isText(TypeName type) {
    return TEXT_TYPES.contains(SqlNames.upper(type.name()));
  }
}
