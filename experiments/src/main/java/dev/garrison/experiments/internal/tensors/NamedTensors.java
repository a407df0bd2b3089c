package dev.garrison.experiments.internal.tensors;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.UserJson;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.internal.Graphless;
import dev.garrison.experiments.internal.tensors.Safetensors.Tensor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A model without a graph: the tensors of a safetensors file. Immutable, any thread. */
public final class NamedTensors implements Model, Graphless {
  private static final String STATE = "garrison.state";
  private static final Pattern KERAS = Pattern.compile("moving_(mean|variance)(:\\d+)?$");

  private final Safetensors file;
  private final List<Tensor> parameters;
  private final List<Tensor> state;

  NamedTensors(Safetensors file, boolean kerasStatistics) {
    this.file = file;
    Predicate<String> listed = stateNames(file, kerasStatistics);
    Predicate<Tensor> isState = tensor -> !tensor.type().isFloat() || listed.test(tensor.name());
    parameters = file.tensors().stream().filter(isState.negate()).toList();
    state = file.tensors().stream().filter(isState).toList();
    if (parameters.stream().allMatch(tensor -> tensor.size() == 0)) {
      throw new UserException("has no parameters to train").withRemedy("unfreeze a layer");
    }
    file.tensors().forEach(this::checkValues);
  }

  /** Those that the metadata list, or else the frameworks' names for running statistics. */
  private static Predicate<String> stateNames(Safetensors file, boolean kerasStatistics) {
    if (file.metadata(STATE).isEmpty()) {
      return name ->
          name.endsWith("running_mean")
              || name.endsWith("running_var")
              || (kerasStatistics && KERAS.matcher(name).find());
    }
    ImmutableList<UserJson> names = UserJson.parse(STATE, file.metadata(STATE).get()).items();
    for (UserJson name : names) {
      if (file.tensors().stream().map(Tensor::name).noneMatch(name.text()::equals)) {
        throw name.expected("a tensor's name");
      }
    }
    return names.stream().map(UserJson::text).toList()::contains;
  }

  private void checkValues(Tensor tensor) {
    double most = tensor.type().isFloat() ? Float.MAX_VALUE : 1 << 24;
    ByteBuffer values = file.values(tensor);
    for (int i = 0; i < tensor.size(); i++) {
      double value = tensor.type().get(values);
      if (!(Math.abs(value) <= most)) {
        throw new UserException(
                "%s: expected finite floats, or integers up to 2^24, got %s"
                    .formatted(Escape.excerpt(tensor.name()), value))
            .withRemedy("leave such constants out of the file");
      }
    }
  }

  @Override
  public boolean fits(DataShape data) {
    return true;
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return parameters.stream().map(this::weight).collect(toImmutableList());
  }

  @Override
  public ImmutableList<Weight> state(DataShape data) {
    return state.stream().map(this::weight).collect(toImmutableList());
  }

  private Weight weight(Tensor tensor) {
    return new Weight(
        tensor.name(),
        tensor.shape(),
        (random, out, from, to) -> {
          ByteBuffer values = file.values(tensor);
          for (int i = from; i < to; i++) {
            out[i] = (float) tensor.type().get(values);
          }
        });
  }

  /** Sites report running averages, which their layers have smoothed already. */
  @Override
  public double stateDecay() {
    return 0;
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    throw new UserException(NO_GRAPH);
  }

  /** Writes {@code model.safetensors}, with the names, types and metadata of the initial file. */
  @Override
  public void write(Path dir, float[] values) throws IOException {
    Files.write(
        dir.resolve("model.safetensors"), file.with(Iterables.concat(parameters, state), values));
  }
}
