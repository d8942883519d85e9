package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a {@link CustomType} in a stored definition, such as {@code LOCKSTEP_TEXT_JSONB}: a
 * prefix, SQLite's affinity, the family, and perhaps an escaped argument. The user's name would not
 * do. SQLite takes JSONB for a numeric type, and older columns of that name may hold anything.
 */
public final class StoredTypeName {

  /** The family of all types that are newer than format 5. Its argument is the type's name. */
  private static final String DEFINED = "TYPE";

  /** How the stored names of those types begin. */
  public static final String DEFINED_PREFIX = "LOCKSTEP_TEXT_" + DEFINED + "_";

  /** Ends the name of a wide decimal. With BLOB in it, SQLite turns no text into a number. */
  public static final String WIDE_MARK = "LOCKSTEP_BLOB_WIDE";

  private static final Pattern NAME =
      Pattern.compile("LOCKSTEP_(?:TEXT|BLOB)_([A-Z]++)(?:_(\\w++))?");

  /** With INT anywhere in its name, a type would have integer affinity. */
  private static final Pattern SPECIAL = Pattern.compile("\\W|_(?=x)|(?<=[Ii])[Nn](?=[Tt])");

  private static final Pattern ESCAPE = Pattern.compile("_x((?:10|[0-9A-F])?[0-9A-F]{1,4})_");

  private StoredTypeName() {}

  /** Returns the name for a type that is stored as text, such as the ENUM {@code mood}. */
  public static String of(String family, String argument) {
    return "LOCKSTEP_TEXT_" + family + "_" + escaped(argument);
  }

  /**
   * Returns the name for a type that Lockstep does not know. SQLite converts none of its values.
   */
  public static String ofUnknown(String written) {
    return "LOCKSTEP_BLOB_OTHER_" + escaped(written);
  }

  /**
   * Returns the name for a wide decimal, such as {@code "NUMERIC(38,2) LOCKSTEP_BLOB_WIDE"} with
   * its quotes. Drivers of all releases ignore what follows the parentheses.
   */
  public static String ofWide(String written) {
    return '"' + written + (written.contains("(") ? " " : "() ") + WIDE_MARK + '"';
  }

  /** Whether a declaration comes from {@link #ofWide}. SQLite reports it without the quotes. */
  public static boolean isWide(String declaration) {
    return declaration.endsWith(") " + WIDE_MARK) || declaration.endsWith(") " + WIDE_MARK + '"');
  }

  /** Returns the name for a {@link TypeDefinition}. Drivers recognise its family. */
  static String ofDefined(String name) {
    return of(DEFINED, name);
  }

  /** Whether SQL in lower case has the stored name of a type, or that of its arrays. */
  public static boolean isMentioned(TypeDefinition type, String sql) {
    String name = type.storedName();
    return sql.contains(SqlNames.lower(name)) || sql.contains(SqlNames.lower(escaped(name)));
  }

  /** Whether SQL has the stored name of a type that only a later version defines. */
  public static boolean mentionsLaterType(String sql) {
    return NAME.matcher(sql)
        .results()
        .map(MatchResult::group)
        .anyMatch(StoredTypeName::isOfLaterType);
  }

  private static boolean isOfLaterType(String name) {
    ColumnType type = parse(name);
    return name.contains(DEFINED_PREFIX)
        && (type.custom() == null || type.custom().equals(ArrayType.TEXT));
  }

  public static boolean isStored(String declaration) {
    return match(declaration) != null || isWide(declaration);
  }

  /** Returns the user's name for a stored name, and any other declaration as it is. */
  public static String shown(String declaration) {
    if (isWide(declaration)) {
      return declaration.replace(" " + WIDE_MARK, "").replace("\"", "").replace("()", "");
    }
    Matcher name = match(declaration);
    if (name == null) {
      return declaration;
    }
    ColumnType type = parse(declaration);
    return type.custom() == null ? argument(name) : type.name();
  }

  /**
   * Like {@link #shown}, but arrays, enums and the types that a driver may not know keep their
   * stored names. The driver could not otherwise tell them from older columns such as {@code
   * TEXT[]}, or {@code decision} from a decimal.
   */
  public static String forDriver(String declaration) {
    return declaration.startsWith("LOCKSTEP_TEXT_ARRAY")
            || declaration.startsWith("LOCKSTEP_TEXT_ENUM")
            || declaration.startsWith(DEFINED_PREFIX)
        ? withoutSchema(declaration)
        : shown(declaration);
  }

  private static String withoutSchema(String declaration) {
    ColumnType type = parse(declaration);
    if (type == null || type.custom() == null) {
      return declaration;
    }
    ColumnType plain =
        EnumType.replaceIn(
            type, each -> new EnumType(QualifiedName.localPart(each.name()), each.labels()));
    return plain.equals(type) ? declaration : plain.custom().storedName();
  }

  /** Returns null if the declaration is no stored name. */
  static ColumnType parse(String declaration) {
    Matcher name = match(declaration);
    if (name == null) {
      return null;
    }
    return switch (name.group(1)) {

      // Refusing arrays of arrays bounds the recursion.
      case "ARRAY" ->
          argument(name).startsWith("LOCKSTEP_TEXT_ARRAY")
              ? ColumnType.ANY
              : ColumnType.of(ArrayType.parse(argument(name)));
      case "ENUM" -> ColumnType.of(EnumType.parse(argument(name)));
      default -> {
        TypeDefinition type = TypeRegistry.stored(identity(name));
        yield type == null ? ColumnType.ANY : ColumnType.of(type);
      }
    };
  }

  /** Returns the part of a stored name that identifies a {@link TypeDefinition}. */
  static String identity(String storedName) {
    return identity(match(storedName));
  }

  private static String identity(Matcher name) {
    return name.group(1).equals(DEFINED) ? name.group() : name.group(1);
  }

  private static Matcher match(String declaration) {
    Matcher name = declaration.startsWith("LOCKSTEP_") ? NAME.matcher(declaration) : null;
    return name != null && name.matches() ? name : null;
  }

  private static String escaped(String argument) {
    return SPECIAL
        .matcher(argument)
        .replaceAll(
            c -> "_x" + SqlNames.upper(Integer.toHexString(c.group().codePointAt(0))) + "_");
  }

  private static String argument(Matcher name) {
    return ESCAPE
        .matcher(Objects.toString(name.group(2), ""))
        .replaceAll(
            c -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(c.group(1), 16))));
  }
}
