import dev.lockstep.kafka.LockstepSourceTask;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Drives the task of the release's Kafka connector as a worker would, but without a broker. */
final class KafkaTask implements AutoCloseable {
  private final LockstepSourceTask task = new LockstepSourceTask();

  /** Starts a new connector, which first copies the existing rows. */
  KafkaTask(String url, String feed) {
    OffsetStorageReader noOffsets = stub(OffsetStorageReader.class, Map.of());
    task.initialize(stub(SourceTaskContext.class, Map.of("offsetStorageReader", noOffsets)));
    task.start(Map.of("database.url", url, "feed", feed, "topic.prefix", "shop"));
  }

  /** Returns an object whose methods have these results, or else null. */
  private static <T> T stub(Class<T> type, Map<String, Object> results) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> results.get(method.getName())));
  }

  /** Waits for so many copied or inserted rows, and describes each with its key and schema. */
  List<String> nextRows(int count) throws Exception {
    List<String> rows = new ArrayList<>();
    Await.until(
        count + " records",
        () -> {
          List<SourceRecord> records = task.poll();
          for (SourceRecord record : records == null ? List.<SourceRecord>of() : records) {
            if (record.value() instanceof Struct value
                && value.schema().field("after") != null
                && List.of("r", "c").contains(value.getString("op"))) {
              rows.add(record.topic() + " " + record.key() + describe(value.getStruct("after")));
            }
          }
          return rows.size() >= count;
        });
    return rows;
  }

  private static String describe(Struct row) {
    StringBuilder text = new StringBuilder();
    for (Field field : row.schema().fields()) {
      Schema type = field.schema();
      Object value = row.get(field);
      text.append(
          "%n%s %s %s %s optional=%s default=%s: %s"
              .formatted(
                  field.name(),
                  type.type(),
                  type.name(),
                  type.parameters(),
                  type.isOptional(),
                  type.defaultValue(),
                  value instanceof byte[] bytes ? Arrays.toString(bytes) : value));
    }
    return text.toString();
  }

  @Override
  public void close() {
    task.stop();
  }
}
