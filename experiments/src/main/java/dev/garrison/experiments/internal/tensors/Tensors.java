package dev.garrison.experiments.internal.tensors;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.YieldsName;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.internal.sites.AbsentExamples;
import dev.garrison.experiments.internal.sites.Federated;
import dev.garrison.experiments.internal.sites.SitePartition;
import dev.garrison.experiments.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;

/** Sites bring the data and the code; the server has only the tensors. Immutable, any thread. */
@Plugin(
    name = Tensors.NAME,
    summary = "named tensors, for --sites that bring their own code, as in PyTorch")
@YieldsName
public final class Tensors implements Federated {
  /** The experiment's name. */
  public static final String NAME = "tensors";

  /** The examples' shape is unknown here, and nothing depends on it. */
  private static final Dataset ABSENT =
      new AbsentExamples(Schema.of(new DataShape(ImmutableList.of(1), 2)));

  private final NamedTensors model;
  private final String hash;

  /**
   * Reads the file, and knows Keras's statistics.
   *
   * @deprecated use {@link #Tensors(Path, boolean)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public Tensors(Path file) {
    this(file, true);
  }

  /** Reads the file. */
  public Tensors(
      @Arg(name = "file", help = "safetensors file with the initial tensors") Path file,
      @Arg(
              name = "keras-statistics",
              value = "true",
              earlier = "false",
              help = "moving_mean and moving_variance are state, unless the file lists its state")
          boolean kerasStatistics) {
    try {
      byte[] bytes = ModelFile.HERE.read(file).read();
      model = new NamedTensors(new Safetensors(bytes), kerasStatistics);
      hash = Hashing.sha256().hashBytes(bytes).toString();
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
