package dev.lockstep.testkit.postgres;

import java.time.ZoneOffset;
import java.util.TimeZone;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a test class in the time zone of the scripts' records. */
final class InUtc implements BeforeAllCallback, AfterAllCallback {
  private final TimeZone original = TimeZone.getDefault();

  @Override
  public void beforeAll(ExtensionContext context) {
    TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.UTC));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    TimeZone.setDefault(original);
  }
}
