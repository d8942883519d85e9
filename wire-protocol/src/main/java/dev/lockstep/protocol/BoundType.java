package dev.lockstep.protocol;

import java.util.AbstractList;
import java.util.List;

/**
 * The type with which an application has bound a parameter. The value alone does not tell it: an
 * INTEGER and a BIGINT both travel as a {@link Long}, and a DATE travels as a text.
 *
 * <p>A type's code on the wire is its ordinal, so new types go to the end.
 */
public enum BoundType {
  /** The value takes the type of its place in the statement, as a string does. */
  NONE(null),
  BOOLEAN("BOOLEAN"),
  SMALLINT("SMALLINT"),
  INTEGER("INTEGER"),
  BIGINT("BIGINT"),
  NUMERIC("NUMERIC"),
  DOUBLE("DOUBLE PRECISION"),
  BYTEA("BYTEA"),
  UUID("UUID"),
  DATE("DATE"),
  TIME("TIME"),
  TIMESTAMP("TIMESTAMP"),
  TIMESTAMPTZ("TIMESTAMPTZ"),
  INTERVAL("INTERVAL"),
  BOOLEAN_ARRAY("BOOLEAN[]"),
  SMALLINT_ARRAY("SMALLINT[]"),
  INTEGER_ARRAY("INTEGER[]"),
  BIGINT_ARRAY("BIGINT[]"),
  NUMERIC_ARRAY("NUMERIC[]"),
  DOUBLE_ARRAY("DOUBLE PRECISION[]"),
  UUID_ARRAY("UUID[]"),
  DATE_ARRAY("DATE[]"),
  TIME_ARRAY("TIME[]"),
  TIMESTAMP_ARRAY("TIMESTAMP[]"),
  TIMESTAMPTZ_ARRAY("TIMESTAMPTZ[]"),
  TEXT_ARRAY("TEXT[]"),
  BYTEA_ARRAY("BYTEA[]"),
  JSONB_ARRAY("JSONB[]"),
  JSON("JSON"),
  JSONB("JSONB"),
  JSON_ARRAY("JSON[]"),
  /** An array whose elements have none of these types, such as those of an enum. */
  OTHER_ARRAY("ANYARRAY"),
  /**
   * A string that begins like a timestamp. It takes the type of its place, like {@link #NONE}. But
   * that may also be a TIMESTAMP from a client that tells no types.
   */
  UNKNOWN("UNKNOWN");

  private static final BoundType[] BY_CODE = values();

  private final String sql;

  BoundType(String sql) {
    this.sql = sql;
  }

  /** Returns a view with the name that each type has in SQL, and null for {@link #NONE}. */
  public static List<String> names(List<BoundType> types) {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return types.get(index).sql;
      }

      @Override
      public int size() {
        return types.size();
      }
    };
  }

  @SuppressWarnings("EnumOrdinal") // BoundTypeTest fixes the codes.
  void encode(WireWriter out) {
    out.writeByte(ordinal());
  }

  static BoundType decode(WireReader in) {
    int code = in.readByte();
    if (code < 0 || code >= BY_CODE.length) {
      throw new ProtocolException("unknown type of a parameter: " + code);
    }
    return BY_CODE[code];
  }
}
