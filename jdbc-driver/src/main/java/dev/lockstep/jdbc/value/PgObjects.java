package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.sql.SQLException;

/**
 * Makes and reads pgjdbc's {@code PGobject} and {@code PGInterval} by reflection. Programs for
 * PostgreSQL use them for JSON, enums and intervals.
 */
public record PgObjects(
    Constructor<?> object, Constructor<?> interval, Method setType, Method setValue) {
  private static final String OBJECT = "org.postgresql.util.PGobject";
  private static final String INTERVAL = "org.postgresql.util.PGInterval";
  private static final PgObjects BESIDE_DRIVER = in(PgObjects.class.getClassLoader());

  /** Returns null if the application lacks the classes. */
  @SuppressWarnings("ReferenceEquality")
  public static PgObjects find() {
    ClassLoader application = Thread.currentThread().getContextClassLoader();
    PgObjects own = application == PgObjects.class.getClassLoader() ? null : in(application);
    return own == null ? BESIDE_DRIVER : own;
  }

  /** Returns null if the loader lacks the classes. */
  public static PgObjects in(ClassLoader loader) {
    try {
      Class<?> object = Class.forName(OBJECT, false, loader);
      return new PgObjects(
          object.getConstructor(),
          Class.forName(INTERVAL, false, loader).getConstructor(),
          object.getMethod("setType", String.class),
          object.getMethod("setValue", String.class));
    } catch (ReflectiveOperationException missing) {
      return null;
    }
  }

  /** Whether the class is {@code PGobject} or extends it. */
  public static boolean includes(Class<?> type) {
    return type != null && (type.getName().equals(OBJECT) || includes(type.getSuperclass()));
  }

  static String textOf(Object value) throws SQLException {
    try {
      return read(value, "getValue");
    } catch (ReflectiveOperationException e) {
      throw DriverSqlState.INVALID_CAST.exception("the PGobject cannot be read", e);
    }
  }

  /** Returns null if no type is set, in which case pgjdbc's getter may fail an assertion. */
  static String typeOf(Object value) {
    try {
      return read(value, "getType");
    } catch (ReflectiveOperationException noType) {
      return null;
    }
  }

  private static String read(Object value, String getter) throws ReflectiveOperationException {
    Class<?> type = value.getClass();
    while (!type.getName().equals(OBJECT)) {
      type = type.getSuperclass();
    }
    return (String) type.getMethod(getter).invoke(value);
  }

  /**
   * Returns a value of a type as an object.
   *
   * @param subclass the class that the application has chosen for the type, or null
   */
  public Object create(String type, String text, Class<?> subclass) throws SQLException {
    try {
      Constructor<?> usual = type.equals("interval") ? interval : object;
      Object value = (subclass == null ? usual : subclass.getConstructor()).newInstance();
      setType.invoke(value, type);
      setValue.invoke(value, text);
      return value;
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw DriverSqlState.INVALID_CAST.exception("the value cannot be read as a PGobject", e);
    }
  }
}
