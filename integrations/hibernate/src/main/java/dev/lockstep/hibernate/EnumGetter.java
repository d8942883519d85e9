package dev.lockstep.hibernate;

import java.lang.reflect.Method;
import org.hibernate.HibernateException;

/** Calls a getter whose enum has another class in Hibernate 6 than in Hibernate 7. */
final class EnumGetter<T> {
  private final Method getter;

  EnumGetter(Class<T> owner, String name) {
    try {
      getter = owner.getMethod(name);
    } catch (NoSuchMethodException e) {
      throw unsupported(e);
    }
  }

  /** Returns the name of the constant, or an empty string for null. */
  String nameIn(T owner) {
    try {
      return getter.invoke(owner) instanceof Enum<?> constant ? constant.name() : "";
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static HibernateException unsupported(ReflectiveOperationException cause) {
    return new HibernateException("This version of Hibernate is not supported", cause);
  }
}
