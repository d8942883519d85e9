package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLXML;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.Result;
import javax.xml.transform.Source;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamSource;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** A text of a result, read as XML. It is read-only, and its binary stream is in UTF-8. */
public final class MemoryXml implements SQLXML {
  /** The content; null after {@link #free}. */
  private String text;

  public MemoryXml(String text) {
    this.text = text;
  }

  @Override
  public String getString() throws SQLException {
    if (text == null) {
      throw DriverSqlState.OBJECT_CLOSED.exception("the SQLXML has been freed");
    }
    return text;
  }

  @Override
  public InputStream getBinaryStream() throws SQLException {
    return new ByteArrayInputStream(getString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Reader getCharacterStream() throws SQLException {
    return new StringReader(getString());
  }

  @Override
  @SuppressWarnings("unchecked") // Without a class, JDBC lets the driver choose the source.
  public <T extends Source> T getSource(Class<T> type) throws SQLException {
    if (type == null || type == DOMSource.class) {
      return (T) parsed();
    } else if (type == StreamSource.class) {
      return type.cast(new StreamSource(getCharacterStream()));
    }
    throw DriverSqlState.NOT_SUPPORTED.exception(
        "SQLXML.getSource gives a DOMSource or a StreamSource, but no " + type.getSimpleName());
  }

  private DOMSource parsed() throws SQLException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
      // With a DOCTYPE, a stored text could make the application read files or URLs.
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      // The default would also print errors.
      builder.setErrorHandler(new DefaultHandler());
      return new DOMSource(builder.parse(new InputSource(getCharacterStream())));
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw DriverSqlState.INVALID_CAST.exception(
          "the value cannot be read as XML: " + e.getMessage(), e);
    }
  }

  @Override
  public void free() {
    text = null;
  }

  @Override
  public void setString(String value) throws SQLException {
    throw readOnly();
  }

  @Override
  public OutputStream setBinaryStream() throws SQLException {
    throw readOnly();
  }

  @Override
  public Writer setCharacterStream() throws SQLException {
    throw readOnly();
  }

  @Override
  public <T extends Result> T setResult(Class<T> type) throws SQLException {
    throw readOnly();
  }

  private static SQLException readOnly() {
    return DriverSqlState.NOT_SUPPORTED.exception("an SQLXML is read-only; bind a string");
  }
}
