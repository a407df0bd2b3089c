package dev.garrison.experiments.bundled;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.CifarSamples;
import dev.garrison.experiments.models.Cnn;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Cifar10Test {
  @TempDir Path folder;
  private Experiments experiments;

  @BeforeEach
  void load() throws IOException, URISyntaxException {
    CifarSamples.write10(folder);
    experiments = new Experiments();
  }

  @AfterEach
  void close() {
    experiments.close();
  }

  private float[] firstBatch(String arguments) {
    Experiment cifar = experiments.create("cifar10,data-dir:" + folder + arguments);
    Batch batch = new Batch(cifar.train().shape(), 1);
    try (BatchSampler sampler = new BatchSampler(cifar.train(), new int[] {4}, new Seed(9))) {
      sampler.fill(0, batch);
    }
    return batch.inputs();
  }

  @Test
  void cnnetIsAggregaThorsNetWithItsPreprocessing() {
    Experiment cnnet = experiments.create("cnnet,nb-fetcher-threads:2,data-dir:" + folder);
    assertInstanceOf(dev.garrison.experiments.models.Cnnet.class, cnnet.model());
    assertEquals(
        experiments.create("cifar10,preprocessing:cifarnet,data-dir:" + folder).schema().digest(),
        cnnet.schema().digest());
  }

  @Test
  void itsOwnModelIsCnn() {
    assertInstanceOf(Cnn.class, experiments.create("cifar10,data-dir:" + folder).model());
  }

  @Test
  void theUserChoosesHowImagesArePrepared() {
    // Image 4 begins with a red of 124.
    assertEquals((124 - 125.3) / 63, firstBatch(",augment:none")[0], 1e-6);
    assertNotEquals(firstBatch(",augment:none")[0], firstBatch(",augment:standard")[0]);
    assertNotEquals(
        firstBatch(",augment:none")[0], firstBatch(",augment:none,preprocessing:cifarnet")[0]);
  }
}
