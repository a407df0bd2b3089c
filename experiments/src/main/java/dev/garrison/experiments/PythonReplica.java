package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.traits.ClientRound;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** What a {@link Replica} asks of {@code _simulated_workers.py}. Any thread; calls take turns. */
final class PythonReplica {
  private static final float[] NONE = {};

  private final PythonCaller caller = PythonCaller.current();
  private final DataShape data;
  private final int width;
  private final float[] initialState;

  /** Used only during a call. */
  private final float[] weights;

  /** Likewise; empty unless the loss takes the parameters that a round began with. */
  private final float[] roundStart;

  private volatile double maxNorm = Double.POSITIVE_INFINITY;

  PythonReplica(DataShape data, ComputedInPython model, int dimension, float[] initialState) {
    this.data = data;
    this.initialState = initialState;
    width = model.hasOutputs() ? Math.max(1, data.classes()) : 0;
    weights = new float[dimension];
    roundStart = model.usesRoundStart() ? new float[dimension] : NONE;
  }

  /**
   * As at a site, a worker starts from the server's running statistics. The parameters of its later
   * local steps have none, so it goes on with its own.
   */
  Gradients gradients() {
    float[] state = initialState.clone();
    return new Gradients() {
      @Override
      public float gradient(
          Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
        return gradients(
            parameters, List.of(new BatchGradient(batch, NONE, seed, out, statistics)))[0];
      }

      @Override
      public float[] gradients(Parameters parameters, List<BatchGradient> wanted) {
        parameters.state().ifPresent(server -> server.copyTo(state));
        return caller.call(python -> askGradients(python, parameters, state, wanted));
      }
    };
  }

  /**
   * @param state what each batch starts from; gets what the last one ends with
   */
  private float[] askGradients(
      PythonConnection python, Parameters parameters, float[] state, List<BatchGradient> wanted)
      throws IOException {
    float[] losses = new float[wanted.size()];
    float[][] rows = wanted.stream().map(asked -> arrayFor(asked.out())).toArray(float[][]::new);
    boolean isLimited = Double.isFinite(maxNorm);
    if (isLimited && !isFinite(parameters)) {
      for (int k = 0; k < rows.length; k++) {
        losses[k] = diverged(rows[k]);
      }
    } else {
      ask(python, "gradients", parameters, state, wanted);
      // After each gradient come the state and the loss
      float[][] tails = new float[rows.length][state.length + 1];
      List<float[]> answer = new ArrayList<>();
      for (int k = 0; k < rows.length; k++) {
        Collections.addAll(answer, rows[k].length > 0 ? rows[k] : weights, tails[k]);
      }
      python.readRows(answer.toArray(float[][]::new));
      for (int k = 0; k < rows.length; k++) {
        float[] statistics = wanted.get(k).statistics();
        System.arraycopy(tails[k], 0, statistics, 0, statistics.length);
        losses[k] =
            isLimited && norm(rows[k]) > maxNorm ? diverged(rows[k]) : tails[k][state.length];
      }
      System.arraycopy(tails[rows.length - 1], 0, state, 0, state.length);
    }
    for (int k = 0; k < rows.length; k++) {
      if (!wanted.get(k).out().space().isHeap()) {
        Row.of(rows[k]).copyTo(wanted.get(k).out());
      }
    }
    return losses;
  }

  private static float[] arrayFor(Row row) {
    return row.space().isHeap() ? row.values() : new float[row.dimension()];
  }

  /** See {@link GradientComputer#clientDelta}. */
  float clientDelta(
      Parameters start,
      Batch examples,
      ClientRound round,
      Seed seed,
      float[] out,
      float[] statistics) {
    float[] state = stateOf(start);
    float[] loss = new float[1];
    return caller.call(python -> {
      ask(python, "client", start, state, examples, seed);
      python.writeLong(round.step());
      python.writeInts(round.localSteps(), Float.floatToIntBits(round.rate()));
      python.flush();
      // The client changes the weights that Python has loaded
      caller.switchTo(round);
      python.readRows(out, state, loss);
      System.arraycopy(state, 0, statistics, 0, statistics.length);
      return loss[0];
    });
  }

  /** See {@link Replica#ownScores}. */
  Map<String, Double> ownScores(Parameters parameters, Dataset examples) {
    float[] state = stateOf(parameters);
    Batch all = new Batch(data, examples.size());
    for (int slot = 0; slot < all.size(); slot++) {
      examples.read(slot, all, slot);
    }
    return caller.call(python -> {
      ask(python, "own-scores", parameters, state, all, new Seed(0));
      // The user's function may change the weights that Python has loaded
      caller.switchTo(all);
      Map<String, Double> scores = new LinkedHashMap<>();
      for (int left = python.readInt(); left > 0; left--) {
        scores.put(python.readText(), Double.longBitsToDouble(python.readLong()));
      }
      return scores;
    });
  }

  private float[] stateOf(Parameters parameters) {
    float[] state = initialState.clone();
    parameters.state().ifPresent(server -> server.copyTo(state));
    return state;
  }

  /** See {@link Replica#limitPythonGradients}. */
  void limitGradients(double norm) {
    maxNorm = norm;
  }

  private boolean isFinite(Parameters parameters) {
    parameters.copyTo(weights);
    return Double.isFinite(norm(weights));
  }

  private static double norm(float[] values) {
    double squares = 0;
    for (double value : values) {
      squares += value * value;
    }
    return Math.sqrt(squares);
  }

  private static float diverged(float[] gradient) {
    Arrays.fill(gradient, Float.NaN);
    return Float.NaN;
  }

  /** One call, or training would have its own weights loaded between any two batches. */
  Evaluation evaluate(
      Parameters parameters,
      Dataset examples,
      int batchSize,
      Optional<Replica.OutputListener> listener) {
    float[] state = stateOf(parameters);
    return caller.call(python -> {
      double losses = 0;
      double correct = 0;
      for (int from = 0; from < examples.size(); from += batchSize) {
        Batch batch = new Batch(data, Math.min(batchSize, examples.size() - from));
        for (int slot = 0; slot < batch.size(); slot++) {
          examples.read(from + slot, batch, slot);
        }
        float[] outputs = new float[batch.size() * width];
        float[] scores = new float[2];
        ask(python, "evaluate", parameters, state, batch, new Seed(from));
        python.readRows(outputs, scores);
        losses += (double) scores[0] * batch.size();
        correct += scores[1];
        listener.ifPresent(wanting -> wanting.accept(batch, outputs));
      }
      return new Evaluation(
          losses / examples.size(),
          data.isClassification()
              ? OptionalDouble.of(correct / examples.size())
              : OptionalDouble.empty());
    });
  }

  private void ask(
      PythonConnection python,
      String request,
      Parameters parameters,
      float[] state,
      Batch batch,
      Seed seed)
      throws IOException {
    ask(
        python,
        request,
        parameters,
        state,
        List.of(new BatchGradient(batch, NONE, seed, NONE, NONE)));
  }

  /** Writes what {@code requests.py} reads. The weights travel only if Python has others. */
  private void ask(
      PythonConnection python,
      String request,
      Parameters parameters,
      float[] state,
      List<BatchGradient> wanted)
      throws IOException {
    // A refusal must come before anything is written
    int size = wanted.getFirst().batch().size();
    int[] seeds = new int[wanted.size()];
    int[] poisons = new int[wanted.size()];
    int[] indices = new int[wanted.size() * size];
    int[] triggered = new int[indices.length];
    List<float[]> rows = new ArrayList<>();
    for (int k = 0; k < seeds.length; k++) {
      Batch batch = wanted.get(k).batch();
      checkArgument(batch.size() == size, "batch: expected size %s, got %s", size, batch.size());
      for (int slot = 0; slot < size; slot++) {
        ExampleField.FACTOR.of(batch, slot);
        indices[k * size + slot] = ExampleField.index(batch, slot);
        triggered[k * size + slot] = ExampleField.TRIGGER.of(batch, slot);
      }
      seeds[k] = (int) wanted.get(k).seed().value();
      poisons[k] = ExampleField.POISON.of(batch, 0);
      float[] factor = {batch.inputs()[ExampleField.FACTOR.at(0)]};
      Collections.addAll(rows, wanted.get(k).offsets(), batch.targets(), factor);
    }
    boolean loads = caller.switchTo(parameters);
    if (loads) {
      parameters.copyTo(weights);
    }
    boolean sendsStart = roundStart.length > 0 && parameters.roundStart().isPresent();
    if (sendsStart) {
      parameters.roundStart().get().copyTo(roundStart);
    }
    rows.addAll(0, List.of(loads ? weights : NONE, state, sendsStart ? roundStart : NONE));
    python.writeText(request);
    python.writeList(loads ? 1 : 0, sendsStart ? 1 : 0, wanted.getFirst().offsets().length);
    python.writeList(seeds);
    python.writeList(poisons);
    python.writeList(indices);
    python.writeList(triggered);
    python.writeRows(rows.toArray(float[][]::new));
  }
}
