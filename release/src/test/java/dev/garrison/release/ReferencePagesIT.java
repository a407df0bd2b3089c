package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import dev.garrison.core.Failure;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Everything is described, and everything described is there. */
@Tag("process")
class ReferencePagesIT {
  private static final String OPTION = "(?<![\\w-])(--[A-Za-z][\\w-]*)";

  /** Options of other people's programs that pages mention. */
  private static final String FOREIGN =
      "--(oversubscribe|bind-to|enable-recovery|time|signal|requeue|open-mode|no-kill|cpus-per-task|gres"
          + "|ntasks|array|wrap|archives|conf|class|master|deploy-mode|add-modules|create|file|set|entrypoint|logdir"
          + "|no-deps|reuse-values|retry|retry-connrefused|web|system|create-home|home-dir|now|for|timeout"
          + "|insecure|host|port|fleet-api-address|control-api-address|superlink|node-config|stream"
          + "|build-arg|jars|nproc-per-node|enable-native-access|sun-misc-unsafe-memory-access)";

  /** Scripts and options of earlier releases, whose successors the pages on upgrading name. */
  private static final String REMOVED =
      "bin/(faults|majority-vote|signsgd-study|detox)|--(benchmark|short|keep-exact)";

  @TempDir private Path folder;
  private Desk desk;

  @BeforeEach
  void sitDown() {
    desk = new Desk(folder);
  }

  @Test
  void pagesNameOnlyOptionsPluginsProgramsAndFilesThatAreThere() throws IOException {
    List<String> known =
        Desk.all(
            OPTION,
            Desk.read("docs/options.md")
                + Desk.read("examples/pytorch/fine_tune.py")
                + Desk.read("benchmarks/peers/compare")
                + Desk.read("benchmarks/peers/cluster_table.py")
                + Desk.read("benchmarks/peers/link_table.py")
                + Desk.read("benchmarks/peers/short_runs.py")
                + Desk.read("benchmarks/peers/steered.py")
                + Desk.read("benchmarks/peers/short_form.py"));
    List<String> wrong = new ArrayList<>();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      for (String name : Desk.pages()) {
        String page = Desk.read(name);
        List<Stream<String>> unknown = new ArrayList<>();
        unknown.add(
            Desk.all(OPTION, page).stream()
                .filter(option -> !known.contains(option) && !option.matches(FOREIGN))
                .filter(option -> !(name.endsWith("/upgrading.md") && option.matches(REMOVED))));
        unknown.add(
            Desk.all("(?<![\\w/])((?:bin|examples)/[\\w./-]*\\w)", page).stream()
                .filter(file -> !(name.endsWith("/upgrading.md") && file.matches(REMOVED)))
                .filter(
                    file -> !file.equals("bin/java") && !Files.exists(Desk.ROOT.resolve(file))));
        unknown.add(
            Desk.all("(?:]\\(|src=\")(?!http)([^)\"#]+)", page.replaceAll("(?ms)^```.*?^```$", ""))
                .stream()
                .filter(link -> !Files.exists(Desk.ROOT.resolve(name).resolveSibling(link))));
        String commands = String.join("\n", Desk.all("(?m)^\\$ (?!.*--plugins)(.*)", page));
        registry
            .kinds()
            .forEach(kind ->
                unknown.add(
                    Desk.all("--" + kind.name() + " '?([a-z][\\w-]*)", commands).stream()
                        .filter(plugin -> !registry.knows(kind, plugin))));
        unknown.forEach(some -> some.distinct().forEach(one -> wrong.add(name + ": " + one)));
      }
    }
    assertEquals(List.of(), wrong);
  }

  @Test
  @NeedsFonts
  @Tag("gate")
  void filesAndColumnsAreThoseThatRunsWrite() throws Exception {
    String rule = Desk.ROOT.resolve("runner/src/test/resources/noting/Noting.java").toString();
    String[] javac = {"-proc:none", "-d", folder + "/plugins", rule};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, javac));
    train(
        0,
        "--plugins @plugins --lr 0.001 --aggregator noting --pre-aggregators reputation --record-proposals 1 --checkpoint-dir @a --predictions @predictions.csv");
    train(
        0,
        "--lr 0.001 --aggregator median --assignment groups --pre-aggregators vote --nb-real-byz-workers 1 --attack zero --checkpoint-dir @b");
    train(
        0,
        "--lr 0.001 --trainer peer-to-peer --nb-real-byz-workers 1 --attack false-averages --checkpoint-dir @c");
    train(0, "--trainer ensemble --f 1 --checkpoint-dir @d");
    train(
        0,
        "--dataset csv,file:../examples/tables/loans.csv,label:repaid --source branch --f 1 --checkpoint-dir @e");
    Map<String, Path> files = new TreeMap<>();
    for (String dir : List.of("e", "d", "c", "b", "a")) {
      MoreFiles.listFiles(folder.resolve(dir))
          .forEach(file ->
              files.put(
                  file.getFileName().toString().replaceFirst("(ckpt-|tfevents\\.).*", "$1*"),
                  file));
    }
    assertEquals(described("A run's folder"), files.keySet());
    files.put("predictions.csv", folder.resolve("predictions.csv"));
    for (String name : Sets.filter(files.keySet(), one -> one.endsWith(".csv"))) {
      assertEquals(
          described(name),
          ImmutableSet.copyOf(
              Files.readAllLines(files.get(name))
                  .get(0)
                  .replaceAll("probability_\\w+", "probability_CLASS")
                  .split(",", -1)),
          name);
    }
  }

  @Test
  void exitStatusesAreThoseOfThePrograms() throws Exception {
    Outcome diverged =
        train(
            3,
            "--lr 0.001 --aggregator average --nb-real-byz-workers 1 --attack nan --checkpoint-dir -");
    assertEquals(
        described("Exit statuses"),
        IntStream.of(
                0,
                Failure.STATUS,
                Program.USER_ERROR,
                diverged.status(),
                Program.INTERRUPTED,
                128 + 1,
                128 + 15)
            .mapToObj(String::valueOf)
            .collect(Collectors.toSet()));
  }

  /** Trains in this JVM. An {@code @} stands for the test's folder. */
  private Outcome train(int status, String options) {
    String[] words =
        Splitter.on(' ')
            .splitToStream(
                (options.contains("--dataset") ? "" : "--dataset blobs ")
                    + "--nb-workers 9 --max-step 2 "
                    + options)
            .map(word -> word.replace("@", folder + "/"))
            .toArray(String[]::new);
    Outcome outcome = Outcome.of(() -> Main.run(new StopSignal(), words));
    assertEquals(status, outcome.status(), outcome.err());
    return outcome;
  }

  /** The names in the first column of a section's table. */
  private static Set<String> described(String heading) throws IOException {
    String section =
        Desk.all("(?s)## " + heading + "\n(.*?)(?:\n## |$)", Desk.read("docs/outputs.md")).get(0);
    return Set.copyOf(Desk.all("`([^`]+)`", String.join("", Desk.all("(?m)^\\|([^|]*)", section))));
  }

  @ParameterizedTest
  @CsvSource({
    "bash, eval \"$(%s)\"",
    "zsh, eval \"$(%s)\"",
    "bash, source <(%s)",
    "zsh, source <(%s)"
  })
  @QuickCases({1, 4})
  @Tag("gate")
  void aShellCompletesOptionsAndNames(String shell, String load) throws Exception {
    assumeTrue(Outcome.of(desk.shell("command -v " + shell)).status() == 0, "there is no " + shell);
    assumeTrue(load.startsWith("eval") || !OS.MAC.isCurrentOs(), "bash 3.2 cannot source a pipe");
    String script =
        "%s; [ -z \"$ZSH_VERSION\" ] || emulate sh; COMP_CWORD=2; for typed in --nb-real multi-; do COMP_WORDS=(bin/runner --aggregator $typed); _garrison; printf \"%%s\\n\" \"${COMPREPLY[@]}\" | grep -e \"^$typed\"; done"
            .formatted(load.formatted("garrison completion " + shell));
    assertEquals(
        "--nb-real-byz-workers\nmulti-krum\n",
        desk.run(0, "ZDOTDIR=$PWD " + shell + " -c '" + script + "'").out());
  }

  @Test
  void theCompletionAdvisesTheFormThatApplesBashCanLoad() throws Exception {
    String advice = "eval \"$(garrison completion bash)\"";
    assertTrue(desk.run(0, "garrison completion --help").out().contains(advice));
    assertTrue(Desk.read("docs/install.md").contains(advice));
  }
}
