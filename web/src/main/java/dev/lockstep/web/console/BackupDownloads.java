package dev.lockstep.web.console;

import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.disk.TemporaryDirectory;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.node.admin.ClusterBackup;
import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WebExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Serves backups to the browser in two requests. The first creates the backup in a temporary
 * directory, so that the page can display any failure; the second downloads it. Thread-safe: the
 * thread that removes a backup from the map deletes its files.
 */
final class BackupDownloads implements AutoCloseable {
  private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final Semaphore making = new Semaphore(1);
  private final Map<Account, Prepared> prepared = new ConcurrentHashMap<>();

  private record Prepared(
      TemporaryDirectory directory, Path file, String zipName, long madeNanos) {}

  void prepare(WebExchange exchange, InetSocketAddress node) throws IOException, HttpException {
    if (!making.tryAcquire()) {
      throw new HttpException(
          409, "BACKUP_RUNNING", "another backup is being made; try again later");
    }
    BackupManifest manifest;
    try {
      manifest = make(exchange.account(), node);
    } finally {
      making.release();
    }
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeStringField("name", zipName(manifest));
      json.writeNumberField("index", manifest.state().index());
      json.writeNumberField("bytes", manifest.bytes());
      json.writeEndObject();
    });
  }

  private BackupManifest make(Account account, InetSocketAddress node) throws IOException {
    discard(account);
    TemporaryDirectory directory = TemporaryDirectory.create("lockstep-backup");
    try {
      Path file = directory.path().resolve(account.database() + ".db");
      ClusterBackup.Request request =
          new ClusterBackup.Request(
              account.peerLogin(),
              node,
              account.database(),
              file,
              BackupManifest.Form.PLAIN,
              false,
              SnapshotRules.DEFAULT_BYTES_PER_SECOND);
      BackupManifest manifest = new ClusterBackup(request, (doing, done, total) -> {}).run();
      prepared.put(account, new Prepared(directory, file, zipName(manifest), System.nanoTime()));
      return manifest;
    } catch (IOException | RuntimeException | Error e) {
      directory.close();
      throw e;
    }
  }

  private static String zipName(BackupManifest manifest) {
    return manifest.database() + "-" + manifest.state().index() + ".zip";
  }

  void send(WebExchange exchange) throws IOException, HttpException {
    Prepared backup = prepared.remove(exchange.account());
    if (backup == null) {
      throw new HttpException(404, "NOT_FOUND", "no backup is ready for download; make a new one");
    }
    try (TemporaryDirectory deletedAfterwards = backup.directory()) {
      exchange.setHeader("Content-Disposition", "attachment; filename=\"" + backup.zipName() + '"');
      // Do not close the ZIP stream after a failure, because closing would make a truncated archive
      // look valid.
      ZipOutputStream zip = new ZipOutputStream(exchange.stream("application/zip"));
      zip.setLevel(Deflater.BEST_SPEED);
      for (Path file : List.of(backup.file(), BackupManifest.pathFor(backup.file()))) {
        zip.putNextEntry(new ZipEntry(file.getFileName().toString()));
        Files.copy(file, zip);
      }
      zip.close();
    }
  }

  /** Deletes the backups that nobody has downloaded. */
  void expire(long nanoTime) {
    prepared.forEach((account, backup) -> {
      if (nanoTime - backup.madeNanos() > KEEP_NANOS && prepared.remove(account, backup)) {
        backup.directory().close();
      }
    });
  }

  private void discard(Account account) {
    Prepared backup = prepared.remove(account);
    if (backup != null) {
      backup.directory().close();
    }
  }

  @Override
  public void close() {
    prepared.keySet().forEach(this::discard);
  }
}
