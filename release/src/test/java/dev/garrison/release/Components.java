package dev.garrison.release;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Lists the jars of a build in CycloneDX, the same on every platform. Maven does not know what
 * other projects put inside their jars, so that comes from {@code embedded-components.json}.
 */
final class Components {
  private static final List<String> PROGRAMS =
      List.of("runner", "tools", "deploy", "benchmarks", "cloud");
  private static final Pattern EMBEDDED =
      Pattern.compile("\\.(so|dylib|jnilib|dll|jar|ttf)$|/(shaded?|thirdparty|repackaged|vendor)/");

  private record Artifact(String group, String name, String version) {
    String purl() {
      return "pkg:maven/%s/%s@%s".formatted(group, name, version);
    }
  }

  private final String version;
  private final Path repository;
  private final JsonObject embedded =
      JsonParser.parseString(
              Resources.toString(Resources.getResource("embedded-components.json"), UTF_8))
          .getAsJsonObject();
  private final Set<String> unused = new HashSet<>(embedded.keySet());
  private final Map<String, JsonObject> components = new TreeMap<>();
  private final Map<String, Set<String>> contents = new TreeMap<>();

  private Components() throws IOException {
    version = Desk.all("<version>(.*)</version>", Desk.read("pom.xml")).get(0);
    repository =
        classPath("core").stream()
            .filter(jar -> jar.getParent().getParent().endsWith("com/google/guava/guava"))
            .findFirst()
            .orElseThrow()
            .resolve("../../../../../..")
            .normalize();
  }

  static String ofThisBuild() throws IOException {
    Components all = new Components();
    all.addJars();
    checkState(
        all.unused.isEmpty(),
        "embedded-components.json: %s is no longer shipped; look inside its successor, and update the entry",
        all.unused);
    return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(all.toJson())
        + "\n";
  }

  private static List<Path> classPath(String module) throws IOException {
    return Splitter.on(File.pathSeparator)
        .splitToStream(Desk.read(module + "/target/classpath.txt"))
        .map(Path::of)
        .toList();
  }

  private Artifact own(String name) {
    return new Artifact("dev.garrison", name, version);
  }

  private Artifact artifact(Path jar) {
    Path place = repository.relativize(jar.getParent());
    return new Artifact(
        Joiner.on('.').join(place.getParent().getParent()),
        place.getParent().getFileName().toString(),
        place.getFileName().toString());
  }

  private void addJars() throws IOException {
    Artifact root = own("garrison");
    add(root.purl(), describe(own("garrison-spark")));
    for (String module : PROGRAMS) {
      List<Path> origins = classPath(module);
      for (Path jar :
          MoreFiles.listFiles(
              Desk.ROOT.resolve(
                  module + (module.equals("runner") ? "/target/garrison/lib" : "/target/lib")))) {
        String name = MoreFiles.getNameWithoutExtension(jar);
        if (name.startsWith("garrison-") || name.startsWith("shaded-netty-")) {
          add(root.purl(), describe(own(name.replaceFirst("-\\d.*", ""))));
        } else {
          addLibrary(
              root,
              origins.stream()
                  .filter(origin -> origin.endsWith(jar.getFileName()))
                  .findFirst()
                  .orElseThrow(() ->
                      new IllegalStateException(
                          jar + " is left from an earlier build; run mvn clean")));
        }
      }
    }
    for (Path jar : classPath("dev/netty")) {
      if (artifact(jar).group().equals("io.netty") || artifact(jar).name().equals("grpc-netty")) {
        addLibrary(own("shaded-netty"), jar);
      }
    }
  }

  private void addLibrary(Artifact container, Path jar) throws IOException {
    Artifact library = artifact(jar);
    add(container.purl(), describe(library));
    String key = library.name() + ":" + library.version();
    if (embedded.has(key)) {
      unused.remove(key);
      for (JsonElement part : embedded.getAsJsonArray(key)) {
        // Two jars may hold different builds of a library whose version neither states
        JsonObject component = describe(part.getAsString());
        component.addProperty("bom-ref", key + "/" + component.get("name").getAsString());
        add(library.purl(), component);
      }
      return;
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      checkState(
          zip.stream().noneMatch(entry -> EMBEDDED.matcher(entry.getName()).find())
              && zip.stream().filter(entry -> entry.getName().endsWith("/pom.properties")).count()
                  <= 1,
          "%s seems to hold other projects' code; list that in embedded-components.json",
          key);
    }
  }

  private void add(String container, JsonObject component) {
    String reference = component.get("bom-ref").getAsString();
    components.put(reference, component);
    contents.computeIfAbsent(container, key -> new TreeSet<>()).add(reference);
  }

  private static JsonObject describe(Artifact artifact) {
    return describe(artifact.purl());
  }

  private static JsonObject describe(String purl) {
    Matcher parts = Pattern.compile("pkg:\\w+/(?:(.+)/)?([^@]+)(?:@(.+))?").matcher(purl);
    checkState(parts.matches(), "%s is no package URL", purl);
    JsonObject json = new JsonObject();
    json.addProperty("type", "library");
    json.addProperty("bom-ref", purl);
    json.addProperty("group", parts.group(1));
    json.addProperty("name", parts.group(2));
    json.addProperty("version", parts.group(3));
    json.addProperty("purl", purl);
    return json;
  }

  /** The list is flat, since some scanners skip nested components. */
  private JsonObject toJson() {
    Gson gson = new Gson();
    JsonObject product = describe(own("garrison"));
    product.addProperty("type", "application");
    JsonArray dependencies = new JsonArray();
    contents.forEach((container, parts) ->
        dependencies.add(gson.toJsonTree(ImmutableMap.of("ref", container, "dependsOn", parts))));
    JsonObject json = new JsonObject();
    json.addProperty("bomFormat", "CycloneDX");
    json.addProperty("specVersion", "1.6");
    json.addProperty("version", 1);
    json.add("metadata", gson.toJsonTree(Map.of("component", product)));
    json.add("components", gson.toJsonTree(List.copyOf(components.values())));
    json.add("dependencies", dependencies);
    return json;
  }
}
