package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlimFilesTest {
  private static final String NEEDS =
      "needs TFRecord files NAME_train*.tfrecord, and NAME_test*.tfrecord or"
          + " NAME_validation*.tfrecord";

  @TempDir private Path folder;

  private void records(String name, long... labels) throws IOException {
    List<byte[]> examples =
        Arrays.stream(labels).mapToObj(label -> Pictures.example(new byte[0], label)).toList();
    Files.write(folder.resolve(name), Pictures.records(examples));
  }

  private Split load(String... testSplit) {
    return SlimFiles.load("slim-data", folder, 48, Arrays.stream(testSplit).findFirst(), true);
  }

  private String failure() {
    return assertThrows(UserException.class, this::load).getMessage();
  }

  private static List<Integer> labels(Dataset data) {
    return IntStream.range(0, data.size()).mapToObj(i -> (int) data.target(i)).toList();
  }

  @Test
  void labelsBeginWithZeroAndHaveNames() throws IOException {
    records("cifar10_train.tfrecord", 1, 0);
    records("cifar10_test.tfrecord", 2);
    Files.writeString(folder.resolve("labels.txt"), "0:cat\n1:dog: small\n2:eel\n3:fox\n");
    Split split = load();

    assertEquals(new DataShape(ImmutableList.of(48, 48, 3), 4), split.train().shape());
    assertEquals(List.of(1, 0), labels(split.train()));
    assertEquals(List.of(2), labels(split.test()));
    assertEquals(
        List.of("cat", "dog: small", "eel", "fox"), split.test().fingerprint().classNames());
    assertEquals(Optional.of(folder), split.place());
  }

  @Test
  void aPartMayHaveSeveralFilesAndNoNames() throws IOException {
    records("flowers_train_00001-of-00002.tfrecord", 2);
    records("flowers_train_00000-of-00002.tfrecord", 0, 1);
    records("flowers_validation_00000-of-00001.tfrecord", 0);

    assertEquals(List.of(0, 1, 2), labels(load().train()));
    assertEquals(3, load().train().shape().classes());
  }

  @Test
  void testImagesAreThoseOfTestUnlessTheUserNamesAPart() throws IOException {
    records("train-00000-of-00001", 0, 1);
    records("validation-00000-of-00001", 0);
    records("test-00000-of-00001", 1);

    assertEquals(List.of(1), labels(load().test()));
    assertEquals(List.of(0), labels(load("validation").test()));
  }

  @Test
  void saysWhatIsMissing() throws IOException {
    String start = "slim-data: data-dir " + folder + ": ";
    assertEquals(start + NEEDS + "; is empty", failure());
    records("a_train.tfrecord", 0, 1);
    assertEquals(start + NEEDS + "; has none of test or validation", failure());
    records("b_test.tfrecord", 0, 1);
    assertEquals(
        start + "has files of several data sets, a and b; give each a folder of its own",
        failure());
  }

  @Test
  void namesOfClassesFitTheImages() throws IOException {
    records("a_train.tfrecord", 0, 2);
    records("a_test.tfrecord", 0);
    Path names = folder.resolve("labels.txt");
    Files.writeString(names, "0:cat\n1:dog\n");
    assertEquals(
        "slim-data: data-dir "
            + folder
            + ": labels.txt names 2 classes, but there are images of class 2; correct it, or remove"
            + " it",
        failure());
    Files.writeString(names, "0:cat\n2:dog\n");
    assertEquals(
        names + ": line 2: expected \"1:NAME\", got \"2:dog\"; correct it, or remove the file",
        failure());
  }
}
