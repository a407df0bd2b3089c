package dev.garrison.runner.transport.sites;

import com.google.common.base.Preconditions;
import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.sites.SiteRecipe;
import dev.garrison.results.records.RunStatus;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.SitesConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.options.Supports;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.transport.TransportRun;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.SiteLoss;
import dev.garrison.sites.federation.SiteMethods;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SitesFile;
import dev.garrison.sites.federation.Tenure;
import dev.garrison.sites.server.SitePool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Listens for the sites of a federation. */
@Plugin(
    name = "sites",
    summary = "parties that keep their own data and dial in; --sites selects it")
@Supports({Feature.BUFFERING, Feature.SITES, Feature.PRIVACY})
public final class SiteTransport implements Transport {
  private static final Logger LOG = LogManager.getLogger();

  private final RunConfig config;
  private final Federation federation;
  private final InetSocketAddress address;
  private final int least;
  private final SitesConfig server;
  private SitePool pool;
  private RunNotes notes = new RunNotes();
  private Optional<Heartbeat> heartbeat = Optional.empty();
  private volatile String written = "";
  private int overruled;

  /** The named scores of the latest evaluation, under its step. */
  private volatile Map<Long, Map<String, Double>> reported = Map.of();

  /** Opens the federation's folder. */
  public SiteTransport(RunConfig config) {
    this.config = config;
    Path dir =
        config
            .sites()
            .flatMap(SitesConfig::folder)
            .orElseThrow(() -> HostFlags.SITES.refusal("missing; name the federation's folder"));
    server = config.sites().orElseThrow();
    address =
        address(
            server
                .address()
                .orElseThrow(() ->
                    HostFlags.LISTEN
                        .refusal("missing")
                        .withRemedy(
                            "say where the sites reach this process, like --listen 0.0.0.0:7443")));
    if (server.forgesUpdates() && !address.getAddress().isLoopbackAddress()) {
      throw HostFlags.FORGE_UPDATES.refusal(
          "is only for a rehearsal on this machine; leave it out, or listen at 127.0.0.1");
    }
    if (config.numerics().oneDnn() == OneDnn.LARGE_TILES) {
      throw Flags.ONEDNN.refusal("sites do not take large-tiles; give always");
    }

    least = server.minSites().orElse(1);
    if (config.population().workers() > SiteMethods.MAX_SEATS) {
      throw Flags.NB_WORKERS.refusal(
          "a federation has at most %d seats; give fewer".formatted(SiteMethods.MAX_SEATS));
    } else if (least > config.population().workers()) {
      throw HostFlags.MIN_SITES.refusal("is more than the seats of --nb-workers; give fewer");
    }
    try {
      federation = Federation.open(dir, Clock.systemUTC());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (UserException e) {
      throw e.inOption(HostFlags.SITES.name());
    }
  }

  private static InetSocketAddress address(String text) {
    try {
      HostAndPort given = HostAndPort.fromString(text);
      Preconditions.checkArgument(given.hasPort() && !given.getHost().isEmpty());
      return new InetSocketAddress(InetAddress.getByName(given.getHost()), given.getPort());
    } catch (IllegalArgumentException | UnknownHostException e) {
      throw UserException.expected(
              HostFlags.LISTEN.name(), "HOST:PORT of this machine, like 0.0.0.0:7443", text)
          .because(e);
    }
  }

  @Override
  public WorkerPool open(TransportRun run) {
    if (!(run.experiment() instanceof Federated experiment) || !experiment.rehearsed().isEmpty()) {
      throw Flags.EXPERIMENT.refusal(
          "names examples, and sites bring their own; give --schema FILE instead");
    }
    ForgedUpdates.check(run.registry(), config);
    SiteMethods.checked(run.registry(), Codec.KIND, config.codec());
    experiment
        .recipe()
        .flatMap(SiteRecipe::model)
        .ifPresent(spec -> SiteMethods.checked(run.registry(), Model.KIND, spec));
    experiment
        .recipe()
        .flatMap(SiteRecipe::objective)
        .ifPresent(spec -> SiteMethods.checked(run.registry(), Objective.KIND, spec));
    refuseEpochs(run, Flags.LEARNING_RATE, config.learningRate());
    config
        .rounds()
        .localLearningRate()
        .ifPresent(rate -> refuseEpochs(run, Flags.LOCAL_LEARNING_RATE, rate));
    boolean sitesValidate = config.sitesValidate(experiment);
    boolean metrics = server.metrics();
    if (experiment.validationShare() > 0 && !sitesValidate) {
      throw Flags.VALIDATION_SHARE.refusal(
          config.isPrivate()
              ? "the sites of a private run send no scores; give the server --validation-data instead"
              : "real sites validate only for --keep-best or --early-stopping; add one of these");
    } else if (metrics && !experiment.schema().shape().isClassification()) {
      throw HostFlags.SITE_METRICS.refusal(
          "a regression has no AUC or balanced accuracy; leave it out");
    }
    if (!config.population().trusted().isEmpty()) {
      LOG.info("--trusted-workers names seats: whoever takes one of them is trusted");
    }
    try {
      pool =
          new SitePool(
              federation,
              run.setup(),
              RunUpdates.of(run.registry(), run.setup()),
              experiment,
              config.numerics().oneDnn(),
              new SitePool.Patience(
                  config.behaviour().stepWait().timeout(),
                  Math.max(run.needed(), Math.min(least, config.rounds().participants())),
                  Math.max(run.needed(), least),
                  run.stopAsked(),
                  config.behaviour().longestWait(),
                  config
                      .arrivals()
                      .map(some ->
                          new ArrivalWindow(some.buffer(), some.beforeTheRule(config)::weight))));
      overruled = SiteSizes.overruled(run.registry(), config);
      pool.remarksTo(this::noteRemark);
      pool.paceTo(line -> notes.pace(line));
      pool.offerSettings(server.settings());
      if (sitesValidate) {
        pool.offerValidation(experiment.validationShare(), experiment.validationDraw());
      }
      if (metrics) {
        pool.offerMetrics();
      }
      if (config.balancing().isUndone()) {
        pool.offerOwnBias();
      }
      if (server.minSites().isEmpty()) {
        pool.awaitAllInvited();
        pool.skipDeclinedSteps();
      }
      pool.tolerate(config.population().declared());
      return pool;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void refuseEpochs(TransportRun run, RunOption<?> option, PluginSpec rate) {
    if (run.registry()
        .describe(LearningRate.KIND, rate.name())
        .provided()
        .contains(StepsPerEpoch.class)) {
      throw option.refusal(
          "counts epochs, and the server does not know the sites' sizes; take a schedule in steps");
    }
  }

  @Override
  public Evaluator evaluator(TransportRun run, Evaluator here) {
    boolean ownData = ((Federated) run.experiment()).serverData().isPresent();
    return new Evaluator() {
      @Override
      public void announce(long step, Parameters model) {
        pool.requestScores(step, model);
      }

      @Override
      public Evaluation evaluate(long step, Parameters model) {
        noteUnits();
        List<SiteScores> claims = pool.namedScores(step, model);
        reported = Map.of(step, MedianScores.named(claims, config.population().declared()));
        return ownData
            ? here.evaluate(step, model)
            : MedianScores.of(
                Lists.transform(claims, SiteScores::evaluation), config.population().declared());
      }
    };
  }

  @Override
  public Map<String, Double> reportedScores(long step) {
    return reported.getOrDefault(step, Map.of());
  }

  /** See {@link SitePool#requireClassCounts}. A late delivery needs none. */
  public void requireClassCounts() {
    if (!config.onlyDelivers()) {
      pool.requireClassCounts();
    }
  }

  /** See {@link SitePool#classCounts}. */
  public List<Optional<int[]>> classCounts() {
    return pool.classCounts();
  }

  /** See {@link SitePool#roster}. */
  public SitesFile roster() {
    return pool.roster();
  }

  /** See {@link SitePool#spentNames}. */
  public List<String> spentNames() {
    return pool.spentNames();
  }

  /** See {@link SitePool#validationLosses}. */
  public List<SiteLoss> validationLosses(long step, Parameters model) {
    return pool.validationLosses(step, model);
  }

  @Override
  public void deliver(long step, Parameters model) {
    pool.deliver(step, model);
    if (!written.isEmpty()) {
      SiteSizes.note(
          SitesFile.JSON.parse(Path.of(SitesFile.NAME), written).sites().stream()
              .filter(tenure -> tenure.until().isEmpty())
              .mapToLong(Tenure::examples),
          overruled,
          notes);
    }
  }

  /**
   * Sends a complete run's result to the sites of {@code --deliver-to}, in place of {@link #begin}.
   *
   * @param made the run's steps, of which the model may be of an earlier one
   */
  public void deliverLate(long made, long step, Parameters model) {
    Set<String> names = new TreeSet<>(server.deliverTo());
    try {
      Set<String> unknown = new TreeSet<>(names);
      federation.members().stream()
          .filter(member -> member.isActive(federation.now()))
          .forEach(member -> unknown.remove(member.name()));
      if (!unknown.isEmpty()) {
        throw HostFlags.DELIVER_TO.refusal(
            "the federation has no active site named %s; see garrison site list"
                .formatted(String.join(" or ", unknown)));
      }
      pool.plan(OptionalLong.of(made), config.rounds().localSteps());
      pool.deliverLate(names, () -> listen(made), step, model);
    } catch (IOException e) {
      throw new UncheckedIOException(Reason.withFile(e), e);
    }
  }

  /** Says so if spent budgets have ended the run. Its stated ε depends on this note. */
  public void noteEarlyEnd() {
    if (isSpent()) {
      LOG.warn(pool.whySpent());
      notes.put(PrivacyClaim.SPENT, pool.whySpent());
    }
  }

  /** Whether the run is complete because too few sites have privacy budget left. */
  public boolean isSpent() {
    return pool != null && pool.isSpent();
  }

  @Override
  public void reportTo(RunNotes notes) {
    this.notes = notes;
  }

  @Override
  public void begin(long step) {
    long left = config.from(step).maxSteps();
    pool.plan(
        left > 0 || config.resuming().untilStep() > 0
            ? OptionalLong.of(step + Math.max(0, left))
            : OptionalLong.empty(),
        config.rounds().localSteps());
    listen(step);
  }

  private void listen(long step) {
    try {
      LOG.info(
          "listening for sites at {}",
          HostAndPort.fromParts(address.getHostString(), pool.listen(address, step)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (UserException e) {
      throw e.inOption(HostFlags.LISTEN.name());
    }
  }

  @Override
  public void beforeWaiting(Supplier<Optional<Path>> folder) {
    heartbeat = folder.get().map(dir -> new Heartbeat(dir, pool));
  }

  @Override
  public void ended(Optional<String> failure) {
    enter(
        failure.isPresent() ? RunStatus.State.FAILED : RunStatus.State.STOPPED, failure.orElse(""));
  }

  /** A member can raise its limits before a resume. If it does not, its site says this again. */
  private void noteRemark(String text) {
    if (text.contains("the site's privacy budget") || text.contains("planned run does not fit")) {
      notes.warnUntilResume(text);
    } else {
      notes.warn(text);
    }
  }

  private void noteUnits() {
    pool.privacyUnits().ifPresent(units -> notes.put(PrivacyClaim.UNITS, units));
  }

  private void enter(RunStatus.State state, String reason) {
    heartbeat.ifPresent(some -> some.enter(state, reason));
  }

  @Override
  public void recordIn(Path dir) {
    enter(RunStatus.State.TRAINING, "");
    pool.reportTo(text -> {
      if (!text.equals(written)) {
        written = text;
        noteUnits();
        try {
          Durable.write(dir.resolve(SitesFile.NAME), text);
        } catch (IOException e) {
          LOG.warn("the run's page shows the sites as they were: {}", Reason.withFile(e));
        }
      }
    });
  }

  @Override
  public void complete() {
    pool.complete();
    enter(RunStatus.State.COMPLETE, "");
  }

  @Override
  public void completeDegraded(String why) {
    pool.fail(why);
    enter(RunStatus.State.FAILED, why);
  }
}
