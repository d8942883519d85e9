package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Ensures that a request is answered exactly once. Its normal completion may race with a call of
 * {@link #end}, which aborts it after a cancel, a timeout, a disconnect or an operator's command.
 * The effect of an abort depends on the request's state, which changes atomically:
 *
 * <ul>
 *   <li><i>waiting</i>: no thread is executing the request. An abort removes it from its queue and
 *       answers it.
 *   <li><i>running</i>: an abort interrupts the worker, which rolls back and answers.
 *   <li><i>deciding</i>: it is too late to abort, for example because the write has been proposed
 *       to the log. An abort is only recorded, in case the write is not executed after all.
 *   <li><i>answered</i>: an abort does nothing.
 * </ul>
 *
 * <p>Thread-safe. Blocks only while another thread delivers an interrupt.
 */
public final class RequestOutcome {
  /** Delivers a request's answer to the client. */
  public interface Recipient {
    /**
     * Called once when the request has been answered, on the thread that answered it. The
     * implementation gets the answer from {@link #given}.
     */
    void settled();
  }

  /**
   * A callback for aborting a request that no thread is executing, such as a request in a queue.
   */
  public interface Waiting {
    /**
     * Called when the waiting request is aborted. The implementation must remove the request from
     * its queue and call {@link #decide}, now or later; otherwise the client never gets an answer.
     */
    void ended(Failure why);
  }

  /** The state in which a thread executes the request. */
  private record Running(Runnable interrupt) {}

  /**
   * The state of a request that was aborted while a worker was executing it. The aborting thread
   * synchronizes on this record while it runs {@code interrupt}, so that the worker can wait for
   * that call to finish.
   */
  private record Interrupted(Runnable interrupt, Failure why) {}

  /**
   * The state of a request whose cancel or timeout came too late, for example after its write was
   * proposed to the Raft log. If the write ends up not being executed, the client gets the error
   * {@code why}.
   */
  private record Regretted(Failure why) {}

  /**
   * The state of a waiting request that has no abort handler of its own. If such a request is
   * aborted, the client gets the error at once.
   */
  private static final Waiting WAITING = why -> {};

  /** The state in which the worker has finished or rolled back, and is about to answer. */
  private static final Object STOPPED = "stopped";

  private static final Object DECIDING = "deciding";

  private final Recipient recipient;

  /**
   * The request's current state. Once answered, holds the answer itself, which saves an allocation.
   */
  private final AtomicReference<Object> state = new AtomicReference<>(WAITING);

  /** The timeout task, or null. */
  private volatile Future<?> limit;

  /** What to release before the answer is sent, or null. */
  private volatile Runnable release;

  public RequestOutcome(Recipient recipient) {
    this.recipient = recipient;
  }

  /** Replaces the timeout task, which is cancelled when the request is answered. Null for none. */
  public void limitedBy(Future<?> timer) {
    cancelLimit();
    limit = timer;
  }

  /**
   * Runs an action before the answer is sent, or now if that has happened. The action must be
   * idempotent, and must not block.
   */
  public void releaseOnAnswer(Runnable action) {
    Runnable earlier = release;
    release =
        earlier == null
            ? action
            : () -> {
              try {
                action.run();
              } finally {
                earlier.run();
              }
            };
    if (given() != null) {
      action.run();
    }
  }

  private void cancelLimit() {
    Future<?> timer = limit;
    if (timer != null) {
      timer.cancel(false);
    }
  }

  // ---- for the executing thread

  /**
   * Records that the request is waiting and no thread is executing it. If the request is aborted in
   * this state, the client gets the error at once. Returns false if the request is already {@link
   * #over}.
   */
  public boolean await() {
    return goOn(WAITING);
  }

  /**
   * Marks the request as waiting, and registers a handler to call if it is aborted.
   *
   * @return false if the request is already answered, interrupted or claimed; the caller must then
   *     not answer it
   */
  public boolean await(Waiting waiting) {
    return goOn(waiting);
  }

  /**
   * Records that the calling thread starts executing the request.
   *
   * @param interrupt called to stop the execution if the request is aborted, possibly several
   *     times, until the caller calls {@link #stop}
   * @return false if the request must not run, because it is already answered, claimed or
   *     interrupted. In the last case, the caller must answer with the failure that {@link #stop}
   *     returns
   */
  public boolean run(Runnable interrupt) {
    return goOn(new Running(interrupt));
  }

  private boolean goOn(Object next) {
    Object now = state.get();
    while (isOpen(now)) {
      if (state.compareAndSet(now, next)) {
        return true;
      }
      now = state.get();
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isOpen(Object now) {
    return now instanceof Waiting || now instanceof Running || now == STOPPED;
  }

  /**
   * Called by the worker thread when it has stopped executing the request. The request can then no
   * longer be interrupted, and only the caller may {@link #answer} it.
   *
   * @return why the request was interrupted, or null if it was not
   */
  public Failure stop() {
    Object now = state.get();
    while (now instanceof Running) {
      if (state.compareAndSet(now, STOPPED)) {
        return null;
      }
      now = state.get();
    }
    if (now instanceof Interrupted interrupted) {
      // Another thread may still be delivering the interrupt, and holds this monitor meanwhile.
      // Wait for it; otherwise the interrupt could hit the next request that uses the same SQLite
      // connection.
      synchronized (interrupted) {
        state.compareAndSet(interrupted, STOPPED);
      }
      return interrupted.why();
    }
    return null;
  }

  /**
   * Returns whether work on the request should stop. That is so once the request is answered or
   * interrupted, or someone has claimed the exclusive right to answer it.
   */
  public boolean over() {
    return !isOpen(state.get());
  }

  /**
   * Answers the request, unless it is already answered or the exclusive right to answer it has been
   * claimed.
   *
   * @return whether the given answer was accepted
   */
  public boolean answer(ServerMessage answer) {
    Object now = state.get();
    while (isOpen(now) || now instanceof Interrupted) {
      if (settle(now, answer)) {
        return true;
      }
      now = state.get();
    }
    return false;
  }

  // ---- for the party that has claimed the right to answer

  /**
   * Reserves the right to answer the request for the caller, who must later call {@link #decide}.
   * From now on, a cancel or timeout is recorded but does not end the request.
   *
   * @return false if the request is already answered, interrupted or claimed. The caller must then
   *     not propose the request's write to the log, since the client may be told that the write
   *     failed
   */
  public boolean claim() {
    return goOn(DECIDING);
  }

  /** Answers a request that was reserved with {@link #claim}. Only the first call has an effect. */
  @SuppressWarnings("ReferenceEquality")
  public boolean decide(ServerMessage answer) {
    Object now = state.get();
    while (now == DECIDING || now instanceof Regretted) {
      if (settle(now, answer)) {
        return true;
      }
      now = state.get();
    }
    return false;
  }

  /**
   * Returns the error of a cancel, timeout or other abort that had no effect because it came after
   * {@code claim()}. Returns null if there was none.
   */
  public Failure regret() {
    return state.get() instanceof Regretted regretted ? regretted.why() : null;
  }

  /**
   * Makes the request abortable again. Call when its write has passed through the Raft log without
   * being executed, for example because a named lock was busy.
   *
   * @return null on success. If the request was aborted in the meantime, returns the reason, and
   *     the caller must answer by calling {@code decide}
   */
  public Failure takeBack(Waiting waiting) {
    return state.compareAndSet(DECIDING, waiting) ? null : regret();
  }

  // ---- for any thread

  /**
   * Aborts the request: a waiting request is ended with {@code why}, and a running request is
   * interrupted. If it is too late to abort, for example because the write has been proposed, the
   * request's answer is left to the code that is handling it.
   */
  @SuppressWarnings("ReferenceEquality")
  public void end(Failure why) {
    while (true) {
      Object now = state.get();
      if (now instanceof Waiting waiting) {
        if (state.compareAndSet(now, DECIDING)) {
          if (waiting == WAITING) {
            decide(why);
          } else {
            waiting.ended(why);
          }
          return;
        }
      } else if (now instanceof Running running) {
        if (interrupt(running, new Interrupted(running.interrupt(), why))) {
          return;
        }
      } else if (now != DECIDING || state.compareAndSet(now, new Regretted(why))) {
        return;
      }
    }
  }

  private boolean interrupt(Running running, Interrupted interrupted) {
    synchronized (interrupted) {
      boolean first = state.compareAndSet(running, interrupted);
      if (first) {
        interrupted.interrupt().run();
      }
      return first;
    }
  }

  /**
   * Interrupts the request's work again if an earlier interrupt has not stopped it yet. Call
   * periodically, because a transaction ignores an interrupt that arrives just before its statement
   * starts.
   */
  @SuppressWarnings("ReferenceEquality")
  public void interruptAgain() {
    if (state.get() instanceof Interrupted interrupted) {
      synchronized (interrupted) {
        if (state.get() == interrupted) {
          interrupted.interrupt().run();
        }
      }
    }
  }

  /**
   * Sends an interrupted request's failure to the client without waiting for the work to stop, for
   * use when the work hangs. The work must not take effect later, since the client is told that it
   * failed.
   */
  public void abandon() {
    if (state.get() instanceof Interrupted interrupted) {
      settle(interrupted, interrupted.why());
    }
  }

  /** The answer, or null before it was given. */
  public ServerMessage given() {
    return state.get() instanceof ServerMessage answer ? answer : null;
  }

  private boolean settle(Object now, ServerMessage answer) {
    if (!state.compareAndSet(now, answer)) {
      return false;
    }
    cancelLimit();
    try {
      Runnable action = release;
      if (action != null) {
        action.run();
      }
    } finally {
      recipient.settled();
    }
    return true;
  }
}
