package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.store.StoreLocation;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Responses that Amazon S3 documents, but that none of the servers in our tests gives. */
final class S3FailureTest {
  private static final StoreLocation WHAT = StoreLocation.parse("s3://shop/a.db");

  @Test
  void adviceFitsTheReason() {
    assertThat(S3Failure.explain(WHAT, answer(403, "InvalidObjectState")))
        .isEqualTo(
            "s3://shop/a.db is in cold storage, such as Glacier, (403"
                + " InvalidObjectState): have the store restore it first, which takes hours, and"
                + " try again");
    assertThat(S3Failure.explain(WHAT, answer(403, "RequestTimeTooSkewed")))
        .contains("use NTP here");
    assertThat(S3Failure.explain(WHAT, answer(403, "AccessDenied"))).contains("these credentials");
    assertThat(S3Failure.explain(WHAT, answer(404, "NoSuchKey"))).startsWith("there is no s3://");
    assertThat(S3Failure.explain(WHAT, answer(507, null))).endsWith("the store has no room (507)");
  }

  @Test
  void storeThatTakesNothingIsNotCalledEmpty() {
    assertThat(S3Failure.explainPut(WHAT, answer(404, "NoSuchKey")))
        .isEqualTo(
            "s3://shop/a.db: the store does not take it (404 NoSuchKey): check whether it is full");
    assertThat(S3Failure.explainPut(WHAT, answer(404, "NoSuchBucket")))
        .startsWith("there is no bucket shop");
  }

  @Test
  void loginThatHasEndedIsTold() {
    assertThat(
            S3Failure.explain(
                WHAT,
                SdkClientException.create(
                    "The SSO session associated with this profile has expired")))
        .contains("run 'aws sso login'");
  }

  @Test
  void hostWithALoginInItsNameHasNoneThatHasEnded() {
    for (String host : new String[] {"lessons.example.com", "sso.example.com"}) {
      assertThat(
              S3Failure.explain(
                  WHAT,
                  SdkClientException.create(
                      "Unable to execute HTTP request: " + host, new UnknownHostException(host))))
          .contains("the store cannot be reached", host);
    }
  }

  private static SdkException answer(int status, String code) {
    return S3Exception.builder()
        .statusCode(status)
        .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).errorMessage("no").build())
        .build();
  }
}
