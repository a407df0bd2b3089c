package dev.garrison.data.sources;

import static dev.garrison.data.sources.SourceTables.rows;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceAuditTest {
  @TempDir private Path folder;

  private Dataset read(int honest, int classes, List<String> others) throws IOException {
    Path file = SourceTables.write(folder.resolve("t.csv"), honest, classes, others);
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Experiment.KIND, Model.KIND, Partition.KIND), List.of())) {
      return Experiment.create(
              registry, PluginSpec.parse("csv,label:y,source:source,file:" + file), new Seed(0))
          .train();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2,random,RANDOM_LABELS",
    "2,swapped,SWAPPED_LABELS",
    "2,constant,CONSTANT_LABELS",
    "2,unit,OTHER_UNIT",
    "2,fractions,OTHER_LABELS",
    "2,recoded,OTHER_LABELS",
    "4,pair,SWAPPED_LABELS",
    "4,random,RANDOM_LABELS",
    "0,cents,OTHER_UNIT",
    "0,random,RANDOM_LABELS",
    "0,swapped,SWAPPED_LABELS",
    "0,constant,CONSTANT_LABELS"
  })
  @Tag("gate")
  void aSourceWithMostRowsIsNamedAndSteersNeitherTaskNorScaling(
      int classes, String fault, Diagnosis expected) throws IOException {
    Dataset train = read(4, classes, rows("bad", 900, classes, fault));
    SourceAudit audit = SourceAudit.of(train);
    assertEquals(List.of("bad"), audit.suspects());
    assertEquals(expected, audit.findings().get(0).diagnosis());
    assertEquals(classes > 0, train.shape().isClassification());
    Column.Numeric a = (Column.Numeric) ((TableInputs) train.schema().inputs()).columns().get(0);
    // Four standard errors for about 480 honest rows
    assertEquals(50, a.scaling().mean(), 2);
    assertEquals(train.size() - rowsOfBadSources(train), TrialRows.of(train, train, false).size());
  }

  @ParameterizedTest
  @CsvSource({
    "2,shifted",
    "2,harder",
    "2,stricter",
    "4,stricter",
    "0,shifted",
    "0,harder",
    "0,stricter"
  })
  @Tag("gate")
  void aSourceThatOnlyDiffersIsNotFaulty(int classes, String difference) throws IOException {
    assertEquals(
        List.of(),
        SourceAudit.of(read(4, classes, rows("other", 900, classes, difference))).suspects());
  }

  @ParameterizedTest
  @CsvSource({"2,1,2,swapped", "3,2,2,swapped", "3,2,2,random", "30,20,0,cents", "30,20,2,swapped"})
  @Tag("gate")
  void anyMinorityIsNamedAndSharesAWorker(int honest, int bad, int classes, String fault)
      throws IOException {
    List<String> names = IntStream.range(10, 10 + bad).mapToObj(k -> "bad" + k).toList();
    Dataset train =
        read(
            honest,
            classes,
            names.stream().flatMap(name -> rows(name, 300, classes, fault).stream()).toList());
    assertEquals(names, SourceAudit.of(train).suspects());
    int workers = SourceWorkers.of(train, false, Optional.empty(), Optional.empty()).workers();
    assertArrayEquals(
        IntStream.range(0, rowsOfBadSources(train)).toArray(),
        new BySource(false, false).assign(train, workers, new Seed(0))[workers - 1]);
  }

  @ParameterizedTest
  @CsvSource({
    "0,swapped,true",
    "2,swapped,true",
    "4,random,true",
    "0,shifted,false",
    "2,harder,false",
    "4,stricter,false"
  })
  @Tag("gate")
  void tinySourcesTogetherJudgeALargeOne(int classes, String difference, boolean faulty)
      throws IOException {
    List<String> all = new ArrayList<>(rows("large", 2000, classes, difference));
    for (int k = 0; k < 500; k++) {
      all.addAll(rows("tiny" + k, 4, classes, "none"));
    }
    assertEquals(
        faulty ? List.of("large") : List.of(), SourceAudit.of(read(0, classes, all)).suspects());
  }

  @Test
  void aTinySourceIsNeitherAccusedNorGivenAVote() throws IOException {
    Dataset train = read(4, 2, rows("bad", 6, 2, "swapped"));
    assertEquals(Diagnosis.TOO_SMALL, SourceAudit.of(train).findings().get(0).diagnosis());
    assertEquals(
        new SourceWorkers(4, 1),
        SourceWorkers.of(train, false, Optional.empty(), Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"random,NOT_JUDGED", "product,CONSISTENT"})
  void sourcesAreClearedOnlyIfTheLabelCanBePredicted(String labels, Diagnosis expected)
      throws IOException {
    Dataset train =
        read(
            0,
            2,
            Stream.of("a", "b", "c", "d")
                .flatMap(name -> rows(name, 400, 2, labels).stream())
                .toList());
    assertEquals(
        Collections.nCopies(4, expected),
        SourceAudit.of(train).findings().stream().map(SourceFinding::diagnosis).toList());
  }

  @Test
  void theFingerprintCoversTheSources() throws IOException {
    RowSources sources = read(3, 2, List.of()).rowSources().orElseThrow();
    Hasher first = Hashing.murmur3_128().newHasher();
    Hasher second = Hashing.murmur3_128().newHasher();
    sources.only(new int[] {0, 1}).addTo(first);
    sources.only(new int[] {0, 200}).addTo(second);
    assertNotEquals(first.hash(), second.hash());
  }

  private static int rowsOfBadSources(Dataset train) {
    RowSources sources = train.rowSources().orElseThrow();
    return (int)
        IntStream.range(0, train.size())
            .filter(row -> sources.names().get(sources.sourceOf(row)).startsWith("bad"))
            .count();
  }
}
