package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Batch;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.objectives.Objective;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Tables of patients in a temporary folder, and their schema. */
abstract class SiteTables {
  private static PluginRegistry registry;

  @TempDir Path dir;

  @BeforeAll
  static void scan() {
    registry =
        PluginRegistry.load(
            List.of(Experiment.KIND, Model.KIND, Partition.KIND, Objective.KIND), List.of());
  }

  @AfterAll
  static void close() {
    registry.close();
  }

  Path write(String name, String text) throws IOException {
    return Files.writeString(dir.resolve(name), text);
  }

  Path table(String name, String header, int rows, IntFunction<String> row) throws IOException {
    return write(
        name,
        IntStream.range(0, rows)
            .mapToObj(row)
            .collect(Collectors.joining("\n", header + "\n", "\n")));
  }

  /** Different for each k, and exact in binary. */
  static double age(int k) {
    return 30 + k * 37 % 640 / 16.0;
  }

  static String patient(int k) {
    return age(k) + "," + k % 2 + "," + (k % 3 == 0 ? "yes" : "no");
  }

  Path patients(int rows) throws IOException {
    return table("patients.csv", "age,sex,ill", rows, SiteTables::patient);
  }

  Path schema() throws IOException {
    return write(
        "schema.json",
        """
        {format: 1, inputs: table, missing: mean,
         columns: [{name: age, kind: number, mean: 50, deviation: 10},
                   {name: sex, kind: category, categories: [0, 1]}],
         label: {name: ill, kind: class, classes: [no, yes]}}\
        """);
  }

  static SiteData data(Path file, String... arguments) {
    return new SiteData(
        registry, PluginSpec.of("csv").set("file", file.toString()).with(List.of(arguments)));
  }

  Split atSite(Path file, String... arguments) throws IOException {
    return data(file, arguments).readAtSite(schema(), dir);
  }

  static int size(Split split) {
    return split.train().size() + split.test().size();
  }

  /** Each example's inputs and target. */
  static List<String> rows(Dataset data) {
    Batch one = new Batch(data.shape(), 1);
    return IntStream.range(0, data.size())
        .mapToObj(k -> {
          data.read(k, one, 0);
          return Arrays.toString(one.inputs()) + one.targets()[0];
        })
        .toList();
  }

  static void assertRefused(String part, Executable work) {
    String message = assertThrows(UserException.class, work).getMessage();
    assertTrue(message.contains(part) && message.lines().count() == 1, message);
  }
}
