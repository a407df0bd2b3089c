package dev.garrison.runner.trainers.parts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.AttackCalls;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.attack.ColludersModel;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The colluding adversary of a run: one attack that forges the proposals of all real Byzantine
 * workers, or the models of all lying servers. One thread.
 */
public final class Adversary implements TypedStateful {
  private final ColludingAttack attack;
  private final Colluders colluders;
  private final Cohort cohort;
  private final Codec codec;
  private final KnownDefence defence;
  private Optional<ColludersModel> model = Optional.empty();
  private NoteSink notes = NoteSink.NONE;
  private AttackWindow window = AttackWindow.ALWAYS;

  /**
   * @param colluders whose rows are forged
   * @param cohort declared n and f
   * @param defence the run's pre-aggregators and rule, which the adversary knows
   * @param codec encodes the forged rows
   */
  public Adversary(
      ColludingAttack attack,
      Colluders colluders,
      Cohort cohort,
      KnownDefence defence,
      Codec codec) {
    this.attack = attack;
    this.colluders = colluders;
    this.cohort = cohort;
    this.codec = codec;
    this.defence = defence;
  }

  /** Sends the numbers that the attack notes to a sink, and returns this. */
  public Adversary notingTo(NoteSink sink) {
    notes = sink;
    return this;
  }

  /** Limits the attack to some steps, and returns this. */
  public Adversary within(AttackWindow steps) {
    window = steps;
    return this;
  }

  /** Sets the model that the attack was built with. */
  public void know(ColludersModel known) {
    model = Optional.of(known);
  }

  /** Forges the rows of a step, while the attack knows the model that the workers were sent. */
  public ImmutableList<WorkerResult> forge(
      StepRequest request,
      Proposals honest,
      Proposals computed,
      float[] averages,
      StepBuffers buffers) {
    Supplier<ImmutableList<WorkerResult>> forging =
        () -> forge(request.participants(), honest, computed, averages, buffers);
    return model
        .map(known ->
            known.during(
                honest.step(),
                request.parameters(),
                request.work().steps(),
                request.work().rate(),
                request.work().momentum(),
                colluders.at(honest.step()),
                forging))
        .orElseGet(forging);
  }

  /**
   * Forges the Byzantine rows of one step.
   *
   * @param participants ids of the workers in this step; empty for all workers
   * @param honest the honest proposals, at least one
   * @param computed these, and what the colluders computed themselves
   * @param averages what the forged answers report of their batches: that of an honest one
   * @param buffers supplies the forged rows
   */
  public ImmutableList<WorkerResult> forge(
      Optional<ImmutableSet<Integer>> participants,
      Proposals honest,
      Proposals computed,
      float[] averages,
      StepBuffers buffers) {
    ImmutableSortedSet<Integer> byzantine = colluders.at(honest.step());
    ImmutableSortedSet<Integer> present =
        participants
            .map(drawn -> ImmutableSortedSet.copyOf(Sets.intersection(byzantine, drawn)))
            .orElse(byzantine);
    if (present.isEmpty()) {
      return ImmutableList.of();
    }
    honest.notingTo(notes);
    computed.notingTo(notes);
    Row[] rows = new Row[present.size()];
    ImmutableList.Builder<WorkerResult> answers = ImmutableList.builder();
    int next = 0;
    for (int id : present) {
      Payload proposal = buffers.proposals().take();
      answers.add(new WorkerResult(id, proposal, Float.NaN, averages));
      rows[next] = proposal instanceof Payload.Signs ? buffers.take() : proposal.handle();
      next++;
    }
    window.forge(attack, new AdversaryView(honest, present, cohort, defence, computed), rows);
    ImmutableList<WorkerResult> forged = answers.build();
    for (int i = 0; i < rows.length; i++) {
      send(rows[i], forged.get(i).proposal(), buffers);
    }
    return forged;
  }

  /**
   * Forges in place, without a codec.
   *
   * @param honest ids of the rows that the attack sees, increasing
   * @param rows by id; those of the colluders are overwritten
   */
  public void forge(long step, int[] honest, float[][] rows) {
    ImmutableSortedSet<Integer> byzantine = colluders.at(step);
    float[][] seen = Arrays.stream(honest).mapToObj(id -> rows[id]).toArray(float[][]::new);
    window.forge(
        attack,
        new AdversaryView(
            new Proposals(step, honest, seen).notingTo(notes), byzantine, cohort, defence),
        byzantine.stream().map(id -> Row.of(rows[id])).toArray(Row[]::new));
  }

  /** Encodes a forged row, as every worker encodes its own. */
  private void send(Row row, Payload proposal, StepBuffers buffers) {
    if (!(proposal instanceof Payload.Resident)) {
      codec.code(row.values(), proposal);
    }
    if (proposal instanceof Payload.Signs) {
      buffers.give(row);
    }
  }

  /** Those answers of a step that are honest: what the colluders computed is not sent. */
  public ImmutableList<WorkerResult> honest(long step, ImmutableList<WorkerResult> answers) {
    ImmutableSortedSet<Integer> byzantine = colluders.at(step);
    return answers.stream()
        .filter(answer -> !byzantine.contains(answer.worker()))
        .collect(ImmutableList.toImmutableList());
  }

  /** How many times the attack has run the defence to test its rows. */
  public long defenceRuns() {
    return defence.runs();
  }

  /** What the attack has said of its own limits. */
  public List<String> remarks() {
    return defence.remarks();
  }

  /** Shows the attack an update, which it could work out from the parameters. */
  public void applied(Row aggregate) {
    if (attack instanceof AggregateWatcher watcher) {
      AttackCalls.applied(watcher, aggregate);
    }
  }

  @Override
  public State save() {
    return defence.learnt().putAll(State.of(attack));
  }

  @Override
  public void load(State state) {
    defence.restoreLearnt(state).loadInto(attack);
  }
}
