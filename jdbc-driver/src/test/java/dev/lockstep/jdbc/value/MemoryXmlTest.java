package dev.lockstep.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import javax.xml.transform.dom.DOMSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemoryXmlTest {
  @Test
  void itIsReadUntilItIsFreed() throws SQLException {
    MemoryXml xml = new MemoryXml("<a>é</a>");

    DOMSource source = xml.getSource(null);
    assertThat(source.getNode().getFirstChild().getTextContent()).isEqualTo("é");
    xml.free();
    assertThatThrownBy(xml::getString).hasMessage("the SQLXML has been freed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<a>", "<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>"})
  void aBrokenTextAndADoctypeAreNotParsed(String text) {
    assertThatThrownBy(() -> new MemoryXml(text).getSource(DOMSource.class))
        .hasFieldOrPropertyWithValue("SQLState", "22018");
  }
}
