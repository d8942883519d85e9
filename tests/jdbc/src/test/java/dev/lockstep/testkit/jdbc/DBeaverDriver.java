package dev.lockstep.testkit.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * One of the definitions of the driver that DBeaver imports.
 *
 * @param id by which saved connections refer to it, together with the provider
 * @param urlTemplate with {@code {host}}, {@code {port}} and {@code {database}}
 * @param library path of the jar
 * @param anonymous whether DBeaver asks for no user
 * @param properties what connections begin with
 * @param parameters what DBeaver is to do with it
 */
record DBeaverDriver(
    String id,
    String driverClass,
    String urlTemplate,
    int port,
    String library,
    boolean anonymous,
    Map<String, String> properties,
    Map<String, String> parameters) {
  private static final Path FILE = Path.of("../../docs/tools/dbeaver/drivers.xml");

  /** Returns the definition for one of DBeaver's providers, such as {@code postgresql}. */
  static DBeaverDriver read(String provider) throws Exception {
    Element root =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(FILE.toFile())
            .getDocumentElement();
    Element driver = only(withId(root.getElementsByTagName("provider"), provider), "driver");
    return new DBeaverDriver(
        driver.getAttribute("id"),
        driver.getAttribute("class"),
        driver.getAttribute("url"),
        Integer.parseInt(driver.getAttribute("port")),
        only(driver, "library").getAttribute("path"),
        driver.getAttribute("anonymous").equals("true"),
        values(driver, "property"),
        values(driver, "parameter"));
  }

  private static Map<String, String> values(Element driver, String tag) {
    Map<String, String> values = new TreeMap<>();
    NodeList all = driver.getElementsByTagName(tag);
    for (int i = 0; i < all.getLength(); i++) {
      Element element = (Element) all.item(i);
      values.put(element.getAttribute("name"), element.getAttribute("value"));
    }
    return values;
  }

  private static Element withId(NodeList elements, String id) {
    return IntStream.range(0, elements.getLength())
        .mapToObj(i -> (Element) elements.item(i))
        .filter(element -> element.getAttribute("id").equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static Element only(Element parent, String name) {
    NodeList found = parent.getElementsByTagName(name);
    if (found.getLength() != 1) {
      throw new IllegalStateException(found.getLength() + " elements " + name);
    }
    return (Element) found.item(0);
  }

  /** Creates the driver as DBeaver does: by its class name, without the driver manager. */
  Driver load() throws ReflectiveOperationException {
    return (Driver) Class.forName(driverClass).getDeclaredConstructor().newInstance();
  }

  /** Connects to the database of a URL without properties, as if it were entered in the dialog. */
  Connection connect(String url, Properties entered) throws Exception {
    properties.forEach(entered::setProperty);
    int slash = url.lastIndexOf('/');
    String hosts = url.substring(url.indexOf("//") + 2, slash);
    return load().connect(url(hosts, url.substring(slash + 1)), entered);
  }

  /** The template filled in; parts in brackets are left out if they have no value. */
  String url(String host, String databaseName) {
    return urlTemplate
        .replace("{host}", host)
        .replace("[:{port}]", "")
        .replace("{database}", databaseName);
  }
}
