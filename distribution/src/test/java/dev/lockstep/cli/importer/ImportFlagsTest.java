package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ScriptOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Each flag reaches the importer as the option of its name. */
final class ImportFlagsTest {
  @Test
  void csvFileWithoutFlagsHasTheDefaultsOfTheShell() {
    assertThat(new CsvFlags().options()).isEqualTo(CsvOptions.DEFAULTS);
  }

  @Test
  void flagsForCsvFilesBecomeOptions() {
    String line =
        "--delimiter tab --header-line 2 --from-line 3 --to-line 4 --skip-columns a,b --decimal ,"
            + " --date-format serial --null n/a --empty-rows keep --trim";

    assertThat(CommandLine.populateCommand(new CsvFlags(), line.split(" ", -1)).options())
        .isEqualTo(
            new CsvOptions(
                "tab",
                2L,
                3,
                4,
                List.of("a", "b"),
                ",",
                "serial",
                "n/a",
                CsvOptions.EmptyRows.keep,
                true,
                false));
  }

  @Test
  void flagsForSqlFilesBecomeOptions() {
    DumpFlags flags =
        CommandLine.populateCommand(
            new DumpFlags(),
            "--dialect=mysql",
            "--large-objects=t.a",
            "--strict",
            "--keep-schemas");

    assertThat(flags.options(5))
        .isEqualTo(new ScriptOptions(DumpDialect.mysql, List.of("t.a"), true, 5));
  }
}
