package dev.lockstep.sql.runtime.compute;

/** The Java functions on texts. */
public final class TextFamily {
  public static final FunctionFamily FUNCTIONS = new FunctionFamily();

  private TextFamily() {}
}
