package dev.lockstep.hibernate;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.jdbc.WorkExecutor;
import org.hibernate.jdbc.WorkExecutorVisitable;
import org.hibernate.resource.transaction.spi.IsolationDelegate;
import org.hibernate.resource.transaction.spi.TransactionCoordinator;

/**
 * Lets id generators work outside of a session's transaction, without a second connection from the
 * pool. Their statements run in autocommit mode on the driver's side connection. So they conflict
 * with no transaction, and no rollback undoes them.
 */
final class SideSession implements IsolationDelegate {
  /** The driver's interface, or null if the driver is too old to have it. */
  private static final Class<?> SIDE_CONNECTION = findInterface();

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
    return session.doReturningWork(
        own ->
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

  /**
   * Runs the work without a transaction, even if it asks for one. Hibernate's generators need none:
   * they update a counter only if it still has the value that they have read, and otherwise repeat.
   */
  @Override
  public <T> T delegateWork(WorkExecutorVisitable<T> work, boolean transacted) {
    try {
      Connection connection = connection();
      try {
        return work.accept(new WorkExecutor<>(), connection);
      } catch (SQLException e) {
        if (!"23505".equals(e.getSQLState())) {
          throw e;
        }
        // Another application has just inserted the missing counter, so it can be read now.
        return work.accept(new WorkExecutor<>(), connection);
      }
    } catch (SQLException e) {
      throw session.getJdbcServices().getSqlExceptionHelper().convert(e, "Unable to draw ids");
    }
  }

  @Override
  public <T> T delegateCallable(Callable<T> callable, boolean transacted) {
    return session
        .getTransactionCoordinator()
        .createIsolationDelegate()
        .delegateCallable(callable, transacted);
  }

  private Connection connection() throws SQLException {
    try {
      return (Connection) SIDE_CONNECTION.getMethod("get").invoke(sideConnection);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof SQLException refusal) {
        throw refusal;
      }
      throw new HibernateException("The driver's side connection cannot be opened", e);
    }
  }
}
