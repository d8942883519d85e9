package dev.lockstep.cli.s3;

import java.util.Map;

/** Credentials in this JVM's properties, where the library looks for them, too. */
final class Credentials implements AutoCloseable {
  private static final String KEY = "aws.accessKeyId";
  private static final String SECRET = "aws.secretAccessKey";
  private static final String REGION = "aws.region";

  /** Else the library could ask at the address where machines of a cloud tell their role. */
  private static final String NO_METADATA = "aws.disableEc2Metadata";

  Credentials(String key, String secret) {
    Map.of(KEY, key, SECRET, secret, REGION, "us-east-1", NO_METADATA, "true")
        .forEach(System::setProperty);
  }

  @Override
  public void close() {
    System.clearProperty(KEY);
    System.clearProperty(SECRET);
    System.clearProperty(REGION);
  }
}
