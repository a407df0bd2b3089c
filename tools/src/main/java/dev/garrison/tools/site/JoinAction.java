package dev.garrison.tools.site;

import com.google.common.primitives.Ints;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.net.HttpProxy;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.scores.Scoring;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.member.HomeFiles;
import dev.garrison.sites.member.MemberOptions;
import dev.garrison.sites.member.ModelComparison;
import dev.garrison.sites.member.SiteClient;
import dev.garrison.sites.member.SiteLimits;
import dev.garrison.sites.member.SitePolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.apache.logging.log4j.LogManager;

/** {@code garrison site join}. */
final class JoinAction {
  private final Arguments given;
  private boolean interrupted;

  JoinAction(Arguments given) {
    this.given = given;
  }

  /** Returns whether the site ended as it should. One that stays is meant to end by a signal. */
  boolean join(StopSignal stop) throws IOException, InterruptedException {
    MemberOptions options = memberOptions();
    Invitation invitation = Invitation.read(UserPath.parse(given.operands().get(1)));
    Path home = SiteOptions.HOME.required(given, "name a private folder for this site's key");
    OutputPlace.checkFolder("home", home);
    new CommandInputs()
        .addPaths(given.operands().subList(1, 2))
        .addSpec(SiteOptions.DATA.find(given).orElse(""))
        .checkFolder(SiteOptions.HOME.name(), home, HomeFiles::isRecord);
    Optional<Duration> longestWait = SiteOptions.MAX_WAIT.find(given);
    Optional<HttpProxy> proxy =
        SiteOptions.PROXY.isGiven(given)
            ? SiteOptions.PROXY
                .find(given)
                .filter(text -> !text.equals("none"))
                .map(text -> new HttpProxy("--proxy", text))
            : HttpProxy.of(System.getenv(), invitation.address().getHost());
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, SiteOptions.PLUGINS.get(given))) {
      SitePolicy policy =
          new SitePolicy(
              registry,
              SiteOptions.read(
                  given,
                  SiteOptions.DATA,
                  "name this site's examples, like csv,file:mine.csv",
                  text -> new SiteData(registry, PluginSpec.parse(text))),
              SiteOptions.MAX_PARAMETERS.get(given),
              SiteOptions.TRUSTED.isGiven(given),
              SiteOptions.USE_GPU.isGiven(given),
              SiteOptions.LOCAL_ATTACK
                  .find(given)
                  .map(text ->
                      SiteOptions.read(
                          given,
                          SiteOptions.LOCAL_ATTACK,
                          "name one",
                          spec -> attack(registry, spec))));
      SiteClient client = new SiteClient(invitation, home, policy, proxy, System.out::print);
      if (proxy.isEmpty() && !SiteOptions.PROXY.isGiven(given)) {
        httpProxy(invitation).ifPresent(client::alsoThrough);
      }
      if (SiteOptions.PERSONAL.isGiven(given)) {
        client.personalizeBy(() -> personalize(home, registry, stop));
      }
      client.measureBy(JoinAction::metrics);
      stop.whenAsked(client::stop);
      System.out.printf(
          "site %s, server %s%nfingerprint: %s%n",
          invitation.name(), invitation.address(), invitation.fingerprint());
      boolean complete = client.run(longestWait, options);
      if (complete) {
        System.out.println("the run is complete");
      } else {
        System.out.println(
            SiteOptions.STAY.isGiven(given)
                ? "stopped; the same command starts the site again"
                : "left the run; the same command joins it again");
      }
      return (complete && !interrupted) || SiteOptions.STAY.isGiven(given);
    }
  }

  private void personalize(Path home, PluginRegistry registry, StopSignal stop) {
    String remedy =
        "the home has the joint model, and garrison site report --personal chooses again";
    try (ModelComparison models =
        new ModelComparison(
            home,
            registry,
            Optional.empty(),
            SiteOptions.TRUSTED.isGiven(given),
            SiteOptions.USE_GPU.isGiven(given))) {
      if (models.canTrain()) {
        ReportAction.keepPersonal(models, home, stop::isAsked);
      } else {
        LogManager.getLogger()
            .warn(
                "--personal: ignored, since all examples are test examples; give --data a test-share");
      }
    } catch (CancellationException e) {
      interrupted = true;
      LogManager.getLogger().warn("--personal: stopped; {}", remedy);
    } catch (UserException e) {
      if (!SiteOptions.STAY.isGiven(given)) {
        throw SiteOptions.PERSONAL.refusal(e.getMessage() + "; " + remedy).because(e);
      }
      LogManager.getLogger().error("--personal: {}; {}", e.getMessage(), remedy);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private MemberOptions memberOptions() {
    MemberOptions options =
        SiteOptions.STAY.isGiven(given) ? MemberOptions.DEFAULTS.staying() : MemberOptions.DEFAULTS;
    for (SiteLimits.Limit limit : SiteLimits.Limit.values()) {
      String option = limit.option();
      boolean lifted = limit.isSwitch() && given.has("no-" + option);
      if (lifted && given.has(option)) {
        throw UserException.option(option, "contradicts --no-" + option + "; leave one out");
      } else if (lifted) {
        options = options.withLimit(limit, 0);
      } else if (given.has(option)) {
        options = options.withLimit(limit, limit.isSwitch() ? 1 : value(limit));
      }
    }
    options = SiteOptions.CLASS_WEIGHTS.find(given).map(options::withClassWeights).orElse(options);
    return SiteOptions.PRIVACY_BUDGET.find(given).map(options::withBudget).orElse(options);
  }

  private int value(SiteLimits.Limit limit) {
    String option = limit.option();
    if (limit == SiteLimits.Limit.BUDGET_PER_RUN) {
      String text = given.text(option).orElseThrow();
      Integer percent = Ints.tryParse(text);
      if (percent == null || percent < 0 || percent > limit.most()) {
        throw UserException.expected(option, "a whole percentage from 0 to 100, like 25", text);
      }
      return percent;
    }
    boolean time = limit == SiteLimits.Limit.ANSWER_TIME;
    double value = time ? 1000 * SiteOptions.ANSWER_TIME.get(given) : given.integer(option, 0, 0);
    if (value == 0 || (value >= 1 && value <= limit.most())) {
      return (int) Math.round(value);
    }
    throw UserException.expected(
        option,
        time ? "0.001 to 3600 seconds, or 0" : "0 to " + limit.most(),
        given.text(option).orElseThrow());
  }

  /** That variable may be meant for other programs, so its value is no reason to stop. */
  private static Optional<HttpProxy> httpProxy(Invitation invitation) {
    try {
      return HttpProxy.of(System.getenv(), "http_proxy", invitation.address().getHost());
    } catch (UserException e) {
      LogManager.getLogger().warn("{}; it is ignored", e.getMessage());
      return Optional.empty();
    }
  }

  /** Builds it once for any data, so that a wrong argument shows before the site dials. */
  static PluginSpec attack(PluginRegistry registry, String text) {
    PluginSpec spec = PluginSpec.parse(text);
    PluginDescription attack = registry.describe(Attack.KIND, spec.name());
    if (!LocalAttack.class.isAssignableFrom(attack.type())) {
      throw new UserException(
          spec.name()
              + " needs the other sites' proposals; take a local attack, like blind-inversion,factor:100");
    } else if (!attack.provided().contains(DataShape.class)
        && !LocalAttacks.needsRun(registry, spec)) {
      registry.create(Attack.KIND, spec, Bindings.none().with(Seed.class, new Seed(0)));
    }
    return spec;
  }

  private static Map<String, Double> metrics(
      Experiment experiment, Replica replica, Parameters model) {
    Scores scores = new Scoring(experiment, replica).of(model, experiment.test());
    Map<String, Double> named = new TreeMap<>();
    for (Metric metric : List.of(Metric.AUC, Metric.BALANCED_ACCURACY)) {
      scores.value(metric).ifPresent(value -> named.put(metric.key(), value));
    }
    return named;
  }
}
