package dev.lockstep.cli.s3;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Downloads one object to a file, resuming after a broken connection, since a restore can take
 * hours. Not thread-safe.
 */
final class S3Download {
  private static final Logger LOG = LoggerFactory.getLogger(S3Download.class);
  private static final int BUFFER_BYTES = 1 << 16;

  /** The maximum number of consecutive download attempts that receive no data. */
  private static final int FRUITLESS_MAX = 3;

  private final S3Client s3;
  private final String bucket;
  private final String key;

  /** The object's size and ETag, from the first response. */
  private long bytes = -1;

  private String tag;

  S3Download(S3Client s3, String bucket, String key) {
    this.s3 = s3;
    this.bucket = bucket;
    this.key = key;
  }

  /** Downloads the object, overwriting the file. */
  void get(Path path) throws IOException {
    try (FileChannel file =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      int fruitless = 0;
      while (file.position() != bytes) {
        long before = file.position();
        if (fruitless == FRUITLESS_MAX) {
          throw broken(before);
        }
        goOn(file);
        fruitless = file.position() == before ? fruitless + 1 : 0;
      }
    }
  }

  private void goOn(FileChannel file) throws IOException {
    long start = file.position();
    GetObjectRequest.Builder request = GetObjectRequest.builder().bucket(bucket).key(key);
    if (start > 0) {
      request.range("bytes=" + start + "-").ifMatch(tag);
    }
    try (ResponseInputStream<GetObjectResponse> content = s3.getObject(request.build())) {
      GetObjectResponse response = content.response();
      if (start == 0) {
        bytes = response.contentLength();
        tag = response.eTag();
      } else if (!String.valueOf(response.contentRange()).startsWith("bytes " + start + "-")) {
        content.abort();
        throw broken(start);
      }
      copy(content, file);
    }
  }

  /** Copies until the stream ends or the connection breaks. Only file errors are thrown. */
  private void copy(ResponseInputStream<?> content, FileChannel file) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    while (true) {
      int count;
      try {
        count = content.read(buffer);
      } catch (IOException e) {
        LOG.debug("the download of {} stopped at {} bytes", key, file.position(), e);
        content.abort();
        return;
      }
      if (count < 0) {
        return;
      }
      ByteBuffer read = ByteBuffer.wrap(buffer, 0, count);
      while (read.hasRemaining()) {
        file.write(read);
      }
    }
  }

  private IOException broken(long after) {
    return new IOException(
        "s3://" + bucket + "/" + key + ": the connection broke after " + after + " bytes");
  }
}
