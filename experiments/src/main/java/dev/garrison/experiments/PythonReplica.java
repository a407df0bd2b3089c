package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Longs;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.python.PythonDevice;
import dev.garrison.aggregators.space.DeviceSpace;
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
import java.util.function.Supplier;

/** What a {@link Replica} asks of {@code _simulated_workers.py}. Any thread; calls take turns. */
final class PythonReplica {
  private static final float[] NONE = {};

  private final PythonCaller caller = PythonCaller.current();
  final PersonalScoring personal;
  private final DataShape data;
  private final Optional<PythonDevice> device;
  private final int width;
  private final float[] initialState;

  private final boolean usesRoundStart;

  /** Used only during a call, like the next; both are allocated at their first use. */
  private final Supplier<float[]> weights;

  private final Supplier<float[]> roundStart;

  private volatile double maxNorm = Double.POSITIVE_INFINITY;

  PythonReplica(DataShape data, ComputedInPython model, int dimension, float[] initialState) {
    device = model.device();
    personal = new PersonalScoring(model.scoresWorkers());
    this.data = data;
    this.initialState = initialState;
    width = model.hasOutputs() ? Math.max(1, data.classes()) : 0;
    usesRoundStart = model.usesRoundStart();
    weights = Suppliers.memoize(() -> new float[dimension]);
    roundStart = Suppliers.memoize(() -> new float[dimension]);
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
        return askGradients(parameters, state, wanted);
      }
    };
  }

  /**
   * @param state what each batch starts from; gets what the last one ends with
   */
  private float[] askGradients(Parameters parameters, float[] state, List<BatchGradient> wanted) {
    float[] losses = new float[wanted.size()];
    Row[] rows = wanted.stream().map(BatchGradient::out).toArray(Row[]::new);
    boolean isLimited = Double.isFinite(maxNorm);
    if (isLimited && !isFinite(parameters)) {
      for (int k = 0; k < rows.length; k++) {
        losses[k] = diverged(rows[k]);
      }
      return losses;
    }
    float[][] tails =
        askRows(
            rows,
            state.length,
            (python, slots) -> ask(python, "gradients", parameters, state, wanted, slots));
    double[] squared = isLimited ? squaredNorms(rows) : new double[rows.length];
    for (int k = 0; k < rows.length; k++) {
      float[] statistics = wanted.get(k).statistics();
      System.arraycopy(tails[k], 0, statistics, 0, statistics.length);
      losses[k] = Math.sqrt(squared[k]) > maxNorm ? diverged(rows[k]) : tails[k][state.length];
    }
    System.arraycopy(tails[rows.length - 1], 0, state, 0, state.length);
    return losses;
  }

  /** Writes a request for rows. Without slots to fill, Python sends the rows. */
  private interface RowRequest {
    void write(PythonConnection python, List<Long> slots) throws IOException;
  }

  /** Has Python fill rows, and returns what comes after each: the state, and then the loss. */
  private float[][] askRows(Row[] rows, int stateSize, RowRequest request) {
    float[][] tails = new float[rows.length][stateSize + 1];
    Optional<DeviceSpace<Long>> there = PythonDevice.of(rows[0].space());
    if (there.isPresent()) {
      // Python then writes to the memory of their old values
      Arrays.stream(rows).forEach(there.get()::give);
      List<Long> slots = device.orElseThrow().newSlots(rows.length);
      caller.call(python -> {
        request.write(python, slots);
        python.readRows(tails);
        return tails;
      });
      there.get().assign(slots, rows);
      return tails;
    }
    return caller.call(python -> {
      request.write(python, List.of());
      python.readRowsWithTails(Row.valuesOf(rows), tails, weights);
      return tails;
    });
  }

  /** See {@link GradientComputer#clientDelta}. */
  float clientDelta(
      Parameters start, Batch examples, ClientRound round, Seed seed, Row out, float[] statistics) {
    float[] state = stateOf(start);
    List<BatchGradient> wanted =
        List.of(new BatchGradient(examples, NONE, seed, Row.of(NONE), NONE, round.memory()));
    float[] tail =
        askRows(
            new Row[] {out},
            state.length,
            (python, slots) -> {
              ask(python, "client", start, state, wanted, slots);
              python.writeLong(round.step());
              python.writeInts(
                  round.localSteps(),
                  Float.floatToIntBits(round.rate()),
                  round.isHostile() ? 1 : 0);
              python.flush();
            })[0];
    System.arraycopy(tail, 0, statistics, 0, statistics.length);
    return tail[state.length];
  }

  /** See {@link Replica#ownScores}. */
  Map<String, Double> ownScores(Parameters parameters, Dataset examples) {
    return askScores("own-scores", parameters, examples);
  }

  /** Returns what the program's own functions make of examples with a trigger and a target. */
  OptionalDouble ownSuccess(Parameters parameters, Dataset triggered) {
    if (caller.ask("gives", "success") + caller.ask("gives", "target") == 0) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(askScores("success", parameters, triggered).get("success"));
  }

  private Map<String, Double> askScores(String request, Parameters parameters, Dataset examples) {
    float[] state = stateOf(parameters);
    Batch all = new Batch(data, examples.size());
    for (int slot = 0; slot < all.size(); slot++) {
      examples.read(slot, all, slot);
    }
    return caller.call(python -> {
      personal.send(python);
      ask(python, request, parameters, state, all, new Seed(0));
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
    Row values = parameters.original().orElseGet(() -> Row.of(parameters.toArray()));
    return values.space().finite(values)[0];
  }

  private static double[] squaredNorms(Row[] rows) {
    return rows[0].space().isHeap()
        ? Arrays.stream(rows).mapToDouble(row -> squaredNorm(row.values())).toArray()
        : rows[0].space().squaredNorms(rows);
  }

  private static double squaredNorm(float[] values) {
    double squares = 0;
    for (double value : values) {
      squares += value * value;
    }
    return squares;
  }

  private static float diverged(Row gradient) {
    float[] values = new float[gradient.dimension()];
    Arrays.fill(values, Float.NaN);
    Row.of(values).copyTo(gradient);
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
      personal.send(python);
      double losses = 0;
      double terms = 0;
      double correct = 0;
      for (int from = 0; from < examples.size(); from += batchSize) {
        Batch batch = new Batch(data, Math.min(batchSize, examples.size() - from));
        for (int slot = 0; slot < batch.size(); slot++) {
          examples.read(from + slot, batch, slot);
        }
        float[] outputs = new float[batch.size() * width];
        float[] scores = new float[3];
        ask(python, "evaluate", parameters, state, batch, new Seed(from));
        python.readRows(outputs, scores);
        // A language model's loss is a mean over tokens
        losses += (double) scores[0] * scores[2];
        terms += scores[2];
        correct += scores[1];
        listener.ifPresent(wanting -> wanting.accept(batch, outputs));
      }
      return new Evaluation(
          losses / terms,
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
        List.of(new BatchGradient(batch, NONE, seed, NONE, NONE)),
        List.of());
  }

  /**
   * Writes what {@code requests.py} reads. The weights travel only if Python has others, and does
   * not have these in its memory.
   *
   * @param slots that Python is to fill with the rows; empty if it is to send them
   */
  private void ask(
      PythonConnection python,
      String request,
      Parameters parameters,
      float[] state,
      List<BatchGradient> wanted,
      List<Long> slots)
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
    Sent loaded = caller.switchTo(parameters) ? sent(parameters, weights) : Sent.NOTHING;
    Sent start =
        parameters
            .roundStart()
            .filter(_ -> usesRoundStart)
            .map(values -> sent(values, roundStart))
            .orElse(Sent.NOTHING);
    rows.addAll(0, List.of(loaded.values(), state, start.values()));

    if (device.isPresent()) {
      device.get().writeOrders(python);
    }
    ClientMemory.writeReleased(python);
    python.writeText(request);
    python.writeLongs(loaded.slot(), start.slot(), wanted.getFirst().offsets().length);
    python.writeLongs(Longs.toArray(slots));
    python.writeList(seeds);
    python.writeList(poisons);
    for (BatchGradient gradient : wanted) {
      gradient.owner().write(python);
    }
    python.writeList(indices);
    python.writeList(triggered);
    python.writeRows(rows.toArray(float[][]::new));
  }

  /** Parameters in a request: in a slot, or with their values, or left out. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared
  private record Sent(long slot, float[] values) {
    static final long TRAVELS = -1;
    static final Sent NOTHING = new Sent(0, NONE);
  }

  /** The slot stays filled, since parameters never change, and stay open during a request. */
  private static Sent sent(Parameters parameters, Supplier<float[]> buffer) {
    Optional<Row> row = parameters.original();
    Optional<DeviceSpace<Long>> there = row.map(Row::space).flatMap(PythonDevice::of);
    if (there.isPresent()) {
      return new Sent(there.get().reading(new Row[] {row.orElseThrow()}, List::getFirst), NONE);
    }
    parameters.copyTo(buffer.get());
    return new Sent(Sent.TRAVELS, buffer.get());
  }
}
