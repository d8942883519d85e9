package dev.lockstep.server.log.jraft.internals;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Method;
import java.util.List;

/** Gives reflective access to SOFAJRaft's private fields. A missing field fails at startup. */
public final class EngineFields {
  private EngineFields() {}

  /**
   * Looks up all the private SOFAJRaft fields that Lockstep uses, so that a missing field causes an
   * error now instead of during the first write.
   */
  public static void findAll() {
    try {
      for (Class<?> user :
          List.of(
              AppliedEntries.class,
              ApplyThread.class,
              CatchUp.class,
              FailedStart.class,
              FirstEntry.class,
              GroupThreads.class,
              RaftNode.class,
              ReplyThreads.class,
              TaskQueue.class)) {
        MethodHandles.lookup().ensureInitialized(user);
      }
    } catch (IllegalAccessException e) {
      throw new LinkageError("a class of this package is not accessible", e);
    }
  }

  static Class<?> nested(Class<?> owner, String name) {
    try {
      return Class.forName(owner.getName() + "$" + name, false, owner.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new LinkageError("this version of the engine has no class " + name, e);
    }
  }

  static Method method(Class<?> owner, String name, Class<?>... parameters) {
    try {
      Method method = owner.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw new LinkageError("this version of the engine has no method " + name, e);
    }
  }

  static VarHandle findStatic(Class<?> owner, String name, Class<?> type) {
    try {
      return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
          .findStaticVarHandle(owner, name, type);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of the engine has no field " + name, e);
    }
  }

  static VarHandle find(Class<?> owner, String name, Class<?> type) {
    try {
      return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
          .findVarHandle(owner, name, type);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of the engine has no field " + name, e);
    }
  }
}
