package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of a federation of three sites, in this process. In a command, {@code @} is the
 * test's folder.
 */
abstract class SiteCommands {
  static final List<String> NAMES = List.of("a", "b", "c");
  static final String TABLE = "csv,file:@%s.csv";

  @TempDir Path dir;
  int port;
  Printed printed;
  final StopSignal stop = new StopSignal();
  final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeEach
  void invite() throws Exception {
    printed = new Printed();
    port = FreePorts.take(1)[0];
    SplittableRandom random = new SplittableRandom(1);
    for (String name : NAMES) {
      String town = name.equals("c") ? "MARKED" : "north";
      Files.writeString(
          dir.resolve(name + ".csv"),
          random
              .ints(50 - 15L * NAMES.indexOf(name), -50, 50)
              .mapToObj(x -> x + "," + (x % 2 == 0 ? town : "south") + (x > 0 ? ",yes\n" : ",no\n"))
              .collect(Collectors.joining("", "x,town,ill\n", "")));
      assertEquals(
          0,
          site(
              "invite %s --federation @fed --address 127.0.0.1:%d --out @%1$s.invite"
                  .formatted(name, port)),
          printed::err);
    }
    schema("csv,file:@a.csv,label:ill");
  }

  @AfterEach
  void end() {
    stop.ask();
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
    printed.close();
  }

  void schema(String data) throws IOException {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      Files.writeString(
          dir.resolve("schema.json"),
          Experiment.create(registry, PluginSpec.parse(words(data)[0]), new Seed(0))
              .schema()
              .toJson());
    }
  }

  String[] words(String command) {
    return Splitter.on(' ')
        .omitEmptyStrings()
        .splitToStream(command)
        .map(word -> word.startsWith("http") ? word : word.replace("@", dir + "/"))
        .toArray(String[]::new);
  }

  int site(String command) throws InterruptedException {
    return Site.run(stop, words(command));
  }

  static String joining(String name, String data) {
    return "join @%s.invite --home @%1$s-home --data ".formatted(name)
        + data.formatted(name)
        + (data.contains("--proxy") ? "" : " --proxy none");
  }

  Future<Integer> join(String name, String data) {
    return threads.submit(() -> site(joining(name, data)));
  }

  static String training(String options) {
    return "--schema @schema.json --nb-workers 3 --lr 0.1 --no-progress --summary-delta -1 --summary-period -1 "
        + options;
  }

  String served() {
    return " --sites @fed --listen 127.0.0.1:"
        + port
        + " --min-sites 3 --max-wait 2m --checkpoint-dir @real";
  }

  void train(String options) throws InterruptedException {
    assertEquals(0, Main.run(stop, words(training(options))), printed::err);
  }

  void assertComplete(List<Future<Integer>> sites) throws Exception {
    for (Future<Integer> site : sites) {
      assertEquals(0, site.get(), printed::err);
    }
  }

  List<StepMetrics> metrics(String run) throws IOException {
    List<StepMetrics> rows = new ArrayList<>();
    MetricsFile.read(dir.resolve(run).resolve("metrics.csv"), rows::add);
    return rows;
  }

  void assertRehearsalIsTheSame(String options, String data) throws Exception {
    train(
        options
            + NAMES.stream()
                .map(data::formatted)
                .collect(Collectors.joining(" ", " --checkpoint-dir @rehearsed --site-data ", "")));
    assertEquals(
        Lists.transform(metrics("rehearsed"), StepMetrics::checksum),
        Lists.transform(metrics("real"), StepMetrics::checksum));
    assertEquals(scores("rehearsed"), scores("real"));
  }

  Evaluation scores(String run) throws IOException {
    return Iterables.getLast(EvaluationFile.read(dir.resolve(run).resolve("eval")))
        .evaluation()
        .orElseThrow();
  }
}
