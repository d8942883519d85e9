package dev.lockstep.server.store;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A location in an object store: {@code s3://bucket/path?endpoint=…&region=…&path-style=…}. It
 * contains no secrets, and may be logged.
 *
 * @param path the path without leading or trailing slashes; empty for the whole bucket
 * @param endpoint the URL of a non-Amazon store; empty to use the environment's setting
 * @param region the region; empty to use the environment's setting
 * @param pathStyle whether requests put the bucket in the path instead of the host name; null for
 *     the endpoint's default
 */
public record StoreLocation(
    String bucket, String path, String endpoint, String region, Boolean pathStyle) {
  private static final String SCHEME = "s3://";
  private static final String ENDPOINT = "endpoint";
  private static final String REGION = "region";
  private static final String PATH_STYLE = "path-style";
  private static final List<String> OPTIONS = List.of(ENDPOINT, REGION, PATH_STYLE);

  /** Whether a text is meant as a URL, and not as a file or directory. */
  public static boolean isUrl(String text) {
    return text.matches("[A-Za-z][A-Za-z0-9+.-]*://.*");
  }

  /**
   * Parses an {@code s3://} URL.
   *
   * @throws IllegalArgumentException if the URL is malformed or has another scheme; the message
   *     says what is expected
   */
  public static StoreLocation parse(String url) {
    if (!url.startsWith(SCHEME)) {
      throw new IllegalArgumentException(
          "'"
              + url.replaceFirst("://.*", "://")
              + "…' is not a known store: give a directory or s3://BUCKET/PATH, which many"
              + " stores understand");
    }
    int question = url.indexOf('?');
    String place = url.substring(SCHEME.length(), question < 0 ? url.length() : question);
    int slash = place.indexOf('/');
    String bucket = slash < 0 ? place : place.substring(0, slash);
    if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
      // Do not echo the URL, which may contain a password.
      throw new IllegalArgumentException(
          "s3://… needs the name of a bucket, as in s3://BUCKET/PATH; keys and passwords come from"
              + " the environment or a profile, never from here");
    }
    Map<String, String> options = options(question < 0 ? "" : url.substring(question + 1));
    String endpoint = options.getOrDefault(ENDPOINT, "");
    if (!endpoint.isEmpty() && !isEndpoint(endpoint)) {
      throw new IllegalArgumentException(
          "s3://" + bucket + ": endpoint is not a URL such as https://minio.example.com:9000");
    }
    String pathStyle = options.get(PATH_STYLE);
    if (pathStyle != null && !pathStyle.matches("true|false")) {
      throw new IllegalArgumentException("s3://" + bucket + ": path-style is true or false");
    }
    return new StoreLocation(
        bucket,
        slash < 0 ? "" : trimmed(place.substring(slash)),
        endpoint,
        options.getOrDefault(REGION, ""),
        pathStyle == null ? null : Boolean.valueOf(pathStyle));
  }

  private static Map<String, String> options(String query) {
    Map<String, String> options = new TreeMap<>();
    for (String option : query.isEmpty() ? new String[0] : query.split("&", -1)) {
      int equals = option.indexOf('=');
      String name = equals < 0 ? option : option.substring(0, equals);
      if (equals < 0 || !OPTIONS.contains(name)) {
        throw new IllegalArgumentException(
            "s3://…?"
                + name
                + " is not known; there are "
                + String.join(", ", OPTIONS)
                + ", each with '=' and a value. Keys come from the environment or a profile");
      }
      options.put(name, URLDecoder.decode(option.substring(equals + 1), StandardCharsets.UTF_8));
    }
    return options;
  }

  private static boolean isEndpoint(String text) {
    try {
      URI uri = URI.create(text);
      return text.matches("https?://.*") && uri.getHost() != null && uri.getUserInfo() == null;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static String trimmed(String path) {
    return path.replaceAll("/{2,}", "/").replaceAll("^/|/$", "");
  }

  /** Returns the location of a file or directory below this location. */
  public StoreLocation resolve(String name) {
    return at(path.isEmpty() ? name : path + "/" + name);
  }

  /** Returns the location of the parent directory. */
  public StoreLocation parent() {
    return at(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
  }

  /** Returns the last part of the path; empty for the whole bucket. */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private StoreLocation at(String newPath) {
    return new StoreLocation(bucket, newPath, endpoint, region, pathStyle);
  }

  /** Returns the URL without its options, for use in messages. */
  @Override
  public String toString() {
    List<String> parts = new ArrayList<>(List.of(bucket));
    if (!path.isEmpty()) {
      parts.add(path);
    }
    return SCHEME + String.join("/", parts);
  }
}
