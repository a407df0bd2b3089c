package dev.garrison.runner.options;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.tensors.Tensors;
import java.util.List;
import java.util.stream.Stream;

/** A kind of run in which options declare themselves refused or required. */
public enum Circumstance {
  PRIVACY("`--privacy`"),
  SCHEMA("`--schema`"),
  TENSORS_WITHOUT_SITES("`--experiment tensors` without `--sites`"),
  TENSORS("`--experiment tensors`"),
  REAL_SITES("`--sites`"),
  SITES("real or rehearsed sites"),
  WEIGHTED_SITES("sites and `--weights examples`"),
  SITES_WITHOUT_TEST_DATA("sites without `--test-data`"),
  SITES_WITHOUT_SCORES("sites on a cluster, or without a single server"),
  REMOTE_WORKERS("a cluster or `--sites`"),
  SHARDS("`--dataset shards`"),
  PEERS("`--peers`"),
  DATAGRAMS("`--udp`"),
  ASSIGNMENT("`--assignment`"),
  BYZANTINE_IDS("`--byzantine-ids`"),
  ENSEMBLE("`--trainer ensemble`");

  private final String description;

  Circumstance(String description) {
    this.description = description;
  }

  /**
   * Refuses the first option that does not fit a run, or is missing from it.
   *
   * @param experiment that the options resolve to
   * @param cluster whether they name a cluster of several nodes
   */
  public static void checkAll(OptionValues given, PluginSpec experiment, boolean cluster) {
    // A server cannot make sites attack, but that of a rehearsal attacks in their place
    OptionValues options =
        HostFlags.FORGE_UPDATES.isGiven(given) ? given.without(Flags.names(Flags.ATTACK)) : given;
    // The experiment's own arguments may stand for these
    for (String name : List.of(Flags.SITE_DATA.name(), Flags.TEST_DATA.name())) {
      if (experiment.args().containsKey(name)) {
        options = options.with(name, experiment.args().get(name));
      }
    }
    for (Circumstance circumstance : values()) {
      if (circumstance.holds(options, experiment.name(), cluster)) {
        circumstance.check(options);
      }
    }
  }

  private boolean holds(OptionValues options, String experiment, boolean cluster) {
    boolean real = HostFlags.SITES.isGiven(options);
    boolean sites = real || experiment.equals("sites");
    return switch (this) {
      case PRIVACY -> Flags.PRIVACY.find(options).isPresent();
      case SCHEMA -> Flags.SCHEMA.isGiven(options);
      case TENSORS_WITHOUT_SITES -> experiment.equals(Tensors.NAME) && !real;
      case TENSORS -> experiment.equals(Tensors.NAME);
      case REAL_SITES -> real;
      case SITES -> sites;
      case WEIGHTED_SITES -> sites && Flags.WEIGHTS.unusual(options).isPresent();
      case SITES_WITHOUT_TEST_DATA -> sites && !Flags.TEST_DATA.isGiven(options);
      case SITES_WITHOUT_SCORES ->
          sites && (cluster || !Abilities.ofTrainer(options).declares(Feature.ONE_SERVER));
      case REMOTE_WORKERS -> real || cluster;
      // A plugin may have this name too, so ShardConditions asks the experiment itself
      case SHARDS -> false;
      case PEERS -> HostFlags.PEERS.isGiven(options);
      case ENSEMBLE -> Abilities.ofTrainer(options).declares(Feature.ENSEMBLE);
      case DATAGRAMS -> HostFlags.UDP.isGiven(options);
      case ASSIGNMENT -> Flags.ASSIGNMENT.isGiven(options);
      case BYZANTINE_IDS -> Flags.BYZANTINE_IDS.isGiven(options);
    };
  }

  /** Checks the options of a run that is known to be of this kind. */
  public void check(OptionValues options) {
    Flags.all().forEach(option -> option.check(this, options));
  }

  UserException refusal(RunOption<?> option, String why) {
    return this == PRIVACY ? PrivacyRequest.uncovered(option, why) : option.refusal(why);
  }

  /** The options that such a run refuses. */
  public Stream<RunOption<?>> refused() {
    return Flags.all().filter(option -> option.refusals.containsKey(this));
  }

  /** The options that such a run needs. */
  public Stream<RunOption<?>> required() {
    return Flags.all().filter(option -> option.requirements.containsKey(this));
  }

  /** As the manual describes it. */
  public String description() {
    return description;
  }
}
