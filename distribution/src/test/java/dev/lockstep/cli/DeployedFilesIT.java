package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the deployment files of the distribution with the programs that read them. */
@Tag("slow")
final class DeployedFilesIT {
  @Test
  void alertsFireWhenTheyShould() throws Exception {
    String promtool = ToolProgram.find("promtool");
    check(promtool, "check", "config", "docs/monitoring/prometheus.yml");
    check(promtool, "test", "rules", "integrations/metrics/src/test/prometheus/alerts-test.yml");
  }

  /** The manifest must also be accepted in a namespace with the "restricted" pod security level. */
  @Test
  void kubernetesTakesTheManifest() throws Exception {
    for (String program : new String[] {"etcd", "kube-apiserver", "kubectl"}) {
      ToolProgram.find(program);
    }
    check(".ci/manifest", "distribution/src/main/deploy/kubernetes/lockstep.yaml");
  }

  @Test
  void noSettingOfTheManifestOrItsImageFoundsACluster() {
    assertThat(ToolProgram.ROOT.resolve("distribution/src/main/deploy/kubernetes/lockstep.yaml"))
        .content()
        .contains("LOCKSTEP_JOIN", "{name: LOCKSTEP_MEMBERS, value: \"\"}")
        .doesNotContain("LOCKSTEP_BOOTSTRAP");
  }

  /** With parallel pods, a rolling update stops one pod while another is down. */
  @Test
  void changeOfTheManifestStopsNoPod() {
    assertThat(ToolProgram.ROOT.resolve("distribution/src/main/deploy/kubernetes/lockstep.yaml"))
        .content()
        .contains("\n  updateStrategy: {type: OnDelete}\n");
  }

  /**
   * systemd must restart a node after other failures: a certificate may be renewed a minute later,
   * or the clock be corrected.
   */
  @Test
  void systemdLeavesNodesAloneOnlyWhereSettingsAreWrong() throws Exception {
    assertThat(ToolProgram.ROOT.resolve("distribution/src/main/deploy/systemd/lockstep.service"))
        .content()
        .contains("\nRestart=on-failure\n", "\nRestartPreventExitStatus=2 4\n")
        .contains("\nStartLimitIntervalSec=0\n");
  }

  private static void check(String... command) throws Exception {
    Installation.Run run = Installation.run(ToolProgram.ROOT, Map.of(), command);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }
}
