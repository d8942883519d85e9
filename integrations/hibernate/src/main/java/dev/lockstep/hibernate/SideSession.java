package dev.lockstep.hibernate;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.jdbc.WorkExecutor;
import org.hibernate.jdbc.WorkExecutorVisitable;
import org.hibernate.resource.transaction.spi.IsolationDelegate;
import org.hibernate.resource.transaction.spi.TransactionCoordinator;

/**
 * Lets id generators work outside of a session's transaction, without a second connection from the
 * pool. They use the driver's side connection, so the session's rollback returns no ids. A draw
 * that conflicts with another one is repeated here.
 */
final class SideSession implements IsolationDelegate {
  /** The driver's interface, or null if the driver is too old to have it. */
  private static final Class<?> SIDE_CONNECTION = findInterface();

  private static final Logger LOGGER = Logger.getLogger(SideSession.class.getName());
  private static final int ATTEMPTS_MAX = 100;

  private final SharedSessionContractImplementor session;
  private final Object sideConnection;

  private SideSession(SharedSessionContractImplementor session, Object sideConnection) {
    this.session = session;
    this.sideConnection = sideConnection;
  }

  private static Class<?> findInterface() {
    try {
      return Class.forName("dev.lockstep.jdbc.SideConnection");
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /**
   * Runs a generator with a view of the session whose isolated work uses the side connection.
   *
   * <p>The session gets its own connection first. A generator holds a lock while it draws a block,
   * and must not wait for the pool then: all connections may belong to threads that wait for the
   * lock.
   */
  static Object generate(
      SharedSessionContractImplementor session,
      Function<SharedSessionContractImplementor, Object> generator) {
    if (SIDE_CONNECTION == null) {
      return generator.apply(session);
    }
    return session.doReturningWork(own ->
        generator.apply(
            own.isWrapperFor(SIDE_CONNECTION)
                ? new SideSession(session, own.unwrap(SIDE_CONNECTION)).view()
                : session));
  }

  private SharedSessionContractImplementor view() {
    return overriding(
        SharedSessionContractImplementor.class,
        session,
        "getTransactionCoordinator",
        () ->
            overriding(
                TransactionCoordinator.class,
                session.getTransactionCoordinator(),
                "createIsolationDelegate",
                () -> this));
  }

  /** Returns a proxy that answers one method itself, and forwards all others. */
  private static <T> T overriding(Class<T> type, T target, String name, Supplier<?> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                return method.getName().equals(name)
                    ? answer.get()
                    : method.invoke(target, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  @Override
  public <T> T delegateWork(WorkExecutorVisitable<T> work, boolean transacted) {
    for (int attempt = 1; ; attempt++) {
      Connection connection = connection();
      if (connection == null) {
        return throughPool().delegateWork(work, transacted);
      }
      try {
        return transacted
            ? inTransaction(work, connection)
            : work.accept(new WorkExecutor<>(), connection);
      } catch (SQLException e) {
        // Another application has changed the counter, or has just inserted it.
        boolean lostRace = "40001".equals(e.getSQLState()) || "23505".equals(e.getSQLState());
        if (!lostRace || attempt == ATTEMPTS_MAX) {
          throw session.getJdbcServices().getSqlExceptionHelper().convert(e, "Unable to draw ids");
        }
      }
    }
  }

  private static <T> T inTransaction(WorkExecutorVisitable<T> work, Connection connection)
      throws SQLException {
    connection.setAutoCommit(false);
    try {
      T result = work.accept(new WorkExecutor<>(), connection);
      connection.commit();
      return result;
    } catch (SQLException | RuntimeException e) {
      try {
        connection.rollback();
      } catch (SQLException cleanup) {
        e.addSuppressed(cleanup);
      }
      throw e;
    }
  }

  @Override
  public <T> T delegateCallable(Callable<T> callable, boolean transacted) {
    return throughPool().delegateCallable(callable, transacted);
  }

  private IsolationDelegate throughPool() {
    return session.getTransactionCoordinator().createIsolationDelegate();
  }

  /**
   * Returns null if the side connection cannot be opened. The pool's connections may work all the
   * same, as after a change of the password, or at the nodes' limit of connections.
   */
  private Connection connection() {
    try {
      return (Connection) SIDE_CONNECTION.getMethod("get").invoke(sideConnection);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof SQLException refusal) {
        LOGGER.log(Level.FINE, "no side connection; ids are drawn through the pool", refusal);
        return null;
      }
      throw new HibernateException("The driver's side connection cannot be opened", e);
    }
  }
}
