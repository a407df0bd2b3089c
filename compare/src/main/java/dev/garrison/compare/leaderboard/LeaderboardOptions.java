package dev.garrison.compare.leaderboard;

import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.redteam.Processes;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.process.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/**
 * The command line of {@code garrison reproduce leaderboard}.
 *
 * @param chain the user's pre-aggregators and rule; empty to measure the bundled defences
 * @param attack the user's attack
 * @param plugins the option {@code --plugins}, if it was given
 */
record LeaderboardOptions(
    List<String> chain,
    Optional<String> attack,
    OptionValues plugins,
    boolean quick,
    Path folder,
    int processes) {
  private static final Path DEFAULT_FOLDER = Path.of("runs", "leaderboard");
  private static final long PROCESS_BYTES = 1L << 30;

  static Options all() {
    OptionSet set = OptionSet.withHelp();
    set.one("aggregator", "NAME", "your rule, with any arguments, like my-rule,beta:2");
    set.many("pre-aggregators", "NAME", "what comes before your rule, in order");
    set.one("attack", "NAME", "your attack, with any arguments, to try on the leading defences");
    set.many("plugins", "PATH", "class folders or jars with your rule or attack");
    set.one(
        "results",
        "DIR",
        "folder of the runs, the table and the picture; default runs/leaderboard, or for your rule,"
            + " your attack and --quick a new folder beside it");
    set.one("processes", "K", "runs at once; default: as many as cores and free memory allow");
    set.flag(
        "quick",
        "ten steps and one seed, of your rule or attack, or else of the controls, to show that it runs");
    set.unlisted();
    set.one("benchmark", "VERSION", "only 2, the default");
    return set.options();
  }

  static String help(int width) {
    return HelpText.of(
        width,
        "garrison reproduce leaderboard [--aggregator NAME | --attack NAME] [options]",
        "Ranks defences by their worst accuracy under the standard attacks, in four fixed"
            + " settings. With --aggregator, it measures only your rule, and ranks it among the"
            + " shipped results. With --attack, it says where your attack beats the standard ones."
            + " Otherwise it measures all bundled defences again, which takes"
            + " hours and can be resumed. See docs/leaderboard.md.\n\nOptions:",
        all(),
        "\nExit status: 0 done, 1 the machine failed, 2 a mistake in the command or the rule, 130"
            + " interrupted.");
  }

  static LeaderboardOptions of(OptionValues given) throws IOException {
    Optional<String> version = given.text("benchmark");
    if (version.isPresent() && !version.get().equals(Integer.toString(Protocol.VERSION))) {
      throw UserException.option(
          "benchmark", version.get(), "only version 2 can be measured; leave out --benchmark");
    }
    List<String> chain = new ArrayList<>();
    given.all("pre-aggregators").forEach(step -> chain.addAll(PluginSpec.splitChain(step)));
    Optional<String> attack = given.text("attack");
    if (attack.isPresent() && (given.has("aggregator") || !chain.isEmpty())) {
      throw UserException.option(
          "attack",
          "meets only the shipped defences; to try it on your rule, run garrison redteam");
    }
    if (given.has("aggregator")) {
      chain.add(rule(given));
    } else if (given.has("pre-aggregators") || (given.has("plugins") && attack.isEmpty())) {
      throw UserException.option("aggregator", "missing; name the rule that is to be ranked");
    }
    OptionValues plugins =
        given.has("plugins")
            ? OptionValues.none().with("plugins", given.all("plugins"))
            : OptionValues.none();
    int cores = Runtime.getRuntime().availableProcessors();
    int fitting = Processes.fitting(cores, cores, Machine.availableMemory(), PROCESS_BYTES);
    boolean quick = given.has("quick");
    return new LeaderboardOptions(
        chain,
        attack,
        plugins,
        quick,
        folder(given, chain.isEmpty() && attack.isEmpty() && !quick),
        given.integer("processes", fitting, 1));
  }

  private static String rule(OptionValues given) {
    String text = given.text("aggregator").orElseThrow();
    if (PluginSpec.splitChain(text).size() != 1) {
      throw UserException.expected(
          "aggregator", "one rule, with any others under --pre-aggregators", text);
    }
    return text;
  }

  /** Only the bundled defences resume, since a user's code may have changed in between. */
  private static Path folder(OptionValues given, boolean resumes) throws IOException {
    if (!given.has("results") && !resumes) {
      return EarlierResults.freeFolder(DEFAULT_FOLDER);
    }
    Path folder = given.path("results").orElse(DEFAULT_FOLDER);
    if (Files.exists(folder) && !(Files.isDirectory(folder) && (resumes || isEmpty(folder)))) {
      throw UserException.option("results", folder + " is in use; name a new folder");
    }
    if (hasVersionOne(folder)) {
      throw UserException.option(
          "results", folder + " has runs of version 1, which cannot be resumed; name a new folder");
    }
    return folder;
  }

  /** Whether a folder has results of version 1, or its unfinished runs. Both have to stay. */
  private static boolean hasVersionOne(Path folder) throws IOException {
    return Files.exists(folder.resolve("tuning"))
        || Files.exists(folder.resolve("redteams"))
        || (Files.exists(folder.resolve(Results.FILE)) && Results.read(folder).format() == 1);
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }
}
