import java.nio.file.Path;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Upgrades a cluster node by node under load. After each step the application writes and migrates,
 * and the rows, the replicas and the {@link Companions} are checked. At the end, the new version
 * restores a backup and the archive. {@code .ci/upgrade} starts this program.
 */
public final class UpgradeTest {
  private final Cluster cluster;
  private final Application application;
  private final Companions companions;
  private final Restores restores;
  private final Path newHome;

  private UpgradeTest(
      Cluster cluster, Application application, Companions companions, Path newHome) {
    this.companions = companions;
    this.cluster = cluster;
    this.application = application;
    this.restores = new Restores(cluster, application);
    this.newHome = newHome;
  }

  /** Takes the work directory, both programs, the first port, and whether to corrupt the data. */
  public static void main(String[] arguments) {
    Path work = Path.of(arguments[0]);
    Path oldHome = Path.of(arguments[1]);
    Path newHome = Path.of(arguments[2]);
    // The libraries log each conflict. Other errors reach this class as exceptions.
    Logger.getLogger("").setLevel(Level.OFF);
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    Progress.runAndExit(
        arguments[0],
        () -> {
          try (Cluster cluster = new Cluster(work, Integer.parseInt(arguments[3]), newHome)) {
            Progress.print("from " + cluster.versionOf(oldHome));
            Progress.print("to " + cluster.versionOf(newHome));
            cluster.openWebPorts();
            cluster.found(oldHome);
            Await.until("the release's data format", cluster::hasNewFormat);
            try (Application application = new Application(cluster.url(), work);
                Companions companions = new Companions(cluster, application.url(), work)) {
              application.start();
              if (Boolean.parseBoolean(arguments[4])) {
                application.corrupt();
              }
              new UpgradeTest(cluster, application, companions, newHome)
                  .run(oldHome, work.resolve("backup.db"));
            }
          }
        });
  }

  private void run(Path oldHome, Path backup) throws Exception {
    checkWithLeader("n3", "three old nodes");
    companions.checkWebPort("an old leader", "n3");
    restores.addBackup(oldHome, backup);
    Set<String> dumped = application.pauseFor(() -> companions.dump(oldHome));
    application.awaitWrites();
    restores.addMoment("before the upgrade");
    upgrade("n1");
    checkWithLeader("n3", "an old leader and one new follower");
    checkWithLeader("n1", "a new leader and two old followers");
    companions.checkWebPort("a new leader", "n3");
    restores.addMoment("during the upgrade");
    upgrade("n2");
    checkWithLeader("n1", "a new leader and one old follower");
    upgrade("n3");
    Await.until("the new data format", cluster::hasNewFormat);
    checkWithLeader("n1", "three new nodes in format " + cluster.status("n1").get("format"));
    restores.addMoment("after the upgrade");

    Progress.print("kill the leader, and start it again");
    cluster.kill("n1");
    application.awaitWrites();
    cluster.start("n1", newHome);
    application.finish();
    cluster.verify();
    Progress.print(application.check());
    companions.checkReplicaAndKafka("after the failover");
    companions.checkThatDumpIsRefused(oldHome);
    application.checkRestored(cluster.url(companions.importDump(oldHome)), dumped);
    restores.checkAll();
    companions.requireSameAnswers();
  }

  private void upgrade(String node) throws Exception {
    Progress.print("upgrade " + node);
    cluster.stop(node);
    application.awaitWrites();
    cluster.start(node, newHome);
    cluster.verify();
  }

  /** Repeats the work if an election has replaced the leader meanwhile. */
  private void checkWithLeader(String leader, String stage) throws Exception {
    Await.until(
        "work while " + leader + " leads",
        () -> {
          String term = cluster.makeLeader(leader);
          application.migrate();
          application.awaitWrites();
          return term.equals(cluster.status(leader).get("term"));
        });
    String counts = application.check();
    cluster.verify();
    Progress.print(stage + ": " + counts);
    companions.checkReplicaAndKafka(stage);
  }
}
