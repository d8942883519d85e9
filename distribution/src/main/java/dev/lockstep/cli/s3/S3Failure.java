package dev.lockstep.cli.s3;

import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Turns S3 errors into messages that suggest a remedy and contain no secrets. */
final class S3Failure {
  private static final int REDIRECTED = 301;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int INSUFFICIENT_STORAGE = 507;

  /** Matches messages about an expired SSO login, but not host names such as sso.example.com. */
  private static final Pattern LOGIN_HAS_ENDED =
      Pattern.compile("(?<![\\w.-])(SSO|sso|Sso)(?![\\w.-]*\\w)|Token is expired");

  private S3Failure() {}

  static String explain(StoreLocation what, SdkException failure) {
    return failure instanceof AwsServiceException answer
        ? ofAnswer(what, answer)
        : withoutAnswer(what, failure);
  }

  /** Explains a failed upload. */
  static String explainPut(StoreLocation what, SdkException failure) {
    if (failure instanceof AwsServiceException answer
        && answer.statusCode() == NOT_FOUND
        && !"NoSuchBucket".equals(codeOf(answer))) {
      return what
          + ": the store does not take it "
          + responseText(answer)
          + ": check whether it is full";
    }
    return explain(what, failure);
  }

  private static String codeOf(AwsServiceException answer) {
    String code = answer.awsErrorDetails() == null ? null : answer.awsErrorDetails().errorCode();
    return code == null ? "" : code;
  }

  private static String responseText(AwsServiceException answer) {
    return "(" + (answer.statusCode() + " " + codeOf(answer)).strip() + ")";
  }

  private static String ofAnswer(StoreLocation what, AwsServiceException answer) {
    String said = responseText(answer);
    switch (codeOf(answer)) {
      case "NoSuchBucket" -> {
        return "there is no bucket "
            + what.bucket()
            + " "
            + said
            + ": make it, or correct the name";
      }
      case "InvalidObjectState" -> {
        return what
            + " is in cold storage, such as Glacier, "
            + said
            + ": have the store restore it first, which takes hours, and try again";
      }
      case "RequestTimeTooSkewed" -> {
        return what
            + ": the clocks of this machine and of the store differ "
            + said
            + ": use NTP here";
      }
      default -> {}
    }
    return switch (answer.statusCode()) {
      case NOT_FOUND -> "there is no " + what + " " + said;
      case FORBIDDEN ->
          what
              + ": the store refuses these credentials "
              + said
              + ": check them, and allow them to list, read, write and delete objects";
      case REDIRECTED ->
          what
              + ": the bucket is in another region "
              + said
              + ": set AWS_REGION, or add ?region=… to the URL";
      case INSUFFICIENT_STORAGE -> what + ": the store has no room " + said;
      default ->
          what
              + ": the store answers "
              + said
              + (answer.awsErrorDetails() == null
                  ? ""
                  : ": " + answer.awsErrorDetails().errorMessage());
    };
  }

  private static String withoutAnswer(StoreLocation what, SdkException failure) {
    String message = String.valueOf(failure.getMessage());
    if (LOGIN_HAS_ENDED.matcher(message).find()) {
      return what
          + ": the login of the profile has ended, or never was: run 'aws sso login' as the same"
          + " user, with AWS_PROFILE if that is set";
    }
    if (message.startsWith("Unable to load credentials")) {
      return what
          + ": no credentials were found: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
          + " AWS_PROFILE, or give the machine a role";
    }
    for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLHandshakeException) {
        return what
            + ": the certificate of the store is not trusted ("
            + cause.getMessage()
            + "): name the PEM file of its authority with "
            + StoreAuthority.VARIABLE;
      }
      if (cause instanceof IOException) {
        return what
            + ": the store cannot be reached ("
            + cause
            + "): check whether it is up, and whether AWS_ENDPOINT_URL_S3 or ?endpoint=… in the URL"
            + " is right";
      }
    }
    return what + ": " + message;
  }
}
