package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.device.DeviceFunction;
import dev.garrison.experiments.device.DeviceTensor;
import dev.garrison.experiments.device.FunctionGraph;
import dev.garrison.experiments.device.TensorFlowDevice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.VarHandleOp;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TType;

/**
 * The server's vectors as rows of a device. The update is a function from the old vectors to new
 * ones. It lends them to variables of its own, which copy a shared vector before they write to it.
 */
final class DeviceVariables implements ServerVariables {
  /** TensorFlow's name for a variable that is new at each call, and freed after it. */
  private static final String ANONYMOUS = "cd2c89b7-88b7-44c8-ad83-06c2a9158347";

  private final DeviceSpace<DeviceTensor> space;
  private final TensorFlowDevice device;
  private final ImmutableSortedMap<String, Float> startValues;
  private final ImmutableList<String> scalarNames;
  private final DeviceFunction update;

  /** The parameters, and then the slots in the order of their names. */
  private final Row[] vectors;

  /** Shared by all who ask between two changes, so that they download once; null until one asks. */
  private Parameters current;

  DeviceVariables(Optimizer optimizer, int dimension, DeviceSpace<DeviceTensor> space) {
    this.space = space;
    device = (TensorFlowDevice) space.device();
    startValues = ImmutableSortedMap.copyOf(optimizer.slots());
    scalarNames = ImmutableList.sortedCopyOf(optimizer.scalars(1).keySet());
    vectors = new Row[1 + startValues.size()];
    Arrays.setAll(vectors, _ -> space.takeLasting(dimension));
    update = device.define("the optimizer", graph -> define(graph, optimizer, Shape.of(dimension)));
  }

  /** The inputs are the vectors, the gradient, and the rate with the scalars behind it. */
  private void define(FunctionGraph graph, Optimizer optimizer, Shape shape) {
    Ops tf = graph.tf();
    List<Operand<? extends TType>> variables = new ArrayList<>();
    for (int k = 0; k < vectors.length; k++) {
      VarHandleOp variable =
          tf.varHandleOp(TFloat32.class, shape, VarHandleOp.sharedName(ANONYMOUS));
      Op assigned = tf.assignVariableOp(variable, graph.input(TFloat32.class, shape));
      variables.add(tf.withControlDependencies(assigned).identity(variable));
    }
    Operand<TFloat32> gradient = graph.input(TFloat32.class, shape);
    List<Operand<TFloat32>> numbers =
        graph.numbers(1 + scalarNames.size()).stream()
            .<Operand<TFloat32>>map(number -> tf.dtypes.cast(number, TFloat32.class))
            .toList();
    Op applied =
        optimizer.apply(
            tf,
            new Update(
                variables.getFirst(),
                Maps.toMap(startValues.keySet(), name -> variables.get(placeOf(name))),
                gradient,
                numbers.getFirst(),
                Maps.toMap(scalarNames, name -> numbers.get(1 + scalarNames.indexOf(name)))));
    for (Operand<? extends TType> variable : variables) {
      graph.output(tf.withControlDependencies(applied).readVariableOp(variable, TFloat32.class));
    }
  }

  private int placeOf(String slot) {
    return 1 + startValues.keySet().asList().indexOf(slot);
  }

  @Override
  public void setParameters(Parameters values) {
    values.row(space).copyTo(vectors[0]);
    forgetCurrent();
  }

  @Override
  public void setSlot(String name, Parameters values) {
    values.row(space).copyTo(vectors[placeOf(name)]);
  }

  @Override
  public void resetSlots() {
    startValues.forEach((name, value) -> {
      float[] values = new float[vectors[0].dimension()];
      Arrays.fill(values, value);
      Row.of(values).copyTo(vectors[placeOf(name)]);
    });
  }

  @Override
  public Parameters apply(Row aggregated, float rate, Map<String, Float> scalars) {
    double[] values =
        DoubleStream.concat(DoubleStream.of(rate), scalarNames.stream().mapToDouble(scalars::get))
            .toArray();
    try (DeviceTensor numbers = device.numbers(values)) {
      List<DeviceTensor> updated =
          space.reading(
              ObjectArrays.concat(vectors, aggregated),
              inputs ->
                  update.call(
                      ImmutableList.<DeviceTensor>builder().addAll(inputs).add(numbers).build()));
      space.assign(updated, vectors);
    }
    forgetCurrent();
    return current();
  }

  @Override
  public Parameters current() {
    if (current == null) {
      current = Parameters.of(vectors[0]);
    }
    return current.retain();
  }

  private void forgetCurrent() {
    if (current != null) {
      current.close();
      current = null;
    }
  }

  @Override
  public Snapshot snapshot() {
    return new Snapshot(
        current(),
        ImmutableSortedMap.copyOf(
            Maps.toMap(startValues.keySet(), name -> Parameters.of(vectors[placeOf(name)]))));
  }

  @Override
  public void close() {
    forgetCurrent();
    Arrays.stream(vectors).forEach(space::give);
  }
}
