package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import dev.garrison.core.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws federations of five to seven sites from Spambase. Site 0 has most of the rows. */
final class UnequalFederation {
  /** What differs beside the numbers of rows. */
  enum Difference {
    NOTHING,
    BATCH_SIZES,
    ONE_EPOCH,
    EPOCHS_AND_BATCH_SIZES,
    PRIVACY_NOISE
  }

  private static final int COLUMNS = 57;
  private static final int TEST_ROWS = 600;

  private final Path folder;
  private final List<String> rows;

  UnequalFederation(Path folder) throws IOException {
    this.folder = folder;
    Path source =
        Path.of(
            System.getenv().getOrDefault("GARRISON_DATA_DIR", "data"), "spambase", "spambase.data");
    assumeTrue(Files.exists(source), "there is no Spambase in GARRISON_DATA_DIR");
    rows = Files.readAllLines(source);
    List<List<String>> cells = rows.stream().map(Splitter.on(',')::splitToList).toList();
    Files.writeString(
        folder.resolve("schema.json"),
        """
        {"format": 1, "inputs": "table", "missing": "mean", "columns": [%s],
         "label": {"name": "spam", "kind": "class", "classes": ["0", "1"]}}
        """
            .formatted(join(COLUMNS, ",", k -> column(cells, k))));
  }

  private static String column(List<List<String>> cells, int k) {
    Stats values = Stats.of(Lists.transform(cells, row -> Double.valueOf(row.get(k))));
    return "{\"name\": \"x%s\", \"kind\": \"number\", \"mean\": %s, \"deviation\": %s}"
        .formatted(k, values.mean(), values.populationStandardDeviation());
  }

  /**
   * Writes a federation's tables over the last one's, and returns its options without a defence.
   */
  String draw(Difference difference, int seed) throws IOException {
    Random random = new Random(new Seed(seed).derive(difference.name(), 0).random().nextLong());
    List<String> left = new ArrayList<>(rows);
    Collections.shuffle(left, random);
    String test = table("test", left, TEST_ROWS);
    int n = 5 + random.nextInt(3);
    List<String> sites = new ArrayList<>();
    for (int site = n - 1; site >= 0; site--) {
      sites.add(0, table("site" + site, left, site == 0 ? left.size() : 50 + random.nextInt(201)));
    }

    String deltas =
        "--local-steps 1 --local-learning-rate " + (random.nextBoolean() ? 0.003 : 0.03);
    String training =
        switch (difference) {
          case NOTHING -> "";
          case BATCH_SIZES -> each(n, site -> "batch-size:" + (4 << random.nextInt(6)));
          case ONE_EPOCH -> deltas + " --site-training epochs:1";
          case EPOCHS_AND_BATCH_SIZES ->
              deltas
                  + each(
                      n,
                      site ->
                          "epochs:%s,batch-size:%s"
                              .formatted(1 + random.nextInt(3), 16 << random.nextInt(3)));
          case PRIVACY_NOISE ->
              "--privacy rate:0.1,noise:1"
                  + each(n, site -> "noise-factor:" + (1 << random.nextInt(3)));
        };
    return "--schema %s --site-data %s --test-data %s --nb-workers %s --f 1 --model jvm-logistic --seed %s %s"
        .formatted(folder.resolve("schema.json"), String.join(" ", sites), test, n, seed, training);
  }

  private static String each(int n, IntFunction<String> settings) {
    return " --site-training " + join(n, " ", settings);
  }

  private String table(String name, List<String> left, int count) throws IOException {
    Path file = folder.resolve(name + ".csv");
    List<String> taken = left.subList(0, count);
    Files.write(file, Iterables.concat(List.of(join(COLUMNS, ",", k -> "x" + k) + ",spam"), taken));
    taken.clear();
    return "csv,file:" + file;
  }

  private static String join(int count, String separator, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
  }
}
