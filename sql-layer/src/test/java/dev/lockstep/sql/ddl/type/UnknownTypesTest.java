package dev.lockstep.sql.ddl.type;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.value.StoredTypeName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnknownTypesTest {
  @ParameterizedTest
  @ValueSource(strings = {"interet", "intérêt"})
  void nameThatOnlyBeginsWithIntIsNoNumber(String type) {
    assertThat(UnknownTypes.stored(type)).isEqualTo(StoredTypeName.ofUnknown(type));
  }
}
