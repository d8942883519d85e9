package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClassApiTest {
  @ParameterizedTest
  @CsvSource({
    "public class, public final class",
    "public class, public abstract class",
    "public class, public interface",
    "extends a.Base, extends a.Other",
    "public int size();, public long size();",
    "public int size();, protected int size();",
    "public int size();, public static int size();",
    "public int size();, public final int size();",
    "public int size();, public int size() throws java.io.IOException;",
    "public default int size();, public abstract int size();"
  })
  void changeIsIncompatible(String before, String after) {
    assertThat(api(before).lostIn(api(after))).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "public final class, public class",
    "public int size();, public synchronized int size();",
    "public abstract int size();, public default int size();",
    "public abstract int size();, public abstract int size();"
  })
  void changeIsCompatible(String before, String after) {
    assertThat(api(before).lostIn(api(after))).isEmpty();
    assertThat(api(before).demandedBy(api(after))).isEmpty();
  }

  @Test
  void newMethodOfAnInterfaceNeedsABody() {
    ClassApi later = api("public interface", "public abstract int a();", "public default int b();");

    assertThat(api("public interface").demandedBy(later))
        .containsExactly("new and abstract: public abstract int a();");
  }

  private static ClassApi api(String... declarations) {
    ClassApi api = new ClassApi();
    List.of(declarations).forEach(api::add);
    return api;
  }
}
