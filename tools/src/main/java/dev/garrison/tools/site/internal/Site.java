package dev.garrison.tools.site.internal;

import com.google.common.net.HostAndPort;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.internal.attack.LocalAttacks;
import dev.garrison.cluster.internal.federation.Federation;
import dev.garrison.cluster.internal.federation.Invitation;
import dev.garrison.cluster.internal.site.SiteClient;
import dev.garrison.cluster.internal.site.SitePolicy;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.core.internal.HttpProxy;
import dev.garrison.experiments.internal.sites.SiteData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.internal.Terminal;
import dev.garrison.runner.options.internal.Parsers;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.tools.common.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code garrison site}. Its help lists the exit statuses. */
public final class Site {
  private static final Duration VALIDITY = Duration.ofDays(7);

  private final Arguments given;

  private Site(Arguments given) {
    this.given = given;
  }

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) throws InterruptedException {
    Terminal.writeToItDirectly();
    System.exit(run(StopSignal.install(), words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    return Program.run(
        () -> {
          Arguments given = Arguments.parse(SiteAction.options(), List.of("ACTION", "NAME"), words);
          if (given.has("help")) {
            System.out.print(SiteAction.help());
            return 0;
          }
          Site site = new Site(given);
          switch (SiteAction.of(given)) {
            case INVITE -> site.invite();
            case LIST -> site.list();
            case REVOKE -> site.revoke();
            case JOIN -> {
              return site.join(stop) ? 0 : Program.INTERRUPTED;
            }
          }
          return 0;
        });
  }

  private Path folder() {
    return OptionValues.path(
        "federation", given.required("federation", "name the federation's folder"));
  }

  private Optional<Duration> duration(String option) {
    return given.text(option).map(text -> Parsers.duration(given, option));
  }

  private <T> T read(String option, String remedy, Function<String, T> reader) {
    String text = given.required(option, remedy);
    try {
      return reader.apply(text);
    } catch (UserException e) {
      throw e.inOption(option);
    }
  }

  private void invite() throws IOException {
    String name = given.operands().get(1);
    Federation.checkName(name);
    HostAndPort address =
        read(
            "address",
            "say where the site will reach the server, as HOST:PORT",
            NodeAddresses::parse);
    Duration validity = duration("expires").orElse(VALIDITY);
    Path out = OptionValues.path("out", given.text("out").orElse(name + ".invite"));
    OutputPlace.checkFolder("federation", folder());
    OutputPlace.checkFile("out", out);
    if (Files.exists(out) && Files.size(out) > 0 && !isInvitationOf(name, out)) {
      throw UserException.option("out", out, "exists with other content; name another file");
    }
    Invitation invitation =
        Federation.create(folder(), Clock.systemUTC()).invite(name, address, validity);
    invitation.write(out);
    System.out.printf(
        "invited %s; send it %s privately: the file works once, until %s%nfingerprint: %s%n",
        name, out, invitation.expires(), invitation.fingerprint());
  }

  private static boolean isInvitationOf(String name, Path file) {
    try {
      return Invitation.read(file).name().equals(name);
    } catch (UserException somethingElse) {
      return false;
    }
  }

  private void list() throws IOException {
    Federation federation = Federation.open(folder(), Clock.systemUTC());
    System.out.print(
        new TextTable(
                List.of("site", "status"),
                federation.members().stream()
                    .map(member -> List.of(member.name(), member.status(federation.now())))
                    .toList())
            .in(TextTable.Format.TEXT));
  }

  private void revoke() throws IOException {
    String name = given.operands().get(1);
    System.out.println(
        Federation.open(folder(), Clock.systemUTC()).revoke(name)
            ? "revoked " + name + "; a running server cuts it off before its next step"
            : name + " was revoked already");
  }

  private boolean join(StopSignal stop) throws IOException, InterruptedException {
    Invitation invitation = Invitation.read(UserPath.parse(given.operands().get(1)));
    Path home = read("home", "name a private folder for this site's key", UserPath::parse);
    OutputPlace.checkFolder("home", home);
    Optional<Duration> longestWait = duration("max-wait");
    Optional<HttpProxy> proxy =
        given.has("proxy")
            ? given
                .text("proxy")
                .filter(text -> !text.equals("none"))
                .map(text -> new HttpProxy("--proxy", text))
            : HttpProxy.of(System.getenv(), invitation.address().getHost());
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, RunConfig.plugins(given))) {
      SitePolicy policy =
          new SitePolicy(
              registry,
              read(
                  "data",
                  "name this site's examples, like csv,file:mine.csv",
                  text -> new SiteData(registry, PluginSpec.parse(text))),
              given.integer("max-parameters", SitePolicy.MAX_PARAMETERS, 1),
              given.has("trusted"),
              given.has("use-gpu"),
              given.has("local-attack")
                  ? Optional.of(read("local-attack", "name one", text -> attack(registry, text)))
                  : Optional.empty());
      SiteClient client = new SiteClient(invitation, home, policy, proxy, System.out::print);
      stop.whenAsked(client::stop);
      System.out.printf(
          "site %s, server %s%nfingerprint: %s%n",
          invitation.name(), invitation.address(), invitation.fingerprint());
      boolean complete = client.run(longestWait);
      System.out.println(
          complete ? "the run is complete" : "left the run; the same command joins it again");
      return complete;
    }
  }

  /** Builds it once for any data, so that a wrong argument shows before the site dials. */
  private static PluginSpec attack(PluginRegistry registry, String text) {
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
}
