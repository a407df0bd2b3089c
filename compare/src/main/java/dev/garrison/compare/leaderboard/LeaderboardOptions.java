package dev.garrison.compare.leaderboard;

import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.redteam.Processes;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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

  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison reproduce leaderboard [--aggregator NAME | --attack NAME] [options]",
          "Ranks defences by their worst accuracy under the standard attacks, in four fixed"
              + " settings. With --aggregator, it measures only your rule, and ranks it among the"
              + " shipped results. With --attack, it says where your attack beats the standard ones."
              + " Otherwise it measures all bundled defences again, which takes"
              + " hours and can be resumed. See docs/leaderboard.md.\n\nOptions:",
          "\nExit status: 0 done, 1 the machine failed, 2 a mistake in the command or the rule, 130"
              + " interrupted.");
  private static final Option<String> AGGREGATOR =
      SYNTAX.one("aggregator", "NAME", "your rule, with any arguments, like my-rule,beta:2");
  private static final Option<List<String>> PRE_AGGREGATORS =
      SYNTAX.many("pre-aggregators", "NAME", "what comes before your rule, in order");
  private static final Option<String> ATTACK =
      SYNTAX.one(
          "attack", "NAME", "your attack, with any arguments, to try on the leading defences");
  private static final Option<List<String>> PLUGINS =
      SYNTAX.many("plugins", "PATH", "class folders or jars with your rule or attack");
  private static final Option<Path> RESULTS =
      SYNTAX.path(
          "results",
          "DIR",
          "folder of the runs, the table and the picture; default runs/leaderboard, or for your rule,"
              + " your attack and --quick a new folder beside it");
  private static final Option<Integer> PROCESSES =
      SYNTAX.integer(
          "processes", "K", 1, "runs at once; default: as many as cores and free memory allow");
  private static final Option<Boolean> QUICK =
      SYNTAX.flag(
          "quick",
          "ten steps and one seed, of your rule or attack, or else of the controls, to show that it runs");

  private static final Option<String> BENCHMARK =
      SYNTAX.unlisted().one("benchmark", "VERSION", "only 2, the default");

  static LeaderboardOptions of(OptionValues given) throws IOException {
    Optional<String> version = BENCHMARK.find(given);
    if (version.isPresent() && !version.get().equals(Integer.toString(Protocol.VERSION))) {
      throw BENCHMARK.refusal(
          version.get(), "only version 2 can be measured; leave out --benchmark");
    }
    List<String> chain = new ArrayList<>();
    PRE_AGGREGATORS.get(given).forEach(step -> chain.addAll(PluginSpec.splitChain(step)));
    Optional<String> attack = ATTACK.find(given);
    if (attack.isPresent() && (AGGREGATOR.isGiven(given) || !chain.isEmpty())) {
      throw ATTACK.refusal(
          "meets only the shipped defences; to try it on your rule, run garrison redteam");
    }
    if (AGGREGATOR.isGiven(given)) {
      chain.add(rule(given));
    } else if (PRE_AGGREGATORS.isGiven(given) || (PLUGINS.isGiven(given) && attack.isEmpty())) {
      throw AGGREGATOR.refusal("missing; name the rule that is to be ranked");
    }
    OptionValues plugins =
        given.without(Sets.difference(given.given(), Flags.names(Flags.PLUGINS)));
    int cores = Runtime.getRuntime().availableProcessors();
    int fitting = Processes.fitting(cores, cores, Machine.availableMemory(), PROCESS_BYTES);
    boolean quick = QUICK.isGiven(given);
    return new LeaderboardOptions(
        chain,
        attack,
        plugins,
        quick,
        folder(given, chain.isEmpty() && attack.isEmpty() && !quick),
        PROCESSES.find(given).orElse(fitting));
  }

  private static String rule(OptionValues given) {
    String text = AGGREGATOR.get(given);
    if (PluginSpec.splitChain(text).size() != 1) {
      throw AGGREGATOR.expected("one rule, with any others under --pre-aggregators", text);
    }
    return text;
  }

  /** Only the bundled defences resume, since a user's code may have changed in between. */
  private static Path folder(OptionValues given, boolean resumes) throws IOException {
    if (!RESULTS.isGiven(given) && !resumes) {
      return EarlierResults.freeFolder(DEFAULT_FOLDER);
    }
    Path folder = RESULTS.find(given).orElse(DEFAULT_FOLDER);
    boolean isFree =
        Files.isDirectory(folder)
            ? resumes || MoreFiles.listFiles(folder).isEmpty()
            : !Files.exists(folder);
    if (!isFree) {
      throw RESULTS.refusal(folder + " is in use; name a new folder");
    }
    if (hasVersionOne(folder)) {
      throw RESULTS.refusal(
          folder + " has runs of version 1, which cannot be resumed; name a new folder");
    }
    return folder;
  }

  /** Whether a folder has results of version 1, or its unfinished runs. Both have to stay. */
  private static boolean hasVersionOne(Path folder) throws IOException {
    return Files.exists(folder.resolve("tuning"))
        || Files.exists(folder.resolve("redteams"))
        || (Files.exists(folder.resolve(Results.FILE)) && Results.read(folder).format() == 1);
  }
}
