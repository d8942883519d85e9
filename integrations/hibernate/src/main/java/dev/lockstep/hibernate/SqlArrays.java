package dev.lockstep.hibernate;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import org.hibernate.dialect.Dialect;
import org.hibernate.tool.schema.extract.spi.ColumnTypeInformation;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.BasicPluralJavaType;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.ArrayJdbcType;
import org.hibernate.type.descriptor.jdbc.BasicBinder;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcTypeConstructor;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * The JDBC type of Java arrays and lists in the standard SQL mode. It writes SQL arrays, except to
 * binary columns. Those keep the serialized objects that Hibernate stores in SQLite's mode, and
 * stored with 0.2.0.
 */
final class SqlArrays extends ArrayJdbcType {
  private static final long serialVersionUID = 1;

  static final JdbcTypeConstructor CONSTRUCTOR =
      new JdbcTypeConstructor() {
        @Override
        public JdbcType resolveType(
            TypeConfiguration types,
            Dialect dialect,
            JdbcType element,
            ColumnTypeInformation column) {
          return new SqlArrays(element);
        }

        @Override
        public int getDefaultSqlTypeCode() {
          return SqlTypes.ARRAY;
        }
      };

  // The kinds of columns that have this type. Set while the session factory starts.
  private volatile boolean hasBinaryColumn;
  private volatile boolean hasArrayColumn;

  private SqlArrays(JdbcType element) {
    super(element);
  }

  void noteColumn(boolean isBinary) {
    if (isBinary) {
      hasBinaryColumn = true;
    } else {
      hasArrayColumn = true;
    }
  }

  /** Asks the database only if this type has columns of both kinds. */
  private boolean serializes(PreparedStatement statement, int index) throws SQLException {
    return hasBinaryColumn
        && (!hasArrayColumn
            || statement.getParameterMetaData().getParameterType(index) != SqlTypes.ARRAY);
  }

  @Override
  public <X> ValueBinder<X> getBinder(JavaType<X> type) {
    return new BasicBinder<>(type, this) {
      private static final long serialVersionUID = 1;

      @Override
      protected void doBind(PreparedStatement statement, X value, int index, WrapperOptions options)
          throws SQLException {
        Class<?> bound = serializes(statement, index) ? byte[].class : arrayClass(type, options);
        statement.setObject(index, type.unwrap(value, bound, options));
      }

      @Override
      protected void doBind(
          CallableStatement statement, X value, String name, WrapperOptions options)
          throws SQLException {
        statement.setObject(name, type.unwrap(value, arrayClass(type, options), options));
      }
    };
  }

  @Override
  public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
    return new BasicExtractor<>(type, this) {
      private static final long serialVersionUID = 1;

      @Override
      protected X doExtract(ResultSet rows, int index, WrapperOptions options) throws SQLException {
        if (rows.getObject(index) instanceof byte[] bytes && !isArrayText(bytes)) {
          return type.wrap(bytes, options);
        }
        // A BLOB column does not tell the driver the type of the elements, so the mapping does.
        return type.wrap(rows.getObject(index, arrayClass(type, options)), options);
      }

      @Override
      protected X doExtract(CallableStatement statement, int index, WrapperOptions options)
          throws SQLException {
        return type.wrap(statement.getArray(index), options);
      }

      @Override
      protected X doExtract(CallableStatement statement, String name, WrapperOptions options)
          throws SQLException {
        return type.wrap(statement.getArray(name), options);
      }
    };
  }

  /** Returns the class of the Java array that the driver takes and gives. */
  private Class<?> arrayClass(JavaType<?> type, WrapperOptions options) {
    if (type instanceof BasicPluralJavaType<?> plural
        && plural.getElementJavaType().getJavaTypeClass().equals(LocalDateTime.class)) {
      // As a Timestamp, an element would be shifted by the JVM's zone.
      return LocalDateTime[].class;
    }
    Class<?> element = getElementJdbcType().getPreferredJavaTypeClass(options);
    return element == null ? String[].class : element.arrayType();
  }

  /** Whether a BYTEA column has turned the text of an array into these bytes. */
  private static boolean isArrayText(byte[] bytes) {
    return bytes.length > 1 && bytes[0] == '{' && bytes[bytes.length - 1] == '}';
  }
}
