package dev.garrison.experiments.tensors;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.AbsentExamples;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.sites.SitePartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Sites bring the data and the code; the server has only the tensors. Immutable, any thread. */
@Plugin(
    name = Tensors.NAME,
    summary = "named tensors, for --sites that bring their own code, as in PyTorch")
public final class Tensors implements Federated {
  /** The experiment's name. */
  public static final String NAME = "tensors";

  /** The examples' shape is unknown here, and nothing depends on it. */
  private static final Dataset ABSENT =
      new AbsentExamples(Schema.of(new DataShape(ImmutableList.of(1), 2)));

  private final NamedTensors model;
  private final String hash;

  /** Reads the file. */
  public Tensors(
      @Arg(
              name = "file",
              help =
                  "the initial tensors: a safetensors file, an index of shards, or a model's folder")
          Path file,
      @Arg(
              name = "keras-statistics",
              value = "true",
              earlier = "false",
              help = "moving_mean and moving_variance are state, unless the file lists its state")
          boolean kerasStatistics,
      @Arg(
              name = "marks",
              value = "true",
              earlier = "false",
              help = "whether tensors that the file marks as frozen or tied stay at the sites")
          boolean marks,
      @Arg(
              name = "train",
              help = "the only layers to train, as fc+layer4.*.conv2; other weights are frozen")
          Optional<String> train,
      @Arg(name = "frozen", help = "further layers that never change, with their statistics")
          Optional<String> frozen,
      @Arg(name = "local", help = "further layers that each site keeps to itself")
          Optional<String> local) {
    try {
      TensorFiles files = TensorFiles.read(file);
      TensorRoles.Choices choices =
          new TensorRoles.Choices(kerasStatistics, marks, train, frozen, local);
      model = new NamedTensors(files, new TensorRoles(files, choices));
      hash = files.hash();
    } catch (IOException e) {
      throw new UserException("tensors %s: cannot be read: %s".formatted(file, Reason.of(e)), e);
    } catch (UserException e) {
      throw new UserException("tensors %s: %s".formatted(file, e.getMessage()), e);
    }
  }

  @Override
  public Dataset train() {
    return ABSENT;
  }

  @Override
  public Dataset test() {
    return ABSENT;
  }

  @Override
  public DataFingerprint fingerprint() {
    return new DataFingerprint(ABSENT.fingerprint(), ABSENT.fingerprint(), hash);
  }

  @Override
  public Model model() {
    return model;
  }

  @Override
  public int batchSize() {
    return 1;
  }

  @Override
  public int evalBatchSize() {
    return 1;
  }

  @Override
  public Partition partition() {
    return SitePartition.WHOLE;
  }
}
