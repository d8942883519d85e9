package dev.lockstep.server.backup;

import dev.lockstep.server.log.CommittedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the archives of all nodes of one cluster hold together. One node's archive alone has a gap
 * where the node has installed a snapshot.
 *
 * @param base the oldest base backup
 * @param entries by their index
 */
public record ArchivedLog(BackupFile base, NavigableMap<Long, CommittedEntry> entries) {
  public static ArchivedLog read(Path archive) throws IOException {
    List<BackupFile> bases = new ArrayList<>();
    NavigableMap<Long, CommittedEntry> entries = new TreeMap<>();
    for (Path node : ArchiveDirectory.nodes(archive)) {
      bases.addAll(ArchiveDirectory.bases(node));
      for (Path segment : ArchiveDirectory.segments(node)) {
        try (ArchiveSegmentReader reader = ArchiveSegmentReader.open(segment)) {
          for (ArchiveSegment.Entry next = reader.next(); next != null; next = reader.next()) {
            entries.put(next.index(), next.entry());
          }
        }
      }
    }
    return new ArchivedLog(
        Collections.min(bases, Comparator.comparing(base -> base.manifest().state().index())),
        entries);
  }
}
