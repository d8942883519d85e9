package dev.lockstep.server.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreLocationTest {
  @Test
  void urlSaysWhereAndHow() {
    assertThat(
            StoreLocation.parse(
                "s3://shop/a//b/?endpoint=https://minio:9000&region=eu&path-style=false"))
        .isEqualTo(new StoreLocation("shop", "a/b", "https://minio:9000", "eu", false))
        .hasToString("s3://shop/a/b");
    assertThat(StoreLocation.parse("s3://shop"))
        .isEqualTo(new StoreLocation("shop", "", "", "", null))
        .hasToString("s3://shop");
  }

  @Test
  void filesHaveTheirPlaceBelow() {
    StoreLocation file = StoreLocation.parse("s3://shop").resolve("a").resolve("b.db");

    assertThat(file).hasToString("s3://shop/a/b.db");
    assertThat(file.name()).isEqualTo("b.db");
    assertThat(file.parent()).hasToString("s3://shop/a");
    assertThat(file.parent().parent()).hasToString("s3://shop");
  }

  @Test
  void pathsAreNoUrls() {
    assertThat(StoreLocation.isUrl("/backup")).isFalse();
    assertThat(StoreLocation.isUrl("C:\\backup")).isFalse();
    assertThat(StoreLocation.isUrl("s3:/backup")).isFalse();
    assertThat(StoreLocation.isUrl("gs://backup")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gs://shop/a | 'gs://…' is not a known store",
        "s3:///a | needs the name of a bucket",
        "s3://KEY:sesame@shop/a | keys and passwords come from the environment",
        "s3://shop?secret=sesame | s3://…?secret is not known; there are endpoint, region",
        "s3://shop?endpoint=minio | endpoint is not a URL",
        "s3://shop?endpoint=https://KEY:sesame@minio | endpoint is not a URL",
        "s3://shop?path-style=sesame | path-style is true or false",
      })
  void wrongUrlsAreExplainedWithoutSecrets(String url, String why) {
    assertThatThrownBy(() -> StoreLocation.parse(url))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why)
        .message()
        .doesNotContain("sesame");
  }

  @Test
  void withoutTheLibraryItIsSaidWhoHasIt() {
    // The distribution's classes may be there, too, if not Maven runs this.
    assumeThat(ServiceLoader.load(ObjectStore.Provider.class).findFirst()).isEmpty();

    assertThatThrownBy(() -> ObjectStore.open(StoreLocation.parse("s3://shop/a")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("s3://shop/a cannot be used here: only the installed program");
  }
}
