package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import dev.lockstep.server.log.entries.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Converts between SOFAJRaft's {@link LogEntry} and the {@link Entry} stored in segment files. */
final class StoredEntries {
  private StoredEntries() {}

  /**
   * Converts a SOFAJRaft entry to its stored form without copying the data. A configuration entry
   * is stored in SOFAJRaft's own encoding.
   */
  static Entry of(LogEntry entry) {
    Entry.Type type =
        switch (entry.getType()) {
          case ENTRY_TYPE_DATA -> Entry.Type.DATA;
          case ENTRY_TYPE_NO_OP -> Entry.Type.NO_OP;
          case ENTRY_TYPE_CONFIGURATION -> Entry.Type.CONFIGURATION;
          case ENTRY_TYPE_UNKNOWN ->
              throw new IllegalArgumentException(entry.getId() + " has no type");
        };
    ByteBuffer data =
        type == Entry.Type.CONFIGURATION ? ByteBuffer.wrap(encode(entry)) : entry.getData();
    LogId id = entry.getId();
    return new Entry(
        id.getIndex(), id.getTerm(), type, data == null ? LogEntry.EMPTY_DATA : data.slice());
  }

  static LogEntry toEngine(Entry stored) throws IOException {
    return switch (stored.type()) {
      case DATA -> plain(EntryType.ENTRY_TYPE_DATA, stored);
      case NO_OP -> plain(EntryType.ENTRY_TYPE_NO_OP, stored);
      case CONFIGURATION -> {
        byte[] bytes = new byte[stored.data().remaining()];
        stored.data().duplicate().get(bytes);
        yield decode(stored.index(), bytes);
      }
    };
  }

  private static LogEntry plain(EntryType type, Entry stored) {
    LogEntry entry = new LogEntry(type);
    entry.setId(new LogId(stored.index(), stored.term()));
    entry.setData(stored.data());
    return entry;
  }

  static ConfigurationEntry toConfiguration(Entry stored) throws IOException {
    LogEntry entry = toEngine(stored);
    Configuration old =
        entry.getOldPeers() == null
            ? new Configuration()
            : new Configuration(entry.getOldPeers(), entry.getOldLearners());
    return new ConfigurationEntry(
        entry.getId(), new Configuration(entry.getPeers(), entry.getLearners()), old);
  }

  static byte[] encode(LogEntry entry) {
    return LogEntryV2CodecFactory.getInstance().encoder().encode(entry);
  }

  /**
   * Decodes an entry, and throws if it is missing, corrupt or has another index.
   *
   * @param bytes the entry in SOFAJRaft's encoding; null if the entry is missing
   */
  static LogEntry decode(long index, byte[] bytes) throws IOException {
    LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(bytes);
    if (entry == null || entry.getId().getIndex() != index || entry.isCorrupted()) {
      throw new IOException("the entry at index " + index + " is missing or damaged");
    }
    return entry;
  }
}
