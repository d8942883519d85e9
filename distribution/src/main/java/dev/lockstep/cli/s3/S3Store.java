package dev.lockstep.cli.s3;

import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** An object store for the files under one key prefix of an S3 bucket. Thread-safe. */
final class S3Store implements ObjectStore {
  private final StoreLocation location;
  private final boolean patient;

  /** The key prefix of all objects: empty, or ending in a slash. */
  private final String prefix;

  // The lazily created client. Guarded by {@code this}.
  private S3Client client;
  private boolean closed;

  S3Store(StoreLocation location, boolean patient) {
    this.location = location;
    this.patient = patient;
    this.prefix = location.path().isEmpty() ? "" : location.path() + "/";
  }

  @Override
  public List<String> list(String beginning) throws IOException {
    return call(
        location,
        s3 ->
            s3
                .listObjectsV2Paginator(
                    request -> request.bucket(location.bucket()).prefix(prefix + beginning))
                .contents()
                .stream()
                .map(S3Object::key)
                .map(key -> key.substring(prefix.length()))
                // Skip the directory markers that some tools create.
                .filter(name -> !name.isEmpty() && !name.endsWith("/"))
                .sorted()
                .toList());
  }

  @Override
  public void put(String name, Path file) throws IOException {
    StoreLocation what = location.resolve(name);
    try {
      new S3Upload(client(), location.bucket(), prefix + name, this::isClosed).put(file);
    } catch (SdkException e) {
      throw new IOException(S3Failure.explainPut(what, e), e);
    }
  }

  @Override
  public void get(String name, Path file) throws IOException {
    call(
        location.resolve(name),
        s3 -> {
          new S3Download(s3, location.bucket(), prefix + name).get(file);
          return name;
        });
  }

  @Override
  public void remove(String name) throws IOException {
    call(
        location.resolve(name),
        s3 -> s3.deleteObject(request -> request.bucket(location.bucket()).key(prefix + name)));
  }

  private interface Request<T> {
    T send(S3Client s3) throws IOException;
  }

  private <T> T call(StoreLocation what, Request<T> request) throws IOException {
    try {
      return request.send(client());
    } catch (SdkException e) {
      throw new IOException(S3Failure.explain(what, e), e);
    }
  }

  /**
   * Returns the client, creating it lazily because resolving settings from the environment can be
   * slow.
   */
  private synchronized S3Client client() throws IOException {
    if (closed) {
      throw new IOException(location + " is not used any more");
    }
    if (client == null) {
      client = S3Clients.open(location, patient);
    }
    return client;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.close();
    }
  }

  @Override
  public String toString() {
    return location.toString();
  }
}
