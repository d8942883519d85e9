package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.core.ImportedTimes;
import dev.lockstep.importer.core.StandardValues;
import dev.lockstep.importer.dialect.BackslashEscapes;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpToken.Type;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpType.Notation;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the literals of a dump according to their column's type. The type is needed because
 * PostgreSQL and MySQL write bytes, bits and dates as strings, and COPY also writes numbers as
 * strings.
 */
public final class ValueTranslator {
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?+(?:\\d++(?:\\.\\d*+)?+|\\.\\d++)(?:[eE][-+]?+\\d{1,3}+)?+");

  /**
   * Matches a money amount with two decimals in any locale, such as "$1,234.56" or "1.234,56 €".
   * Group 1 is the whole part, and group 2 the cents.
   */
  private static final Pattern MONEY = Pattern.compile("\\D*+(\\d.{0,30})[.,](\\d\\d)\\D*+");

  private static final Set<String> TRUE = Set.of("t", "true", "y", "yes", "on");
  private static final Set<String> FALSE = Set.of("f", "false", "n", "no", "off");

  /** The maximum length of a number to parse, because parsing takes quadratic time. */
  private static final int NUMBER_CHARS_MAX = 1_000;

  private final boolean isMySql;
  private final TargetSettings target;
  private final LargeObjects largeObjects;
  private final DumpSession session;
  private final Charset byteCharset;
  private final ImportReport report;

  /**
   * Creates a translator.
   *
   * @param byteCharset the charset for converting a string literal from the file back into binary
   *     data
   */
  public ValueTranslator(
      boolean isMySql,
      TargetSettings target,
      LargeObjects largeObjects,
      DumpSession session,
      Charset byteCharset,
      ImportReport report) {
    this.isMySql = isMySql;
    this.target = target;
    this.largeObjects = largeObjects;
    this.session = session;
    this.byteCharset = byteCharset;
    this.report = report;
  }

  /**
   * Translates a literal in a DDL statement to SQL. Returns null if the value cannot be preserved.
   */
  static String constant(DumpToken literal, DumpType type, DumpContext context) {
    if (type.kind().isTemporal() && literal.text().matches("(?i)now|today")) {
      return null;
    }
    ImportReport losses = new ImportReport();
    DumpSession session = new DumpSession(context.dialect());
    try {
      String sql =
          new ValueTranslator(
                  context.isMySql(),
                  context.target(),
                  context.largeObjects(),
                  session,
                  StandardCharsets.UTF_8,
                  losses)
              .translate(literal, type, "");
      return losses.hasLosses() ? null : sql;
    } catch (ImportException e) {
      return null;
    }
  }

  /**
   * Returns the value as a single literal token, dropping any cast, or null if the value is a more
   * complex expression.
   */
  public static DumpToken literalOf(DumpTokens value) {
    DumpTokens in = value.copy();
    DumpToken token = in.take();
    if (token.is("-") && in.peek().type() == Type.NUMBER) {
      token = new DumpToken(Type.NUMBER, "-" + in.take().text(), false);
    }
    // Only the rare value of several tokens needs the parser.
    if (!in.isEnd()) {
      return DumpExpression.of(value.toString()).literal();
    }
    boolean isLiteral =
        token.type() == Type.WORD
            ? value.isAt("NULL", "TRUE", "FALSE")
            : token.type() != Type.SYMBOL;
    return isLiteral ? token : null;
  }

  /**
   * Translates a literal to SQL, and reports data loss if the value changes.
   *
   * @param column the column name to use in the report
   */
  String translate(DumpToken literal, DumpType type, String column) throws ImportException {
    Object value = convert(literal, type, column);
    return value instanceof String text ? ImportSql.literal(text) : Coercion.literal(value);
  }

  /** Returns the value that a column stores for a literal, and reports data loss if it changes. */
  public Object convert(DumpToken literal, DumpType type, String column) throws ImportException {
    if (literal.is("NULL")) {
      return null;
    }
    Object value = value(literal, type, column);
    if (target.isStandardMode()) {
      value = StandardValues.convert(value, type.standardType(), column, report);
      if (value != null && losesZeros(literal.text(), type.standardType())) {
        report.changed("NUMERIC without a scale drops trailing zeros, so 7.60 is 7.6", column);
      }
    } else if (value instanceof BigDecimal number && !type.kind().keeps(number.toString())) {
      report.lost(
          "values of " + column + " are rounded to 15 digits; a TEXT column would keep them",
          literal.text());
    }
    return value;
  }

  private static boolean losesZeros(String number, ColumnType type) {
    return type.kind() == ColumnType.Kind.DECIMAL
        && type.scale() == ColumnType.UNLIMITED
        && number.endsWith("0")
        && number.contains(".");
  }

  private Object value(DumpToken literal, DumpType type, String column) throws ImportException {
    ColumnKind kind = type.kind();
    String text = textOf(literal);
    boolean mayBeObject =
        type.notation() == Notation.UNKNOWN && kind == ColumnKind.BLOB && !isMySql;
    if (type.notation() == Notation.LARGE_OBJECT || mayBeObject && text.matches("\\d+")) {
      return largeObject(text, type, column);
    }
    if (kind.isNumber() || kind == ColumnKind.BOOLEAN) {
      return number(literal, type, column);
    }
    if (literal.type() == Type.BYTES) {
      return textOrBytes(HexFormat.of().parseHex(text), type);
    }
    if (kind == ColumnKind.BLOB) {
      return isMySql ? text.getBytes(byteCharset) : bytea(text);
    }
    if (kind.isTemporal()) {
      return dateOrTime(text, type, column);
    }
    boolean isUntyped = type.standardType().kind() == ColumnType.Kind.ANY;
    return isUntyped && (literal.type() == Type.NUMBER || literal.type() == Type.WORD)
        ? number(literal, type, column)
        : text;
  }

  /**
   * Returns the string that the source database would store for this literal in a text column. For
   * example, TRUE becomes "1" in MySQL and "true" in PostgreSQL.
   */
  private String textOf(DumpToken literal) {
    if (!literal.is("TRUE") && !literal.is("FALSE")) {
      return literal.text();
    }
    boolean truth = literal.is("TRUE");
    return isMySql ? (truth ? "1" : "0") : String.valueOf(truth);
  }

  private Object largeObject(String number, DumpType type, String column) throws ImportException {
    if (largeObjects.contains(number)) {
      return textOrBytes(largeObjects.use(number), type);
    }
    report.lost(
        column + " refers to large objects that the dump lacks; 'pg_dump --blobs' includes them",
        number);
    return number;
  }

  /**
   * Returns the bytes as a string if the column has a text type and the bytes are valid UTF-8;
   * otherwise returns them unchanged.
   */
  private static Object textOrBytes(byte[] bytes, DumpType type) {
    if (type.standardType().kind() != ColumnType.Kind.TEXT) {
      return bytes;
    }
    String text = new String(bytes, StandardCharsets.UTF_8);
    return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes) ? text : bytes;
  }

  private Object number(DumpToken literal, DumpType type, String column) {
    BigInteger bits = bits(literal, type);
    String text = bits == null ? literal.text().strip() : bits.toString();
    if (text.length() <= NUMBER_CHARS_MAX && NUMBER.matcher(text).matches()) {
      // Write a whole number without a decimal point or exponent. SQLite would otherwise parse it
      // as a double, and could lose digits.
      BigDecimal number = new BigDecimal(text).stripTrailingZeros();
      return number.scale() < 0 ? number.setScale(0) : number;
    }
    if (type.kind() == ColumnKind.REAL && text.matches("-?Infinity")) {
      return Double.valueOf(text);
    }
    if (TRUE.contains(SqlNames.lower(text))) {
      return 1L;
    }
    if (FALSE.contains(SqlNames.lower(text))) {
      return 0L;
    }
    Matcher money = MONEY.matcher(text);
    if (type.kind() == ColumnKind.NUMBER && !isMySql && money.matches()) {
      String sign = text.contains("-") || text.contains("(") ? "-" : "";
      return new BigDecimal(sign + money.group(1).replaceAll("\\D", "") + "." + money.group(2));
    }
    report.lost(
        "values of " + column + " do not fit " + type.declaration() + ", and become NULL",
        literal.sql());
    return null;
  }

  /** The number that a string of bits or bytes stands for, or null for other literals. */
  private BigInteger bits(DumpToken literal, DumpType type) {
    String text = literal.text();
    if (text.isEmpty() || text.length() > NUMBER_CHARS_MAX) {
      return null;
    }
    return switch (literal.type()) {
      case BITS -> new BigInteger(text, 2);
      case BYTES -> new BigInteger(text, 16);
      // MySQL dumps a BIT value as a string of raw bytes. A dump without table definitions does not
      // say which columns are BIT, so assume BIT if the string starts with a control character.
      case STRING ->
          type.notation() == Notation.BITS || isMySql && text.charAt(0) < ' '
              ? new BigInteger(1, text.getBytes(byteCharset))
              : null;
      default -> null;
    };
  }

  private String dateOrTime(String text, DumpType type, String column) {
    Temporal value = ImportedTimes.parse(text, type.kind());
    ZoneId dumpZone = type.notation() == Notation.INSTANT ? session.zone() : null;
    if (dumpZone != null && value instanceof LocalDateTime local) {
      value = local.atZone(dumpZone).toInstant();
    } else if (type.notation() == Notation.PLAIN
        && (value instanceof Instant || value instanceof OffsetTime)) {
      value = withoutZone(value, text, type.kind(), column);
    }
    String stored = value == null ? null : ImportedTimes.storedText(value, target.zone());
    if (stored == null && !target.isStandardMode()) {
      report.changed(
          "values that are no dates or times here, such as infinity or 0000-00-00, stay text",
          column);
    }
    return stored == null ? text : stored;
  }

  /**
   * Converts a value such as "2026-01-01 12:00+02" for a column that has no time zone. The
   * conversion follows the source database: MySQL converts to the session's time zone, and
   * PostgreSQL ignores the offset.
   */
  private Temporal withoutZone(Temporal value, String text, ColumnKind kind, String column) {
    if (isMySql) {
      return value instanceof Instant instant && session.zone() != null
          ? LocalDateTime.ofInstant(instant, session.zone())
          : value;
    }
    report.changed("offsets are ignored in columns without a time zone, as in PostgreSQL", column);
    return ImportedTimes.parseIgnoringOffset(text, kind);
  }

  /** Decodes PostgreSQL's {@code bytea} from its hex format or its escape format. */
  static byte[] bytea(String text) throws ImportException {
    if (!text.startsWith("\\x")) {
      return BackslashEscapes.postgresBytes(text);
    }
    try {
      return HexFormat.of().parseHex(text, 2, text.length());
    } catch (IllegalArgumentException e) {
      throw new ImportException("'" + Excerpt.of(text) + "' is not hexadecimal", e);
    }
  }
}
