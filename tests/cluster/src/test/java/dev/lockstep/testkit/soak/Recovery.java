package dev.lockstep.testkit.soak;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Recovers an additional database by the manual, from a copy that lacks acknowledged writes:
 *
 * <ol>
 *   <li>The chosen node is killed, and the other two go on acknowledging writes.
 *   <li>Those two are killed, and the chosen node continues alone with a new history.
 *   <li>The two return together. They are a majority of the old history, and must set it aside.
 * </ol>
 */
record Recovery(ProcessCluster cluster, Path directory, SoakReport report) {
  /** A checker that must know which writes the recovery may lose. Is told of each step in turn. */
  interface Witness {
    /** The chosen node will have every write that has ended by now. */
    void markSafeWrites();

    /** The chosen node is down, so it gets no write that begins from now on. */
    void markLostWrites();

    /** All nodes of the old history are down, and the new one is about to serve. */
    void markNewHistory();

    /** Checks the latest state of the old history. Every client has succeeded in the new one. */
    void examine(Connection oldCopy) throws SQLException;
  }

  void run(
      String database,
      List<String> nodes,
      String chosen,
      SoakApplication application,
      Nemesis.Outage outage)
      throws IOException, InterruptedException, SQLException {
    List<String> lost = nodes.stream().filter(id -> !id.equals(chosen)).toList();
    List<Witness> witnesses = application.witnessesOf(database);
    ClusterWatch watch = new ClusterWatch(cluster);

    witnesses.forEach(Witness::markSafeWrites);
    watch.awaitCatchingUp(database, nodes);
    cluster.kill(chosen);
    witnesses.forEach(Witness::markLostWrites);
    outage.await();

    for (String id : lost) {
      cluster.kill(id);
    }
    cluster.runCommand(
        "recover",
        "--data=" + directory.resolve(chosen),
        "--database=" + database,
        "--lose-what-the-others-had");
    witnesses.forEach(Witness::markNewHistory);
    report.expectRecovery(true);
    cluster.start(chosen);
    application.tokens().awaitProgressIn(database);

    for (String id : lost) {
      cluster.start(id);
    }
    watch.awaitCopies(database, nodes);
    application.awaitProgress();
    report.expectRecovery(false);
    examineOldCopies(database, lost, witnesses);
  }

  private void examineOldCopies(String database, List<String> nodes, List<Witness> witnesses)
      throws IOException, SQLException {
    List<SetAside.Copy> copies = new ArrayList<>();
    for (String id : nodes) {
      List<SetAside.Copy> own =
          new NodeFiles(directory.resolve(id))
              .setAside().stream()
                  // Repairs leave expendable copies.
                  .filter(copy -> copy.note().retention() != SetAside.Retention.EXPENDABLE)
                  .toList();
      if (own.size() != 1 || own.get(0).note().retention() != SetAside.Retention.EXAMINE) {
        throw new IllegalStateException(id + " must keep one old copy to examine, but has " + own);
      }
      copies.addAll(own);
    }
    Path latest =
        Collections.max(copies, Comparator.comparingLong(copy -> copy.note().index())).directory();
    try (Connection oldCopy =
        DriverManager.getConnection("jdbc:sqlite:" + NodeFiles.stateFileIn(latest, database))) {
      for (Witness witness : witnesses) {
        witness.examine(oldCopy);
      }
    }
    if (report.passed()) {
      for (SetAside.Copy copy : copies) {
        new FileOperations().deleteTree(copy.directory());
        report.count("Checked", "old copies that were set aside");
      }
    }
  }
}
