package dev.lockstep.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Time;

/** A Kafka broker in this process, with timeouts that an overloaded machine does not reach. */
final class KafkaBroker implements AutoCloseable {
  private final String address;
  private final KafkaRaftServer server;

  KafkaBroker(Path directory) throws IOException {
    List<Integer> ports = FreePorts.find(2);
    address = "127.0.0.1:" + ports.get(0);
    String settings =
        """
        node.id=1
        process.roles=broker,controller
        listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$s
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@127.0.0.1:%2$s
        log.dirs=%3$s
        log.cleaner.dedupe.buffer.size=2097152
        offsets.topic.num.partitions=1
        offsets.topic.replication.factor=1
        transaction.state.log.num.partitions=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        group.initial.rebalance.delay.ms=0
        broker.session.timeout.ms=600000
        initial.broker.registration.timeout.ms=600000
        controller.quorum.fetch.timeout.ms=600000
        controller.quorum.request.timeout.ms=120000
        offsets.commit.timeout.ms=120000
        request.timeout.ms=120000
        """
            .formatted(address, ports.get(1), directory.resolve("broker"));
    Path file = Files.writeString(directory.resolve("broker.properties"), settings);
    String[] format = {"format", "--cluster-id=" + Uuid.randomUuid(), "--config=" + file};
    assertThat(StorageTool.execute(format, System.out)).isZero();
    Properties properties = new Properties();
    properties.load(new StringReader(settings));
    server = new KafkaRaftServer(KafkaConfig.fromProps(properties), Time.SYSTEM);
    server.startup();
  }

  String address() {
    return address;
  }

  /** Returns a consumer of the topics' committed records, from their beginning. */
  KafkaConsumer<String, String> consumer(String... topics) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            address,
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "earliest");
    KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.assign(Stream.of(topics).map(topic -> new TopicPartition(topic, 0)).toList());
    return consumer;
  }

  @Override
  public void close() {
    server.shutdown();
    server.awaitShutdown();
  }
}
