package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.log.Blocking;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A request until it has its one answer. One thread carries it out, as a call that may wait.
 * Cancel, the time limit, an operator and the loss of the client all end it through its {@link
 * #outcome}; the call notices that wherever it waits or has SQLite work.
 */
public abstract class Request implements RequestOutcome.Recipient {
  private static final Runnable NO_INTERRUPT = () -> {};

  /** Never sent: somebody else has answered, or will. */
  private static final Failure OVER = Failures.unavailable("the request is over");

  private final int id;
  private final ClientMessage message;
  private final long arrivedNanos = System.nanoTime();
  private final RequestOutcome outcome = new RequestOutcome(this);

  // Written before the answer, which makes them known to the event loop.
  private long begunNanos = arrivedNanos;
  private long committedNanos = arrivedNanos;

  /** Why it was ended, once the thread that carries it out has noticed; of that thread alone. */
  private Failure ended;

  /** Who has taken it over; others may see null. */
  private Thread carrier;

  private volatile UnaryOperator<ServerMessage> decorator = UnaryOperator.identity();

  protected Request(int id, ClientMessage message) {
    this.id = id;
    this.message = message;
  }

  /** Its number on its connection, chosen by the client. */
  public final int id() {
    return id;
  }

  public final ClientMessage message() {
    return message;
  }

  /** What became of it; settling it sends the answer, from any thread and without blocking. */
  public final RequestOutcome outcome() {
    return outcome;
  }

  /** Answers, unless that is decided elsewhere. */
  public final boolean answer(ServerMessage answer) {
    return outcome.answer(answer);
  }

  /** The answer, or null before it was given. */
  public final ServerMessage given() {
    return outcome.given();
  }

  /** Sets what is added to the answer on its way to the client, whoever gives the answer. */
  public final void decorateAnswer(UnaryOperator<ServerMessage> newDecorator) {
    decorator = newDecorator;
  }

  /** The answer as the client gets it. */
  public final ServerMessage decoratedAnswer() {
    return decorator.apply(given());
  }

  // ---- for the thread that carries it out

  /** Takes the request over; false if it was ended while it waited for a thread. */
  public final boolean start() {
    carrier = Thread.currentThread();
    return outcome.run(NO_INTERRUPT);
  }

  /** The answer is sent by the event loop: this thread has more to do. */
  public final void leaveSending() {
    carrier = null;
  }

  /** Whether the calling thread has taken the request over, and may send the answer itself. */
  protected final boolean isCarriedHere() {
    return carrier == Thread.currentThread();
  }

  /** Whether going on is in vain. */
  public final boolean isOver() {
    return ended != null || outcome.over();
  }

  /** Throws why the request has ended, if it has. */
  public final void check() throws RefusedException {
    enter(NO_INTERRUPT);
  }

  /**
   * Begins work that an end of the request interrupts.
   *
   * @param interrupt called by any thread, perhaps several times, until {@link #leave}
   * @throws RefusedException if the request has ended already
   */
  public final void enter(Runnable interrupt) throws RefusedException {
    require(ended == null && outcome.run(interrupt));
  }

  /** Ends that work. Returns why the request has ended, or null. */
  public final Failure leave() {
    return ended == null && outcome.run(NO_INTERRUPT) ? null : whyEnded();
  }

  /** From here on the log decides, to which the caller gives a write next. */
  public final void claim() throws RefusedException {
    require(ended == null && outcome.claim());
  }

  /** From here on the request waits without a thread. */
  public final void park(RequestOutcome.Waiting waiting) throws RefusedException {
    require(ended == null && outcome.await(waiting));
  }

  /**
   * Waits for an event. If the request ends first, the event is cancelled, so that who completes it
   * finds out.
   */
  public final <T> T await(CompletableFuture<T> event) throws RefusedException {
    cancelAtEnd(event);
    try {
      return Blocking.join(event);
    } catch (CancellationException e) {
      throw new RefusedException(whyEnded());
    }
  }

  /**
   * The same for a limited time.
   *
   * @return whether {@link #await(CompletableFuture)} would now end without waiting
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

  // ---- where its time went, by System.nanoTime

  /** Work for it begins, after what it had to wait for; the last call before the answer counts. */
  public final void begun(long nanoTime) {
    begunNanos = nanoTime;
    committedNanos = nanoTime;
  }

  /** Its entry in the log is committed. */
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
