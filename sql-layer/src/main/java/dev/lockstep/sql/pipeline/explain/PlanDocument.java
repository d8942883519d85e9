package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.runtime.value.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the properties of a query in PostgreSQL's formats JSON and XML. A value is a text, a
 * number, a list of values, or a map of further properties.
 */
public final class PlanDocument {
  private static final String INDENT = "  ";

  /** The characters that XML 1.0 cannot hold, not even as references. */
  private static final Pattern NOT_IN_XML =
      Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]");

  private PlanDocument() {}

  public static String json(Map<String, Object> query) {
    return json(List.of(query), "");
  }

  private static String json(Object value, String indent) {
    String inner = indent + INDENT;
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(each -> inner + '"' + each.getKey() + "\": " + json(each.getValue(), inner))
          .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
    } else if (value instanceof List<?> list) {
      return list.stream()
          .map(each -> inner + json(each, inner))
          .collect(Collectors.joining(",\n", "[\n", "\n" + indent + "]"));
    }
    return value instanceof String text ? Json.quoted(text) : value.toString();
  }

  public static String xml(Map<String, Object> query) {
    return "<explain xmlns=\"http://www.postgresql.org/2009/explain\">\n"
        + element("Query", query, INDENT)
        + "</explain>";
  }

  private static String element(String key, Object value, String indent) {
    String inner = indent + INDENT;
    StringBuilder content = new StringBuilder();
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, each) -> content.append(element(name.toString(), each, inner)));
    } else if (value instanceof List<?> list) {
      list.forEach(
          each -> content.append(element(each instanceof Map ? "Plan" : "Item", each, inner)));
    }
    String text = content.isEmpty() ? escaped(value.toString()) : "\n" + content + indent;
    String tag = key.replace(' ', '-');
    return indent + "<" + tag + ">" + text + "</" + tag + ">\n";
  }

  private static String escaped(String text) {
    String legal = NOT_IN_XML.matcher(text).replaceAll("�");
    return legal.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
