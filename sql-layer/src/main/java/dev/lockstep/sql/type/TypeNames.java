package dev.lockstep.sql.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves the names of types. */
public final class TypeNames {
  /** A synonym of BIGINT. A cast to it marks a variable that holds a serial key. */
  public static final String KEY = "SERIAL8";

  private static final Pattern DIMENSION =
      Pattern.compile("(?i)(?:\\bARRAY\\s*+)?\\[[\\s\\d]*+]|(?<=[\\s)])ARRAY$");

  private static final Pattern ZONED =
      Pattern.compile("(\\w+)\\s*+(\\([^)]*\\))?\\s*+WITH(OUT)?\\s+TIME\\s+ZONE");

  /** PostgreSQL's internal names of the types that have no {@link TypeDefinition}. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "(?i)bool|int[248]|float[48]|numeric|money|oid|text|(var|bp)?char|name|date"
              + "|time(stamp)?(tz)?|uuid|xml|macaddr8?");

  private static final Pattern SINGLE_PRECISION =
      Pattern.compile("(?i)REAL|FLOAT4|FLOAT\\s*+\\(\\s*+(1?\\d|2[0-4])\\s*+\\)");

  private TypeNames() {}

  /** Whether PostgreSQL stores a type of this name with 32 bits. */
  public static boolean isSinglePrecision(String name) {
    return SINGLE_PRECISION.matcher(name).matches();
  }

  /**
   * Returns the type that a client means by a name. That is {@link ColumnType#ANY} for an unknown
   * name, and for an array of several dimensions.
   */
  public static ColumnType resolve(String written, Catalog catalog) throws StatementException {
    return resolveBracketed(withBrackets(written, catalog), catalog);
  }

  /** Turns {@code _varchar(5)}, PostgreSQL's other name for an array, into {@code varchar(5)[]}. */
  public static String withBrackets(String written, Catalog catalog) {
    if (!hasUnderscore(written)) {
      return written;
    }
    Words words = Words.of(written);
    String element = words.unquoted(0).substring(1);
    boolean isOneName =
        words.size() == 1 || (words.isSymbol(1, '(') && words.close(1) == words.size() - 1);
    if (!isOneName || catalog.types().contains(words.unquoted(0))) {
      return written;
    } else if (INTERNAL.matcher(element).matches() || TypeRegistry.named(element) != null) {
      return element + written.substring(words.tokens().get(0).end()) + "[]";
    }
    return catalog.types().enumType(element) == null ? written : SqlNames.quoted(element) + "[]";
  }

  private static boolean hasUnderscore(String written) {
    return written.startsWith("_") || written.startsWith("\"_");
  }

  private static ColumnType resolveBracketed(String written, Catalog catalog)
      throws StatementException {
    TypeDefinition synonym = TypeRegistry.withSynonym(written);
    if (synonym != null) {
      return ColumnType.of(synonym);
    }
    long dimensions = DIMENSION.matcher(written).results().count();
    String element = DIMENSION.matcher(written).replaceAll("").strip();
    CustomType custom =
        dimensions == 1
            ? ArrayType.of(resolveBracketed(element, catalog))
            : dimensions == 0 ? named(Words.of(element), catalog) : null;
    return custom == null ? ColumnType.of(written) : ColumnType.of(custom);
  }

  /** Returns the name of the elements' type if this names an array, and otherwise null. */
  public static @Nullable String elementOf(String written) {
    Matcher dimension = DIMENSION.matcher(written);
    return dimension.find() ? shortened(dimension.replaceAll("").strip()) : null;
  }

  /** Whether a client's name may mean another type than the same name in a stored definition. */
  public static boolean mayBeCustom(String written) {
    return TypeRegistry.named(written) != null
        || hasUnderscore(written)
        || ColumnType.of(written).equals(ColumnType.ANY);
  }

  /** Turns {@code TIMESTAMP(3) WITH TIME ZONE} into {@code TIMESTAMPTZ(3)}. */
  public static String shortened(String written) {
    Matcher zoned = ZONED.matcher(SqlNames.upper(written));
    return zoned.matches()
        ? zoned.group(1)
            + (zoned.group(3) == null ? "TZ" : "")
            + Objects.toString(zoned.group(2), "")
        : written;
  }

  private static @Nullable CustomType named(Words words, Catalog catalog) {
    if (words.size() != 1) {
      return null;
    }
    // A user's enum may be older than the built-in type of its name.
    EnumType declared = catalog.types().enumType(words.unquoted(0));
    // Without its labels, the type equals that of a column.
    return declared == null
        ? TypeRegistry.named(words.unquoted(0))
        : new EnumType(declared.name(), null);
  }
}
