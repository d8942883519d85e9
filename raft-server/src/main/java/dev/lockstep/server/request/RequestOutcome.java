package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The one outcome of a request, settled once. Many things may want to end a request: its result,
 * Cancel, its limit of time, an operator, the loss of its client. Each tries to take one atomic
 * step, and whoever succeeds answers:
 *
 * <ul>
 *   <li><i>waiting</i>: nobody works for the request. What {@link #end}s it, answers it, after it
 *       was taken out of wherever it waits.
 *   <li><i>running</i>: somebody works for it. An end interrupts the work, and the worker answers,
 *       after undoing it.
 *   <li><i>deciding</i>: one party has the answer in its hands, which is the log for whatever was
 *       proposed. An end changes nothing; it is remembered for the case that the log gives the
 *       write back undone.
 *   <li><i>answered</i>.
 * </ul>
 *
 * Knows nothing of connections and threads. Safe for use by several threads; does not block, but
 * for the moment that another thread's interruption takes.
 */
public final class RequestOutcome {
  /** Takes the answer to the client. */
  public interface Recipient {
    /** The answer is {@link #given}. Called once, by the thread that has settled it. */
    void settled();
  }

  /** What a request waits for, or whoever has it, while nobody works for it. */
  public interface Waiting {
    /**
     * The request was ended, and nobody else can do anything for it now. Takes it out of where it
     * waits, and then has {@link #decide} called, now or later.
     */
    void ended(Failure why);
  }

  /** Somebody works for the request. */
  private record Running(Runnable interrupt) {}

  /** The work was interrupted. The monitor is held while that is being done. */
  private record Interrupted(Runnable interrupt, Failure why) {}

  /** The request was ended after one party had got the decision. */
  private record Regretted(Failure why) {}

  /** The request waits, and its end is the answer at once. */
  private static final Waiting WAITING = why -> {};

  /** The work is done or undone, and whoever did it is about to answer. */
  private static final Object STOPPED = "stopped";

  private static final Object DECIDING = "deciding";

  private final Recipient recipient;

  /** One of the above, or the answer itself: what nothing disturbs needs no object of its own. */
  private final AtomicReference<Object> state = new AtomicReference<>(WAITING);

  /** Set before other threads know the request. */
  private Future<?> limit;

  public RequestOutcome(Recipient recipient) {
    this.recipient = recipient;
  }

  /** Hands over the timer of the request's limit, which is not to outlive it. */
  public void limitedBy(Future<?> timer) {
    limit = timer;
  }

  // ---- by whoever carries the request out

  /** The request waits, and an end is its answer. */
  public boolean await() {
    return goOn(WAITING);
  }

  /**
   * The request waits for something.
   *
   * @return false if the request is {@link #over}, and somebody else answers
   */
  public boolean await(Waiting waiting) {
    return goOn(waiting);
  }

  /**
   * Work for the request begins.
   *
   * @param interrupt has the work end soon; called until {@link #stop} only, perhaps several times
   * @return false if the request is over; one that was interrupted before is the caller's to answer
   *     with what {@link #stop} says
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

  private static boolean isOpen(Object now) {
    return now instanceof Waiting || now instanceof Running || now == STOPPED;
  }

  /**
   * The work has ended: from here on only the caller answers, by {@link #answer}.
   *
   * @return why it was to end, or null if nobody wanted that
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
      // What interrupts may be SQLite's connection, which somebody else uses next.
      synchronized (interrupted) {
        state.compareAndSet(interrupted, STOPPED);
      }
      return interrupted.why();
    }
    return null;
  }

  /** Whether the request has ended, or somebody else decides, so that going on is in vain. */
  public boolean over() {
    return !isOpen(state.get());
  }

  /**
   * Answers, unless the decision is in other hands.
   *
   * @return whether this is the answer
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

  // ---- by the one party that decides

  /**
   * The caller decides from now on, or the log does to which it gives a write next: no end and no
   * {@link #answer} counts any more.
   *
   * @return false if the request is over, as {@link #run} says it: nothing may be proposed
   */
  public boolean claim() {
    return goOn(DECIDING);
  }

  /** Answers, after {@link #claim}. Only the first decision counts. */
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

  /** Why the request was to end since {@link #claim}, or null. */
  public Failure regret() {
    return state.get() instanceof Regretted regretted ? regretted.why() : null;
  }

  /**
   * The log has given the write back, and nothing of it was done: the request waits again.
   *
   * @return null; or why the request was to end meanwhile, which the caller decides now
   */
  public Failure takeBack(Waiting waiting) {
    return state.compareAndSet(DECIDING, waiting) ? null : regret();
  }

  // ---- by anybody

  /** Ends the request, if that is possible in its state. */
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
   * Repeats an interruption that was in vain: a transaction forgets one that comes before its step.
   * To be called now and then.
   */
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
   * Answers although the work goes on, since nothing ends it: for who knows that nothing will come
   * of it.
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
    if (limit != null) {
      limit.cancel(false);
    }
    recipient.settled();
    return true;
  }
}
