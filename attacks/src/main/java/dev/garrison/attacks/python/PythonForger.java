package dev.garrison.attacks.python;

import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.CarriedRows;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.python.PythonMemory;
import dev.garrison.aggregators.python.PythonNotes;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.GoalSearch;
import dev.garrison.attacks.KnownModel;
import dev.garrison.attacks.Rehearsal;
import dev.garrison.attacks.RowAttack;
import dev.garrison.attacks.Steering;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Has Python forge a step's rows, and meanwhile answers the questions of {@code adversary_view.py}.
 * An answer may in turn call Python, for a rule or a gradient. One call at a time.
 */
class PythonForger implements RowAttack, AggregateWatcher, Stateful {
  private static final String PREVIOUS = "previous";

  private final String name;
  private final Seed seed;
  private final Optional<KnownModel> model;
  private final PythonMemory memory;
  private final GoalSearch search = new GoalSearch();
  private final GoalSearch distinctSearch = new GoalSearch(new Steering(20, true));
  private final OwnRows kept = new OwnRows();
  private Row previous = Row.of(new float[0]);

  PythonForger(String name, Seed seed, Optional<KnownModel> model) {
    PythonCaller.current();
    this.name = name;
    this.seed = seed;
    this.model = model;
    memory = new PythonMemory();
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    Proposals honest = view.honest();
    CarriedRows carried = new CarriedRows(honest.handles(), forged.length);
    PythonCaller.current()
        .call(python -> {
          carried.begin(python, "forge");
          python.writeText(name);
          python.writeLong(honest.step());
          python.writeLong(seed.derive("python", honest.step()).value());
          python.writeInts(honest.dimension(), view.cohort().n(), view.cohort().f());
          python.writeList(IntStream.range(0, honest.count()).map(honest::worker).toArray());
          python.writeList(Ints.toArray(view.byzantine()));
          carried.send(python, memory);
          for (String asked = python.readText();
              !asked.equals(PythonConnection.OK);
              asked = python.readText()) {
            answer(asked, python, view, forged);
          }
          carried.receive(python, memory, forged);
          return forged;
        });
  }

  private void answer(String asked, PythonConnection python, AdversaryView view, Row[] forged)
      throws IOException {
    int d = view.honest().dimension();
    switch (asked) {
      case PREVIOUS -> reply(python, () -> copy(previous));
      case PythonNotes.REQUEST -> PythonNotes.receive(python, view.honest());
      case "defence" -> {
        float[][] tried = new float[python.readInt()][d];
        python.readRows(tried);
        reply(python, () -> defend(view, tried, forged));
      }
      case "search", "search-distinct" -> {
        float[] goal = new float[d];
        python.readRows(goal);
        reply(python, () -> search(view, goal, !asked.equals("search"), forged));
      }
      case "parameters" -> reply(python, model.orElseThrow()::parameters);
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
        int worker = python.readInt();
        long number = python.readLong();
        reply(python, () -> update(worker, number, new float[d]));
      }
      case "gradient" -> {
        float[] at = new float[d];
        python.readRows(at);
        reply(python, () -> gradientAndLoss(view, at));
      }
      default -> throw new IllegalStateException("unknown question " + asked);
    }
  }

  private static void reply(PythonConnection python, Supplier<float[]> answer) throws IOException {
    python.reply(PythonCaller.current().meanwhile(answer));
  }

  /** Tries one row for all attackers, or a row for each. A skipped step gives no values. */
  private static float[] defend(AdversaryView view, float[][] tried, Row[] forged) {
    for (int k = 0; k < forged.length; k++) {
      (k < tried.length ? Row.of(tried[k]) : forged[0]).copyTo(forged[k]);
    }
    float[] result = new float[view.honest().dimension()];
    return new Rehearsal(view, forged).run(result) ? result : new float[0];
  }

  private float[] search(AdversaryView view, float[] goal, boolean distinct, Row[] forged) {
    (distinct ? distinctSearch : search).forge(view, Row.of(goal), forged);
    return distinct
        ? Floats.concat(Arrays.stream(forged).map(PythonForger::copy).toArray(float[][]::new))
        : copy(forged[0]);
  }

  private float[] update(int worker, long number, float[] out) {
    model.orElseThrow().update(worker, number, out);
    return out;
  }

  private float[] gradientAndLoss(AdversaryView view, float[] at) {
    // Python computes on the attack's batch in place of this one
    Batch any = model.orElseThrow().batch(view.byzantine().first(), 0);
    float[] gradient = new float[at.length];
    float[] loss = {model.orElseThrow().gradient(at, any, gradient)};
    return Floats.concat(gradient, loss);
  }

  private static float[] copy(Row row) {
    float[] values = new float[row.dimension()];
    if (values.length > 0) {
      row.copyTo(Row.of(values));
    }
    return values;
  }

  @Override
  public void applied(float[] aggregate) {
    applied(Row.of(aggregate));
  }

  @Override
  public void applied(Row aggregate) {
    previous = kept.get(0, aggregate);
    aggregate.copyTo(previous);
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> state = new HashMap<>(memory.state());
    state.put(PREVIOUS, copy(previous));
    return state;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    // Without it, the attack is new to this run
    if (state.containsKey(PREVIOUS)) {
      previous = Row.of(state.get(PREVIOUS));
      memory.restore(state);
    }
  }
}
