package dev.garrison.experiments.bundled;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.FixedPlan;
import dev.garrison.experiments.datasets.Pictures;
import dev.garrison.experiments.models.Resnet18;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImagenetTest {
  @TempDir Path folder;

  @Test
  void itsOwnModelIsResnet18On224x224() throws IOException, URISyntaxException {
    Pictures.writeFolders(folder, 3, 2);
    try (Experiments experiments = new Experiments()) {
      Experiment imagenet = experiments.create("imagenet,data-dir:" + folder);
      assertInstanceOf(Resnet18.class, imagenet.model());
      assertEquals(new DataShape(ImmutableList.of(224, 224, 3), 3), imagenet.train().shape());
      assertEquals(6, imagenet.train().size());
      assertEquals(3, imagenet.test().size());
      assertEquals(32, imagenet.batchSize());
      assertEquals(32, imagenet.evalBatchSize());
    }
  }

  @Test
  void aUsersImagesAreCroppedAndMirroredOnlyOnRequest() throws IOException, URISyntaxException {
    Pictures.writeFolders(folder, 2, 2);
    assertTrue(trainsOnTheStoredImages(""));
    assertFalse(trainsOnTheStoredImages(",augment:standard"));
  }

  private boolean trainsOnTheStoredImages(String arguments) throws URISyntaxException {
    try (Experiments experiments = new Experiments()) {
      Dataset train =
          experiments
              .create("imagenet,image-size:16,model:mlp,data-dir:" + folder + arguments)
              .train();
      Batch stored = new Batch(train.shape(), 1);
      train.read(0, stored, 0);
      Batch streamed = new Batch(train.shape(), 1);
      try (BatchStream stream = train.stream(new FixedPlan(train.size(), 1, new Seed(1)))) {
        stream.read(0, streamed);
      }
      return Arrays.equals(stored.inputs(), streamed.inputs());
    }
  }

  @Test
  void theUsersChoicesArrive() throws IOException, URISyntaxException {
    Pictures.writeFolders(folder, 2, 2);
    try (Experiments experiments = new Experiments()) {
      Experiment imagenet =
          experiments.create(
              "imagenet,image-size:40,batch-size:3,eval-batch-size:5,model:for-images,data-dir:"
                  + folder);
      assertEquals(ImmutableList.of(40, 40, 3), imagenet.test().shape().input());
      assertEquals(3, imagenet.batchSize());
      assertEquals(5, imagenet.evalBatchSize());
    }
  }

  @Test
  void imagesTooSmallForAModelAreRefused() throws IOException, URISyntaxException {
    Pictures.writeFolders(folder, 2, 1);
    try (Experiments experiments = new Experiments()) {
      UserException e =
          assertThrows(
              UserException.class,
              () -> experiments.create("imagenet,image-size:31,data-dir:" + folder).model());
      String message = e.getMessage();
      assertTrue(
          message.startsWith(
              "imagenet: model resnet18 does not fit inputs of shape [31, 31, 3] with 2 classes;"
                  + " models that do: "),
          message);
      assertTrue(message.contains(", cnn, "), message);
      assertFalse(message.contains(" resnet18,"), message);
    }
  }

  @Test
  void namesAFolderThatIsNotThere() throws URISyntaxException {
    Path nowhere = folder.resolve("nowhere");
    try (Experiments experiments = new Experiments()) {
      UserException e =
          assertThrows(
              UserException.class, () -> experiments.create("imagenet,data-dir:" + nowhere));
      String message = e.getMessage();
      assertTrue(message.startsWith("imagenet: data-dir " + nowhere + ": needs "), message);
      assertTrue(message.endsWith(" no such folder"), message);
    }
  }
}
