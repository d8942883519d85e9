package dev.lockstep.sql.runtime.compute;

/** The Java functions on arrays. */
public final class ArrayFamily {
  public static final FunctionFamily FUNCTIONS = new FunctionFamily();

  private ArrayFamily() {}
}
