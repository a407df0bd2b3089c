package dev.garrison.experiments.imported;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.ByteSource;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.files.KerasFiles;
import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.JointEvaluation;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.schema.Inputs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.DataType;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TInt64;

/**
 * A model from a SavedModel whose signatures compute losses and gradients from one vector of
 * parameters. With n examples, d parameters and s running averages, the file has:
 *
 * <ul>
 *   <li>{@code gradient}: takes {@code parameters} float [d], {@code inputs} float [n, …], {@code
 *       targets} [n] or [n, …], which are float or, for classes, int64, and {@code seed} int64 []
 *       if it draws. It gives {@code loss} float [], the mean over the examples, {@code gradient}
 *       float [d], and {@code state} float [s] if there are running averages: what this batch adds
 *       to them.
 *   <li>{@code evaluate}: takes {@code parameters}, {@code inputs}, {@code targets}, and the
 *       averages as {@code state}. It gives {@code loss} float [], the sum over the examples, for
 *       classes {@code correct} [], the number of right answers, and optionally {@code outputs}
 *       float [n, …]: logits of the classes, or values. A loss that takes both labels and
 *       probabilities also gives {@code values}, which replaces {@code outputs} for the latter.
 *   <li>{@code initial}: takes nothing or {@code seed}. It gives {@code parameters} float [d] and
 *       {@code state} float [s]. A file without running averages may leave it out: parameters then
 *       begin with draws from a normal distribution of mean 0 and standard deviation 0.05.
 * </ul>
 *
 * <p>A model that scales its inputs itself calls them {@code raw_inputs}.
 *
 * <p>Immutable, any thread.
 */
public final class ImportedModel implements ModelWithGradient {
  private static final String PARAMETERS = "parameters";
  private static final String TARGETS = "targets";
  private static final String STATE = "state";
  private static final String SEED = "seed";
  private static final String LOSS = "loss";
  private static final String GRADIENT = "gradient";
  private static final String CORRECT = "correct";
  private static final String OUTPUTS = "outputs";
  private static final String VALUES = "values";
  private static final double DEVIATION = 0.05;

  private static final List<DataType> FLOAT = List.of(DataType.DT_FLOAT);
  private static final List<DataType> CLASS = List.of(DataType.DT_INT64, DataType.DT_FLOAT);
  private static final List<DataType> NUMBER =
      List.of(DataType.DT_INT32, DataType.DT_INT64, DataType.DT_FLOAT);
  private static final Shape SCALAR = Shape.scalar();

  private final SavedModelFile file;
  private final DataShape data;
  private final ImportedFunction gradient;
  private final ImportedFunction evaluate;
  private final Optional<ImportedFunction> initial;
  private final InputAdapter gradientInputs;
  private final InputAdapter evaluateInputs;
  private final int dimension;
  private final int stateSize;

  private ImportedModel(SavedModelFile file, boolean trusted, DataShape data, Inputs inputs) {
    this.file = file;
    this.data = data;
    if (file.graph().containsSignatureDef("serving_default")
        && !file.graph().containsSignatureDef("gradient")) {
      throw new UserException("only predicts, and has no signature gradient")
          .withRemedy(KerasFiles.REMEDY);
    }
    gradient = ImportedFunction.of(file.graph(), "gradient", trusted);
    evaluate = ImportedFunction.of(file.graph(), "evaluate", trusted);
    initial =
        file.graph().containsSignatureDef("initial")
            ? Optional.of(ImportedFunction.of(file.graph(), "initial", trusted))
            : Optional.empty();
    dimension = gradient.input(PARAMETERS).length();
    stateSize = gradient.gives(STATE) ? gradient.output(STATE).length() : 0;
    gradientInputs = new InputAdapter(gradient, data.input(), inputs);
    checkGradient();
    evaluateInputs = new InputAdapter(evaluate, data.input(), inputs);
    checkEvaluate();
    checkInitial();
  }

  /**
   * Reads a SavedModel and checks what it says about itself. Nothing of it is run.
   *
   * @param from where the file is read
   * @param dir its folder
   * @param trusted whether it may do more than compute: use files, say
   * @param data what it is to be trained on
   * @param inputs tell the scaling, which is undone for a model with {@code raw_inputs}
   * @throws UserException if a signature is missing, has another form, or may do more
   */
  public static ImportedModel load(
      ModelFile from, Path dir, boolean trusted, DataShape data, Inputs inputs) {
    try {
      return new ImportedModel(SavedModelFile.read(from, dir), trusted, data, inputs);
    } catch (UserException e) {
      throw new UserException("saved-model %s: %s".formatted(dir, e.getMessage()), e);
    }
  }

  /**
   * Tells the experiment {@code npz} which targets a model takes, if it answers several times per
   * example, and that the model takes the arrays unscaled, as it does in Keras. Arguments that are
   * given stay, and other experiments are returned as they are.
   *
   * @throws UserException if the model cannot be read
   */
  public static PluginSpec withTargets(ModelFile from, Path dir, PluginSpec data) {
    try {
      return data.name().equals("npz")
          ? DeclaredTargets.addTo(
              data.set("scale", data.args().getOrDefault("scale", "false")),
              SavedModelFile.read(from, dir).graph())
          : data;
    } catch (UserException e) {
      throw new UserException("saved-model %s: %s".formatted(dir, e.getMessage()), e);
    }
  }

  private void checkGradient() {
    gradient.checkInputs(ImmutableSet.of(PARAMETERS, InputAdapter.key(gradient), TARGETS, SEED));
    checkTargets(gradient);
    if (gradient.takes(SEED)) {
      gradient.input(SEED).check(List.of(DataType.DT_INT64), SCALAR);
    }
    gradient.output(LOSS).check(FLOAT, SCALAR);
    gradient.output(GRADIENT).check(FLOAT, Shape.of(dimension));
  }

  private void checkEvaluate() {
    evaluate.checkInputs(
        stateSize == 0
            ? ImmutableSet.of(PARAMETERS, InputAdapter.key(evaluate), TARGETS)
            : ImmutableSet.of(PARAMETERS, InputAdapter.key(evaluate), TARGETS, STATE));
    evaluate.input(PARAMETERS).check(FLOAT, Shape.of(dimension));
    checkTargets(evaluate);
    if (evaluate.takes(STATE)) {
      evaluate.input(STATE).check(FLOAT, Shape.of(stateSize));
    }
    evaluate.output(LOSS).check(FLOAT, SCALAR);
    if (data.isClassification()) {
      if (!evaluate.gives(CORRECT)) {
        throw new UserException("signature evaluate: no output correct")
            .withRemedy("the data have classes, so export the model with a loss for classes");
      }
      evaluate.output(CORRECT).check(NUMBER, SCALAR);
    }
    if (hasOutputs()) {
      evaluate.output(outputsKey()).check(FLOAT, outputShape());
    }
  }

  private void checkInitial() {
    initial.ifPresent(function -> {
      function.checkInputs(ImmutableSet.of(SEED));
      function.output(PARAMETERS).check(FLOAT, Shape.of(dimension));
    });
    if (stateSize > 0) {
      initial
          .orElseThrow(() -> new UserException("no signature initial, which a state needs"))
          .output(STATE)
          .check(FLOAT, Shape.of(stateSize));
    }
  }

  private void checkTargets(ImportedFunction function) {
    DeclaredTensor targets = function.input(TARGETS).checkAnyNumber();
    long count = targets.shape().tail().size();
    if (count > 1 && data.targets() == 1) {
      throw new UserException(
              "%s: the model takes %d targets per example, and the data have one"
                  .formatted(targets.where(), count))
          .withRemedy(
              "train on data:(npz,file:FILE) with such a y, or export a classifier with targets=one-hot");
    }
    targets.check(
        data.isClassification() ? CLASS : FLOAT,
        count == data.targets() ? targets.shape() : withBatch(List.of(data.targets())));
  }

  private String outputsKey() {
    return !data.isClassification() && evaluate.gives(VALUES) ? VALUES : OUTPUTS;
  }

  private Shape outputShape() {
    int width = Math.max(1, data.classes());
    return withBatch(data.targets() == 1 ? List.of(width) : List.of(data.targets(), width));
  }

  private static Shape withBatch(List<Integer> sizes) {
    return Shape.of(Shape.UNKNOWN_SIZE)
        .append(Shape.of(sizes.stream().mapToLong(Integer::longValue).toArray()));
  }

  /** SHA-256 of the file, in hexadecimal digits. */
  public String hash() {
    return file.hash();
  }

  /** The file that it was read from. */
  public ByteSource file() {
    return file.bytes();
  }

  @Override
  public boolean fits(DataShape other) {
    return data.equals(other);
  }

  @Override
  public ImmutableList<Weight> weights(DataShape shape) {
    return ImmutableList.of(
        new Weight(
            PARAMETERS,
            ImmutableList.of(dimension),
            initial
                .<Initializer>map(function -> new ImportedValues(function, PARAMETERS))
                .orElseGet(() -> Initializers.normal(DEVIATION))));
  }

  @Override
  public ImmutableList<Weight> state(DataShape shape) {
    return stateSize == 0
        ? ImmutableList.of()
        : ImmutableList.of(
            new Weight(
                STATE,
                ImmutableList.of(stateSize),
                new ImportedValues(initial.orElseThrow(), STATE)));
  }

  @Override
  public Slope slope(
      Pass pass, DataShape shape, Operand<TFloat32> inputs, Operand<TFloat32> targets) {
    Ops tf = pass.tf();
    Map<String, Operand<?>> arguments = new HashMap<>();
    arguments.put(PARAMETERS, pass.weight());
    gradientInputs.put(tf, inputs, arguments);
    arguments.put(TARGETS, targets(tf, gradient, targets));
    if (gradient.takes(SEED)) {
      arguments.put(SEED, tf.gather(pass.seed(0), tf.constant(0), tf.constant(0)));
    }
    Map<String, Operand<?>> results = gradient.call(tf, arguments);
    if (stateSize > 0) {
      pass.report(floats(tf, results.get(STATE), Shape.of(stateSize)));
    }
    return new Slope(
        floats(tf, results.get(LOSS), SCALAR),
        floats(tf, results.get(GRADIENT), Shape.of(dimension)));
  }

  @Override
  public Sums sums(
      Pass pass, DataShape shape, Operand<TFloat32> inputs, Operand<TFloat32> targets) {
    return sums(pass.tf(), evaluate(pass, inputs, targets));
  }

  private Sums sums(Ops tf, Map<String, Operand<?>> results) {
    return new Sums(
        floats(tf, results.get(LOSS), SCALAR),
        data.isClassification() ? tf.dtypes.cast(results.get(CORRECT), TInt32.class) : null);
  }

  @Override
  public JointEvaluation jointEvaluation(
      Supplier<Pass> passes, DataShape shape, Operand<TFloat32> inputs, Operand<TFloat32> targets) {
    Pass pass = passes.get();
    Map<String, Operand<?>> results = evaluate(pass, inputs, targets);
    return new JointEvaluation(
        sums(pass.tf(), results),
        Optional.ofNullable(results.get(outputsKey()))
            .map(all -> floats(pass.tf(), all, outputShape())));
  }

  @Override
  public boolean hasOutputs() {
    return evaluate.gives(outputsKey());
  }

  /** Comes from {@code evaluate}, which gets zeros for targets. */
  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape shape, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TInt32> examples = tf.gather(tf.shape(inputs), tf.array(0), tf.constant(0));
    Operand<TFloat32> targets =
        tf.fill(tf.math.mul(examples, tf.constant(data.targets())), tf.constant(0f));
    return floats(tf, evaluate(pass, inputs, targets).get(outputsKey()), outputShape());
  }

  private Map<String, Operand<?>> evaluate(
      Pass pass, Operand<TFloat32> inputs, Operand<TFloat32> targets) {
    Map<String, Operand<?>> arguments = new HashMap<>();
    arguments.put(PARAMETERS, pass.weight());
    evaluateInputs.put(pass.tf(), inputs, arguments);
    arguments.put(TARGETS, targets(pass.tf(), evaluate, targets));
    if (evaluate.takes(STATE)) {
      arguments.put(STATE, pass.state());
    }
    return evaluate.call(pass.tf(), arguments);
  }

  /** Targets in the type and the shape that a function takes. */
  private Operand<?> targets(Ops tf, ImportedFunction function, Operand<TFloat32> flat) {
    DeclaredTensor form = function.input(TARGETS);
    Operand<TFloat32> shaped =
        form.shape().numDimensions() == 1 ? flat : tf.reshape(flat, tf.array(-1, data.targets()));
    if (form.shape().numDimensions() > 2) {
      shaped = tf.reshape(flat, tf.constant(form.shape().asArray()));
    }
    return form.type() == DataType.DT_INT64 ? tf.dtypes.cast(shaped, TInt64.class) : shaped;
  }

  /** The file may leave sizes of its outputs open: these are then looked at when they are there. */
  private static Operand<TFloat32> floats(Ops tf, Operand<?> result, Shape shape) {
    return tf.ensureShape(result.asOutput().expect(TFloat32.class), shape);
  }
}
