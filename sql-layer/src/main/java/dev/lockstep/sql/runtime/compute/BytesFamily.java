package dev.lockstep.sql.runtime.compute;

/** The Java functions on byte strings. */
public final class BytesFamily {
  public static final FunctionFamily FUNCTIONS = new FunctionFamily();

  private BytesFamily() {}
}
