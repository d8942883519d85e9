package dev.lockstep.hibernate;

import java.nio.charset.StandardCharsets;
import java.sql.CallableStatement;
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
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.internal.JdbcLiteralFormatterBinary;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * A JDBC type that reads a {@link UUID} either from 16 bytes, as stored by Hibernate, or from a
 * string, as stored by SQL, the driver and imports. Parameters are always bound as bytes, so that
 * existing BLOB columns keep working. In the standard mode, the server converts the bytes to a
 * string for a column of type UUID.
 */
final class Uuids implements JdbcType {
  private static final long serialVersionUID = 1;
  private static final int BYTES = 16;

  /** The binary JDBC type that Hibernate would use for UUIDs without this class. */
  private final JdbcType binary;

  private final boolean standardMode;

  private Uuids(JdbcType binary, boolean standardMode) {
    this.binary = binary;
    this.standardMode = standardMode;
  }

  /**
   * Registers this type for UUIDs.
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
    return byte[].class;
  }

  @Override
  public <X> JdbcLiteralFormatter<X> getJdbcLiteralFormatter(JavaType<X> type) {
    return new JdbcLiteralFormatterBinary<>(type);
  }

  @Override
  public <X> ValueBinder<X> getBinder(JavaType<X> type) {
    return binary.getBinder(type);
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
