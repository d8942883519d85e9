package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.crash.Run;
import dev.lockstep.server.log.Blocking;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A client request, which gets exactly one answer. One thread executes it and may block. A cancel,
 * a timeout, an operator or a disconnect aborts it through its {@link #outcome}, which interrupts
 * waits and SQLite calls.
 */
public abstract class Request implements RequestOutcome.Recipient {
  private static final Runnable NO_INTERRUPT = () -> {};

  /**
   * A dummy failure that tells the executing thread to stop, because another thread will answer the
   * request. The client never sees it.
   */
  private static final Failure OVER = Failures.unavailable("the request is over");

  private final int id;
  private final ClientMessage message;
  private long arrivedNanos = System.nanoTime();
  private final RequestOutcome outcome = new RequestOutcome(this);
  private final Contention contention = new Contention();

  // When execution began. This field and the next need not be volatile, because the event loop
  // reads them only after the answer has been published atomically.
  private long begunNanos = arrivedNanos;
  private long committedNanos = arrivedNanos;

  /**
   * Why the request was aborted, once the executing thread has noticed. Confined to that thread.
   */
  private Failure ended;

  /**
   * The thread that executes this request and may send its answer directly. The field need not be
   * volatile, because a thread only checks whether it refers to that thread itself.
   */
  private Thread carrier;

  private volatile UnaryOperator<ServerMessage> decorator = UnaryOperator.identity();

  private volatile Run run = Run.NONE;

  protected Request(int id, ClientMessage message) {
    this.id = id;
    this.message = message;
  }

  /** Returns the request id, which the client chooses per connection. */
  public final int id() {
    return id;
  }

  public final ClientMessage message() {
    return message;
  }

  /**
   * Returns the object through which any thread can answer or abort this request. Answering sends
   * the response without blocking.
   */
  public final RequestOutcome outcome() {
    return outcome;
  }

  /**
   * Answers the request, and returns whether that succeeded. It fails if the request is already
   * answered, or if other code has claimed the exclusive right to answer. That right is claimed,
   * for example, before a write is proposed to the Raft log.
   */
  public final boolean answer(ServerMessage answer) {
    return outcome.answer(answer);
  }

  /** Returns the response to this request, or null if the request has not been answered yet. */
  public final ServerMessage given() {
    return outcome.given();
  }

  /** Sets a function that transforms the answer before it is sent, whichever thread answers. */
  public final void decorateAnswer(UnaryOperator<ServerMessage> newDecorator) {
    decorator = newDecorator;
  }

  /** Returns the answer after applying the function set by {@link #decorateAnswer}. */
  public final ServerMessage decoratedAnswer() {
    return decorator.apply(given());
  }

  /** Returns what a thread enters in the crash record while it works on this request. */
  public final Run run() {
    return run;
  }

  public final Contention contention() {
    return contention;
  }

  // ---- for the executing thread

  public final void setRun(Run admitted) {
    run = admitted;
  }

  /** Starts execution on this thread. Returns false if the request was aborted in the queue. */
  public final boolean start() {
    carrier = Thread.currentThread();
    return outcome.run(NO_INTERRUPT);
  }

  /**
   * Makes the event loop send this request's answer. Normally the executing thread sends it; call
   * this if that thread has other work waiting.
   */
  public final void leaveSending() {
    carrier = null;
  }

  /**
   * Returns whether the calling thread is executing this request and may write the answer to the
   * socket itself, instead of leaving that to the event loop.
   */
  protected final boolean isCarriedHere() {
    return carrier == Thread.currentThread();
  }

  /** Whether the request was aborted or is answered elsewhere, so that work should stop. */
  public final boolean isOver() {
    return ended != null || outcome.over();
  }

  /** Throws the reason for the abort if the request has been aborted. */
  public final void check() throws RefusedException {
    enter(NO_INTERRUPT);
  }

  /**
   * Begins work that is interrupted if the request is aborted.
   *
   * @param interrupt stops the work; any thread may call it, even repeatedly, until {@link #leave}
   * @throws RefusedException if the request is already aborted
   */
  public final void enter(Runnable interrupt) throws RefusedException {
    require(ended == null && outcome.run(interrupt));
  }

  /** Ends the work begun by {@link #enter}. Returns why the request was aborted, or null. */
  public final Failure leave() {
    return ended == null && outcome.run(NO_INTERRUPT) ? null : whyEnded();
  }

  /**
   * Prevents a cancel or timeout from answering this request. Call just before proposing its write
   * to the Raft log; otherwise the client could be told that a write was cancelled although it is
   * applied.
   */
  public final void claim() throws RefusedException {
    require(ended == null && outcome.claim());
  }

  /**
   * Marks the request as waiting, with no thread executing it. If the request is aborted meanwhile,
   * for example by a timeout, the given callback runs.
   */
  public final void park(RequestOutcome.Waiting waiting) throws RefusedException {
    require(ended == null && outcome.await(waiting));
  }

  /** Waits for a future. Aborting the request cancels the future, so that its producer notices. */
  public final <T> T await(CompletableFuture<T> event) throws RefusedException {
    cancelAtEnd(event);
    try {
      return Blocking.join(event);
    } catch (CancellationException e) {
      throw new RefusedException(whyEnded());
    }
  }

  /**
   * Waits for a future, with a timeout.
   *
   * @return true if the future is done, or was cancelled because the request was aborted; false on
   *     timeout
   */
  public final boolean await(CompletableFuture<?> event, long millis) {
    cancelAtEnd(event);
    if (!event.isDone()) {
      Blocking.await(event, millis);
    }
    return event.isDone();
  }

  private void cancelAtEnd(CompletableFuture<?> event) {
    if (!event.isDone() && (ended != null || !outcome.run(() -> event.cancel(false)))) {
      event.cancel(false);
    }
  }

  private void require(boolean open) throws RefusedException {
    if (!open) {
      throw new RefusedException(whyEnded());
    }
  }

  private Failure whyEnded() {
    if (ended == null) {
      ended = Objects.requireNonNullElse(outcome.stop(), OVER);
    }
    return ended;
  }

  // ---- timings, by System.nanoTime

  /**
   * Resets the request's arrival time to now, so that time that a query deliberately spent in its
   * WAIT clause is not reported as latency.
   */
  public final void restartTimings() {
    arrivedNanos = System.nanoTime();
    begun(arrivedNanos);
  }

  /**
   * Records the time at which the request left the queue and started executing. A later call
   * overwrites the time.
   */
  public final void begun(long nanoTime) {
    begunNanos = nanoTime;
    committedNanos = nanoTime;
  }

  /** Records when the request's log entry was committed. */
  public final void committed(long nanoTime) {
    committedNanos = nanoTime;
  }

  public final long arrivedNanos() {
    return arrivedNanos;
  }

  public final long begunNanos() {
    return begunNanos;
  }

  public final long committedNanos() {
    return committedNanos;
  }
}
