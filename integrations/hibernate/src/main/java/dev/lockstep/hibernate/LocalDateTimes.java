package dev.lockstep.hibernate;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.type.BasicTypeRegistry;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.LocalDateTimeJavaType;
import org.hibernate.type.descriptor.jdbc.BasicBinder;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.TimestampJdbcType;

/**
 * Passes a {@link LocalDateTime} to the driver unchanged, so that it is stored as with plain JDBC
 * or Spring. Hibernate would convert it through the JVM's zone, which shifts times in a daylight
 * saving gap. That conversion still applies if {@code hibernate.jdbc.time_zone} is set.
 */
final class LocalDateTimes extends TimestampJdbcType {
  private static final long serialVersionUID = 1;

  private LocalDateTimes() {}

  /** Registers this type for entity attributes and query parameters. */
  static void contribute(TypeContributions contributions) {
    LocalDateTimes timestamps = new LocalDateTimes();
    contributions.contributeJdbcType(timestamps);
    BasicTypeRegistry types = contributions.getTypeConfiguration().getBasicTypeRegistry();
    types.register(
        types.resolve(LocalDateTimeJavaType.INSTANCE, timestamps),
        LocalDateTime.class.getSimpleName(),
        LocalDateTime.class.getName());
  }

  private static boolean isDirect(JavaType<?> type, WrapperOptions options) {
    return type.getJavaTypeClass() == LocalDateTime.class && options.getJdbcTimeZone() == null;
  }

  @Override
  public <X> ValueBinder<X> getBinder(JavaType<X> type) {
    ValueBinder<X> instants = super.getBinder(type);
    return new BasicBinder<>(type, this) {
      private static final long serialVersionUID = 1;

      @Override
      protected void doBind(PreparedStatement statement, X value, int index, WrapperOptions options)
          throws SQLException {
        if (isDirect(type, options)) {
          statement.setObject(index, type.unwrap(value, LocalDateTime.class, options));
        } else {
          instants.bind(statement, value, index, options);
        }
      }

      @Override
      protected void doBind(
          CallableStatement statement, X value, String name, WrapperOptions options)
          throws SQLException {
        instants.bind(statement, value, name, options);
      }
    };
  }

  @Override
  public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
    ValueExtractor<X> instants = super.getExtractor(type);
    return new BasicExtractor<>(type, this) {
      private static final long serialVersionUID = 1;

      @Override
      protected X doExtract(ResultSet rows, int index, WrapperOptions options) throws SQLException {
        return isDirect(type, options)
            ? type.wrap(rows.getObject(index, LocalDateTime.class), options)
            : instants.extract(rows, index, options);
      }

      @Override
      protected X doExtract(CallableStatement statement, int index, WrapperOptions options)
          throws SQLException {
        return instants.extract(statement, index, options);
      }

      @Override
      protected X doExtract(CallableStatement statement, String name, WrapperOptions options)
          throws SQLException {
        return instants.extract(statement, name, options);
      }
    };
  }
}
