package dev.lockstep.sql.syntax.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QualifiedNameTest {
  @Test
  void storedNameHoldsTheSchemaAndTheName() {
    QualifiedName name = new QualifiedName("my.billing", "in.voice");

    assertThat(name.stored()).isEqualTo("my.billing∷in.voice");
    assertThat(QualifiedName.ofStored(name.stored())).isEqualTo(name);
  }

  @Test
  void nameWithDotStaysInPublic() {
    QualifiedName name = QualifiedName.ofStored("billing.invoice");

    assertThat(name).isEqualTo(new QualifiedName("public", "billing.invoice"));
    assertThat(name.stored()).isEqualTo("billing.invoice");
  }
}
