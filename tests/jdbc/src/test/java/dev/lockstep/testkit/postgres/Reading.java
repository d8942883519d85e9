package dev.lockstep.testkit.postgres;

import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;

/** How a test reads the types and values of a result. */
enum Reading {
  /** Reads objects, and hides how two drivers name types and spell values. */
  OBJECTS {
    @Override
    String type(ResultSetMetaData columns, int place) throws SQLException {
      return Values.typeName(columns.getColumnTypeName(place));
    }

    @Override
    String value(ResultSet result, int place, String type) throws SQLException {
      // PostgreSQL's driver would spell an interval otherwise than the server does.
      return Values.text(
          type.equals("interval") ? result.getString(place) : result.getObject(place));
    }
  },

  /**
   * Reads the type's name and {@code getString}. The JDBC type, the class and the object follow
   * from these in pgjdbc, so they are written only where they are not the usual ones.
   */
  EXACT {
    @Override
    String type(ResultSetMetaData columns, int place) throws SQLException {
      String name = columns.getColumnTypeName(place).replace(' ', '_');
      JDBCType type = JDBCType.valueOf(columns.getColumnType(place));
      return type == usual(name).type() ? name : name + "/" + type;
    }

    @Override
    String value(ResultSet result, int place, String type) throws SQLException {
      String text = Values.text(result.getString(place));
      Object object = result.getObject(place);
      boolean isUsual =
          object == null
              ? text.equals("NULL")
              : Values.className(object).equals(usual(type).className())
                  && (type.equals("interval")
                      || Values.text(object).equals(Values.asObject(type, text)));
      return isUsual
          ? text
          : text
              + Values.OBJECT
              + (object == null ? "" : Values.className(object))
              + " "
              + Values.text(object);
    }
  };

  private record Usual(JDBCType type, String className) {}

  abstract String type(ResultSetMetaData columns, int place) throws SQLException;

  abstract String value(ResultSet result, int place, String type) throws SQLException;

  private static Usual usual(String type) {
    return switch (type) {
      case "bool" -> new Usual(JDBCType.BIT, "Boolean");
      case "int2", "smallserial" -> new Usual(JDBCType.SMALLINT, "Integer");
      case "int4", "serial" -> new Usual(JDBCType.INTEGER, "Integer");
      case "int8", "bigserial", "oid" -> new Usual(JDBCType.BIGINT, "Long");
      case "numeric" -> new Usual(JDBCType.NUMERIC, "BigDecimal");
      case "float4" -> new Usual(JDBCType.REAL, "Float");
      case "float8" -> new Usual(JDBCType.DOUBLE, "Double");
      case "bpchar", "char" -> new Usual(JDBCType.CHAR, "String");
      case "bytea" -> new Usual(JDBCType.BINARY, "byte[]");
      case "date" -> new Usual(JDBCType.DATE, "Date");
      case "time", "timetz" -> new Usual(JDBCType.TIME, "Time");
      case "timestamp", "timestamptz" -> new Usual(JDBCType.TIMESTAMP, "Timestamp");
      case "uuid" -> new Usual(JDBCType.OTHER, "UUID");
      case "interval" -> new Usual(JDBCType.OTHER, "PGInterval");
      case "json", "jsonb", "citext", "inet", "cidr", "regclass", "regtype", "void" ->
          new Usual(JDBCType.OTHER, "PGobject");
      default ->
          type.startsWith("_")
              ? new Usual(JDBCType.ARRAY, "Array")
              : new Usual(JDBCType.VARCHAR, "String");
    };
  }
}
