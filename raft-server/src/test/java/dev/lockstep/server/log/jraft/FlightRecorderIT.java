package dev.lockstep.server.log.jraft;

import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.core.NodeImpl;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.lang.invoke.MethodHandles;
import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The engine leaves the JVM the signal with which it samples threads. */
@Tag("slow")
final class FlightRecorderIT {
  @Test
  void javaCodeIsSampledAfterTheEngineWasLoaded() throws Exception {
    EngineSettings.apply();
    MethodHandles.lookup().ensureInitialized(NodeImpl.class);
    AtomicInteger samples = new AtomicInteger();

    try (RecordingStream recording = new RecordingStream()) {
      recording.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(10));
      recording.onEvent("jdk.ExecutionSample", sample -> samples.incrementAndGet());
      recording.startAsync();

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> BigInteger.TEN.pow(200_000).signum() > 0 && samples.get() > 0);
    }
  }
}
