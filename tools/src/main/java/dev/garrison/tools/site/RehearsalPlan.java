package dev.garrison.tools.site;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.sites.federation.SiteMethods;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.cli.Options;

/**
 * The command line of {@code garrison site rehearse}.
 *
 * @param liars how many of the sites lie; they have the highest numbers
 * @param server further options of {@code garrison train}
 * @param command starts the user's script
 */
record RehearsalPlan(
    int sites,
    int f,
    int liars,
    RehearsedAttack attack,
    int rounds,
    Path dir,
    boolean overwrite,
    OptionValues server,
    ImmutableList<String> command) {

  /** The server's options that a rehearsal decides, and those that start no run of sites. */
  private static final ImmutableSet<String> RESERVED =
      ImmutableSet.of(
          "experiment",
          "dataset",
          "model",
          "schema",
          "site-data",
          "nb-workers",
          "nb-decl-byz-workers",
          "local-attack-args",
          "forge-updates",
          "max-step",
          "max-epoch",
          "until-step",
          "checkpoint-dir",
          "export-dir",
          "listen",
          "deliver-to",
          "server",
          "client",
          "peers",
          "end-with-stdin",
          "version",
          "list",
          "describe",
          "describe-assignment",
          "check-data");

  /** The options that would choose other attackers than the liars. */
  private static final ImmutableSet<String> PLACEMENT =
      ImmutableSet.of("nb-real-byz-workers", "byzantine-ids", "byzantine-placement");

  private static final String HEADER =
      """
      Runs a Python script as the sites of a federation on this machine, with a real server.

      garrison site rehearse --sites 4 --f 1 --liars 1 -- python train.py

      Options:\
      """;
  private static final String FOOTER =
      "\nOther options go to the server, such as --aggregator and --local-steps; see garrison train --help."
          + " Exit status: 0 done; 1 a script or the machine failed; 2 a mistake; 3 the model diverged; 130 interrupted. The same command resumes.";

  static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison site rehearse [options] -- COMMAND", HEADER, FOOTER);
  private static final Option<Integer> SITES =
      SYNTAX.integer("sites", "N", 1, "how many sites run the script, with the liars").orElse(4);
  private static final Option<Integer> LIARS =
      SYNTAX.integer("liars", "K", 0, "how many of them lie").orElse(0);
  private static final Option<Integer> F =
      SYNTAX.integer(
          "f", "F", 0, "how many liars the defence withstands; default: K, and 1 from 3 sites on");
  private static final Option<String> LOCAL_ATTACK =
      SYNTAX.one(
          "local-attack",
          "NAME",
          "how each lies by itself; default " + RehearsedAttack.DEFAULT.spec());
  private static final Option<String> ATTACK =
      SYNTAX.one(
          "attack",
          "NAME",
          "instead, how they lie when they know all updates and the defence, like drift or optimal-empire");
  private static final Option<Integer> ROUNDS =
      SYNTAX.integer("rounds", "R", 1, "how often the server combines the updates").orElse(10);
  private static final Option<Path> DIR =
      SYNTAX
          .one("dir", "DIR", Parsers::path, "the folder for the report, the export and the logs")
          .orElse("rehearsal");
  private static final Option<Boolean> OVERWRITE =
      SYNTAX.flag("overwrite", "start again, in place of the folder's rehearsal");

  /** Reads the words after the action; empty if they ask for help. */
  static Optional<RehearsalPlan> parse(List<String> words) {
    int end = words.contains("--") ? words.indexOf("--") : words.size();
    Options all = SYNTAX.options();
    Request.options().getOptions().stream()
        .filter(option -> !all.hasLongOption(option.getLongOpt()))
        .forEach(all::addOption);
    List<String> before = words.subList(0, end);
    Arguments given = Arguments.parse(all, before, before.toArray(String[]::new));
    if (OptionSet.HELP.isGiven(given)) {
      return Optional.empty();
    } else if (end >= words.size() - 1 || !given.operands().isEmpty()) {
      throw new UserException("rehearse: expected options, then -- and the script's command")
          .withRemedy("write it as in: garrison site rehearse --sites 4 -- python train.py");
    }
    return Optional.of(of(given, words.subList(end + 1, words.size())));
  }

  private static RehearsalPlan of(Arguments given, List<String> command) {
    OptionValues server =
        ConfigFile.complete(given.without(Sets.difference(SYNTAX.names(), Set.of(ATTACK.name()))));
    for (String option : Sets.intersection(server.given(), RESERVED)) {
      throw UserException.option(option, "a rehearsal does not take it; see its --help");
    }
    int sites = SITES.get(given);
    int liars = LIARS.get(given);
    if (sites > SiteMethods.MAX_SEATS) {
      throw SITES.expected("at most " + SiteMethods.MAX_SEATS, sites);
    } else if (liars >= sites) {
      throw LIARS.expected("fewer than the %d sites".formatted(sites), liars);
    } else if (liars == 0 && (LOCAL_ATTACK.isGiven(given) || ATTACK.isGiven(server))) {
      throw UserException.option(
          ATTACK.isGiven(server) ? "attack" : "local-attack", "no site lies; add --liars 1");
    }
    RehearsedAttack attack = RehearsedAttack.read(LOCAL_ATTACK.find(given), server);
    if (ATTACK.isGiven(server)) {
      for (String option : Sets.intersection(server.given(), PLACEMENT)) {
        throw UserException.option(option, "the last --liars sites attack; leave it out");
      }
      server = server.without(Set.of("attack", "attack-args"));
    }
    int f = F.find(given).orElse(Math.max(liars, sites < 3 ? 0 : 1));
    if (f > (sites - 1) / 2 && !server.has("aggregator")) {
      throw new UserException(
              "the defence needs %d sites to withstand f=%d, got %d"
                  .formatted(2L * f + 1, f, sites))
          .withRemedy("raise --sites, or lower --f");
    }
    return new RehearsalPlan(
        sites,
        f,
        liars,
        attack,
        ROUNDS.get(given),
        DIR.get(given),
        OVERWRITE.isGiven(given),
        server.without(Set.of(ConfigFile.OPTION)),
        ImmutableList.copyOf(command));
  }

  boolean lies(int site) {
    return site >= sites - liars;
  }

  /** The options of {@code garrison train}, except for its folders and its address. */
  OptionValues training() {
    OptionValues usual =
        OptionValues.none()
            .with("nb-workers", sites)
            .with("f", f)
            .with("until-step", rounds)
            .with("checkpoint-delta", 1);
    if (!attack.isLocal()) {
      // Seats follow the order of the invitations, so a site's number is its seat
      usual =
          usual
              .with("forge-updates", List.of())
              .with("attack", attack.spec())
              .with("nb-real-byz-workers", liars)
              .with(
                  "byzantine-ids",
                  IntStream.range(sites - liars, sites)
                      .mapToObj(Integer::toString)
                      .collect(Collectors.joining(",")));
    }
    if (f == 0 && !server.has("aggregator")) {
      usual = usual.with("aggregator", "average");
    }
    // Sites send changes of the weights, which a plain rule should apply in full
    if ((f == 0 || server.has("aggregator")) && !server.has("optimizer")) {
      usual = usual.with("learning-rate", 1);
    }
    return usual.with(server);
  }
}
