package dev.garrison.experiments.bundled;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.datasets.OffsetLabels;
import dev.garrison.experiments.models.MobilenetV1;
import dev.garrison.experiments.models.SlimLenet;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SlimTest {
  private Experiments experiments;

  @BeforeEach
  void load() throws URISyntaxException {
    experiments = new Experiments();
  }

  @AfterEach
  void close() {
    experiments.close();
  }

  @Test
  void theNameSaysNetAndDataset() {
    Experiment slim = experiments.create("slim-mobilenet_v1_025-digits");
    Experiment digits = experiments.create("digits,model:mobilenet_v1_025");

    assertInstanceOf(MobilenetV1.class, slim.model());
    assertEquals(
        digits.model().weights(digits.train().shape()).size(),
        slim.model().weights(slim.train().shape()).size());
    assertEquals(digits.fingerprint(), slim.fingerprint());
    assertEquals(digits.test().size(), slim.test().size());
    assertEquals(digits.batchSize(), slim.batchSize());
    assertEquals(digits.evalBatchSize(), slim.evalBatchSize());
    assertEquals(digits.partition().getClass(), slim.partition().getClass());
    assertEquals(Optional.empty(), slim.attackOn(0));
  }

  @Test
  void aggregathorsArgumentsArrive() {
    Experiment slim =
        experiments.create("slim-lenet-digits,batch-size:7,eval-batch-size:9,weight-decay:0.1");

    assertInstanceOf(SlimLenet.class, slim.model());
    assertEquals(7, slim.batchSize());
    assertEquals(9, slim.evalBatchSize());
  }

  /** Four examples of classes 1 to 4. */
  private record Numbered(DataShape shape) implements Dataset {
    @Override
    public int size() {
      return 4;
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      batch.targets()[slot] = target(index);
    }

    @Override
    public float target(int index) {
      return index + 1;
    }
  }

  @Test
  void labelsMayBeginLater() {
    Dataset digits = experiments.create("digits").train();
    Dataset later = new OffsetLabels(new Numbered(new DataShape(ImmutableList.of(3), 5)), 1);
    assertEquals(4, later.shape().classes());
    Batch batch = new Batch(later.shape(), 2);
    later.read(2, batch, 1);
    assertEquals(2, batch.targets()[1]);
    assertEquals(2, later.target(2));
    assertEquals(
        "labels-offset 1: there is an example of class 0",
        assertThrows(
                UserException.class,
                () -> {
                  Dataset one = new OffsetLabels(digits, 1);
                  for (int i = 0; i < digits.size(); i++) {
                    one.target(i);
                  }
                })
            .getMessage());
    assertThrows(IllegalArgumentException.class, () -> new OffsetLabels(digits, 9));
  }

  /** With all weights 0 the loss is ln 10 whatever the labels; its slope is not. */
  @Test
  @Tag("gate")
  void smoothedLabelsPullLess() {
    Experiment plain = experiments.create("slim-lenet-digits,batch-size:4");
    Experiment smooth = experiments.create("slim-lenet-digits,batch-size:4,label-smoothing:0.5");
    double[] lengths = new double[2];
    for (Experiment slim : List.of(plain, smooth)) {
      DataShape shape = slim.train().shape();
      try (Replica replica = new Replica(slim.model(), shape, ReplicaOptions.defaults());
          GradientComputer computer = replica.lane(4);
          Parameters parameters = Parameters.copyOf(new float[replica.dimension()])) {
        Batch batch = new Batch(shape, 4);
        for (int i = 0; i < 4; i++) {
          slim.train().read(i, batch, i);
        }
        float[] gradient = new float[replica.dimension()];
        float loss = computer.gradient(parameters, batch, new Seed(1), gradient);
        assertEquals(Math.log(10), loss, 1e-5);
        for (float slope : gradient) {
          lengths[slim == plain ? 0 : 1] += slope * (double) slope;
        }
      }
    }
    // Half of each label pulls nowhere
    assertEquals(0.25, lengths[1] / lengths[0], 1e-4);
  }

  @Test
  void onlyADatasetsOwnPreprocessingIsTaken() {
    assertTrue(
        failure("slim-lenet-digits,preprocessing:vgg")
            .startsWith("digits: unknown argument \"preprocessing\""));
  }

  @Test
  void unknownPartsAreNamed() {
    assertTrue(failure("slim-lenet-digit").startsWith("unknown experiment \"digit\"; did you"));
    assertTrue(failure("slim-nasnet_large-digits").startsWith("unknown model \"nasnet_large\""));
  }

  private String failure(String spec) {
    return assertThrows(UserException.class, () -> experiments.create(spec)).getMessage();
  }
}
