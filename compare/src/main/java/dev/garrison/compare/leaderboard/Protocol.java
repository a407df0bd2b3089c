package dev.garrison.compare.leaderboard;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The runs by which the leaderboard judges every defence. Any change to its settings needs a new
 * version, since results are then unrelated. A later {@link #STANDARD} needs only a new
 * measurement.
 *
 * @param attacks those on the accuracy; the most harmful should come first, which shortens tuning
 * @param rates the peak learning rates that tuning chooses from
 * @param seeds those of the scores, which choose nothing
 */
record Protocol(
    List<Setting> settings, int steps, List<String> attacks, List<Double> rates, List<Long> seeds) {
  static final int VERSION = 2;

  /** The version of the standard attacks that every row has met, a user's own row too. */
  static final int STANDARD = 7;

  static final int WORKERS = 17;

  static final String SILENT = "silent";

  private static final int STEPS = 100;
  private static final int QUICK_STEPS = 10;

  /**
   * A task to train on.
   *
   * @param task the options that choose the data, their partition and the model
   * @param liars the number of attackers, which is also the declared f
   */
  record Setting(String name, OptionValues task, int liars) {}

  /** Returns the protocol of the shipped results, given the file of {@link SpambaseArrays}. */
  static Protocol standard(Path spambase) {
    PluginSpec mnist = PluginSpec.of("mnist");
    PluginSpec fashion = PluginSpec.of("fashion-mnist");
    PluginSpec table = PluginSpec.of("npz").set("file", spambase.toString()).set("scale", "true");
    String net = "mlp,hidden:16";
    // Workers lack classes, since class weights would undo a mere difference in their shares
    List<Setting> settings =
        ImmutableList.of(
            new Setting("skewed", task(mnist, net, "classes,per-worker:5"), 3),
            new Setting("mixed", task(mnist, net, "classes,per-worker:7"), 5),
            new Setting("table", task(table, net, "iid"), 6),
            new Setting("crowd", task(fashion, "logistic", "iid"), 7));
    List<String> attacks =
        StandardAttacks.UNTARGETED.stream()
            .filter(attack -> StandardAttacks.hasJoined(attack, STANDARD))
            .toList();
    List<Double> powersOfTwo =
        IntStream.rangeClosed(-10, 5).mapToObj(exponent -> Math.scalb(1.0, exponent)).toList();
    return new Protocol(
        settings, STEPS, attacks, powersOfTwo, ImmutableList.of(401L, 402L, 403L, 404L, 405L));
  }

  /** Returns a much shorter form, which only shows that everything runs. */
  Protocol quick() {
    return new Protocol(settings, QUICK_STEPS, attacks, ImmutableList.of(1.0), seeds.subList(0, 1));
  }

  /** Returns the job that tunes a defence in a setting, and measures it. */
  CellJob job(Entry entry, Setting setting) {
    // From a third of liars on, silence halts every rule that needs an honest majority
    boolean survivesSilence = WORKERS > 3 * setting.liars();
    List<String> usable =
        attacks.stream().filter(attack -> survivesSilence || !attack.equals(SILENT)).toList();
    return job(entry, setting, entry.isDefault() ? List.of() : rates, usable);
  }

  /** Returns the job that runs these attacks, at the best of these rates. */
  CellJob job(Entry entry, Setting setting, List<Double> candidates, List<String> chosenAttacks) {
    OptionValues run =
        setting
            .task()
            .with("nb-workers", WORKERS)
            .with("nb-decl-byz-workers", setting.liars())
            .with("nb-real-byz-workers", setting.liars())
            .with("attacker-data", "copied")
            .with("max-step", steps)
            .with("evaluation-delta", -1)
            .with("evaluation-period", -1)
            .with(entry.options());
    if (!entry.isDefault()) {
      // These are written out, so that a new default changes no other row
      run =
          run.with("worker-momentum", "0.9")
              .with("look-ahead", "always")
              .with("optimizer", "sgdw,weight-decay:0.002");
    }
    return new CellJob(
        entry.name(),
        entry.trust(),
        setting.name(),
        run.toJson(),
        steps,
        candidates,
        chosenAttacks,
        seeds);
  }

  /** Returns the schedule that falls linearly from a peak to zero. */
  static PluginSpec fallingRate(double peak, int steps) {
    return PluginSpec.of("polynomial")
        .set("initial-rate", BigDecimal.valueOf(peak).stripTrailingZeros().toPlainString())
        .set("end-rate", "0")
        .set("decay-step", Integer.toString(steps));
  }

  static OptionValues task(PluginSpec data, String model, String partition) {
    PluginSpec experiment =
        data.set("model", model).set("partition", partition).set("batch-size", "32");
    return OptionValues.none().with("experiment", experiment);
  }
}
