package dev.garrison.runner.trials;

import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonPreAggregator;
import dev.garrison.aggregators.python.PythonRule;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.bytecode.UserCode;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.DivergedException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/**
 * Lets a trial use the user's own rules and pre-aggregators, so that their state does not reach the
 * run. Java classes are loaded again, with static fields of their own. Python restores the
 * variables that a function can reach.
 */
public final class TrialPlugins {
  private final PluginRegistry registry;
  private final Set<String> pythonFunctions = new LinkedHashSet<>();
  private boolean hasJavaRule;

  private TrialPlugins(PluginRegistry registry) {
    this.registry = registry;
  }

  /** Returns whether an option's rule, or one that is nested in it, is the user's code. */
  public static boolean isOutside(PluginRegistry registry, RunOption<?> option, PluginSpec spec) {
    TrialPlugins plugins = new TrialPlugins(registry);
    plugins.collect(option, spec);
    return plugins.hasOutsideRule();
  }

  /**
   * Makes a trial with the registry that it is to use.
   *
   * @throws UserException if a trial with a user's rule fails
   */
  static <T> T with(
      PluginRegistry registry, OptionValues options, Function<PluginRegistry, T> trial) {
    RunConfig config = RunConfig.of(options);
    TrialPlugins plugins = new TrialPlugins(registry);
    plugins.collect(Flags.AGGREGATOR, config.aggregator());
    plugins.collect(Flags.STATE_AGGREGATOR, Flags.STATE_AGGREGATOR.get(options));
    config.preAggregators().forEach(stage -> plugins.collect(Flags.PRE_AGGREGATORS, stage));
    return plugins.hasOutsideRule() ? plugins.isolate(trial) : trial.apply(registry);
  }

  private void collect(RunOption<?> option, PluginSpec spec) {
    PluginTree.Rewrite visit =
        (plugin, given, nested) -> {
          if (List.of(PythonRule.class, PythonPreAggregator.class).contains(plugin.type())) {
            pythonFunctions.add(given.args().getOrDefault("function", ""));
          }
          hasJavaRule |= UserCode.isOutside(plugin.type());
          return given;
        };
    new PluginTree(registry).rewrite(option.name(), spec, visit);
  }

  private boolean hasOutsideRule() {
    return hasJavaRule || !pythonFunctions.isEmpty();
  }

  private <T> T isolate(Function<PluginRegistry, T> trial) {
    tellPython("begin-trial-run");
    // The run looks for slips itself, under its own attack
    try (PluginRegistry reloaded = registry.reloaded();
        PluginChecks checks = new PluginChecks(warning -> {})) {
      checks.turnOff();
      return trial.apply(checks.attachTo(reloaded));
    } catch (UserException | DivergedException | CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      // A rule may not expect a trial's attack, or the rows of a rate that is far too high
      throw new UserException(Reason.of(e), e);
    } finally {
      tellPython("end-trial-run");
    }
  }

  private void tellPython(String event) {
    pythonFunctions.forEach(name -> PythonCaller.current().ask(event, name));
  }
}
