package dev.garrison.experiments.tensors;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.common.io.ByteSource;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.tensors.StoredTensor.Block;
import dev.garrison.experiments.tensors.TensorRoles.Role;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.experiments.traits.KeptTensor;
import dev.garrison.experiments.traits.KeptTensor.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Supplier;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A model without a graph: the tensors of a safetensors file. Immutable, any thread. */
public final class NamedTensors implements Model, Graphless {
  private static final long MOST_VALUES = ModelFile.MOST_BYTES / Float.BYTES;

  private final List<StoredTensor> parameters;
  private final List<StoredTensor> state;
  private final Supplier<ImmutableList<KeptTensor>> kept;
  private final ImmutableList<String> order;
  private final TensorExport export;
  private final boolean hasFrozenMarks;
  private final Supplier<Optional<Graphless>> unfrozen;

  NamedTensors(TensorFiles files, TensorRoles roles) {
    parameters = roles.names(Role.TRAINED).stream().map(files.tensors()::get).toList();
    state = roles.names(Role.STATE).stream().map(files.tensors()::get).toList();
    if (parameters.stream().allMatch(tensor -> tensor.size() == 0)) {
      throw new UserException("has no parameters to train").withRemedy("unfreeze a layer");
    }
    long values = Streams.stream(travelling()).mapToLong(StoredTensor::size).sum();
    if (values > MOST_VALUES) {
      throw new UserException(
              "%d values would travel, and the limit is %d".formatted(values, MOST_VALUES))
          .withRemedy("freeze layers before garrison.torch.save, or add train:LAYERS");
    }
    travelling().forEach(NamedTensors::checkValues);
    kept = Suppliers.memoize(() -> describe(files, roles));
    order =
        files.mark("garrison.order").stream()
            .flatMap(names -> names.items().stream())
            .map(UserJson::text)
            .collect(toImmutableList());
    export = new TensorExport(files, roles);
    hasFrozenMarks = !roles.frozenByMarks().isEmpty();
    unfrozen = Suppliers.memoize(() -> unfreeze(files, roles, MOST_VALUES - values));
  }

  private static Optional<Graphless> unfreeze(TensorFiles files, TensorRoles roles, long room) {
    Map<String, StoredTensor> able =
        new HashMap<>(Maps.toMap(roles.frozenByMarks(), files.tensors()::get));
    if (able.values().stream().mapToLong(StoredTensor::size).sum() > room) {
      return Optional.empty();
    }
    able.values().removeIf(tensor -> firstUnfit(tensor).isPresent());
    return able.isEmpty()
        ? Optional.empty()
        : Optional.of(new NamedTensors(files, new TensorRoles(roles, able.keySet())));
  }

  /** Whether {@link #unfrozen} may be present, which takes reading all frozen values to know. */
  public boolean hasFrozenMarks() {
    return hasFrozenMarks;
  }

  @Override
  public Optional<Graphless> unfrozen() {
    return unfrozen.get();
  }

  /** The number of values in its state. */
  public int stateSize() {
    return Math.toIntExact(state.stream().mapToLong(StoredTensor::size).sum());
  }

  /** This model's state: the values of a model with a part of it, and the file's for the rest. */
  public float[] stateAfter(NamedTensors before, float[] values) {
    Set<String> known = Set.copyOf(Lists.transform(before.state, StoredTensor::name));
    FloatBuffer earlier = FloatBuffer.wrap(values);
    float[] all = new float[stateSize()];
    int at = 0;
    for (StoredTensor tensor : state) {
      if (known.contains(tensor.name())) {
        earlier.get(all, at, (int) tensor.size());
      } else {
        tensor.copyTo(all, at);
      }
      at += (int) tensor.size();
    }
    return all;
  }

  private Iterable<StoredTensor> travelling() {
    return Iterables.concat(parameters, state);
  }

  private static void checkValues(StoredTensor tensor) {
    OptionalDouble unfit = firstUnfit(tensor);
    if (unfit.isPresent()) {
      throw new UserException(
              "%s: expected finite floats, or integers up to 2^24, got %s"
                  .formatted(Escape.excerpt(tensor.name()), unfit.getAsDouble()))
          .withRemedy("name such constants in frozen:LAYERS, or leave them out of the file");
    }
  }

  private static OptionalDouble firstUnfit(StoredTensor tensor) {
    double most = tensor.type().isFloat() ? Float.MAX_VALUE : 1 << 24;
    ByteBuffer values = StoredTensor.buffer(Block.MOST_BYTES);
    for (Block block : tensor.blocks()) {
      block.read(values);
      while (values.hasRemaining()) {
        double value = tensor.type().get(values);
        if (!(Math.abs(value) <= most)) {
          return OptionalDouble.of(value);
        }
      }
    }
    return OptionalDouble.empty();
  }

  private static ImmutableList<KeptTensor> describe(TensorFiles files, TensorRoles roles) {
    ImmutableList.Builder<KeptTensor> all = ImmutableList.builder();
    for (String name : roles.names(Role.FROZEN)) {
      StoredTensor tensor = files.tensors().get(name);
      all.add(
          new KeptTensor(
              name, Kind.FROZEN, tensor.shape(), "", tensor.hashes(), tensor.asFloat32()));
    }
    for (String name : roles.names(Role.TIED)) {
      ImmutableList<Integer> shape = files.tensors().get(name).shape();
      all.add(
          new KeptTensor(
              name, Kind.TIED, shape, roles.source(name), ImmutableList.of(), ByteSource.empty()));
    }
    for (String name : roles.names(Role.LOCAL)) {
      all.add(
          new KeptTensor(
              name, Kind.LOCAL, ImmutableList.of(), "", ImmutableList.of(), ByteSource.empty()));
    }
    return all.build();
  }

  @Override
  public ImmutableList<String> labels() {
    return export.labels().names();
  }

  @Override
  public boolean requiresLabels() {
    return export.labels().required();
  }

  @Override
  public ImmutableList<String> order() {
    return order;
  }

  /** The first call reads all frozen values, to hash them. */
  @Override
  public ImmutableList<KeptTensor> kept() {
    return kept.get();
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

  private Weight weight(StoredTensor tensor) {
    return new Weight(
        tensor.name(), tensor.shape(), (random, out, from, to) -> tensor.copyTo(out, from));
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

  /** Writes {@code model.safetensors}, and the other files that the model's library needs. */
  @Override
  public void write(Path dir, float[] values) throws IOException {
    Map<String, FloatBuffer> trained = new HashMap<>();
    int from = 0;
    for (StoredTensor tensor : travelling()) {
      trained.put(tensor.name(), FloatBuffer.wrap(values, from, (int) tensor.size()));
      from += (int) tensor.size();
    }
    export.write(dir, trained);
  }
}
