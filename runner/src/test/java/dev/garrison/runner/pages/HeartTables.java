package dev.garrison.runner.pages;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The tables of the four hospitals of the UCI Heart Disease data. */
public final class HeartTables {
  /** Their names, which are those of their files. */
  public static final ImmutableList<String> HOSPITALS =
      ImmutableList.of("cleveland", "hungarian", "switzerland", "va");

  private static final String HEADER =
      "age,sex,cp,trestbps,chol,fbs,restecg,thalach,exang,oldpeak,ill";
  private static final int COLUMNS = 10;

  private HeartTables() {}

  /** Every third patient is for testing, and the schema has the moments of all others. */
  public static void write(Path folder) throws IOException {
    Path source = Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "data"), "heart");
    assumeTrue(Files.isDirectory(source), "there is no folder heart in GARRISON_DATA_DIR");
    List<List<String>> pooled = new ArrayList<>();
    for (String name : HOSPITALS) {
      List<String> train = Lists.newArrayList(HEADER);
      List<String> test = Lists.newArrayList(HEADER);
      List<String> lines = Files.readAllLines(source.resolve("processed." + name + ".data"));
      for (int i = 0; i < lines.size(); i++) {
        List<String> cells = Splitter.on(',').splitToList(lines.get(i));
        String row =
            String.join(",", cells.subList(0, COLUMNS))
                + (Double.parseDouble(Iterables.getLast(cells)) > 0 ? ",1" : ",0");
        if (i % 3 == 2) {
          test.add(row);
        } else {
          train.add(row);
          pooled.add(cells);
        }
      }
      Files.write(folder.resolve(name + ".csv"), train);
      Files.write(folder.resolve(name + "-test.csv"), test);
    }
    Files.writeString(
        folder.resolve("schema.json"),
        """
        {"format": 1, "inputs": "table", "missing": "mean", "columns": %s,
         "label": {"name": "ill", "kind": "class", "classes": ["0", "1"]}}
        """
            .formatted(IntStream.range(0, COLUMNS).mapToObj(k -> column(pooled, k)).toList()));
  }

  private static String column(List<List<String>> rows, int k) {
    Stats values =
        Stats.of(
            rows.stream()
                .map(row -> Doubles.tryParse(row.get(k)))
                .filter(Objects::nonNull)
                .toList());
    return "{\"name\": \"%s\", \"kind\": \"number\", \"mean\": %s, \"deviation\": %s}"
        .formatted(
            Splitter.on(',').splitToList(HEADER).get(k),
            values.mean(),
            values.populationStandardDeviation());
  }
}
