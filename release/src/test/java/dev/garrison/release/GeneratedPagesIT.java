package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.io.MoreFiles;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.Requires;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.files.Durable;
import dev.garrison.core.marks.Caution;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Circumstance;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.transport.Transport;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The generated pages say what the programs and plugins say. {@code -Dgarrison.regenerate=true}
 * rewrites them.
 */
@Tag("process")
class GeneratedPagesIT {
  private static final String BIN = "\"$GARRISON_HOME\"/bin/";

  @TempDir private Path folder;

  private static void assertPage(String name, String text) throws IOException {
    Path page = Desk.ROOT.resolve("docs/" + name);
    Path fresh =
        Boolean.getBoolean("garrison.regenerate") ? page : Path.of("target", name).toAbsolutePath();
    Durable.write(fresh, text);
    assertEquals(-1, Files.mismatch(fresh, page), "out of date; copy " + fresh + " into docs");
  }

  @Test
  void everyPluginIsOnAPage() {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      List<PluginKind<?>> rules = List.of(Aggregator.KIND, PreAggregator.KIND);
      String ofRules =
          """
          # Rules

          A rule combines the proposals of n workers, of which up to f are Byzantine.
          The [leaderboard](leaderboard.md) compares the rules, and [Plugins](plugins.md) shows how to add one.

          A *row* x_i is the proposal of worker i, with d coordinates. Δ is the greatest distance between two honest rows, and ρ is the root of their mean squared distance from their mean.
          A guarantee holds for one step with at most f hostile rows and equal weights, up to rounding. It says nothing about [what small errors add up to](reference/defence.md#steered-attacks).
          """;
      String ofAttacks =
          """
          # Attacks

          An attack decides what the simulated Byzantine workers send. [Targeted attacks](defences.md#backdoors) have a score of their own.
          See [which attacks to test](reference/defence.md#which-attacks-to-test). An entry ends with the known differences from its paper, or from the authors' code.
          """;
      String ofOthers =
          """
          # Other plugins

          The guides to these are [Data and models](data.md), [Tables](tables.md), [Training modes](modes.md) and [Peer-to-peer](peer-to-peer.md).
          """;
      Predicate<PluginKind<?>> others = kind -> !rules.contains(kind) && !kind.equals(Attack.KIND);
      assertAll(
          () -> assertPage("rules.md", ofRules + plugins(registry, rules::contains)),
          () -> assertPage("attacks.md", ofAttacks + plugins(registry, Attack.KIND::equals)),
          () -> assertPage("catalogue.md", ofOthers + plugins(registry, others)));
    }
  }

  private static String combinations() {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return """

      ## What combines

      These tables are generated from the declarations of `garrison train`'s options.
      The *trainer* decides who holds a model, and the *transport* how the server reaches its workers. Each refuses the options that are marked "no" in its column.
      Some values have further limits: `--codec sign`, for example, needs the synchronous server. [Shards](reference/clusters.md#what-shards-refuse) and [class weights](reference/training.md#class-weights) have their own lists.
      """
          + supported(Flags.TRAINER, registry.list(Trainer.KIND), Feature::concernsTrainers)
          + supported(
              HostFlags.TRANSPORT, registry.list(Transport.KIND), Feature::concernsTransports)
          + declared();
    }
  }

  private static String declared() {
    StringBuilder table = new StringBuilder("\n| a run with | refuses | needs |\n|---|---|---|\n");
    for (Circumstance run : Circumstance.values()) {
      table.append(row(run.description(), run.refused(), run.required()));
    }
    table.append("\n| option | excludes | needs |\n|---|---|---|\n");
    for (RunOption<?> option : Flags.all().toList()) {
      List<RunOption<?>> excluded = Flags.all().filter(option::excludes).toList();
      if (!excluded.isEmpty() || option.companion().isPresent()) {
        table.append(row("`" + option + "`", excluded.stream(), option.companion().stream()));
      }
    }
    return table.toString();
  }

  private static String row(
      String subject, Stream<RunOption<?>> refused, Stream<RunOption<?>> needed) {
    return "| %s |%s |%s |\n".formatted(subject, names(refused), names(needed));
  }

  private static String names(Stream<RunOption<?>> options) {
    return options.map(option -> " `" + option + "`").collect(Collectors.joining());
  }

  private static String supported(
      RunOption<PluginSpec> role, List<PluginDescription> plugins, Predicate<Feature> asked) {
    StringBuilder table = new StringBuilder("\n| with `" + role + "` |");
    plugins.forEach(plugin -> table.append(" `" + plugin.name() + "` |"));
    table.append("\n|" + "---|".repeat(plugins.size() + 1) + "\n");
    for (Feature feature : Stream.of(Feature.values()).filter(asked).toList()) {
      String options =
          Flags.all()
              .filter(option -> option.feature().equals(Optional.of(feature)))
              .map(option -> "`" + option + "`")
              .collect(Collectors.joining(" "));
      table
          .append("| ")
          .append(options.isEmpty() ? Ascii.toLowerCase(feature.name()).replace('_', ' ') : options)
          .append(" |");
      plugins.forEach(
          plugin -> table.append(Abilities.of(role, plugin).allows(feature) ? " yes |" : " no |"));
      table.append('\n');
    }
    return table.toString();
  }

  private static String plugins(PluginRegistry registry, Predicate<PluginKind<?>> wanted) {
    StringBuilder page =
        new StringBuilder(
            "\nThis page is generated from the plugins' descriptions. `garrison train --describe NAME` shows one.\n");
    List<PluginKind<?>> kinds = registry.kinds().stream().filter(wanted).toList();
    if (kinds.size() > 1) {
      page.append(contents(kinds.stream().map(PluginKind::plural), ""));
    }
    for (PluginKind<?> kind : kinds) {
      page.append("\n## ").append(kind.plural()).append('\n');
      registry.list(kind).forEach(plugin -> page.append(section(plugin)));
    }
    return page.toString();
  }

  private static String contents(Stream<String> names, String anchorPrefix) {
    return names
        .map(name -> "[%s](#%s%s)".formatted(name, anchorPrefix, name))
        .collect(Collectors.joining(" · ", "\n", "\n"));
  }

  private static String section(PluginDescription plugin) {
    List<String> facts = new ArrayList<>();
    if (plugin.type().isAnnotationPresent(Caution.class)) {
      facts.add("**Caution:** " + plugin.type().getAnnotation(Caution.class).value());
    }
    if (Aggregator.class.isAssignableFrom(plugin.type())
        || PreAggregator.class.isAssignableFrom(plugin.type())) {
      PluginJavadoc comment = new PluginJavadoc(plugin.type());
      Stream.of("Formula", "Requirement", "Guarantee", "Cost")
          .map(comment::part)
          .forEach(facts::add);
    } else if (plugin.type().isAnnotationPresent(Requires.class)) {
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
        .forEach(argument -> facts.add("`%s`: %s".formatted(argument, literal(argument.help()))));
    if (!plugin.paper().isEmpty()) {
      facts.add(plugin.paper());
      if (Attack.class.isAssignableFrom(plugin.type())) {
        PluginJavadoc comment = new PluginJavadoc(plugin.type());
        Stream.of("Differences").filter(comment::has).map(comment::part).forEach(facts::add);
      }
    }
    return "\n### %s\n\n%s\n%s"
        .formatted(
            plugin.name(),
            literal(plugin.summary()),
            facts.isEmpty() ? "" : "\n- " + String.join("\n- ", facts) + "\n");
  }

  /** A help text is no Markdown: the asterisks of a file pattern must not begin an emphasis. */
  private static String literal(String help) {
    return help.replace("*", "\\*");
  }

  @Test
  void everyCommandIsOnThePageOfOptions() throws Exception {
    Map<String, String> help = Commands.help(new Desk(folder));
    StringBuilder page =
        new StringBuilder(
            """
            # Options

            This page is generated from each verb's `--help`. Each also takes `--version`.
            The last section says [which options combine](#what-combines).
            """);
    page.append(
        contents(help.keySet().stream().filter(words -> !words.contains(" ")), "garrison-"));
    help.forEach((words, text) ->
        page.append(
            "\n%s garrison %s\n\n```text\n%s\n```\n"
                .formatted(words.contains(" ") ? "###" : "##", words, text.strip())));
    assertPage("options.md", page + combinations());
    help.forEach((words, text) -> {
      assertTrue(text.lines().findFirst().orElseThrow().contains("garrison " + words), text);
      assertEquals(List.of(), Desk.all("(bin/\\S+)", text), words);
    });
  }

  @Test
  @Tag("long") // Starts about 50 JVMs
  void everyScriptTellsItsOptionsAndItsVersion() throws Exception {
    Desk desk = new Desk(folder);
    for (Path file : MoreFiles.listFiles(Desk.ROOT.resolve("bin"))) {
      if (Files.isRegularFile(file)) {
        assertTrue(printed(desk, BIN + file.getFileName() + " --version").startsWith("garrison "));
      }
    }
    for (String helper : List.of(BIN + "build", BIN + "launch", BIN + "share-classes")) {
      assertTrue(printed(desk, helper + " --help").startsWith("usage: "));
    }
    for (Map.Entry<String, String> help : Commands.help(desk).entrySet()) {
      String all = help.getKey().equals("train") ? " all" : "";
      assertEquals(help.getValue(), printed(desk, "garrison " + help.getKey() + " --help" + all));
    }
  }

  private static String printed(Desk desk, String command) throws Exception {
    Outcome outcome = desk.run(0, command);
    assertEquals("", outcome.err().replaceAll("(?m)^building .*\n", ""), command);
    return outcome.out();
  }
}
