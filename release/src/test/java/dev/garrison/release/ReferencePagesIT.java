package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.Ordering;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.Requires;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.core.Failure;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.internal.DurableFiles;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything is described, and everything described is there. */
@Tag("process")
class ReferencePagesIT {
  private static final String OPTION = "(?<![\\w-])(--[A-Za-z][\\w-]*)";

  /** Options of other people's programs that pages mention. */
  private static final String FOREIGN =
      "--(oversubscribe|bind-to|enable-recovery|time|signal|requeue|open-mode|no-kill|cpus-per-task|gres"
          + "|ntasks|array|wrap|archives|conf|class|master|deploy-mode|add-modules|create|file|set|entrypoint|logdir)";

  @TempDir private Path folder;
  private Desk desk;

  @BeforeEach
  void sitDown() throws IOException {
    desk = Desk.in(folder);
  }

  private static void assertPage(String name, String text) throws IOException {
    Path fresh = Path.of("target", name).toAbsolutePath();
    DurableFiles.write(fresh, text);
    assertEquals(
        -1,
        Files.mismatch(fresh, Desk.ROOT.resolve("docs/" + name)),
        "out of date; copy " + fresh + " into docs");
  }

  @Test
  void everyPluginIsOnAPage() {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      List<PluginKind<?>> rules = List.of(Aggregator.KIND, PreAggregator.KIND);
      assertAll(
          () -> assertPage("rules.md", page("Rules", registry, rules::contains)),
          () -> assertPage("attacks.md", page("Attacks", registry, Attack.KIND::equals)),
          () ->
              assertPage(
                  "catalogue.md",
                  page(
                      "Other plugins",
                      registry,
                      kind -> !rules.contains(kind) && !kind.equals(Attack.KIND))));
    }
  }

  private static String page(
      String title, PluginRegistry registry, Predicate<PluginKind<?>> wanted) {
    StringBuilder page =
        new StringBuilder(
            "# "
                + title
                + "\n\nThis page is made from the plugins' own descriptions. `bin/runner --describe NAME` shows one.\n");
    for (PluginKind<?> kind : registry.kinds().stream().filter(wanted).toList()) {
      page.append("\n## ").append(kind.plural()).append('\n');
      registry.list(kind).forEach(plugin -> page.append(section(plugin)));
    }
    return page.toString();
  }

  private static String section(PluginDescription plugin) {
    List<String> facts = new ArrayList<>();
    if (plugin.type().isAnnotationPresent(Requires.class)) {
      facts.add("Needs " + Requirement.of(plugin.type()));
    }
    if (LocalAttack.class.isAssignableFrom(plugin.type())) {
      facts.add("Local: each worker attacks by itself");
    }
    if (NeighbourhoodAttack.class.isAssignableFrom(plugin.type())) {
      facts.add("For training without a server");
    }
    if (!plugin.aliases().isEmpty()) {
      facts.add("Also called `" + String.join("`, `", plugin.aliases()) + "`");
    }
    plugin
        .arguments()
        .forEach(argument -> facts.add("`%s`: %s".formatted(argument, argument.help())));
    if (!plugin.paper().isEmpty()) {
      facts.add(plugin.paper());
    }
    return "\n### %s\n\n%s\n%s"
        .formatted(
            plugin.name(),
            plugin.summary(),
            facts.isEmpty() ? "" : "\n- " + String.join("\n- ", facts) + "\n");
  }

  @Test
  void everyProgramTellsItsOptionsAndItsVersion() throws Exception {
    StringBuilder page =
        new StringBuilder(
            "# Options\n\nThis page is made from the programs' own `--help`. Each also takes `--version`.\n");
    List<String> commands = new ArrayList<>();
    for (Path file : Ordering.natural().sortedCopy(MoreFiles.listFiles(Desk.ROOT.resolve("bin")))) {
      if (Files.isRegularFile(file)) {
        commands.add("bin/" + file.getFileName());
        assertTrue(
            desk.run(0, Iterables.getLast(commands) + " --version").out().startsWith("garrison "));
      }
    }
    MoreFiles.listFiles(Desk.ROOT.resolve("bin/studies")).stream()
        .filter(file -> !file.toString().endsWith(".sh"))
        .forEach(file -> commands.add("bin/reproduce " + file.getFileName()));
    Stream.of("wire", "mpi", "peers", "signs", "codecs")
        .forEach(name -> commands.add("bin/benchmark --" + name));
    Desk.all("(?m)^(?!usage)([a-z_]+): ", desk.run(0, "bin/cloud --help").out())
        .forEach(verb -> commands.add("bin/cloud " + verb));
    for (String command : Ordering.natural().sortedCopy(commands)) {
      Outcome help =
          desk.run(0, command + (command.equals("bin/runner") ? " --help all" : " --help"));
      assertEquals("", help.err().replaceFirst("building .*\n", ""), command);
      page.append("\n## %s\n\n```text\n%s\n```\n".formatted(command, help.out().strip()));
    }
    assertPage("options.md", page.toString());
  }

  @Test
  void pagesNameOnlyOptionsPluginsProgramsAndFilesThatAreThere() throws IOException {
    List<String> known = Desk.all(OPTION, Desk.read("docs/options.md"));
    List<String> wrong = new ArrayList<>();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      for (String name : Desk.pages()) {
        String page = Desk.read(name);
        List<Stream<String>> unknown = new ArrayList<>();
        unknown.add(
            Desk.all(OPTION, page).stream()
                .filter(option -> !known.contains(option) && !option.matches(FOREIGN)));
        unknown.add(
            Desk.all("(?<![\\w/])((?:bin|examples)/[\\w./-]*\\w)", page).stream()
                .filter(
                    file -> !file.equals("bin/java") && !Files.exists(Desk.ROOT.resolve(file))));
        unknown.add(
            Desk.all("(?:]\\(|src=\")(?!http)([^)\"#]+)", page).stream()
                .filter(link -> !Files.exists(Desk.ROOT.resolve(name).resolveSibling(link))));
        String commands = String.join("\n", Desk.all("(?m)^\\$ (?!.*--plugins)(.*)", page));
        registry
            .kinds()
            .forEach(
                kind ->
                    unknown.add(
                        Desk.all("--" + kind.name() + " '?([a-z][\\w-]*)", commands).stream()
                            .filter(plugin -> !registry.knows(kind, plugin))));
        unknown.forEach(some -> some.distinct().forEach(one -> wrong.add(name + ": " + one)));
      }
    }
    assertEquals(List.of(), wrong);
  }

  @Test
  void theReadmeIsShortAndLeadsToEveryPage() throws IOException {
    String readme = Desk.read("README.md");
    assertTrue(readme.lines().count() <= 200);
    assertEquals(List.of(), Desk.all("(?m)((?:^[\\w`*].*\n){6})", readme));
    assertEquals(
        List.of(),
        Desk.pages().stream()
            .filter(page -> page.matches("docs/[^/]*") && !readme.contains(page))
            .toList());
  }

  @Test
  @NeedsFonts
  void filesAndColumnsAreThoseThatRunsWrite() throws Exception {
    String run = "bin/runner --dataset blobs --nb-workers 9 --max-step 2 --checkpoint-dir ";
    desk.run(
        0,
        run
            + "a --aggregator median --pre-aggregators reputation --record-proposals 1 --predictions predictions.csv");
    desk.run(
        0,
        run
            + "b --aggregator median --assignment groups --pre-aggregators vote --nb-real-byz-workers 1 --attack zero");
    desk.run(0, run + "c --trainer peer-to-peer");
    Map<String, Path> files = new TreeMap<>();
    for (String dir : List.of("c", "b", "a")) {
      MoreFiles.listFiles(folder.resolve(dir))
          .forEach(
              file ->
                  files.put(
                      file.getFileName().toString().replaceFirst("(ckpt-|tfevents\\.).*", "$1*"),
                      file));
    }
    assertEquals(described("A run's folder"), files.keySet());
    files.put("predictions.csv", folder.resolve("predictions.csv"));
    for (String name : Sets.filter(files.keySet(), one -> one.endsWith(".csv"))) {
      assertEquals(
          described(name), Set.of(Files.readAllLines(files.get(name)).get(0).split(",", -1)), name);
    }
  }

  @Test
  void exitStatusesAreThoseOfThePrograms() throws Exception {
    Outcome diverged =
        Outcome.of(
            desk.shell(
                "bin/runner --dataset blobs --nb-workers 3 --aggregator average --nb-real-byz-workers 1 --attack nan --checkpoint-dir -"));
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

  /** The names in the first column of a section's table. */
  private static Set<String> described(String heading) throws IOException {
    String section =
        Desk.all("(?s)## " + heading + "\n(.*?)(?:\n## |$)", Desk.read("docs/outputs.md")).get(0);
    return Set.copyOf(Desk.all("`([^`]+)`", String.join("", Desk.all("(?m)^\\|([^|]*)", section))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash", "zsh"})
  void aShellCompletesOptionsAndNames(String shell) throws Exception {
    assumeTrue(Outcome.of(desk.shell("command -v " + shell)).status() == 0, "there is no " + shell);
    String script =
        "source <(bin/completion %s); [ -z \"$ZSH_VERSION\" ] || emulate sh; COMP_CWORD=2; for typed in --nb-real multi-; do COMP_WORDS=(bin/runner --aggregator $typed); _garrison; printf \"%%s\\n\" \"${COMPREPLY[@]}\" | grep -e \"^$typed\"; done"
            .formatted(shell);
    assertEquals(
        "--nb-real-byz-workers\nmulti-krum\n",
        desk.run(0, "ZDOTDIR=$PWD " + shell + " -c '" + script + "'").out());
  }
}
