package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.util.SignalHelper;
import java.lang.reflect.Field;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JVM-wide settings of SOFAJRaft. System properties that are already set are kept. */
public final class EngineSettings {
  private static final Logger LOG = LoggerFactory.getLogger(EngineSettings.class);

  private EngineSettings() {}

  /** Applies the settings. Call before using any class of SOFAJRaft. */
  public static void apply() {
    // Silence protobuf's warnings about SOFAJRaft's old generated classes.
    System.getProperties().putIfAbsent("com.google.protobuf.use_unsafe_pre22_gencode", "");
    disableSignalHandler();
  }

  /**
   * Prevents SOFAJRaft from handling SIGUSR2, which the JVM needs to suspend threads for Flight
   * Recorder samples. SOFAJRaft has no setting for this, but installs no handler if a static final
   * field of {@link SignalHelper} is null. Only {@code Unsafe} can clear such a field.
   */
  private static void disableSignalHandler() {
    if (!SignalHelper.supportSignal()) {
      return;
    }
    try {
      Field accessor = SignalHelper.class.getDeclaredField("SIGNAL_ACCESSOR");
      Class<?> type = Class.forName("sun.misc.Unsafe");
      Field instance = type.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Object unsafe = instance.get(null);
      Object base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, accessor);
      Object offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, accessor);
      type.getMethod("putObjectVolatile", Object.class, long.class, Object.class)
          .invoke(unsafe, base, offset, null);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("SOFAJRaft takes SIGUSR2, so Flight Recorder cannot sample this process", e);
    }
  }
}
