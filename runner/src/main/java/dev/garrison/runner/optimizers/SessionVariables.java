package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.space.Row;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.SessionCall;
import dev.garrison.runner.process.SessionConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.VarHandleOp;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TType;

/**
 * The server's vectors as the variables of a session on the processor.
 *
 * <p>Between steps, the variables share their memory with the {@link Parameters} that this class
 * returns. An update writes a shared vector to new memory (TensorFlow's resource variables copy on
 * write). So returning a vector costs nothing, and an update costs one extra copy for each vector
 * that a caller still holds.
 */
final class SessionVariables implements ServerVariables {
  private final int dimension;
  private final Graph graph;
  private final Session session;

  private final VarHandleOp parameters;
  private final ImmutableSortedMap<String, VarHandleOp> slots;
  private final Operand<TFloat32> readParameters;
  private final ImmutableSortedMap<String, Operand<TFloat32>> readSlots;
  private final Placeholder<TFloat32> assigned;
  private final Op assignParameters;
  private final ImmutableSortedMap<String, Op> assignSlots;
  private final ImmutableSortedMap<String, Op> resetSlots;

  private final SessionCall updating;

  // Fed at every step; the graph does not keep fed tensors after a session run.
  private final TFloat32 learningRateTensor;
  private final Map<String, TFloat32> scalarTensors = new TreeMap<>();
  private final TFloat32[] fed;

  SessionVariables(Optimizer optimizer, int dimension, int threads) {
    this.dimension = dimension;
    graph = Graphs.empty();
    Ops tf = Ops.create(graph);

    parameters = variable(tf, "parameters");
    slots = derive(optimizer.slots(), (name, initial) -> variable(tf, "slots/" + name));
    readParameters = tf.readVariableOp(parameters, TFloat32.class);
    readSlots = derive(slots, (name, slot) -> tf.readVariableOp(slot, TFloat32.class));

    assigned = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(dimension)));
    assignParameters = tf.assignVariableOp(parameters, assigned);
    assignSlots = derive(slots, (name, slot) -> tf.assignVariableOp(slot, assigned));
    resetSlots =
        derive(
            slots,
            (name, slot) ->
                tf.assignVariableOp(
                    slot, tf.fill(tf.array(dimension), tf.constant(optimizer.slots().get(name)))));

    Placeholder<TFloat32> gradient =
        tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(dimension)));
    Placeholder<TFloat32> learningRate =
        tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
    ImmutableSortedMap<String, Placeholder<TFloat32>> scalars =
        derive(
            optimizer.scalars(1),
            (name, value) -> tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar())));
    Op update =
        optimizer.apply(
            tf,
            new Update(
                parameters,
                ImmutableMap.<String, Operand<? extends TType>>copyOf(slots),
                gradient,
                learningRate,
                ImmutableMap.<String, Operand<TFloat32>>copyOf(scalars)));
    Operand<TFloat32> updated =
        tf.withControlDependencies(update).readVariableOp(parameters, TFloat32.class);

    learningRateTensor = TFloat32.scalarOf(0f);
    scalars.keySet().forEach(name -> scalarTensors.put(name, TFloat32.scalarOf(0f)));
    session = new Session(graph, SessionConfig.of(threads));
    fed = ObjectArrays.concat(scalarTensors.values().toArray(TFloat32[]::new), learningRateTensor);
    List<Operand<?>> feeds =
        ImmutableList.<Operand<?>>builder()
            .addAll(scalars.values())
            .add(learningRate)
            .add(gradient)
            .build();
    updating = new SessionCall(session, graph, feeds, List.of(updated));
  }

  @Override
  public void setParameters(Parameters values) {
    assign(assignParameters, values);
  }

  @Override
  public void setSlot(String name, Parameters values) {
    assign(assignSlots.get(name), values);
  }

  @Override
  public void resetSlots() {
    if (!resetSlots.isEmpty()) {
      Session.Runner runner = session.runner();
      resetSlots.values().forEach(runner::addTarget);
      runner.run().close();
    }
  }

  @Override
  public Parameters apply(Row aggregated, float rate, Map<String, Float> scalars) {
    learningRateTensor.setFloat(rate);
    scalars.forEach((name, value) -> scalarTensors.get(name).setFloat(value));
    return new Parameters(updating.apply(aggregated.values(), fed));
  }

  @Override
  public Parameters current() {
    return only(session.runner().fetch(readParameters));
  }

  @Override
  public Snapshot snapshot() {
    Session.Runner runner = session.runner().fetch(readParameters);
    readSlots.values().forEach(runner::fetch);
    // Not closed: the caller takes ownership of its tensors.
    Result result = runner.run();
    ImmutableSortedMap.Builder<String, Parameters> slotValues = ImmutableSortedMap.naturalOrder();
    int index = 1;
    for (String name : readSlots.keySet()) {
      slotValues.put(name, new Parameters((TFloat32) result.get(index++)));
    }
    return new Snapshot(new Parameters((TFloat32) result.get(0)), slotValues.build());
  }

  @Override
  public void close() {
    updating.close();
    session.close();
    graph.close();
    learningRateTensor.close();
    scalarTensors.values().forEach(TFloat32::close);
  }

  private VarHandleOp variable(Ops tf, String name) {
    // Without distinct shared names, all variables of a session would be the same one.
    return tf.varHandleOp(TFloat32.class, Shape.of(dimension), VarHandleOp.sharedName(name));
  }

  private static <V, W> ImmutableSortedMap<String, W> derive(
      Map<String, V> map, BiFunction<String, V, W> function) {
    ImmutableSortedMap.Builder<String, W> derived = ImmutableSortedMap.naturalOrder();
    map.forEach((name, value) -> derived.put(name, function.apply(name, value)));
    return derived.build();
  }

  private void assign(Op assignment, Parameters values) {
    session.runner().feed(assigned, values.tensor()).addTarget(assignment).run().close();
  }

  private static Parameters only(Session.Runner runner) {
    // The result is not closed: the caller takes ownership of its only tensor.
    return new Parameters((TFloat32) runner.run().get(0));
  }
}
