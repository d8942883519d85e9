package dev.lockstep.server.node.placement;

import com.google.common.base.Ascii;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.runtime.Databases;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.placement.AsideReport;
import dev.lockstep.server.state.SetAside;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the copies that a node has set aside in its status. */
final class AsideCopies {
  private static final Logger LOG = LoggerFactory.getLogger(AsideCopies.class);

  /** These two bound the size of a status. */
  private static final int LISTED_MAX = 50;

  private static final int REASON_CHARACTERS_MAX = 300;

  private AsideCopies() {}

  /**
   * Adds the copies to the status of a database.
   *
   * @param database whose copies to list; empty for those of all databases
   */
  static void describe(Databases databases, String database, Map<String, String> status) {
    List<AsideReport> reports = new ArrayList<>();
    try {
      for (SetAside.Copy copy :
          new AsideDirectory(databases.first().config().dataDirectory(), new FileOperations())
              .list()) {
        if (database.isEmpty() || database.equals(copy.note().database())) {
          reports.add(report(copy.note().database(), copy));
        }
      }
      for (HostedDatabase hosted : databases.all()) {
        if (database.isEmpty() || database.equals(hosted.name())) {
          hosted.condemnedStates().forEach(copy -> reports.add(report(hosted.name(), copy)));
        }
      }
    } catch (IOException e) {
      LOG.warn("the copies that are set aside cannot be listed: {}", e.toString());
    }
    reports.sort(Comparator.comparing(report -> !report.needsExamination()));
    for (int i = 0; i < Math.min(reports.size(), LISTED_MAX); i++) {
      reports.get(i).describe(i + 1, status);
    }
  }

  private static AsideReport report(String database, SetAside.Copy copy) {
    SetAside.Note note = copy.note();
    return new AsideReport(
        database,
        note.history(),
        note.index(),
        copy.bytes(),
        note.retention().name().toLowerCase(Locale.ROOT),
        copy.directory().toString(),
        Ascii.truncate(note.reason(), REASON_CHARACTERS_MAX, "..."));
  }
}
