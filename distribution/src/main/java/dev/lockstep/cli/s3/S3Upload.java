package dev.lockstep.cli.s3;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/**
 * Uploads one file, in a single request if it is small and otherwise as an atomic multipart upload.
 * Each request carries an MD5 checksum, which the store verifies.
 */
final class S3Upload {
  private static final Logger LOG = LoggerFactory.getLogger(S3Upload.class);

  /**
   * The minimum part size of a multipart upload. It is far below S3's 5 GiB limit, because a failed
   * part is resent in full.
   */
  static final long PART_BYTES = 32L << 20;

  /** S3's limit on the number of parts. */
  private static final long PARTS_MAX = 10_000;

  private final S3Client s3;
  private final String bucket;
  private final String key;
  private final BooleanSupplier givenUp;

  /** Creates an upload, which is aborted once {@code givenUp} returns true. */
  S3Upload(S3Client s3, String bucket, String key, BooleanSupplier givenUp) {
    this.s3 = s3;
    this.bucket = bucket;
    this.key = key;
    this.givenUp = givenUp;
  }

  void put(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      long bytes = file.size();
      if (bytes > PART_BYTES) {
        putInParts(file, bytes, Math.max(PART_BYTES, (bytes + PARTS_MAX - 1) / PARTS_MAX));
        return;
      }
      String md5 = md5(file, 0, bytes);
      s3.putObject(
          request -> request.bucket(bucket).key(key).contentMD5(md5), body(file, 0, bytes));
    }
  }

  private void putInParts(FileChannel file, long bytes, long partBytes) throws IOException {
    abortFormer();
    String id = s3.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
    boolean complete = false;
    try {
      List<CompletedPart> parts = new ArrayList<>();
      for (long start = 0; start < bytes; start += partBytes) {
        parts.add(putPart(file, id, parts.size() + 1, start, Math.min(partBytes, bytes - start)));
      }
      s3.completeMultipartUpload(request ->
          request
              .bucket(bucket)
              .key(key)
              .uploadId(id)
              .multipartUpload(upload -> upload.parts(parts)));
      complete = true;
    } finally {
      if (!complete) {
        abort(id);
      }
    }
  }

  private CompletedPart putPart(FileChannel file, String id, int number, long start, long length)
      throws IOException {
    String md5 = md5(file, start, length);
    String tag =
        s3.uploadPart(
                request ->
                    request.bucket(bucket).key(key).uploadId(id).partNumber(number).contentMD5(md5),
                body(file, start, length))
            .eTag();
    return CompletedPart.builder().partNumber(number).eTag(tag).build();
  }

  /**
   * Aborts any unfinished multipart uploads of this object, such as those of a killed process. S3
   * charges for the uploaded parts, although they do not appear as objects.
   */
  private void abortFormer() {
    try {
      for (MultipartUpload former :
          s3.listMultipartUploads(request -> request.bucket(bucket).prefix(key)).uploads()) {
        if (former.key().equals(key)) {
          abort(former.uploadId());
        }
      }
    } catch (SdkException e) {
      LOG.debug("it is not known whether there are unfinished uploads of {}", key, e);
    }
  }

  private void abort(String id) {
    try {
      s3.abortMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(id));
    } catch (SdkException e) {
      LOG.warn("parts of an unfinished upload of {} may be left in bucket {}", key, bucket, e);
    }
  }

  private RequestBody body(FileChannel file, long start, long length) {
    return RequestBody.fromContentProvider(
        () -> new FileWindow(file, start, length, givenUp), length, "application/octet-stream");
  }

  private String md5(FileChannel file, long start, long length) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      new DigestInputStream(new FileWindow(file, start, length, givenUp), digest)
          .transferTo(OutputStream.nullOutputStream());
      return Base64.getEncoder().encodeToString(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("this Java has no MD5, which S3 compares", e);
    }
  }
}
