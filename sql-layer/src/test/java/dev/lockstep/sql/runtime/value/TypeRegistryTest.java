package dev.lockstep.sql.runtime.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.function.FormatGate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What must hold for every {@link TypeDefinition}. */
final class TypeRegistryTest {
  static List<TypeDefinition> types() {
    return TypeRegistry.ALL;
  }

  @ParameterizedTest
  @MethodSource("types")
  void onlyTheStoredNameMeansTheTypeInAStoredDefinition(TypeDefinition type) {
    assertThat(ColumnType.of(type.storedName()).custom()).isSameAs(type);
    assertThat(StoredTypeName.shown(type.storedName())).isEqualTo(type.name());
    assertThat(ColumnType.of(type.name()).custom()).isNull();
    assertThat(ColumnType.of(StoredTypeName.ofUnknown(type.name())).custom()).isNull();
  }

  @ParameterizedTest
  @MethodSource("types")
  void gateHoldsTheTypeAndItsArraysBackUntilItsFormat(TypeDefinition type) {
    for (CustomType column : List.of(type, new ArrayType(ColumnType.of(type)))) {
      String sql = "ALTER TABLE t ADD c " + column.storedName();

      assertThat(FormatGate.newFeatureIn(sql, type.format() - 1)).as(sql).startsWith("the type ");
      assertThat(FormatGate.newFeatureIn(sql, type.format())).as(sql).isNull();
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  @SuppressWarnings("ReferenceEquality")
  void typeHasAnOidOfItsOwnUnlessAnExtensionBringsIt(TypeDefinition type) {
    assertThat(type.oid() == 0).isEqualTo(type.extension() != null);
    assertThat(types())
        .noneMatch(other -> other != type && other.oid() != 0 && other.oid() == type.oid());
  }
}
