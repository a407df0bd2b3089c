package dev.garrison.tools.leaderboard.internal;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.internal.Machine;
import dev.garrison.tools.internal.EarlierResults;
import dev.garrison.tools.redteam.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/**
 * The command line of {@code garrison reproduce leaderboard}.
 *
 * @param chain the user's pre-aggregators and rule; empty to measure the bundled defences
 * @param attack the user's attack
 * @param benchmark the version that the command asks for, by name or by giving an attack
 * @param plugins the option {@code --plugins}, if it was given
 */
record LeaderboardOptions(
    List<String> chain,
    Optional<String> attack,
    OptionalInt benchmark,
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
    set.one("benchmark", "VERSION", "1 or 2; default 2");
    set.one(
        "results",
        "DIR",
        "folder of the runs, the table and the picture; default runs/leaderboard, or for your rule,"
            + " your attack and --quick a new folder beside it");
    set.one("processes", "K", "runs at once; default: as many as cores and free memory allow");
    set.flag(
        "quick",
        "ten steps and one seed, of your rule or attack, or else of the controls, to show that it runs");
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
        benchmark(given),
        plugins,
        quick,
        folder(given, chain.isEmpty() && attack.isEmpty() && !quick),
        given.integer("processes", fitting, 1));
  }

  private static OptionalInt benchmark(OptionValues given) {
    if (!given.has("benchmark")) {
      return given.has("attack") ? OptionalInt.of(Protocol.VERSION) : OptionalInt.empty();
    }
    String version = given.text("benchmark").orElseThrow();
    if (!version.matches("[12]")) {
      throw UserException.expected("benchmark", "1 or 2", version);
    }
    if (given.has("attack") && version.equals("1")) {
      throw UserException.option("attack", "needs version 2; leave out --benchmark");
    }
    return OptionalInt.of(Integer.parseInt(version));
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
    if (!given.has("results")) {
      return resumes ? DEFAULT_FOLDER : EarlierResults.freeFolder(DEFAULT_FOLDER);
    }
    Path folder = given.path("results").orElseThrow();
    if (Files.exists(folder) && !(Files.isDirectory(folder) && (resumes || isEmpty(folder)))) {
      throw UserException.option("results", folder + " is in use; name a new folder");
    }
    return folder;
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }
}
