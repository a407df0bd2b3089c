package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.TableCache;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvChoices.Header;
import dev.garrison.experiments.datasets.CsvChoices.Separator;
import dev.garrison.experiments.datasets.CsvChoices.Task;
import dev.garrison.experiments.schema.TableInputs.Missing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvTableTest {
  /** Results are rounded to floats, from values of about 1. */
  private static final float ROUNDING = 1e-6f;

  @TempDir Path folder;

  private Path file(String name, String... lines) throws IOException {
    return Files.writeString(folder.resolve(name), String.join("\n", lines) + "\n");
  }

  private CsvChoices choices(Path file, String label) {
    return new CsvChoices(
        file,
        label,
        Header.AUTO,
        Optional.empty(),
        OptionalDouble.empty(),
        1,
        Task.AUTO,
        Missing.REFUSE,
        Separator.AUTO);
  }

  /** With the same table for tests unless there is another: then all rows are training rows. */
  private Split load(Path train, Path test, String label, Missing missing) {
    return split(
        new CsvChoices(
            train,
            label,
            Header.AUTO,
            Optional.of(test),
            OptionalDouble.empty(),
            1,
            Task.AUTO,
            missing,
            Separator.AUTO));
  }

  private static float[] inputs(Dataset data, int index) {
    Batch example = new Batch(data.shape(), 1);
    data.read(index, example, 0);
    return example.inputs();
  }

  private static float[] targets(Dataset data) {
    float[] targets = new float[data.size()];
    for (int i = 0; i < targets.length; i++) {
      targets[i] = data.target(i);
    }
    return targets;
  }

  private String refusal(CsvChoices choices) {
    String message = assertThrows(UserException.class, () -> split(choices)).getMessage();
    return message.replace(folder + "/", "");
  }

  private String refusal(String... lines) throws IOException {
    return refusal(choices(file("t.csv", lines), "last"));
  }

  @Test
  void numbersAreStandardizedAsTheTrainingRowsSay() throws IOException {
    // Mean 4 and deviation 2 of 2, 2, 6, 6; the second column does not vary
    Path train = file("train.csv", "2,5,a", "2,5,b", "6,5,a", "6,5,b");
    Path test = file("test.csv", "8,6,a");
    Split split = load(train, test, "last", Missing.REFUSE);
    assertEquals(new DataShape(ImmutableList.of(2), 2), split.train().shape());
    assertArrayEquals(new float[] {-1, 0}, inputs(split.train(), 0));
    assertArrayEquals(new float[] {1, 0}, inputs(split.train(), 3));
    assertArrayEquals(new float[] {2, 0}, inputs(split.test(), 0), ROUNDING);
  }

  @Test
  void wordsAreOneHotInTheOrderOfTheTrainingRows() throws IOException {
    Path train = file("train.csv", "colour,kind", "red,1", "blue,0", "red,1");
    Path test = file("test.csv", "colour,kind", "blue,0", "green,1");
    Split split = load(train, test, "kind", Missing.REFUSE);
    assertArrayEquals(new float[] {1, 0}, inputs(split.train(), 0));
    assertArrayEquals(new float[] {0, 1}, inputs(split.train(), 1));
    assertArrayEquals(new float[] {0, 1}, inputs(split.test(), 0));
    assertArrayEquals(new float[] {0, 0}, inputs(split.test(), 1), "unseen in training");
  }

  @Test
  void theLabelMayStandBetweenOtherColumns() throws IOException {
    Path table = file("t.csv", "x,y,z", "1,no,u", "3,yes,v");
    Split split = load(table, table, "y", Missing.REFUSE);
    assertArrayEquals(new float[] {-1, 1, 0}, inputs(split.train(), 0));
    assertArrayEquals(new float[] {1, 0, 1}, inputs(split.train(), 1));
    assertArrayEquals(new float[] {0, 1}, targets(split.train()));
  }

  @Test
  void classesAreInTheOrderOfTheirValuesOrNames() throws IOException {
    Path numbers = file("n.csv", "1,10", "2,9", "3,10");
    assertArrayEquals(
        new float[] {1, 0, 1}, targets(load(numbers, numbers, "1", Missing.REFUSE).train()));
    Path words = file("w.csv", "1,pear", "2,apple", "3,pear");
    Dataset fruit = load(words, words, "last", Missing.REFUSE).train();
    assertArrayEquals(new float[] {1, 0, 1}, targets(fruit));
    assertEquals(ImmutableList.of("apple", "pear"), fruit.fingerprint().classNames());
  }

  @Test
  void fractionsAreValuesToTellAndStandardized() throws IOException {
    Path table = file("t.csv", "1,0.5", "2,2.5");
    Split split = load(table, table, "1", Missing.REFUSE);
    assertEquals(new DataShape(ImmutableList.of(1), 0), split.train().shape());
    assertArrayEquals(new float[] {-1, 1}, targets(split.train()));
  }

  @Test
  void emptyCellsTakeTheMeanOrDropTheirRows() throws IOException {
    Path table = file("t.csv", "1,u,a", ",v,b", "?,,b", "3,v,a");
    Split means = load(table, table, "last", Missing.MEAN);
    assertArrayEquals(new float[] {0, 0, 1}, inputs(means.train(), 1));
    assertArrayEquals(new float[] {0, 0, 0}, inputs(means.train(), 2));
    assertArrayEquals(new float[] {1, 0, 1}, inputs(means.train(), 3));
    Path more = file("u.csv", "1,u,a", ",v,c", "3,v,b");
    Dataset dropped = load(more, more, "last", Missing.DROP).train();
    assertEquals(2, dropped.size());
    assertEquals(2, dropped.shape().classes());
    assertEquals(
        "csv: t.csv: line 2: column 0: is empty (likewise column 1); fill it in, or say missing:mean or missing:drop"
            + " (1 more row has a mistake; garrison data --check names them)",
        refusal(choices(table, "last")));
  }

  private Split drawn(Path table, double share, long seed) {
    return split(
        new CsvChoices(
            table,
            "last",
            Header.FALSE,
            Optional.empty(),
            OptionalDouble.of(share),
            seed,
            Task.REGRESSION,
            Missing.REFUSE,
            Separator.COMMA));
  }

  @Test
  void theSeedDrawsTheTestRows() throws IOException {
    Path table =
        file("t.csv", IntStream.range(0, 50).mapToObj(i -> i * i + "," + i).toArray(String[]::new));
    Split split = drawn(table, 0.3, 1);
    assertEquals(33, split.train().size());
    assertEquals(17, split.test().size());
    float[] all = new float[50];
    System.arraycopy(targets(split.train()), 0, all, 0, 33);
    System.arraycopy(targets(split.test()), 0, all, 33, 17);
    Arrays.sort(all);
    for (int i = 1; i < all.length; i++) {
      assertTrue(all[i] > all[i - 1], "every row once");
    }
    assertEquals(split.test().fingerprint(), drawn(table, 0.3, 1).test().fingerprint());
    assertNotEquals(split.test().fingerprint(), drawn(table, 0.3, 2).test().fingerprint());
  }

  @Test
  void readsWhatSpreadsheetsWrite() throws IOException {
    Path table =
        Files.write(
            folder.resolve("t.csv"),
            "\ufeff\"size; in m\";\"kind\"\r\n1,5;\"a \"\"b\"\"; c\"\r\n\r\n2,5;d\r\n"
                .getBytes(StandardCharsets.UTF_8));
    Dataset train = load(table, table, "kind", Missing.REFUSE).train();
    assertArrayEquals(new float[] {-1}, inputs(train, 0), ROUNDING);
    assertEquals(ImmutableList.of("a \"b\"; c", "d"), train.fingerprint().classNames());
    Path tabs = file("tabs.csv", "1\ta, b", "2\tc");
    assertEquals(2, load(tabs, tabs, "last", Missing.REFUSE).train().size());
  }

  @Test
  void everyMistakeHasItsLineAndWhatToDo() throws IOException {
    assertEquals("csv: t.csv: is empty; it needs a row per example", refusal(""));
    assertEquals(
        "csv: t.csv: line 3: column 0: expected a number, got \"x\"; correct it, or say"
            + " category:0 or drop:0, or list it in missing-values, with missing-values:x and missing:mean",
        refusal("1,a", "2,b", "x,a"));
    assertEquals(
        "csv: t.csv: line 1: column 0: expected a number, got \"size\"; correct it, or say"
            + " header:true if this line holds names",
        refusal("size,2020", "2,1", "3,0"));
    assertEquals(
        "csv: t.csv: line 2: expected 2 cells, as in the first line, got 3; correct it (a cell"
            + " with a separator in it needs quotes)",
        refusal("1,a", "2,b,c", "3,a"));
    assertEquals(
        "csv: t.csv: column 1: all rows are of class \"a\", at least 2 classes are needed; name"
            + " another column as label, or add rows of another class",
        refusal("1,a", "2,a"));
    assertEquals(
        "csv: t.csv: line 1 has one cell, at least 2 are needed; if another sign stands between"
            + " cells, say so with separator:comma, semicolon or tab",
        refusal("1", "2"));
    assertEquals(
        "csv: t.csv: has one row, at least 2 are needed: one is for tests; add some",
        refusal("1,a"));
    assertTrue(refusal("1,\"a\"b", "2,c").startsWith("csv: t.csv: cannot be read: "));
    assertEquals(
        "csv: nowhere.csv: cannot be read: no such file or folder",
        refusal(choices(folder.resolve("nowhere.csv"), "last")));
  }

  @Test
  void anUnknownLabelIsToldWithTheOthers() throws IOException {
    Path named = file("named.csv", "size,kind", "1,a", "2,b");
    assertEquals(
        "csv: named.csv: has no column \"knid\"; give label a number from 0 to 1, last, or a name:"
            + " did you mean \"kind\"?",
        refusal(choices(named, "knid")));
    assertEquals(
        "csv: named.csv: has no column \"2\"; give label a number from 0 to 1, last, or a name:"
            + " size, kind",
        refusal(choices(named, "2")));
    assertEquals(
        "csv: bare.csv: has no column \"kind\"; give label a number from 0 to 1, last (the first"
            + " row holds no names, or say header:true)",
        refusal(choices(file("bare.csv", "1,a", "2,b"), "kind")));
  }

  @Test
  void testRowsHaveTheColumnsAndClassesOfTheTrainingRows() throws IOException {
    Path train = file("train.csv", "size,kind", "1,a", "2,b");
    assertEquals(
        "csv: test.csv: line 2: column kind: class \"c\" is not among the schema's classes, a, b;"
            + " correct it, or add the class to the training rows or the schema",
        testRefusal(train, file("test.csv", "size,kind", "1,c")));
    assertEquals(
        "csv: test.csv: lacks the columns size, kind (line 1 names 1, a); give it the columns of"
            + " the training table",
        testRefusal(train, file("test.csv", "1,a", "2,b")));
  }

  private String testRefusal(Path train, Path test) {
    return assertThrows(UserException.class, () -> load(train, test, "last", Missing.REFUSE))
        .getMessage()
        .replace(folder + "/", "");
  }

  @Test
  void allMistakesAreKnownAtOnce() throws IOException {
    Path table = file("t.csv", "1,a", "x,b", "3", "4,b", "5,a");
    UserException e = assertThrows(UserException.class, () -> split(choices(table, "last")));
    assertEquals(
        ImmutableList.of("line 2", "line 3"),
        Stream.of(e.getSuppressed())
            .map(mistake -> mistake.getMessage().replaceFirst(".*(line \\d+).*", "$1"))
            .collect(ImmutableList.toImmutableList()));
  }

  @Test
  void namesAreNotInputs() throws IOException {
    String message =
        refusal(
            IntStream.range(0, 2000)
                .mapToObj(i -> "person" + i + "," + i % 2)
                .toArray(String[]::new));
    assertEquals(
        "csv: t.csv: column 0: has 1596 different words, such as \"person0\", and at most 1000"
            + " can be inputs; leave it out with drop:0 (several: drop:a+b), or group its words",
        message);
  }

  private static Split split(CsvChoices choices) {
    return CsvTable.read(
            choices,
            PluginSpec.of("csv").bind(CsvOptions.class),
            PluginSpec.of("csv").bind(TableOptions.class),
            new TableCache())
        .split();
  }
}
