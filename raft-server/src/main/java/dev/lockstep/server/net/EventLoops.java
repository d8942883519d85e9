package dev.lockstep.server.net;

import dev.lockstep.server.thread.StackSizes;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The client listener's threads. They use NIO sockets, which {@link DirectWrite} requires. */
final class EventLoops {
  private static final long QUIET_MILLIS = 0;
  private static final long STOP_MILLIS = 5_000;
  private static final long HANDSHAKE_IDLE_MILLIS = 5_000;
  private static final int HANDSHAKE_THREADS = Runtime.getRuntime().availableProcessors();

  private final EventLoopGroup acceptor;
  private final EventLoopGroup clients;

  /** Runs the cryptography of TLS handshakes, which takes milliseconds. Idle threads time out. */
  private final ThreadPoolExecutor handshakes;

  EventLoops(int clientThreads) {
    acceptor =
        new MultiThreadIoEventLoopGroup(
            1, named("lockstep-acceptor", false), NioIoHandler.newFactory());
    handshakes =
        new ThreadPoolExecutor(
            HANDSHAKE_THREADS,
            HANDSHAKE_THREADS,
            HANDSHAKE_IDLE_MILLIS,
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            named("lockstep-handshake-", true));
    handshakes.allowCoreThreadTimeOut(true);
    clients =
        new MultiThreadIoEventLoopGroup(
            clientThreads, named("lockstep-net-", true), NioIoHandler.newFactory());
  }

  Executor handshakes() {
    return handshakes;
  }

  EventLoopGroup acceptor() {
    return acceptor;
  }

  EventLoopGroup clients() {
    return clients;
  }

  /** Ends the threads and waits for them. */
  void close() {
    acceptor.shutdownGracefully(QUIET_MILLIS, STOP_MILLIS, TimeUnit.MILLISECONDS);
    clients.shutdownGracefully(QUIET_MILLIS, STOP_MILLIS, TimeUnit.MILLISECONDS);
    acceptor.terminationFuture().awaitUninterruptibly(2 * STOP_MILLIS);
    clients.terminationFuture().awaitUninterruptibly(2 * STOP_MILLIS);
    handshakes.shutdownNow();
  }

  private static ThreadFactory named(String name, boolean numbered) {
    AtomicInteger number = new AtomicInteger();
    return task ->
        new FastThreadLocalThread(
            null, task, numbered ? name + number.incrementAndGet() : name, StackSizes.SQL_BYTES);
  }
}
