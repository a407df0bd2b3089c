package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.MoreCollectors;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.sites.federation.Federation;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two of seven suppliers falsify each field in turn. The control is a run of the other five. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("gate")
class BadSuppliersTest {
  private static final int HONEST = 5;
  private static final int ALL = 7;
  private static final String SITES = "--test-data csv,file:@test.csv --max-step 60 --schema ";
  private static final String WEIGHTED = " --aggregator median --weights examples";
  private static final String DEFENDED = " --pre-aggregators winsorize --aggregator caf";

  private Path dir;
  private Outcome shardsControl;
  private Outcome sitesControl;

  @BeforeAll
  void trainWithoutThem(@TempDir Path folder) throws IOException {
    dir = folder;
    Random random = new Random(1);
    for (int k = 0; k <= ALL; k++) {
      List<String> lines = new ArrayList<>(List.of("km,depot,late"));
      while (lines.size() <= (k < ALL ? 640 : 3000)) {
        double z = random.nextGaussian();
        int depot = random.nextInt(3);
        lines.add(
            (200 + 50 * z) + ",d" + depot + "," + (3 * z + depot - 1.5 > random.nextGaussian()));
      }
      Files.write(dir.resolve((k < ALL ? k : "test") + ".csv"), lines);
    }
    Files.writeString(
        dir.resolve("schema.json"), new SummaryMerge(summaries(HONEST, ""), 0, 0).toJson());
    shardsControl =
        train(shards(Manifest.merge(parts(HONEST, "", "schema.json"))) + DEFENDED, HONEST);
    sitesControl = rehearse("schema.json");
    assertTrue(Math.min(accuracy(shardsControl), accuracy(sitesControl)) > 0.85);
  }

  private String[] words(String command) {
    return Splitter.on(' ')
        .splitToStream(command)
        .map(word -> word.replace("@", dir + "/"))
        .toArray(String[]::new);
  }

  private Outcome train(String options, int workers) {
    return train(options, workers, 0);
  }

  private Outcome train(String options, int workers, int status) {
    String all =
        "%s --nb-workers %s --f %s --model jvm-logistic --worker-momentum 0.9 --class-weights balanced --lr 0.3 --no-progress --summary-delta -1 --summary-period -1%s"
            .formatted(
                options,
                workers,
                workers - HONEST,
                options.contains("--checkpoint-dir") ? "" : " --checkpoint-dir -");
    Outcome run = Outcome.of(() -> Main.run(new StopSignal(), words(all)));
    assertEquals(status, run.status(), run.err());
    // Sites in this process may print after the server's result
    return new Outcome(
        0,
        run.out()
            .lines()
            .filter(line -> line.startsWith("result: "))
            .collect(MoreCollectors.onlyElement()),
        run.err());
  }

  private static double accuracy(Outcome run) {
    return run.result("top1-X-acc");
  }

  /** The margins are the ones that docs/security.md states. */
  private static void assertLike(Outcome control, Outcome run) {
    assertEquals(accuracy(control), accuracy(run), 0.02, run.err());
    assertEquals(0, Math.log(run.result("step") / control.result("step")), Math.log(2), run.out());
  }

  private PluginSpec table(int k, String argument) {
    return PluginSpec.parse(words("csv,file:@" + k + ".csv," + argument)[0]);
  }

  /** Writes a supplier's file, with false values under some keys if it is one of the bad two. */
  private Path supply(int k, String json, String keys) throws IOException {
    JsonObject tree = JsonParser.parseString(json).getAsJsonObject();
    if (k >= HONEST && keys.matches("left-out|missing-values")) {
      tree.add(keys, JsonParser.parseString("['d0']"));
    } else if (k >= HONEST && keys.equals("placeholders")) {
      tree.add(keys, JsonParser.parseString("{'km': [200]}"));
    } else if (k >= HONEST && keys.equals("unit")) {
      tree.getAsJsonArray("columns").get(0).getAsJsonObject().addProperty(keys, "m");
    } else if (k >= HONEST && keys.equals("totals") && tree.has("shards")) {
      JsonObject shard = tree.getAsJsonArray("shards").get(0).getAsJsonObject();
      shard.add(keys, JsonParser.parseString("[2, 3, 100000]"));
    } else if (k >= HONEST && !keys.isEmpty()) {
      spoil(tree, keys, false);
      assertNotEquals(JsonParser.parseString(json), tree);
    }
    return Files.writeString(dir.resolve(k + ".json"), tree.toString());
  }

  private static JsonElement spoil(JsonElement json, String keys, boolean chosen) {
    if (json instanceof JsonObject object) {
      object
          .asMap()
          .replaceAll((key, value) ->
              key.equals("schema") && !key.matches(keys)
                  ? value
                  : spoil(value, keys, chosen || key.matches(keys)));
      if (chosen && keys.equals("categories")) {
        IntStream.range(0, 3000).forEach(k -> object.addProperty("x" + k, 9));
      }
    } else if (json instanceof JsonArray array) {
      array.asList().replaceAll(value -> spoil(value, keys, chosen));
    } else if (chosen && json.getAsJsonPrimitive().isNumber()) {
      return new JsonPrimitive(100_000 * Math.max(1, json.getAsLong()));
    } else if (chosen) {
      String text = json.getAsString();
      return new JsonPrimitive(
          Map.of("number", "date", "category", "withheld", "", "skip-lines:1")
              .getOrDefault(text, new StringBuilder(text).reverse().toString()));
    }
    return json;
  }

  /** Without those that cannot be read. */
  private Map<String, TableSummary> summaries(int count, String keys) throws IOException {
    Map<String, TableSummary> read = new LinkedHashMap<>();
    for (int k = 0; k < count; k++) {
      Path file =
          supply(
              k, ManifestMaker.summary(table(k, "label:late"), OptionalInt.empty()).toJson(), keys);
      try {
        read.put(file.toString(), TableSummary.read(file));
      } catch (UserException e) {
        assertTrue(k >= HONEST && e.getMessage().contains(k + ".json"), e::getMessage);
      }
    }
    return read;
  }

  private List<Path> parts(int count, String keys, String schema) throws IOException {
    List<Path> files = new ArrayList<>();
    for (int k = 0; k < count; k++) {
      files.add(supply(k, ManifestMaker.of(table(k, "schema:@" + schema)).toJson(), keys));
    }
    return files;
  }

  private String shards(Manifest manifest) throws IOException {
    Files.writeString(dir.resolve("all.json"), manifest.toJson());
    return "--dataset shards,file:@all.json,test-file:@test.csv --epochs 3";
  }

  private Outcome rehearse(String schema) {
    return train(
        SITES
            + "@"
            + schema
            + DEFENDED
            + IntStream.range(0, HONEST)
                .mapToObj(k -> " csv,file:@" + k + ".csv")
                .collect(Collectors.joining("", " --site-data", "")),
        HONEST);
  }

  Stream<String> summaryKeys() {
    return Stream.concat(Stream.of("mean|deviation|count|rows"), SuppliedFieldsTest.ofSummaries());
  }

  @ParameterizedTest
  @MethodSource("summaryKeys")
  @QuickCases(1)
  void falseSummariesAreOutvotedForSitesAndShards(String keys) throws IOException {
    Map<String, TableSummary> read = summaries(ALL, keys);
    Path voted = dir.resolve("voted.json");

    Files.writeString(voted, new SummaryMerge(read, ALL - read.size(), ALL - HONEST).toJson());
    assertLike(sitesControl, rehearse("voted.json"));
    Files.writeString(voted, SummaryMerge.ofShards(read, new Vote(OptionalInt.empty())).toJson());
    assertLike(
        shardsControl, train(shards(Manifest.merge(parts(ALL, "", "voted.json"))) + DEFENDED, ALL));
  }

  Stream<String> manifestKeys() throws ClassNotFoundException {
    return Stream.concat(Stream.of("rows|classes"), SuppliedFieldsTest.ofManifests());
  }

  @ParameterizedTest
  @MethodSource("manifestKeys")
  @QuickCases(1)
  void falsePartsOfAManifestAreRefusedByNameOrHarmless(String keys) throws IOException {
    List<Path> parts = parts(ALL, keys, "schema.json");
    if (keys.matches("format|schema|reading|shards|part|rows|classes")) {
      String refusal =
          assertThrows(UserException.class, () -> Manifest.merge(Lists.reverse(parts)))
              .getMessage();
      assertTrue(refusal.startsWith(parts.get(ALL - 1).toString()), refusal);
      return;
    }
    NodeOptions local =
        new NodeOptions(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            ImmutableList.of(),
            new TaskId("ps", 0),
            Limits.DEFAULT);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Closer closer = Closer.create()) {
      List<String> nodes = new ArrayList<>();
      while (nodes.size() < ALL) {
        NodeServer node = NodeServer.start(registry, local);
        closer.register(node::close);
        nodes.add("\"127.0.0.1:" + node.port() + "\"");
      }
      // A node whose shards differ from its part refuses the run, which would degrade it
      String options =
          shards(Manifest.merge(parts))
              + " --server {\"ps\":[\"127.0.0.1:%s\"],\"workers\":[%s]} --insecure --no-wait --step-timeout none --max-unused-share 1"
                  .formatted(FreePorts.take(1)[0], String.join(",", nodes));

      assertLike(shardsControl, train(options + DEFENDED, ALL));
      if (keys.contains("rows")) {
        Outcome weighted = train(options + WEIGHTED, ALL);
        assertLike(shardsControl, weighted);
        assertTrue(
            weighted.err().contains("(6.csv of part 6) claims 64000000 rows, and counts for 640"),
            weighted.err());
      }
    }
  }

  Stream<String> messageFields() {
    return Stream.concat(
        Stream.of(
            "Joined.examples Joined.remark Answered.examples Answered.loss Evaluated.loss Evaluated.accuracy Evaluated.metrics"),
        SuppliedFieldsTest.ofMessages());
  }

  @ParameterizedTest
  @MethodSource("messageFields")
  @QuickCases(1)
  void falseMessagesOfSitesAreHarmless(String fields) throws Exception {
    String own = "@" + Files.createTempDirectory(dir, "").getFileName() + "/";
    Federation federation = Federation.create(Path.of(words(own + "fed")[0]), Clock.systemUTC());
    HostAndPort address = HostAndPort.fromParts("127.0.0.1", FreePorts.take(1)[0]);
    StopSignal stop = new StopSignal();
    for (int k = 0; k < HONEST; k++) {
      assertEquals(
          0,
          Site.run(
              stop,
              words(
                  "invite s%s --federation %sfed --address %s --out %2$s%1$s.invite"
                      .formatted(k, own, address))));
    }
    Set<String> spoiled = Set.of(words(fields));
    ExecutorService threads = Executors.newCachedThreadPool();
    try (Closer closer = Closer.create()) {
      for (int seed = HONEST; seed < ALL; seed++) {
        closer.register(new FalseSite(federation, address, seed, spoiled)::close);
      }
      List<Future<Integer>> honest =
          IntStream.range(0, HONEST)
              .mapToObj(k ->
                  threads.submit(() ->
                      Site.run(
                          stop,
                          words(
                              "join %s%s.invite --home %1$s%2$s --data csv,file:@%2$s.csv --proxy none"
                                  .formatted(own, k)))))
              .toList();
      // A site that keeps answering for another worker is cut off
      boolean propose = !fields.matches("Joined.spent|Answered.(sent|step|worker)");

      Outcome run =
          train(
              SITES
                  + "@schema.json --sites %sfed --listen %s --min-sites %s --max-wait 2m --checkpoint-dir %1$srun"
                      .formatted(own, address, propose ? ALL : HONEST)
                  + (fields.contains("examples")
                      ? WEIGHTED + " --weight-cap 1000000000"
                      : DEFENDED),
              ALL,
              // The run then lacks the false sites at most steps
              fields.matches("Answered.(sent|step)") ? 3 : 0);

      assertLike(sitesControl, run);
      assertFalse(run.err().contains("\nresult: false"));
      for (Future<Integer> site : honest) {
        assertEquals(0, site.get());
      }
    } finally {
      stop.ask();
      threads.shutdown();
      Uninterruptibles.awaitTerminationUninterruptibly(threads);
    }
  }
}
