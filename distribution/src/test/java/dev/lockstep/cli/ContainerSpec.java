package dev.lockstep.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * A container, as the image and either the manifest or the Compose file describe it.
 *
 * @param host its name in the network
 * @param mounts the directory behind each path in the container
 * @param readiness a command that succeeds in the container if it is ready
 */
record ContainerSpec(
    String name,
    String host,
    Map<String, String> environment,
    Map<String, Path> mounts,
    List<String> readiness) {
  static final Path DEPLOY = Path.of("src/main/deploy").toAbsolutePath();

  private static final Pattern IMAGE_VARIABLE = Pattern.compile("(?m)^ {4}(LOCKSTEP_\\w+)=(\\S+)");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

  /** Asks like a kubelet. The arguments are a port and a path. */
  private static final String HTTP_PROBE =
      "exec 3<>/dev/tcp/$POD_IP/%s && printf 'GET %s HTTP/1.0\\r\\n\\r\\n' >&3"
          + " && grep -q '^HTTP/1.. 200' <&3";

  /**
   * Returns the pods of the manifest.
   *
   * @param secrets has a directory for each secret, with a file for each key
   * @param volumes where the pods' own volumes go
   */
  static List<ContainerSpec> pods(Path secrets, Path volumes) throws IOException {
    JsonNode set =
        read("kubernetes/lockstep.yaml").stream()
            .filter(object -> object.get("kind").asText().equals("StatefulSet"))
            .findFirst()
            .orElseThrow();
    JsonNode pod = set.at("/spec/template/spec");
    JsonNode container = pod.at("/containers/0");
    JsonNode probe = container.at("/readinessProbe/httpGet");
    String port = named(container.get("ports"), probe.get("port")).get("containerPort").asText();
    List<ContainerSpec> pods = new ArrayList<>();
    for (int i = 0; i < set.at("/spec/replicas").asInt(); i++) {
      String name = set.at("/metadata/name").asText() + "-" + i;
      Map<String, Path> mounts = new HashMap<>();
      for (JsonNode mount : container.get("volumeMounts")) {
        JsonNode secret = named(pod.get("volumes"), mount.get("name")).at("/secret/secretName");
        mounts.put(
            mount.get("mountPath").asText(),
            secret.isMissingNode()
                ? volumes.resolve(mount.get("name").asText() + "-" + name)
                : secrets.resolve(secret.asText()));
      }
      pods.add(
          new ContainerSpec(
              name,
              name + "." + set.at("/spec/serviceName").asText(),
              environmentOfPod(name, container, secrets),
              mounts,
              List.of("bash", "-c", HTTP_PROBE.formatted(port, probe.get("path").asText()))));
    }
    return pods;
  }

  private static Map<String, String> environmentOfPod(String pod, JsonNode container, Path secrets)
      throws IOException {
    Map<String, String> environment = environmentOfImage();
    for (JsonNode source : container.get("envFrom")) {
      try (Stream<Path> keys = Files.list(secrets.resolve(source.at("/secretRef/name").asText()))) {
        for (Path key : keys.toList()) {
          environment.put(key.getFileName().toString(), Files.readString(key));
        }
      }
    }
    for (JsonNode variable : container.get("env")) {
      boolean isName =
          variable.at("/valueFrom/fieldRef/fieldPath").asText().equals("metadata.name");
      String value = isName ? pod : variable.get("value").asText();
      environment.put(
          variable.get("name").asText(),
          REFERENCE.matcher(value).replaceAll(reference -> environment.get(reference.group(1))));
    }
    return environment;
  }

  /**
   * Returns the services of the Compose file.
   *
   * @param project the directory that has the file
   * @param volumes where the named volumes go
   */
  static List<ContainerSpec> services(Path project, Path volumes) throws IOException {
    List<ContainerSpec> services = new ArrayList<>();
    for (Map.Entry<String, JsonNode> entry :
        read("docker/compose.yaml").get(0).get("services").properties()) {
      JsonNode service = entry.getValue();
      Map<String, String> environment = environmentOfImage();
      service
          .get("environment")
          .forEachEntry((name, value) -> environment.put(name, value.asText()));
      Map<String, Path> mounts = new HashMap<>();
      for (JsonNode volume : service.get("volumes")) {
        String[] parts = volume.asText().split(":", -1);
        mounts.put(parts[1], (parts[0].startsWith("./") ? project : volumes).resolve(parts[0]));
      }
      List<String> check =
          service
              .at("/healthcheck/test")
              .valueStream()
              .skip(1)
              .map(word -> word.asText().replace("$$", "$"))
              .toList();
      services.add(new ContainerSpec(entry.getKey(), entry.getKey(), environment, mounts, check));
    }
    return services;
  }

  private static Map<String, String> environmentOfImage() throws IOException {
    Map<String, String> environment = new HashMap<>();
    IMAGE_VARIABLE
        .matcher(Files.readString(DEPLOY.resolve("docker/Dockerfile")))
        .results()
        .forEach(variable -> environment.put(variable.group(1), variable.group(2)));
    return environment;
  }

  /** Returns the element of a list that has this name, or a missing node. */
  private static JsonNode named(JsonNode list, JsonNode name) {
    return list.valueStream()
        .filter(element -> element.get("name").equals(name))
        .findFirst()
        .orElse(list.path(-1));
  }

  private static List<JsonNode> read(String file) throws IOException {
    List<JsonNode> documents = new ArrayList<>();
    for (Object document : new Yaml().loadAll(Files.readString(DEPLOY.resolve(file)))) {
      documents.add(new ObjectMapper().valueToTree(document));
    }
    return documents;
  }
}
