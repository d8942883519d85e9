package dev.lockstep.jdbc.metadata;

import java.sql.Types;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the names under which the standard mode declares JSONB, arrays, enums and the like to
 * SQLite, such as {@code LOCKSTEP_TEXT_ENUM_mood}. Keep this in line with the node's {@code
 * StoredTypeName}.
 */
final class StoredTypeNames {
  private static final Pattern NAME =
      Pattern.compile("LOCKSTEP_(?:TEXT|BLOB)_([A-Z]+)(?:_(\\w+))?");
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{1,5})_");

  private StoredTypeNames() {}

  /** Returns the type with the name that its user wrote, or null for any other declaration. */
  static DeclaredType read(String declaration) {
    Matcher name = NAME.matcher(declaration);
    if (!name.matches()) {
      return null;
    } else if (name.group(2) == null) {
      return DeclaredType.of(name.group(1));
    }
    String argument = ESCAPE.matcher(name.group(2)).replaceAll(code -> character(code.group(1)));
    return switch (name.group(1)) {
      case "ARRAY" -> DeclaredType.of(argument).asArray();
      case "TYPE" -> DeclaredType.object(argument);
      default -> new DeclaredType(Types.VARCHAR, argument, 0, 0);
    };
  }

  private static String character(String hexadecimal) {
    return Matcher.quoteReplacement(Character.toString(Integer.parseInt(hexadecimal, 16)));
  }
}
