package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.experiments.device.DeviceFunction;
import dev.garrison.experiments.device.DeviceTensor;
import dev.garrison.experiments.device.FunctionGraph;
import dev.garrison.experiments.device.TensorFlowDevice;
import java.util.ArrayList;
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
 * An optimizer's update on one of TensorFlow's devices: a function from the old vectors to new
 * ones. It lends them to variables of its own, which copy a shared vector before they write to it.
 */
final class FunctionUpdate implements DeviceVariables.RowUpdate {
  /** TensorFlow's name for a variable that is new at each call, and freed after it. */
  private static final String ANONYMOUS = "cd2c89b7-88b7-44c8-ad83-06c2a9158347";

  private final DeviceSpace<DeviceTensor> space;
  private final TensorFlowDevice device;
  private final ImmutableList<String> slots;
  private final ImmutableList<String> scalarNames;
  private final DeviceFunction update;

  FunctionUpdate(Optimizer optimizer, int dimension, DeviceSpace<DeviceTensor> space) {
    this.space = space;
    device = (TensorFlowDevice) space.device();
    slots = ImmutableList.sortedCopyOf(optimizer.slots().keySet());
    scalarNames = ImmutableList.sortedCopyOf(optimizer.scalars(1).keySet());
    update = device.define("the optimizer", graph -> define(graph, optimizer, Shape.of(dimension)));
  }

  /** The inputs are the vectors, the gradient, and the rate with the scalars behind it. */
  private void define(FunctionGraph graph, Optimizer optimizer, Shape shape) {
    Ops tf = graph.tf();
    List<Operand<? extends TType>> variables = new ArrayList<>();
    for (int k = 0; k < 1 + slots.size(); k++) {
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
                Maps.toMap(slots, name -> variables.get(1 + slots.indexOf(name))),
                gradient,
                numbers.getFirst(),
                Maps.toMap(scalarNames, name -> numbers.get(1 + scalarNames.indexOf(name)))));
    for (Operand<? extends TType> variable : variables) {
      graph.output(tf.withControlDependencies(applied).readVariableOp(variable, TFloat32.class));
    }
  }

  @Override
  public void apply(Row[] vectors, Row aggregated, float rate, Map<String, Float> scalars) {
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
  }
}
