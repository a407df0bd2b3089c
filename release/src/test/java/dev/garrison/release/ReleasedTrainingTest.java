package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes two steps of each released training command that no later manual repeats, in this process.
 * It finds a combination of options that broke, which {@link CommandCoverage} would call covered.
 */
@Tag("long")
class ReleasedTrainingTest {
  private static final String TRAINING = "(?m)^garrison train (--.*)$";

  /** Matches commands that need a download or their page's files, or that do not train. */
  private static final Pattern NOT_STANDALONE =
      Pattern.compile("--(from|plugins|site|server |config|describe|list|record)|mnist|file:[^\"]");

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.EACH)
  void theStandaloneCommandsOfAReleaseTrain(Release release) throws IOException {
    Set<String> commands = standaloneArguments(release.home());
    for (Path later : new ReleasedManual(release).laterTrees()) {
      commands.removeAll(standaloneArguments(later));
    }
    assertAll(
        commands.stream()
            .map(
                arguments -> () -> assertDoesNotThrow(() -> train(arguments, release), arguments)));
  }

  private static Set<String> standaloneArguments(Path tree) throws IOException {
    Set<String> commands = new LinkedHashSet<>();
    for (String page : Desk.pages(tree)) {
      commands.addAll(Desk.all(TRAINING, PageCommands.read(tree.resolve(page)).script()));
    }
    commands.removeIf(NOT_STANDALONE.asPredicate());
    return commands;
  }

  private void train(String arguments, Release release) throws Exception {
    String shortened =
        arguments
            .replaceAll("(--(max|until)-step) \\d+", "$1 2")
            .replaceAll("--(checkpoint|export)-dir \\S+", "");
    // The shell resolves quotes and variables, as it does for a reader
    ProcessBuilder shell =
        new Desk(folder).shell("printf '%s\\n' " + shortened + " --checkpoint-dir -");
    shell.environment().put("GARRISON_HOME", release.home().toString());
    String[] words = Outcome.of(shell).out().lines().toArray(String[]::new);
    RunConfig config = RunConfig.of(RunOptions.anew(Request.arguments(words)));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training =
            Training.observed(registry, config, new StopSignal(), new RunObserver() {})) {
      training.run();
    }
  }
}
