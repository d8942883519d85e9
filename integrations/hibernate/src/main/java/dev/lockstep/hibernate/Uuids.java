package dev.lockstep.hibernate;

import java.nio.charset.StandardCharsets;
import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.Dialect;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.BasicBinder;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.VarcharJdbcType;
import org.hibernate.type.descriptor.jdbc.internal.JdbcLiteralFormatterBinary;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * A JDBC type that reads a {@link UUID} either from 16 bytes, as stored by Hibernate, or from a
 * string, as stored by SQL, the driver and imports.
 *
 * <p>In the standard SQL mode, parameters are bound as strings, unless {@link UuidColumns} finds a
 * binary UUID column. In that case all UUIDs are bound as bytes, and the server converts them to
 * strings for columns of type UUID.
 */
final class Uuids implements JdbcType {
  private static final long serialVersionUID = 1;
  private static final int BYTES = 16;

  /** The binary JDBC type that Hibernate would use for UUIDs without this class. */
  private final JdbcType binary;

  private final boolean standardMode;

  /**
   * Whether UUID parameters are bound as strings rather than as bytes. Set while the session
   * factory starts.
   */
  private volatile boolean bindsText;

  private Uuids(JdbcType binary, boolean standardMode) {
    this.binary = binary;
    this.standardMode = standardMode;
  }

  /**
   * Registers this class as Hibernate's JDBC type for UUIDs.
   *
   * @param standardMode whether new columns are declared as UUID
   */
  static void contribute(TypeContributions contributions, Dialect dialect, boolean standardMode) {
    TypeConfiguration types = contributions.getTypeConfiguration();
    JdbcType binary = types.getJdbcTypeRegistry().getDescriptor(SqlTypes.BINARY);
    types.getJdbcTypeRegistry().addDescriptor(SqlTypes.UUID, new Uuids(binary, standardMode));
    if (standardMode) {
      types.getDdlTypeRegistry().addDescriptor(new DdlTypeImpl(SqlTypes.UUID, "uuid", dialect));
    }
  }

  boolean isStandardMode() {
    return standardMode;
  }

  void bindText() {
    bindsText = true;
  }

  @Override
  public int getJdbcTypeCode() {
    return binary.getJdbcTypeCode();
  }

  @Override
  public int getDefaultSqlTypeCode() {
    return standardMode ? SqlTypes.UUID : binary.getDefaultSqlTypeCode();
  }

  @Override
  public Class<?> getPreferredJavaTypeClass(WrapperOptions options) {
    return standardMode ? UUID.class : byte[].class;
  }

  @Override
  public <X> JdbcLiteralFormatter<X> getJdbcLiteralFormatter(JavaType<X> type) {
    JdbcLiteralFormatter<X> bytes = new JdbcLiteralFormatterBinary<>(type);
    JdbcLiteralFormatter<X> text = VarcharJdbcType.INSTANCE.getJdbcLiteralFormatter(type);
    return (sql, value, dialect, options) ->
        (bindsText ? text : bytes).appendJdbcLiteral(sql, value, dialect, options);
  }

  @Override
  public <X> ValueBinder<X> getBinder(JavaType<X> type) {
    return new BasicBinder<>(type, this) {
      private static final long serialVersionUID = 1;

      @Override
      protected void doBind(PreparedStatement statement, X value, int index, WrapperOptions options)
          throws SQLException {
        statement.setObject(index, stored(value, options));
      }

      @Override
      protected void doBind(
          CallableStatement statement, X value, String name, WrapperOptions options)
          throws SQLException {
        statement.setObject(name, stored(value, options));
      }

      private Object stored(X value, WrapperOptions options) {
        return bindsText
            ? type.unwrap(value, String.class, options)
            : type.unwrap(value, byte[].class, options);
      }
    };
  }

  @Override
  public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
    return new BasicExtractor<>(type, this) {
      private static final long serialVersionUID = 1;

      @Override
      protected X doExtract(ResultSet rows, int index, WrapperOptions options) throws SQLException {
        return wrap(rows.getBytes(index), options);
      }

      @Override
      protected X doExtract(CallableStatement statement, int index, WrapperOptions options)
          throws SQLException {
        return wrap(statement.getBytes(index), options);
      }

      @Override
      protected X doExtract(CallableStatement statement, String name, WrapperOptions options)
          throws SQLException {
        return wrap(statement.getBytes(name), options);
      }

      private X wrap(byte[] stored, WrapperOptions options) {
        return stored == null || stored.length == BYTES
            ? type.wrap(stored, options)
            : type.wrap(new String(stored, StandardCharsets.UTF_8), options);
      }
    };
  }
}
