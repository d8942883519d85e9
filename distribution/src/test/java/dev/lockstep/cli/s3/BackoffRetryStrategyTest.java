package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.RecordSuccessRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenResponse;
import software.amazon.awssdk.retries.api.RetryToken;
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Outages of minutes, without waiting for them. */
final class BackoffRetryStrategyTest {
  private static final SdkException AWAY =
      SdkClientException.create("Unable to execute HTTP request", new ConnectException("refused"));
  private static final SdkException SLOW_DOWN = answer(503, "SlowDown");

  private long nanos;
  private int asked;
  private final BackoffRetryStrategy retries =
      new BackoffRetryStrategy("s3://shop/path", () -> nanos);

  private static SdkException answer(int status, String code) {
    return S3Exception.builder()
        .statusCode(status)
        .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).build())
        .build();
  }

  private RetryToken begin() {
    return retries.acquireInitialToken(AcquireInitialTokenRequest.create("s3")).token();
  }

  /** Has a request fail for so long, with the pauses that it is told. */
  private RetryToken fail(RetryToken begun, SdkException failure, Duration howLong) {
    RetryToken token = begun;
    long end = nanos + howLong.toNanos();
    while (nanos < end) {
      RefreshRetryTokenResponse next =
          retries.refreshRetryToken(
              RefreshRetryTokenRequest.builder().token(token).failure(failure).build());
      token = next.token();
      nanos += next.delay().toNanos();
      asked++;
    }
    return token;
  }

  private void succeed(RetryToken token) {
    retries.recordSuccess(RecordSuccessRequest.create(token));
  }

  private Duration patienceWith(SdkException failure) {
    long begun = nanos;
    try {
      fail(begin(), failure, Duration.ofHours(1));
      throw new AssertionError("it would be asked for ever");
    } catch (TokenAcquisitionFailedException e) {
      return Duration.ofNanos(nanos - begun);
    }
  }

  @Test
  void storeThatIsAwayForMinutesIsAskedSeldomUntilItIsBack() {
    succeed(begin());

    succeed(fail(begin(), AWAY, Duration.ofMinutes(9)));
    assertThat(asked).isBetween(27, 60);
    // The next outage has as much time.
    succeed(fail(begin(), AWAY, Duration.ofMinutes(9)));
  }

  @Test
  void storeThatHasTooMuchToDoHasAnswered() {
    succeed(fail(begin(), SLOW_DOWN, Duration.ofMinutes(9)));
  }

  @Test
  void patienceEnds() {
    assertThat(patienceWith(SLOW_DOWN)).isBetween(Duration.ofMinutes(10), Duration.ofMinutes(11));
  }

  /** Its address may be wrong. */
  @Test
  void storeThatHasNeverAnsweredIsGivenUpSoon() {
    assertThat(patienceWith(AWAY)).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(10));
  }

  @Test
  void whatAnotherTryCannotChangeIsNotTriedAgain() {
    assertThat(patienceWith(answer(403, "AccessDenied"))).isZero();
  }
}
