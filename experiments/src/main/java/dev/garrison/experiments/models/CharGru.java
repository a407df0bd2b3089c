package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.ArrayList;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.core.Unstack;
import org.tensorflow.types.TFloat32;

/**
 * A gated recurrent unit over a text, and a dense layer that tells the next character at every
 * position. For hidden state h and input x, each gate from its own part of the weights:
 *
 * <pre>
 * z = σ(xWz + hUz + bz)    r = σ(xWr + hUr + br)    n = tanh(xWn + bn + r·(hUn + cn))
 * h ← (1 − z)·n + z·h
 * </pre>
 *
 * <p>Weights start uniform on ±1/√units. Immutable, any thread.
 */
@Plugin(
    name = "char-gru",
    summary = "A gated recurrent unit that predicts the next character",
    paper = "Cho et al. 2014, Learning Phrase Representations using RNN Encoder-Decoder, EMNLP")
public final class CharGru implements Model {
  private final int units;

  /**
   * @param units width of the hidden state and of the characters' vectors
   */
  public CharGru(
      @Arg(name = "units", value = "64", min = 1, help = "width of the hidden state") int units) {
    this.units = units;
  }

  @Override
  public boolean fits(DataShape data) {
    return Sequences.areIn(data);
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    Initializer uniform = Initializers.fanInUniform(units);
    return ImmutableList.of(
        new Weight("embedding", ImmutableList.of(data.classes(), units), uniform),
        new Weight("gru/input", ImmutableList.of(units, 3 * units), uniform),
        new Weight("gru/input-bias", ImmutableList.of(3 * units), uniform),
        new Weight("gru/state", ImmutableList.of(units, 3 * units), uniform),
        new Weight("gru/state-bias", ImmutableList.of(3 * units), uniform),
        new Weight("out/kernel", ImmutableList.of(units, data.classes()), uniform),
        new Weight("out/bias", ImmutableList.of(data.classes()), uniform));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    int length = data.targets();
    Operand<TFloat32> embedded = Sequences.embed(pass, data, inputs, pass.weight());
    Operand<TFloat32> fromInputs =
        tf.math.add(
            Sequences.project(tf, embedded, pass.weight(), length, units, 3 * units),
            pass.weight());
    List<Operand<TFloat32>> steps =
        new ArrayList<>(tf.unstack(fromInputs, (long) length, Unstack.axis(1L)).output());
    Operand<TFloat32> kernel = pass.weight();
    Operand<TFloat32> bias = pass.weight();
    Operand<TFloat32> state = tf.zerosLike(part(tf, steps.get(0), 0));
    List<Operand<TFloat32>> states = new ArrayList<>();
    for (Operand<TFloat32> step : steps) {
      state = step(tf, step, tf.math.add(tf.linalg.matMul(state, kernel), bias), state);
      states.add(state);
    }
    Operand<TFloat32> all = tf.stack(states, Stack.axis(1L));
    return tf.math.add(
        Sequences.project(tf, all, pass.weight(), length, units, data.classes()), pass.weight());
  }

  private Operand<TFloat32> step(
      Ops tf, Operand<TFloat32> x, Operand<TFloat32> h, Operand<TFloat32> state) {
    Operand<TFloat32> keep = tf.math.sigmoid(tf.math.add(part(tf, x, 0), part(tf, h, 0)));
    Operand<TFloat32> reset = tf.math.sigmoid(tf.math.add(part(tf, x, 1), part(tf, h, 1)));
    Operand<TFloat32> next =
        tf.math.tanh(tf.math.add(part(tf, x, 2), tf.math.mul(reset, part(tf, h, 2))));
    // (1 − z)·n + z·h
    return tf.math.add(next, tf.math.mul(keep, tf.math.sub(state, next)));
  }

  /** One third of the columns: of z, r or n. */
  private Operand<TFloat32> part(Ops tf, Operand<TFloat32> values, int number) {
    return tf.slice(values, tf.array(0, number * units), tf.array(-1, units));
  }
}
