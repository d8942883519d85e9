package dev.lockstep.sql.syntax;

import java.util.function.Consumer;

/** Shows a test each text that its thread begins to parse, whichever class asks for the parse. */
public final class Parses implements AutoCloseable {
  private static final ThreadLocal<Consumer<String>> OBSERVER = new ThreadLocal<>();

  private Parses() {}

  /** Calls the observer until the result is closed. */
  public static Parses observedBy(Consumer<String> observer) {
    OBSERVER.set(observer);
    return new Parses();
  }

  static void note(String sql) {
    Consumer<String> observer = OBSERVER.get();
    if (observer != null) {
      observer.accept(sql);
    }
  }

  @Override
  public void close() {
    OBSERVER.remove();
  }
}
