package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's build has chosen an older SOFAJRaft. */
@Tag("slow")
@Tag("release")
final class OtherEngineIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"1.3.14", "1.4.0"})
  void nodeRefusesToStartAndNamesTheRemedy(String version) throws Exception {
    List<Integer> ports = FreePorts.find(2);
    String members = "--members=n1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1);
    String data = "--data=" + directory.resolve("n1");

    Program.Result result =
        Program.with("jraft-core-" + version + ".jar")
            .run(directory, List.of("start", "--cluster=test", "--node=n1", members, data));

    assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
    assertThat(result.output())
        .contains("the class path has SOFAJRaft " + version)
        .contains("set the version of com.alipay.sofa:jraft-core to 1.4.1");
  }
}
