package dev.lockstep.server.legacy.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.StringAppendOperator;
import org.rocksdb.WALRecoveryMode;

/**
 * Reads a Raft log in format 1, the layout of SOFAJRaft's {@code RocksDBLogStorage}. Keys are log
 * indexes, and values are encoded entries. A second column family holds a copy of each Raft
 * configuration entry, and the log's first index.
 */
public final class RocksDbLog implements AutoCloseable {
  private static final byte[] CONFIGURATIONS = "Configuration".getBytes(StandardCharsets.UTF_8);
  private static final byte[] FIRST_INDEX = "meta/firstLogIndex".getBytes(StandardCharsets.UTF_8);

  private final DBOptions options = new DBOptions();
  private final ColumnFamilyOptions family = new ColumnFamilyOptions();
  private final StringAppendOperator append = new StringAppendOperator();
  private final List<ColumnFamilyHandle> families = new ArrayList<>();
  private RocksDB database;

  private RocksDbLog() {}

  /** Opens an existing log read-only, and verifies all its checksums. */
  public static RocksDbLog read(Path directory) throws IOException {
    WriteAheadLog.check(directory);
    RocksDB.loadLibrary();
    RocksDbLog log = new RocksDbLog();
    try {
      log.connect(directory.toString());
      return log;
    } catch (RocksDBException | RuntimeException e) {
      log.close();
      throw failure(e);
    }
  }

  private void connect(String path) throws RocksDBException {
    family.setMergeOperator(append);
    List<ColumnFamilyDescriptor> descriptors =
        List.of(
            new ColumnFamilyDescriptor(CONFIGURATIONS, family),
            new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family));
    // Make RocksDB stop reading its write-ahead log at the first corrupt record. That is safe:
    // WriteAheadLog.check() has verified that only the last record can be corrupt, from an
    // incomplete write.
    options.setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery);
    database = RocksDB.openReadOnly(options, path, descriptors, families);
    database.verifyChecksum();
  }

  /**
   * Returns the log's first index. An explicitly stored value takes precedence over the lowest key,
   * because earlier keys are deleted without an fsync.
   */
  public long firstIndex() throws IOException {
    try (RocksIterator keys = database.newIterator()) {
      byte[] stored = database.get(families.get(0), FIRST_INDEX);
      if (stored != null) {
        return indexOf(stored);
      }
      keys.seekToFirst();
      keys.status();
      return keys.isValid() ? indexOf(keys.key()) : 1;
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  /** Returns the index of the last entry, or a value below the first index if the log is empty. */
  public long lastIndex() throws IOException {
    try (RocksIterator keys = database.newIterator()) {
      keys.seekToLast();
      keys.status();
      return keys.isValid() ? indexOf(keys.key()) : 0;
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  /** Returns the encoded entry at the index, or null if it is missing. */
  public byte[] get(long index) throws IOException {
    try {
      return database.get(keyOf(index));
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  private static byte[] keyOf(long index) {
    return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
  }

  private static long indexOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong();
  }

  private static IOException failure(Exception cause) {
    return new IOException(cause.getMessage(), cause);
  }

  @Override
  public void close() {
    families.forEach(ColumnFamilyHandle::close);
    if (database != null) {
      database.close();
    }
    family.close();
    append.close();
    options.close();
  }
}
