package dev.garrison.compare.leaderboard;

import static dev.garrison.compare.leaderboard.RankingTable.percent;

import com.google.common.math.Stats;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sets a user's attack against shipped rows, at their rates and on their seeds.
 *
 * @param attack its name and arguments
 * @param targets the shipped rows that it meets
 */
record Challenge(String attack, List<Standing> targets) {
  /**
   * The attack's results against one defence in one setting, seed by seed.
   *
   * @param standard the accuracies under the worst standard attack
   * @param own those under the user's attack, which has none where silence halts the run
   */
  record Duel(String defence, String setting, List<Double> standard, List<Double> own) {
    int wins() {
      return (int) IntStream.range(0, own.size()).filter(k -> own.get(k) < standard.get(k)).count();
    }

    /** Returns whether the attack left less on every seed, which chance rarely does. */
    boolean isWon() {
      return wins() == standard.size();
    }
  }

  /**
   * Returns the cells to measure.
   *
   * @param plugins the option {@code --plugins}, if the attack needs it
   */
  List<CellJob> jobs(Protocol protocol, PluginRegistry registry, OptionValues plugins) {
    List<CellJob> jobs = new ArrayList<>();
    for (Standing target : targets) {
      Entry entry = Entry.bundled(target.defence(), registry).with(plugins);
      for (Protocol.Setting setting : protocol.settings()) {
        Double rate = target.in(setting.name()).measurements().get(0).rate();
        jobs.add(protocol.job(entry, setting, Stream.ofNullable(rate).toList(), List.of(attack)));
      }
    }
    return jobs;
  }

  /** Pairs the measurements of {@link #jobs} with the shipped ones. */
  List<Duel> duels(List<Measurement> measured) {
    List<Duel> duels = new ArrayList<>();
    for (Standing target : targets) {
      for (String setting : target.settings()) {
        List<Double> standard =
            target.in(setting).measurements().stream().map(Measurement::worst).toList();
        List<Double> own =
            measured.stream()
                .filter(seed -> seed.defence().equals(target.defence()))
                .filter(seed -> seed.setting().equals(setting))
                .flatMap(seed -> Stream.ofNullable(seed.accuracy().get(attack)))
                .toList();
        duels.add(new Duel(target.defence(), setting, standard, own));
      }
    }
    return duels;
  }

  static TextTable table(List<Duel> duels) {
    List<String> columns = List.of("defence", "setting", "standard", "yours", "seeds won");
    return new TextTable(columns, duels.stream().map(Challenge::row).toList());
  }

  private static List<String> row(Duel duel) {
    return List.of(
        duel.defence(),
        duel.setting(),
        percent(Stats.meanOf(duel.standard())),
        duel.own().isEmpty() ? "halts" : percent(Stats.meanOf(duel.own())),
        Integer.toString(duel.wins()));
  }

  /** Returns a sentence that says where the attack beats the standard set. */
  String verdict(List<Duel> duels) {
    String name = attack.replace("python-attack,name:", "");
    List<String> won =
        duels.stream()
            .filter(Duel::isWon)
            .map(duel -> duel.defence() + " in " + duel.setting())
            .toList();
    return won.isEmpty()
        ? "There is no defence and setting in which %s beats the standard set on every seed."
            .formatted(name)
        : "On every seed, %s beats the standard set against: %s"
            .formatted(name, String.join("; ", won));
  }
}
