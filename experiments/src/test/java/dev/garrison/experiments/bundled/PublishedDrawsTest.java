package dev.garrison.experiments.bundled;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first weights, batches and masks are those of He, Karimireddy and Jaggi 2022. */
class PublishedDrawsTest {
  /** Their logs have four decimals. */
  @Test
  @Tag("extras")
  void theFirstLossesAreThoseInTheAuthorsLogs() throws URISyntaxException {
    String data = System.getenv("GARRISON_DATA_DIR");
    assumeTrue(
        data != null && Files.isDirectory(Path.of(data, "mnist")),
        "needs $GARRISON_DATA_DIR/mnist");
    try (Experiments experiments = new Experiments()) {
      String net = "mnist,mean:0.1307,std:0.3081,model:(gossipnet,pytorch-seed:0),partition:";
      assertEquals(2.3007, firstLoss(experiments.create(net + "pytorch-halves"), 20), 1e-4);
      assertEquals(
          2.3055, firstLoss(experiments.create(net + "(pytorch-iid,replicas:16)"), 5), 1e-4);
    }
  }

  private static double firstLoss(Experiment experiment, int nodes) {
    Dataset train = experiment.train();
    Seed seed = new Seed(1);
    Batch batch = new Batch(train.shape(), 32);
    double sum = 0;
    try (Replica replica =
            new Replica(experiment.model(), train.shape(), ReplicaOptions.defaults());
        GradientComputer lane = replica.lane(32);
        Parameters first = Parameters.copyOf(replica.initialParameters(seed))) {
      for (int[] shard : experiment.partition().assign(train, nodes, seed)) {
        try (BatchSampler sampler =
            new BatchSampler(train, shard, seed, experiment.partition().order())) {
          sampler.fill(0, batch);
        }
        sum += lane.gradient(first, batch, seed, new float[0]);
      }
    }
    return sum / nodes;
  }
}
