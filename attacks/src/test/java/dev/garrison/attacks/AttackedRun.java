package dev.garrison.attacks;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Seed;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** An attack against a defence, step after step, with all rows in one space. */
final class AttackedRun {
  static final String RECOMMENDED = "clipping,threshold:90 winsorize caf";
  static final String BACKDOOR = "hidden-backdoor,columns:(2=9),target:1";

  /** The bundled attacks that work where the rows lie, with the arguments that change their way. */
  static final List<String> ROW_ATTACKS =
      List.of(
          "resonance",
          "shrink-ascent",
          "hidden-label-flip",
          "huge",
          "influence",
          "absent-class",
          "ascent",
          "shrink",
          "rewind",
          "drift",
          "rop",
          "rop,pi:0.3,angle:100,distinct:true",
          "mimic",
          "mimic,distinct:true",
          "nan",
          "saved-label-flip,period:4",
          BACKDOOR,
          BACKDOOR + ",first:1,every:2",
          BACKDOOR + ",blind:true",
          "late-resonance,period:4,steps:2",
          "late-ascent,period:4,steps:2",
          "little",
          "empire",
          "reverse",
          "sign-flip",
          "sum-cancel",
          "min-max",
          "min-max,direction:sign",
          "min-sum",
          "min-sum,direction:unit",
          "optimal-little",
          "optimal-empire",
          "anti-cge",
          "edge-case",
          "constant",
          "zero",
          "inf");

  final ColludingAttack attack;
  final KnownDefence known;
  final Row[] forged;
  final Row result;

  private final Cohort cohort;
  private final BowlModel model;
  private final Aggregator defence;
  private final Row[] honest;

  AttackedRun(String attack, String defence, RowSpace space, Cohort cohort, int d) {
    this(model -> create(attack, model), defence, space, cohort, d);
  }

  AttackedRun(
      Function<KnownModel, ColludingAttack> attack,
      String defence,
      RowSpace space,
      Cohort cohort,
      int d) {
    this.cohort = cohort;
    this.model = new BowlModel(space, d, defence.equals(RECOMMENDED));
    this.attack = attack.apply(model);
    Supplier<Aggregator> defences = () -> Rules.of(defence, cohort.n(), cohort.f());
    this.defence = defences.get();
    known = new KnownDefence(this.defence, defences);
    honest = take(space, cohort.n() - cohort.f(), d);
    forged = take(space, cohort.f(), d);
    result = space.take(d);
  }

  private static ColludingAttack create(String spec, KnownModel model) {
    return (ColludingAttack)
        AttackPlugins.create(spec, new Seed(7), AttackPlugins.CLASSES, new Attacker(0, 1), model);
  }

  private static Row[] take(RowSpace space, int count, int d) {
    return IntStream.range(0, count).mapToObj(_ -> space.take(d)).toArray(Row[]::new);
  }

  /** Returns honest rows for a step, which the caller may change. */
  float[][] draw(long step) {
    return Defences.honest(step, honest.length, result.dimension());
  }

  /** Sets the honest rows of the next step. */
  void receive(float[][] rows) {
    for (int i = 0; i < rows.length; i++) {
      Row.of(rows[i]).copyTo(honest[i]);
    }
  }

  /** Forges, aggregates and updates. */
  void step(long step) {
    AttackCalls.forge(attack, Views.of(proposals(step, honest), cohort, known), forged);
    try {
      RuleCalls.aggregate(
          defence, proposals(step, ObjectArrays.concat(honest, forged, Row.class)), result);
    } catch (NotEnoughProposalsException skipped) {
      return;
    }
    model.descend(result);
    if (attack instanceof AggregateWatcher watcher) {
      AttackCalls.applied(watcher, result);
    }
  }

  private static Proposals proposals(long step, Row[] rows) {
    return Proposals.ofRows(step, IntStream.range(0, rows.length).toArray(), rows);
  }
}
