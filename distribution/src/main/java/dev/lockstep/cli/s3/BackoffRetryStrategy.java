package dev.lockstep.cli.s3;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.AcquireInitialTokenResponse;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RecordSuccessRequest;
import software.amazon.awssdk.retries.api.RecordSuccessResponse;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenResponse;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;

/**
 * Retries for minutes, with exponential backoff, when the store is unreachable or throttling, so
 * that a brief outage does not abort a long backup. A store that has never responded may be
 * misconfigured and is retried only for seconds. Thread-safe.
 */
final class BackoffRetryStrategy implements RetryStrategy {
  private static final Logger LOG = LoggerFactory.getLogger(BackoffRetryStrategy.class);
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(3);
  private static final BackoffStrategy PAUSES =
      BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(500), Duration.ofSeconds(20));

  private final String place;
  private final LongSupplier nanoTime;

  /** The SDK's standard strategy, which decides which failures are retryable. */
  private final RetryStrategy rules =
      AwsRetryStrategy.standardRetryStrategy().toBuilder()
          .maxAttempts(Integer.MAX_VALUE)
          .backoffStrategy(PAUSES)
          .throttlingBackoffStrategy(PAUSES)
          .circuitBreakerEnabled(false)
          .build();

  // Whether the store has ever responded. Guarded by {@code this}.
  private boolean answered;
  private boolean fails;
  private long failsSinceNanos;

  BackoffRetryStrategy(String place) {
    this(place, System::nanoTime);
  }

  BackoffRetryStrategy(String place, LongSupplier nanoTime) {
    this.place = place;
    this.nanoTime = nanoTime;
  }

  @Override
  public AcquireInitialTokenResponse acquireInitialToken(AcquireInitialTokenRequest request) {
    return rules.acquireInitialToken(request);
  }

  @Override
  public RefreshRetryTokenResponse refreshRetryToken(RefreshRetryTokenRequest request) {
    RefreshRetryTokenResponse next = rules.refreshRetryToken(request);
    Throwable failure = request.failure();
    if (isExpired(failure instanceof SdkServiceException)) {
      throw new TokenAcquisitionFailedException(
          "the retry timeout has expired", request.token(), failure);
    }
    LOG.warn(
        "retrying {} in {} s: {}",
        place,
        Math.max(1, next.delay().toSeconds()),
        failure.getMessage());
    return next;
  }

  private synchronized boolean isExpired(boolean hasAnswered) {
    answered |= hasAnswered;
    long now = nanoTime.getAsLong();
    if (!fails) {
      fails = true;
      failsSinceNanos = now;
    }
    return now - failsSinceNanos > (answered ? RETRY_TIMEOUT : FIRST_RESPONSE_TIMEOUT).toNanos();
  }

  @Override
  public synchronized RecordSuccessResponse recordSuccess(RecordSuccessRequest request) {
    answered = true;
    fails = false;
    return rules.recordSuccess(request);
  }

  @Override
  public int maxAttempts() {
    return rules.maxAttempts();
  }

  /**
   * Returns false, so that the AWS SDK does not replace this retry strategy. The wrapped strategy
   * already has the SDK's defaults.
   */
  @Override
  public boolean useClientDefaults() {
    return false;
  }

  @Override
  public Builder<?, ?> toBuilder() {
    return rules.toBuilder();
  }
}
