package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.closure.SaveSnapshotClosure;
import com.alipay.sofa.jraft.core.FSMCallerImpl;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.LogExceptionHandler;
import com.google.common.base.Preconditions;
import com.lmax.disruptor.BlockingWaitStrategy;
import com.lmax.disruptor.EventFactory;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequencer;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.ProducerType;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.server.thread.StackSizes;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.concurrent.ThreadFactory;

/**
 * Replaces the thread on which SOFAJRaft calls the state machine by one with a stack of {@link
 * StackSizes#APPLY_BYTES}. SOFAJRaft has no option for that thread's stack.
 */
public final class ApplyThread {
  private static final VarHandle CALLER =
      EngineFields.find(NodeImpl.class, "fsmCaller", FSMCaller.class);
  private static final VarHandle DISRUPTOR =
      EngineFields.find(FSMCallerImpl.class, "disruptor", Disruptor.class);
  private static final VarHandle QUEUE =
      EngineFields.find(FSMCallerImpl.class, "taskQueue", RingBuffer.class);

  private ApplyThread() {}

  /**
   * Replaces the thread together with its task queue. Call during {@link NodeImpl#init}, when the
   * queue exists but has had no task.
   */
  @SuppressWarnings("unchecked") // The class of the tasks is private.
  public static void replace(NodeImpl node, String name) {
    FSMCallerImpl caller = (FSMCallerImpl) CALLER.get(node);
    Disruptor<?> original = (Disruptor<?>) DISRUPTOR.get(caller);
    Preconditions.checkState(
        original.getCursor() == Sequencer.INITIAL_CURSOR_VALUE, "the apply thread is in use");
    ThreadFactory threads = task -> DaemonThreads.create(name, task, StackSizes.APPLY_BYTES);
    Disruptor<Object> replacement =
        new Disruptor<>(
            (EventFactory<Object>) instantiate("ApplyTaskFactory"),
            original.getRingBuffer().getBufferSize(),
            threads,
            ProducerType.MULTI,
            new BlockingWaitStrategy());
    replacement.handleEventsWith((EventHandler<Object>) instantiate("ApplyTaskHandler", caller));
    replacement.setDefaultExceptionHandler(new LogExceptionHandler<>(name));
    QUEUE.set(caller, replacement.start());
    DISRUPTOR.set(caller, replacement);
    original.halt();
  }

  /**
   * Has the apply thread begin a snapshot of which SOFAJRaft keeps no record.
   *
   * @return false if the node has stopped, and the closure will not be called
   */
  public static boolean saveSnapshot(NodeImpl node, SaveSnapshotClosure closure) {
    return ((FSMCaller) CALLER.get(node)).onSnapshotSave(closure);
  }

  /** Creates an instance of a private class of {@link FSMCallerImpl}. */
  private static Object instantiate(String name, Object... arguments) {
    Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor =
          EngineFields.nested(FSMCallerImpl.class, name).getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of the engine cannot create a " + name, e);
    }
  }
}
