package dev.lockstep.cli.s3;

import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;

/**
 * Creates clients that work with many S3-compatible stores, by avoiding newer checksums and request
 * encodings. Settings missing from the location come from the environment or a profile.
 */
final class S3Clients {
  private static final Logger LOG = LoggerFactory.getLogger(S3Clients.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  private S3Clients() {}

  /**
   * Creates a client for the location.
   *
   * @param patient whether to retry for minutes when the store does not respond
   * @throws IOException if the CA bundle cannot be read
   */
  static S3Client open(StoreLocation location, boolean patient) throws IOException {
    BackoffRetryStrategy retries = patient ? new BackoffRetryStrategy(location.toString()) : null;
    TrustManager[] trust = StoreAuthority.trust();
    Region region = regionOf(location);
    S3Client client =
        client(location, region, Boolean.TRUE.equals(location.pathStyle()), true, retries, trust);
    if (client.serviceClientConfiguration().endpointOverride().isEmpty()) {
      return client;
    }
    // A custom endpoint indicates a non-Amazon store, which rarely has per-bucket host names and
    // has no other regions. Recreate the client, defaulting to path-style URLs and without
    // cross-region access.
    client.close();
    return client(
        location, region, !Boolean.FALSE.equals(location.pathStyle()), false, retries, trust);
  }

  private static Region regionOf(StoreLocation location) {
    if (!location.region().isEmpty()) {
      return Region.of(location.region());
    }
    try {
      return new DefaultAwsRegionProviderChain().getRegion();
    } catch (SdkClientException e) {
      LOG.debug("no region is set", e);
      return Region.US_EAST_1;
    }
  }

  private static S3Client client(
      StoreLocation location,
      Region region,
      boolean pathStyle,
      boolean anyRegion,
      RetryStrategy retries,
      TrustManager[] trust) {
    UrlConnectionHttpClient.Builder http =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(CONNECT_TIMEOUT)
            .socketTimeout(RESPONSE_TIMEOUT);
    if (trust != null) {
      http.tlsTrustManagersProvider(() -> trust);
    }
    S3ClientBuilder builder =
        S3Client.builder()
            .httpClientBuilder(http)
            .credentialsProvider(DefaultCredentialsProvider.builder().build())
            .region(region)
            .crossRegionAccessEnabled(anyRegion)
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(
                S3Configuration.builder()
                    .chunkedEncodingEnabled(false)
                    .pathStyleAccessEnabled(pathStyle)
                    .build());
    if (retries != null) {
      builder.overrideConfiguration(options -> options.retryStrategy(retries));
    }
    if (!location.endpoint().isEmpty()) {
      builder.endpointOverride(URI.create(location.endpoint()));
    }
    return builder.build();
  }
}
