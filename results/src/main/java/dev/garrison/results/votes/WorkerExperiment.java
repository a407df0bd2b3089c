package dev.garrison.results.votes;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.Optional;

/** A run's experiment as one worker of an ensemble sees it: in its own scaling. Immutable. */
public record WorkerExperiment(Experiment shared, Schema schema) implements Experiment {
  /** Scales a table by a worker's own training rows. */
  public static WorkerExperiment fitted(Experiment shared, int[] shard) {
    return new WorkerExperiment(
        shared, RescaledRows.fit(shared.train().subset(shard), shared.schema()));
  }

  /** Examples of the shared experiment as this worker's inputs. */
  Dataset scaled(Dataset examples) {
    return schema.equals(shared.schema())
        ? examples
        : new RescaledRows(examples, shared.schema(), schema);
  }

  @Override
  public Dataset train() {
    return scaled(shared.train());
  }

  @Override
  public Dataset test() {
    return scaled(shared.test());
  }

  @Override
  public SchemaAnnotations annotations() {
    return shared.annotations();
  }

  @Override
  public Model model() {
    return shared.model();
  }

  @Override
  public int batchSize() {
    return shared.batchSize();
  }

  @Override
  public int evalBatchSize() {
    return shared.evalBatchSize();
  }

  @Override
  public Optional<PluginSpec> attackOn(int worker) {
    return shared.attackOn(worker);
  }

  /** It divides the shared examples, so that all workers arrive at the same division. */
  @Override
  public Partition partition() {
    return new Partition() {
      @Override
      public int[][] assign(Dataset data, int workers, Seed seed) {
        return shared.partition().assign(shared.train(), workers, seed);
      }

      @Override
      public BatchOrder order() {
        return shared.partition().order();
      }
    };
  }
}
