package dev.garrison.runner.scenarios;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.Batch;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;

/** Data as somebody else might bring: points on a ring, and the half of it that they are on. */
@Plugin(name = "own-experiment", summary = "points on a ring")
public final class OwnExperiment implements Experiment {
  private final Model model;
  private final Partition partition;

  public OwnExperiment(
      @Arg(name = "model", value = "logistic", help = "the model") PluginSpec model,
      PluginRegistry registry) {
    this.model = registry.create(Model.KIND, model, Bindings.none());
    this.partition = registry.create(Partition.KIND, PluginSpec.of("iid"), Bindings.none());
  }

  private record Ring(int size, double turned) implements Dataset {
    private static final DataShape SHAPE = new DataShape(ImmutableList.of(2), 2);

    @Override
    public DataShape shape() {
      return SHAPE;
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      batch.inputs()[2 * slot] = (float) Math.cos(turned + index);
      batch.inputs()[2 * slot + 1] = (float) Math.sin(turned + index);
      batch.targets()[slot] = target(index);
    }

    @Override
    public float target(int index) {
      return Math.sin(turned + index) > 0 ? 1 : 0;
    }
  }

  @Override
  public Dataset train() {
    return new Ring(500, 0);
  }

  @Override
  public Dataset test() {
    return new Ring(200, 0.5);
  }

  @Override
  public Model model() {
    return model;
  }

  @Override
  public int batchSize() {
    return 10;
  }

  @Override
  public int evalBatchSize() {
    return 100;
  }

  @Override
  public Partition partition() {
    return partition;
  }
}
