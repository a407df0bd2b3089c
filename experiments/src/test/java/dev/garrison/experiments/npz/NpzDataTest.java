package dev.garrison.experiments.npz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.schema.Label;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NpzDataTest {
  private static final byte[] X = Npys.array("|u1", false, "2, 2, 1", new byte[] {0, 7, -128, -1});
  private static final byte[] Y = Npys.floats("2,", 0, 1);
  @TempDir Path dir;

  @Test
  void unscaledInputsStayAndTheSchemaNamesTheClasses() throws IOException {
    Experiment npz =
        create(
            ",scale:false",
            X,
            Npys.array("|S3", false, "2,", "ox\0cat".getBytes(UTF_8)),
            Npys.floats("1, 2, 1", -0.5, 50_000),
            Npys.array("|S3", false, "1,", "dog".getBytes(UTF_8)));
    assertEquals(new DataShape(ImmutableList.of(2, 1), 3), npz.schema().shape());
    assertEquals(
        new Label.Classes("label", ImmutableList.of("cat", "dog", "ox")), npz.schema().label());
    assertArrayEquals(new float[] {0, 7, 128, 255}, all(npz.train()).inputs());
    assertArrayEquals(new float[] {2, 0}, all(npz.train()).targets());
    assertArrayEquals(new float[] {-0.5f, 50_000}, all(npz.test()).inputs());
    assertEquals(1, npz.test().target(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | 2, | 1 0 | 2 | [1.0, 0.0]",
        "'' | 2, 1 | 0 2 | 3 | [0.0, 2.0]",
        "'' | 2, | 1 -1 | 2 | [1.0, 0.0]",
        "'' | 2, | 0.5 900 | 0 | [0.5, 900.0]",
        "'' | 2, 3 | 0 0 1 1 0 0 | 3 | [2.0, 0.0]",
        "'' | 2, 2 | 1 2 3 9 | 10 | [1.0, 2.0, 3.0, 9.0]",
        ",classes:10 | 2, | 3 8 | 10 | [3.0, 8.0]",
        ",task:regression | 2, | 3 8 | 0 | [3.0, 8.0]"
      })
  void readsTargets(String arguments, String shape, String values, int classes, String targets)
      throws IOException {
    byte[] y =
        Npys.floats(
            shape,
            Splitter.on(' ').splitToStream(values).mapToDouble(Double::parseDouble).toArray());
    Dataset test = create(arguments + ",scale:false", X, y, X, y).test();
    assertEquals(classes, test.shape().classes());
    assertEquals(targets, Arrays.toString(all(test).targets()));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "0,"})
  void findsAClassWithoutExamples(float first, String empty) {
    assertEquals(
        Optional.ofNullable(empty),
        new NpzLabels(new float[] {first, 1, 2}, 1, ImmutableList.of("0", "1", "2")).emptyClass());
  }

  @Test
  void manyWholeNumbersAreClassesIfTheyCountFromZero() throws IOException {
    byte[] ids = Npys.floats("500,", IntStream.range(0, 500).mapToDouble(k -> k % 100).toArray());
    byte[] ages =
        Npys.floats("500,", IntStream.range(0, 500).mapToDouble(k -> 18 + k % 60).toArray());
    assertEquals(100, create("", ids, ids, ids, ids).train().shape().classes());
    assertEquals(0, create("", ids, ages, ids, ages).train().shape().classes());
    assertNotEquals(
        create("", ids, ids, ids, ids).fingerprint(),
        create("", ages, ids, ids, ids).fingerprint());
  }

  @Test
  void arraysWithoutATestPartAreSplit() throws IOException {
    byte[] rows = Npys.floats("50,", IntStream.range(0, 50).asDoubleStream().toArray());
    Path file = Npys.zip(dir.resolve("xy.npz"), List.of("X", "y"), rows, rows);
    Split split =
        NpzData.load(
                file,
                CsvChoices.Task.AUTO,
                OptionalInt.empty(),
                Optional.empty(),
                TestShare.DEFAULTS)
            .split();
    Set<String> seen = new HashSet<>();
    for (Dataset part : List.of(split.train(), split.test())) {
      Batch one = new Batch(part.shape(), 1);
      for (int k = 0; k < part.size(); k++) {
        part.read(k, one, 0);
        assertEquals(Float.parseFloat(part.source(k).orElseThrow()), one.inputs()[0]);
        assertEquals(one.inputs()[0], part.target(k));
        assertTrue(seen.add(part.source(k).orElseThrow()));
      }
    }
    assertEquals(List.of(50, 10), List.of(seen.size(), split.test().size()));
    assertEquals(25, create(",test-share:0.5", rows, rows).test().size());
    assertNotEquals(
        split.test().fingerprint(), create(",data-seed:2", rows, rows).test().fingerprint());
    assertThrows(UserException.class, () -> create(",test-share:0.5", X, Y, X, Y));
  }

  @Test
  void refusalsNameTheArray() {
    assertRefused("has no array y_test, only [X_train, y_train, x_test]", X, Y, X);
    assertRefused("y_test: has 1 examples, but its inputs have 2", X, Y, X, Npys.floats("1,", 0));
    assertRefused("x_test: expected examples of shape [2, 1]", X, Y, Y, Y);
    assertRefused("x_test: example 1, value 0", Y, Y, Npys.floats("2,", 0, Double.NaN), Y);
    assertRefused("X_train: its shape needs 8000000000 bytes", Npys.floats("1000000000,", 1));
    assertRefused("exceeds the limit", Npys.floats("2, 4294967296, 4294967296"));
    byte[] multiLabel = Npys.floats("2, 3", 1, 1, 0, 0, 0, 0);
    assertRefused("y_train: has 3 values per example", X, multiLabel, X, multiLabel);
  }

  @Test
  void tokensBeyondTheModelsVocabularyAreRefused() throws IOException {
    byte[] tokens = Npys.floats("1, 3", 5, 6, 7);
    byte[] tags = Npys.floats("1, 3", 0, 1, 2);
    Experiment narrow = create("", tokens, tags, tokens, tags);
    assertThrows(UserException.class, () -> narrow.tryOut(null));
    create(",classes:8", tokens, tags, tokens, tags).tryOut(null);
  }

  private void assertRefused(String part, byte[]... arrays) {
    String message = assertThrows(UserException.class, () -> create("", arrays)).getMessage();
    assertTrue(message.contains(part), message);
  }

  private Experiment create(String arguments, byte[]... arrays) throws IOException {
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Experiment.KIND, Model.KIND, Partition.KIND), List.of())) {
      return Experiment.create(
          registry,
          PluginSpec.parse("npz,file:" + Npys.zip(dir.resolve("a.npz"), arrays) + arguments),
          new Seed(1));
    }
  }

  private static Batch all(Dataset data) {
    Batch batch = new Batch(data.shape(), data.size());
    IntStream.range(0, data.size()).forEach(k -> data.read(k, batch, k));
    return batch;
  }
}
