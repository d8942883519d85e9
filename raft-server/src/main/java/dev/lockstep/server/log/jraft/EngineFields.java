package dev.lockstep.server.log.jraft;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Reaches what the engine keeps private. A version of it that lacks a field fails at the start. */
final class EngineFields {
  private EngineFields() {}

  static Class<?> nested(Class<?> owner, String name) {
    try {
      return Class.forName(owner.getName() + "$" + name, false, owner.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new LinkageError("this version of the engine has no class " + name, e);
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
