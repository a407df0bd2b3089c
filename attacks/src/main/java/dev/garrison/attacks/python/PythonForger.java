package dev.garrison.attacks.python;

import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.python.PythonMemory;
import dev.garrison.aggregators.python.PythonNotes;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.GoalSearch;
import dev.garrison.attacks.KnownModel;
import dev.garrison.attacks.Rehearsal;
import dev.garrison.attacks.Steering;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Has Python forge a step's rows, and meanwhile answers the questions of {@code adversary_view.py}.
 * An answer may in turn call Python, for a rule or a gradient. One call at a time.
 */
class PythonForger implements ColludingAttack, AggregateWatcher, Stateful {
  private static final String PREVIOUS = "previous";

  private final String name;
  private final Seed seed;
  private final Optional<KnownModel> model;
  private final PythonMemory memory;
  private final GoalSearch search = new GoalSearch();
  private final GoalSearch distinctSearch = new GoalSearch(new Steering(20, true));
  private float[] previous = {};

  PythonForger(String name, Seed seed, Optional<KnownModel> model) {
    PythonCaller.current();
    this.name = name;
    this.seed = seed;
    this.model = model;
    memory = new PythonMemory();
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    Proposals honest = view.honest();
    PythonCaller.current()
        .call(python -> {
          python.writeText("forge");
          python.writeText(name);
          python.writeLong(honest.step());
          python.writeLong(seed.derive("python", honest.step()).value());
          python.writeInts(honest.dimension(), view.cohort().n(), view.cohort().f());
          python.writeList(IntStream.range(0, honest.count()).map(honest::worker).toArray());
          python.writeList(Ints.toArray(view.byzantine()));
          memory.send(python, honest.rows());
          for (String asked = python.readText();
              !asked.equals(PythonConnection.OK);
              asked = python.readText()) {
            answer(asked, python, view, forged);
          }
          memory.receive(python, forged);
          return forged;
        });
  }

  private void answer(String asked, PythonConnection python, AdversaryView view, float[][] forged)
      throws IOException {
    float[] row = new float[view.honest().dimension()];
    switch (asked) {
      case PREVIOUS -> python.reply(previous);
      case PythonNotes.REQUEST -> PythonNotes.receive(python, view.honest());
      case "defence" -> {
        python.readRows(forged);
        python.reply(new Rehearsal(view, forged).run(row) ? row : new float[0]);
      }
      case "search" -> {
        python.readRows(row);
        search.forge(view, row, forged);
        python.reply(forged[0]);
      }
      case "search-distinct" -> {
        python.readRows(row);
        distinctSearch.forge(view, row, forged);
        python.reply(Floats.concat(forged));
      }
      case "parameters" -> python.reply(model.orElseThrow().parameters());
      case "momentum" -> python.reply(new float[] {model.orElseThrow().workerMomentum()});
      case "look-ahead" ->
          python.reply(new float[0], model.orElseThrow().workersLookAhead() ? 1 : 0);
      case "rate" -> python.reply(new float[] {model.orElseThrow().rate()});
      case "examples" -> python.reply(new float[0], model.orElseThrow().examples(python.readInt()));
      case "batch" -> {
        Batch batch = model.orElseThrow().batch(python.readInt(), python.readLong());
        python.reply(
            new float[0],
            IntStream.range(0, batch.size())
                .map(slot -> ExampleField.index(batch, slot))
                .toArray());
      }
      case "update" -> {
        model.orElseThrow().update(python.readInt(), python.readLong(), row);
        python.reply(row);
      }
      case "gradient" -> {
        float[] at = new float[row.length];
        python.readRows(at);
        // Python computes on the attack's batch in place of this one
        Batch any = model.orElseThrow().batch(view.byzantine().first(), 0);
        float[] loss = {model.orElseThrow().gradient(at, any, row)};
        python.reply(Floats.concat(row, loss));
      }
      default -> throw new IllegalStateException("unknown question " + asked);
    }
  }

  @Override
  public void applied(float[] aggregate) {
    previous = aggregate.clone();
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> state = new HashMap<>(memory.state());
    state.put(PREVIOUS, previous);
    return state;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    // Without it, the attack is new to this run
    if (state.containsKey(PREVIOUS)) {
      previous = state.get(PREVIOUS);
      memory.restore(state);
    }
  }
}
