package dev.lockstep.sql.runtime.compute;

/** The Java functions on JSON documents. */
public final class JsonFamily {
  public static final FunctionFamily FUNCTIONS = new FunctionFamily();

  private JsonFamily() {}
}
