package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.RoutineCommand.Reference;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises and parses the {@link RoutineCommand}s. */
public final class RoutineCommandParser {
  private static final Pattern VERB = Pattern.compile("(?i)CREATE|ALTER|DROP|COMMENT|GRANT|REVOKE");
  private static final Pattern SUBJECT = Pattern.compile("(?i)FUNCTION|PROCEDURE|ROUTINE|TRIGGER");

  /** Matches the tokens of a command, with a blank after each. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(CREATE( OR REPLACE)?|ALTER|DROP|COMMENT ON) (FUNCTION|PROCEDURE|ROUTINE)"
              + " |(GRANT|REVOKE) \\w+ (PRIVILEGES )?ON (ALL )?(FUNCTION|PROCEDURE|ROUTINE)S? (?!TO"
              + " |FROM |, )|CREATE (OR REPLACE )?(CONSTRAINT )?TRIGGER .* EXECUTE"
              + " (FUNCTION|PROCEDURE) [^;]*$|(ALTER|DROP|COMMENT ON) TRIGGER (IF EXISTS )?\\S+ ON"
              + " (?!\\S+ \\. )|ALTER TABLE (IF EXISTS )?(ONLY )?(\\S+ \\. )?\\S+ (ENABLE("
              + " ALWAYS)?|DISABLE) TRIGGER ");

  private final RoutineTokens tokens;

  private RoutineCommandParser(String sql) throws StatementException {
    tokens = new RoutineTokens(sql);
  }

  /** Returns null for any other statement. */
  public static RoutineCommand parse(String sql) throws StatementException {
    if (!isCommand(sql)) {
      return null;
    }
    RoutineCommandParser parser = new RoutineCommandParser(sql);
    if (parser.tokens.accept("CREATE")) {
      boolean orReplace = parser.tokens.accept("OR", "REPLACE");
      return parser.tokens.atAny("TRIGGER", "CONSTRAINT")
          ? new RoutineCommand.CreateTrigger(RoutineParser.trigger(sql), orReplace)
          : new RoutineCommand.Create(RoutineParser.routine(sql), orReplace);
    }
    RoutineCommand command = parser.change();
    parser.tokens.acceptAny("CASCADE", "RESTRICT");
    parser.tokens.expectEnd();
    return command;
  }

  public static boolean isCommand(String sql) {
    if (!VERB.matcher(sql).lookingAt() || !SUBJECT.matcher(sql).find()) {
      return false;
    }
    StringBuilder outline = new StringBuilder();
    for (SqlToken token : ClientTokens.of(sql)) {
      boolean isPlain = token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.SYMBOL;
      outline.append(isPlain ? SqlNames.upper(token.unquoted(sql)) : "'").append(' ');
    }
    return COMMAND.matcher(outline).lookingAt();
  }

  private RoutineCommand change() throws StatementException {
    if (tokens.accept("ALTER", "TABLE")) {
      boolean ifExists = tokens.accept("IF", "EXISTS");
      tokens.accept("ONLY");
      return new RoutineCommand.SwitchTriggers(
          ifExists, tokens.objectName(), tokens.list(this::triggerSwitch));
    } else if (tokens.accept("ALTER", "TRIGGER")) {
      return new RoutineCommand.RenameTrigger(tokens.name(), table(), newName());
    } else if (tokens.accept("ALTER")) {
      return alter(reference(kind()));
    } else if (tokens.accept("COMMENT", "ON")) {
      return tokens.accept("TRIGGER")
          ? new RoutineCommand.CommentOnTrigger(tokens.name(), table(), comment())
          : new RoutineCommand.Comment(reference(kind()), comment());
    } else if (tokens.accept("DROP", "TRIGGER")) {
      tokens.accept("IF", "EXISTS");
      return new RoutineCommand.DropTrigger(tokens.name(), table());
    } else if (tokens.accept("DROP")) {
      Routine.Kind kind = kind();
      return new RoutineCommand.Drop(
          tokens.accept("IF", "EXISTS"), tokens.list(() -> reference(kind)), tokens.at("CASCADE"));
    }
    return grant(tokens.next().equals("GRANT"));
  }

  private RoutineCommand.Switch triggerSwitch() throws StatementException {
    boolean enables =
        tokens.accept("ENABLE", "TRIGGER") || tokens.accept("ENABLE", "ALWAYS", "TRIGGER");
    if (!enables && !tokens.accept("DISABLE", "TRIGGER")) {
      throw Refusal.unsupported(
          "ENABLE TRIGGER and DISABLE TRIGGER need an ALTER TABLE without other actions");
    }
    return new RoutineCommand.Switch(
        enables, tokens.at("ALL"), tokens.acceptAny("ALL", "USER") ? null : tokens.name());
  }

  private RoutineCommand alter(Reference routine) throws StatementException {
    if (tokens.at("RENAME")) {
      return new RoutineCommand.Rename(routine, newName());
    }
    tokens.require(!tokens.at("LANGUAGE"));
    return tokens.accept("OWNER", "TO")
        ? new RoutineCommand.SetOwner(routine, tokens.name())
        : new RoutineCommand.Alter(routine, tokens.until("RESTRICT"));
  }

  private RoutineCommand grant(boolean grants) throws StatementException {
    tokens.require(tokens.accept("ALL", "PRIVILEGES") || tokens.acceptAny("ALL", "EXECUTE"));
    tokens.expect("ON");
    boolean all = tokens.accept("ALL");
    Routine.Kind kind = kind();
    List<Reference> routines =
        all ? List.of(new Reference(kind, null, null)) : tokens.list(() -> reference(kind));
    String schema = all && tokens.accept("IN", "SCHEMA") ? tokens.name() : "public";
    tokens.expect(grants ? "TO" : "FROM");
    return new RoutineCommand.Grant(grants, routines, schema, tokens.list(tokens::name));
  }

  private Routine.Kind kind() throws StatementException {
    return switch (tokens.next()) {
      case "FUNCTION", "FUNCTIONS" -> Routine.Kind.FUNCTION;
      case "PROCEDURE", "PROCEDURES" -> Routine.Kind.PROCEDURE;
      default -> null;
    };
  }

  /** Keeps another schema in the name, so that IF EXISTS finds nothing instead of failing. */
  private Reference reference(Routine.Kind kind) throws StatementException {
    tokens.skipSchema();
    return new Reference(
        kind,
        String.join(".", tokens.path()),
        tokens.at("(") ? new SignatureParser(tokens).parameters() : null);
  }

  private String table() throws StatementException {
    tokens.expect("ON");
    return tokens.objectName();
  }

  private String newName() throws StatementException {
    tokens.expect("RENAME", "TO");
    return tokens.name();
  }

  private String comment() throws StatementException {
    tokens.expect("IS");
    String text = tokens.accept("NULL") ? "" : tokens.string();
    return text.isEmpty() ? null : text;
  }
}
