package dev.garrison.runner.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.CommandLineOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.cli.Option;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFileTest {
  @TempDir private Path folder;

  private static OptionValues config(Object source) {
    return OptionValues.none().with(ConfigFile.OPTION, source);
  }

  private static final String RUN =
      "{\"attack\": \"little\", \"attack-args\": [\"z:1.5\"], \"nb-workers\": 11, \"max-epoch\": 3,"
          + " \"evaluation-wait\": true, \"overwrite\": false, \"l1-regularize\": 0.10}";

  @Test
  void aFileSaysWhatACommandLineWould() throws IOException {
    Path file = Files.writeString(folder.resolve("run.json"), "{\"options\": " + RUN + "}");
    OptionValues options = ConfigFile.complete(config(file));
    assertEquals(
        "--attack little --attack-args z:1.5 --nb-workers 11 --max-epoch 3 --evaluation-wait"
            + " --l1-regularize 0.10",
        options.toString());
    assertEquals(options, ConfigFile.complete(config(RUN)));
    assertEquals(options, OptionValues.parse(options.toJson().toString()));
  }

  /** Else a run could not be repeated with another attack or another length. */
  @Test
  void whatIsGivenBesideItReplacesWhatSaysTheSame() {
    OptionValues options =
        ConfigFile.complete(config(RUN).with("attack", "empire").with("max-step", 9));
    assertEquals("empire", options.text("attack").orElseThrow());
    assertEquals(List.of(), options.all("attack-args"));
    assertEquals(
        ImmutableSet.of("attack", "nb-workers", "evaluation-wait", "l1-regularize", "max-step"),
        options.given());
  }

  /** A submitted run's file names the cluster that made it. */
  @Test
  void aClientLeavesTheClusterToTheNode() {
    OptionValues options =
        ConfigFile.complete(
            config("{\"server\": \"{}\", \"plugins\": \"lib\", \"nb-workers\": 3}")
                .with("client", "host:7000"));
    assertEquals(ImmutableSet.of("nb-workers", "client"), options.given());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"sede\": 3} | --config: unknown option --sede; did you mean --seed?",
        "{\"seed\": {}} | --config: --seed: expected a text, a number, true, or a list of texts",
        "{\"seed\" | --config {\"seed\": not JSON: it ends too early (line 1, column 7)",
        "{aggregator: median, aggregator: average} | --config {aggregator: median, aggregator: average}: aggregator: given twice (line 1, column 22)",
        "{aggregator: [median, average]} | --config: --aggregator: expected one value, got [\"median\",\"average\"]; garrison sweep (bin/sweep) makes a run for each (line 1, column 2)",
        "{options: {seed: true}} | --config: --seed: is not a switch; expected a value, got true (line 1, column 12)",
        "{f: 1, nb-decl-byz-workers: 2} | --config: --nb-decl-byz-workers: given twice",
        "{attack-args: {std: {a: 1}}} | --config: --attack-args: std: expected a text, a number",
        "{stdout-to: log} | --config: --stdout-to: is no part of a run; give it on the command line",
        "none.json | --config none.json: cannot be read: ",
      })
  void mistakesAreNamed(String source, String expected) {
    UserException e =
        assertThrows(UserException.class, () -> ConfigFile.complete(config(source.trim())));
    assertTrue(e.getMessage().startsWith(expected.trim()), e.getMessage());
  }

  @Test
  void aFileTakesTheSpellingsOfTheCommandLineAndArgumentsAsAnObject() {
    String file =
        """
        {"f": 1, "lr": 0.1, "dataset": "csv", "--epochs": 2, "nb-work": 5,
         "experiment-args": {"drop": ["a", "b"], "model": "mlp,hidden:3", "text": []},
         "aggregator-args": {"gamma": 0.5, "on": false}, "site-settings": {"local-epochs": 2}}
        """;
    assertEquals(
        "--nb-decl-byz-workers 1 --learning-rate 0.1 --experiment csv --max-epoch 2 --nb-workers 5"
            + " --experiment-args drop:(a,b) model:(mlp,hidden:3) text:()"
            + " --aggregator-args gamma:0.5 on:false --site-settings local-epochs=2",
        ConfigFile.complete(config(file)).toString());
    assertEquals(
        "--learning-rate 0.3",
        ConfigFile.complete(config("{lr: 0.1}").with("learning-rate", 0.3)).toString());
  }

  /** Whoever adds an option to the program says here whether it is a run's. */
  @Test
  void everyOptionOfTheProgramIsARunsOrTheProgramsOwn() {
    Set<String> all =
        CommandLineOptions.all().getOptions().stream()
            .map(Option::getLongOpt)
            .collect(Collectors.toSet());
    assertEquals(
        Set.of(
            "help",
            "version",
            "list",
            "describe",
            "client",
            "attach",
            "stop-run",
            "config",
            "dataset",
            "f",
            "lr",
            "from",
            "epochs",
            "stdout-to",
            "stderr-to",
            "describe-assignment"),
        Sets.difference(all, RunOptions.ALL));
    assertEquals(Set.of(), Sets.difference(RunOptions.ALL, all));
  }

  @Test
  void aLastCommaAndAnotherEncodingChangeNothing() throws IOException {
    Path file = Files.writeString(folder.resolve("c.json"), RUN.replace("}", ",\r\n}"), UTF_16);
    assertEquals(ConfigFile.complete(config(RUN)), ConfigFile.complete(config(file)));
  }

  @Test
  void takesListsWhereTheCommandLineDoes() {
    for (String name : RunOptions.ALL) {
      assertEquals(
          CommandLineOptions.all().getOption(name).hasArgs(), ConfigFile.takesList(name), name);
    }
  }
}
