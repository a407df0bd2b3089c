package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.privacy.SlotDraws;
import dev.garrison.experiments.tuning.GraphSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.tensorflow.types.TInt64;

/**
 * Computes examples in calls of one shape, so that none affects another's rounding. A kernel may
 * round each slot differently. So each example draws its slot, and waits for a later call if that
 * is taken. Filling the slots in order would move every later example when one is added.
 */
final class SlotClipping implements ClippedSum {
  private static final int BLANK = -1;

  private final SessionCall session;
  private final Lock inUse;
  private final SlotDraws draws;
  private final Supplier<ClippedSum> perExample;
  private final Batch slots;
  private final BatchTensors tensors;
  private final SlotGradients gradients;
  private final TInt64 unusedSeed = TInt64.scalarOf(0);

  /** Null until the graph fails on an example. */
  private ClippedSum alone;

  SlotClipping(
      SlotGraph graph,
      GraphSession in,
      Lock inUse,
      DataShape data,
      SlotDraws draws,
      Supplier<ClippedSum> perExample) {
    this.session = new SessionCall(in.session(), in.graph(), graph.feeds(), graph.fetches());
    this.inUse = inUse;
    this.draws = draws;
    this.perExample = perExample;
    this.slots = new Batch(data, graph.slots());
    this.tensors = new BatchTensors(data, graph.slots());
    this.gradients = new SlotGradients(graph);
  }

  @Override
  public double add(Request request, int from, int to) {
    double losses = 0;
    Deque<int[]> calls = new ArrayDeque<>(calls(request.batch(), from, to));
    while (!calls.isEmpty()) {
      int[] call = calls.pop();
      boolean ran = run(request.parameters(), request.batch(), call);
      boolean shared = !ran && Arrays.stream(call).filter(one -> one != BLANK).count() > 1;
      for (int slot = 0; slot < call.length; slot++) {
        int example = call[slot];
        if (example == BLANK) {
          continue;
        }
        if (ran) {
          losses += gradients.loss(slot);
          gradients.add(slot, request.clip(), request.weight(example), request.sum());
        } else if (shared) {
          // In the same slot of another call, only its own failure counts
          calls.push(Arrays.stream(call).map(one -> one == example ? one : BLANK).toArray());
        } else {
          losses += alone().add(request, example, example + 1);
        }
      }
    }
    return losses;
  }

  /** For each call, the example in each slot. */
  private List<int[]> calls(Batch batch, int from, int to) {
    List<int[]> calls = new ArrayList<>();
    int[] depths = new int[slots.size()];
    int example = from;
    for (int slot : draws.draw(batch, from, to, slots.size())) {
      if (depths[slot] == calls.size()) {
        calls.add(new int[slots.size()]);
        Arrays.fill(calls.get(depths[slot]), BLANK);
      }
      calls.get(depths[slot]++)[slot] = example++;
    }
    return calls;
  }

  /** Returns false if TensorFlow fails; the lone path reports the examples on which it does. */
  private boolean run(Parameters parameters, Batch batch, int[] call) {
    gather(batch.inputs(), call, slots.inputs());
    gather(batch.targets(), call, slots.targets());
    tensors.set(slots);
    inUse.lock();
    try {
      session.run(parameters.tensor(), tensors.inputs(), tensors.targets(), unusedSeed);
      gradients.read(session);
      return true;
    } catch (RuntimeException e) {
      if (!PerExampleClipping.isTensorFlows(e)) {
        throw e;
      }
      return false;
    } finally {
      inUse.unlock();
      session.release();
    }
  }

  private static void gather(float[] rows, int[] call, float[] out) {
    int width = out.length / call.length;
    Arrays.fill(out, 0);
    for (int slot = 0; slot < call.length; slot++) {
      if (call[slot] != BLANK) {
        System.arraycopy(rows, call[slot] * width, out, slot * width, width);
      }
    }
  }

  private ClippedSum alone() {
    if (alone == null) {
      alone = perExample.get();
    }
    return alone;
  }

  @Override
  public void close() {
    session.close();
    tensors.close();
    unusedSeed.close();
    if (alone != null) {
      alone.close();
    }
  }
}
