package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.images.FolderOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFingerprintTest {
  private static final DataShape PAIRS = new DataShape(ImmutableList.of(2), 3);

  @TempDir private Path temporary;

  private static DataFingerprint of(Dataset train, Dataset test) {
    return new DataFingerprint(train.fingerprint(), test.fingerprint());
  }

  private static DataFingerprint of(Dataset train) {
    return of(train, new NumberedDataset(3, 0));
  }

  private static DataFingerprint of(Path images) {
    Split split =
        new ImagenetFiles(Map.of())
            .load(Optional.of(images), 48, FolderOptions.DEFAULTS, ImagenetFiles.FIRST_LABEL);
    return of(split.train(), split.test());
  }

  /** Three classes of two images, and one of each to test. */
  private Path images(String name) throws IOException {
    Path folder = temporary.resolve(name);
    Pictures.writeFolders(folder, 3, 2);
    return folder;
  }

  private static String difference(DataFingerprint one, DataFingerprint other) {
    return one.difference(other, "here", "there").orElse("none");
  }

  @Test
  void theSameImagesInAnotherFolderAreTheSameData() throws IOException {
    assertEquals(of(images("one")), of(images("other")));
  }

  @Test
  void aRenamedClassIsNamed() throws IOException {
    DataFingerprint before = of(images("one"));
    Path folder = images("other");
    for (String part : List.of("train", "val")) {
      Files.move(folder.resolve(part).resolve("a"), folder.resolve(part).resolve("zapple"));
    }
    assertEquals("class 0 is \"b\" here, \"a\" there", difference(of(folder), before));
  }

  @Test
  void aMissingClassIsNamed() throws IOException {
    DataFingerprint before = of(images("one"));
    Path folder = temporary.resolve("other");
    Pictures.writeFolders(folder, 2, 2);
    assertEquals("class 2, \"c\", is there, not here", difference(of(folder), before));
    assertEquals("class 2, \"c\", is here, not there", difference(before, of(folder)));
  }

  @Test
  void missingImagesAreCounted() throws IOException {
    DataFingerprint before = of(images("one"));
    Path folder = images("other");
    Files.delete(folder.resolve("train/b/i1.JPEG"));
    assertEquals("5 training examples here, 6 there", difference(of(folder), before));
  }

  @Test
  void anImageOfAnotherSizeIsAnotherImage() throws IOException {
    DataFingerprint before = of(images("one"));
    Path folder = images("other");
    Files.write(folder.resolve("val/b/t.JPEG"), Pictures.jpeg(Pictures.picture(30, 30, 1)));
    assertEquals(
        "as many test examples with the same targets, but not the same examples",
        difference(of(folder), before));
  }

  @Test
  void saysWhatFilesAreNow() throws IOException {
    Path folder = images("one");
    Split split =
        new ImagenetFiles(Map.of())
            .load(Optional.of(folder), 48, FolderOptions.DEFAULTS, ImagenetFiles.FIRST_LABEL);
    DataFingerprint before = of(split.train(), split.test());
    Files.delete(folder.resolve("train/b/i1.JPEG"));
    assertEquals(
        "as many training examples with the same targets, but not the same examples",
        difference(of(split.train(), split.test()), before));
  }

  @Test
  void oneValueInMemoryMakesADifference() {
    byte[] labels = {0, 1, 2};
    DataFingerprint one = of(new ImageDataset(PAIRS, new byte[] {1, 2, 3, 4, 5, 6}, labels));
    DataFingerprint other = of(new ImageDataset(PAIRS, new byte[] {1, 2, 3, 4, 5, 7}, labels));
    String expected = "as many training examples with the same targets, but not the same examples";
    assertEquals(expected, difference(one, other));

    float[] targets = {0, 1, 2};
    assertEquals(
        expected,
        difference(
            of(new TableDataset(PAIRS, new float[] {1, 2, 3, 4, 5, 6}, targets)),
            of(new TableDataset(PAIRS, new float[] {1, 2, 3, 4, 5, 7}, targets))));
  }

  @Test
  void classesOfOtherSizesAreNamed() {
    assertEquals(
        "class 0 has 2 training examples here, 1 there",
        difference(of(new NumberedDataset(3, 0, 0, 2)), of(new NumberedDataset(3, 0, 1, 2))));
  }

  @Test
  void otherTargetsOfARegressionAreADifference() {
    assertEquals(
        "the targets of the training examples differ",
        difference(of(new NumberedDataset(0, 1, 2)), of(new NumberedDataset(0, 1, 2.5f))));
  }

  @Test
  void examplesOfAnotherShapeAreDescribed() {
    assertEquals(
        "examples are 1 of 3 classes here, 1 with a real target there",
        difference(of(new NumberedDataset(3, 0)), of(new NumberedDataset(0, 0))));
  }

  @Test
  void aDatasetThatSaysNothingIsKnownByItsExamples() {
    Dataset many = NumberedDataset.cyclic(5000, 3);
    assertEquals(of(many), of(NumberedDataset.cyclic(5000, 3)));
    assertEquals(
        "5000 training examples here, 4999 there",
        difference(of(many), of(NumberedDataset.cyclic(4999, 3))));
  }

  @Test
  void comesBackFromJson() throws IOException {
    DataFingerprint fingerprint = of(images("one"));
    String text = fingerprint.toJson().toString();
    assertEquals(fingerprint, DataFingerprint.of(JsonParser.parseString(text)));
  }

  @Test
  void refusesJsonOfSomethingElse() {
    for (String text : List.of("null", "3", "[]", "{}", "{\"train\":{},\"test\":{}}")) {
      assertThrows(
          IllegalArgumentException.class,
          () -> DataFingerprint.of(JsonParser.parseString(text)),
          text);
    }
    JsonObject half = of(NumberedDataset.cyclic(5, 3)).toJson();
    half.getAsJsonObject("train").remove("targets");
    assertThrows(IllegalArgumentException.class, () -> DataFingerprint.of(half));
  }
}
