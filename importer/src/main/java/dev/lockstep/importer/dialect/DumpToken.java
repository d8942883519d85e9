package dev.lockstep.importer.dialect;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * A token of the SQL in a PostgreSQL or MySQL dump.
 *
 * @param text the token's text, with quotes removed and escape sequences resolved
 * @param followsSpace whether white space or a comment precedes the token
 */
public record DumpToken(Type type, String text, boolean followsSpace) {
  public static final DumpToken NULL = new DumpToken(Type.WORD, "NULL", true);

  public static final DumpToken DOT = new DumpToken(Type.SYMBOL, ".", false);

  /** The sentinel returned when reading past the last token. */
  static final DumpToken END = new DumpToken(Type.SYMBOL, "", false);

  public enum Type {
    /** A keyword, or a name without quotes. */
    WORD,
    QUOTED_NAME,
    STRING,
    /** A binary string literal. The token's text holds the bytes as hexadecimal digits. */
    BYTES,
    /** A bit string, such as {@code B'010'}. */
    BITS,
    NUMBER,
    SYMBOL
  }

  /** Whether the token is the given keyword or symbol. */
  public boolean is(String word) {
    return (type == Type.WORD || type == Type.SYMBOL) && SqlNames.same(text, word);
  }

  public boolean isName() {
    return type == Type.WORD || type == Type.QUOTED_NAME;
  }

  /** Returns the token as SQL text, with standard SQL quoting. */
  public String sql() {
    return switch (type) {
      case WORD, NUMBER, SYMBOL -> text;
      case QUOTED_NAME -> ImportSql.quoted(text);
      case STRING -> ImportSql.literal(text);
      case BYTES -> "X'" + text + "'";
      case BITS -> "B'" + text + "'";
    };
  }

  public static DumpToken name(String name, boolean followsSpace) {
    return new DumpToken(Type.QUOTED_NAME, name, followsSpace);
  }

  public static DumpToken string(String text) {
    return new DumpToken(Type.STRING, text, false);
  }

  public DumpToken withSpace(boolean hasSpace) {
    return new DumpToken(type, text, hasSpace);
  }

  /** Returns a name as PostgreSQL stores it: in lower case, unless it has quotes. */
  public String folded() {
    return type == Type.WORD ? SqlNames.lower(text) : text;
  }
}
