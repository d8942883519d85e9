package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.stored.InternalTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.Consumer;
import org.sqlite.Function;

/**
 * The function by which an upsert on the leader reports the stored rows that it conflicts with. It
 * returns false. No statement of the log calls it.
 */
public final class ConflictFunction extends JavaFunction {
  /** Differs in each process, so that no client's statement can come to depend on the function. */
  public static final String NAME =
      InternalTables.PREFIX + "conflict_" + UUID.randomUUID().toString().replace("-", "");

  /** Watches the upserts of a connection. */
  public interface Listener {
    /** Returns a statement with the same effect that calls the function, or the same text. */
    String watched(String sql);

    /** Receives the arguments of a call. Must not use the connection. */
    void conflict(Object[] arguments);

    /** Learns that an upsert runs unwatched, because its watched form does not compile. */
    void missed();
  }

  private final Consumer<Object[]> listener;

  private ConflictFunction(Consumer<Object[]> listener) {
    this.listener = listener;
  }

  public static void register(Connection connection, Consumer<Object[]> listener)
      throws SQLException {
    Function.create(connection, NAME, new ConflictFunction(listener), -1, 0);
  }

  @Override
  void call() throws SQLException {
    Object[] arguments = new Object[args()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = valueAt(i);
    }
    listener.accept(arguments);
    result(0);
  }
}
