package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.sites.PrivateExamples;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hipparchus.util.MathArrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Two exports, with and without one row or patient, give sums that differ by at most C. */
@Tag("gate")
class NeighbouringFilesTest {
  private static final long SEED = Boolean.getBoolean("garrison.nightly") ? System.nanoTime() : 1;

  /** Small enough that every gradient is clipped. */
  private static final double CLIP = 0.01;

  /** The gradients are summed in double precision. */
  private static final double ROUNDING = 1e-9;

  private static final String SCHEMA =
      "{format: 1, inputs: table, missing: mean, columns: [%s], label: {name: ill, kind: class, classes: [%s]}}";
  private static final String HONEST =
      SCHEMA.formatted(
          "{name: dose, kind: number, mean: 0, deviation: 2}, {name: ward, kind: category, categories: [1, 2, 3]}, {name: day, kind: date, mean: 19785, deviation: 3}",
          "0, 1");

  /** It tries to tell spellings apart, and leaves few different examples. */
  private static final String HOSTILE =
      SCHEMA.formatted(
          "{name: ward, kind: category, categories: ['1', '1.0', '01', '2.0']}, {name: day, kind: category, categories: ['2024-03-01', '2024-03-02 00:00:00']}",
          "'0', '1', '1.0'");

  /** What the added unit does to the export, beside shuffling its rows. */
  enum Change {
    ROW_NUMBERS,
    PSEUDONYMS,
    DUPLICATE,
    QUOTE,
    TIMES,
    FLOATS,
    TEXT
  }

  private record Visit(int patient, float dose, int ward, int day, int ill, String note) {
    static Visit of(int patient, String note, Random random) {
      return new Visit(
          patient,
          random.nextInt(30) / 10f,
          1 + random.nextInt(3),
          1 + random.nextInt(3),
          random.nextInt(2),
          note);
    }
  }

  private static PluginRegistry registry;

  @TempDir Path dir;

  @BeforeAll
  static void scan() {
    registry = PluginRegistry.load(List.of(Experiment.KIND), List.of());
  }

  @AfterAll
  static void close() {
    registry.close();
  }

  static Stream<Arguments> cases() {
    return Stream.of(Export.values())
        .flatMap(export -> Stream.of(Change.values()).map(change -> Arguments.of(export, change)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void oneUnitMovesTheSumByAtMostTheClippingNorm(Export export, Change change) throws IOException {
    Random random = new Random(new Seed(SEED).derive(export + " " + change).value());
    for (int trial = 0; trial < Tier.choose(4, 40); trial++) {
      Optional<String> unit = trial % 2 == 0 ? Optional.empty() : Optional.of("patient");
      Path schema = Files.writeString(dir.resolve("schema.json"), trial % 4 < 2 ? HONEST : HOSTILE);
      List<Visit> visits = new ArrayList<>();
      for (int k = 0; k < 60; k++) {
        visits.add(
            k % 6 == 5
                ? visits.get(1 + random.nextInt(k - 1))
                : Visit.of(1 + random.nextInt(40), k == 0 ? "scar of 2\"" : "none", random));
      }
      Path file = dir.resolve("table");
      export.write(table(visits, change, false), file);
      double[] without = sum(file, unit, schema);
      assertTrue(MathArrays.safeNorm(without) > 0);

      Collections.shuffle(visits, random);
      for (Visit added : added(visits, change, unit.isPresent(), random)) {
        visits.add(change == Change.QUOTE ? 0 : random.nextInt(visits.size()), added);
      }
      export.write(table(visits, change, true), file);
      try {
        double distance = MathArrays.distance(without, sum(file, unit, schema)) / CLIP;
        assertTrue(
            distance <= 1 + ROUNDING, "seed %s, trial %s: %s C".formatted(SEED, trial, distance));
      } catch (UserException e) {
        assertTrue(
            export == Export.CSV && change == Change.QUOTE && e.getMessage().contains("quot"),
            e::getMessage);
      }
    }
  }

  private static List<Visit> added(
      List<Visit> others, Change change, boolean grouped, Random random) {
    Stream<Visit> rows =
        change == Change.DUPLICATE
            ? others.stream()
                .filter(twin -> twin.patient() == others.get(0).patient())
                .map(twin -> new Visit(0, twin.dose(), twin.ward(), twin.day(), twin.ill(), "none"))
            : IntStream.range(0, 3)
                .mapToObj(
                    k -> Visit.of(0, change == Change.QUOTE && k == 0 ? "\"" : "none", random));
    return rows.limit(grouped ? others.size() : 1).toList();
  }

  private static List<List<Object>> table(List<Visit> visits, Change change, boolean added) {
    List<List<Object>> rows = new ArrayList<>();
    rows.add(List.of("index", "note", "patient", "dose", "ward", "day", "ill"));
    for (Visit visit : visits) {
      Object patient = visit.patient() + (added && change == Change.PSEUDONYMS ? 1 : 0);
      Object dose = visit.dose();
      Object ward = visit.ward();
      Object ill = visit.ill();
      String day = "2024-03-0" + visit.day();
      boolean own = visit.patient() == 0;
      if (added && change == Change.TIMES) {
        day += own ? " 09:30:00" : " 00:00:00";
      } else if (added && change == Change.FLOATS) {
        patient = (double) visit.patient();
        dose = (double) visit.dose();
        ward = own ? 1.5 : visit.ward();
        ill = (double) visit.ill();
      } else if (added && change == Change.TEXT) {
        patient = own ? "A1" : "00" + patient;
        dose = own ? "unknown" : dose + "0";
        ward = own ? "ICU" : "0" + ward;
      }
      rows.add(
          List.of(
              change == Change.ROW_NUMBERS ? rows.size() : 0,
              visit.note(),
              patient,
              dose,
              ward,
              day,
              ill));
    }
    return rows;
  }

  /** The site's sum of all units, before the noise. */
  private static double[] sum(Path file, Optional<String> unit, Path schema) {
    PrivateExamples read =
        PrivateExamples.read(
            new SiteData(registry, PluginSpec.of("csv").set("file", file.toString())),
            unit,
            schema);
    Dataset data = read.data().train();
    Model model = new JvmLogistic();
    try (Replica replica = new Replica(model, data.shape(), ReplicaOptions.defaults());
        GradientComputer lane = replica.lane(8);
        Parameters parameters = Parameters.copyOf(new float[replica.dimension()]);
        GradientSource source =
            new GradientSource(
                UpdateSpec.of(0, 0, ChosenCodec.FLOAT32.spec()).with(new Privacy(1, 1, CLIP, 1)),
                Custody.SIMULATED.budgeted(
                    withFixedDraws(read.units(), data), Duration.ZERO, ImmutableDoubleArray.of()),
                Experiment.of(data, data, model, 8, (all, parts, seed) -> new int[1][0]),
                new int[0],
                new Seed(SEED),
                new Seed(SEED))) {
      double[] sum = new double[replica.dimension()];
      source.compute(
          new GradientRequest(
              0,
              parameters,
              List.of(),
              lane,
              new Batch(data.shape(), 8),
              () -> sum,
              new float[sum.length],
              new float[0]));
      return sum;
    }
  }

  /** Each unit draws its least example, wherever the file has it. */
  private static SamplingUnits withFixedDraws(SamplingUnits units, Dataset data) {
    Batch one = new Batch(data.shape(), 1);
    Comparator<Integer> byValues =
        Comparator.comparing(example -> {
          data.read(example, one, 0);
          return Arrays.toString(one.inputs()) + one.targets()[0];
        });
    Random random = new Random(SEED);
    return SamplingUnits.ofRows(
        IntStream.range(0, units.count())
            .map(unit ->
                Stream.generate(() -> units.draw(unit, random))
                    .limit(300)
                    .distinct()
                    .min(byValues)
                    .orElseThrow())
            .toArray());
  }
}
