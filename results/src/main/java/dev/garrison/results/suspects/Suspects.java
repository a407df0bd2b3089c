package dev.garrison.results.suspects;

import com.google.common.base.CaseFormat;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.text.Phrases;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.votes.EnsembleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Gathers the findings about all participants, and puts them into words. It uses only what the run
 * observed, never the list of simulated attackers, so it says what it would say on a real cluster.
 */
public final class Suspects {
  /** The number of measured proposals that {@link #wasCompared} needs. */
  public static final int LEAST_PROPOSALS = ProposalEvidence.LEAST_PROPOSALS;

  static final int MOST_LINES = 6;
  private static final int MOST_NAMES = 20;

  /** If the median worker was heard so often, chance does not explain that another never was. */
  private static final int OFTEN = 20;

  private final Roster roster;
  private final boolean judged;
  private final boolean measured;
  private final boolean ensemble;
  private final Map<Integer, String> holdings;
  private final Map<Integer, String> nodes;
  private final ProposalEvidence proposals;
  private final Exclusions exclusions;
  private final IdentityHashMap<Participant, List<Finding>> findings = new IdentityHashMap<>();

  /**
   * Examines a run's folder; empty if it lacks the workers' counts, as a killed run of format 1
   * does.
   *
   * @param judged false if the workers stand for nobody, so that a finding would mean nothing
   * @param holdings the files or sources of each worker that has any
   * @param nodes the node of each worker, with its address; empty without a cluster
   */
  public static Optional<Suspects> read(
      Path dir,
      Optional<PluginSpec> experiment,
      List<Scorecard.Site> rehearsed,
      Inequality inequality,
      boolean judged,
      Map<Integer, String> holdings,
      Map<Integer, String> nodes)
      throws IOException {
    return Files.exists(dir.resolve("workers.csv")) && Files.exists(dir.resolve("metrics.csv"))
        ? Optional.of(
            new Suspects(
                new Roster(dir, experiment, rehearsed), dir, inequality, judged, holdings, nodes))
        : Optional.empty();
  }

  private Suspects(
      Roster roster,
      Path dir,
      Inequality inequality,
      boolean judged,
      Map<Integer, String> holdings,
      Map<Integer, String> nodes)
      throws IOException {
    this.judged = judged;
    this.measured = Files.exists(dir.resolve(ProposalStatsFile.NAME));
    this.ensemble = EnsembleFile.isIn(dir);
    this.holdings = holdings;
    this.nodes = nodes;
    this.roster = roster;
    this.proposals = new ProposalEvidence(roster.stats(), roster.steps(), inequality);
    List<Participant> all = roster.participants();
    this.exclusions = new Exclusions(all, roster.noun());
    CountEvidence counts =
        new CountEvidence(
            all.stream().map(Participant::counts).toList(), dir.resolve("disagreements.csv"));
    ScoreEvidence scores = new ScoreEvidence(all, roster::testExamples);
    double heard = MedianWorker.median(all, one -> (double) one.counts().count("on_time"));
    for (Participant one : all) {
      List<Finding> found = new ArrayList<>(proposals.about(one.stats()));
      // The server itself puts NaN in the place of a lost datagram
      if (one.counts().count("datagrams") == 0) {
        proposals.nonFinite(one.stats()).ifPresent(found::add);
      }
      found.addAll(counts.about(one.counts()));
      away(one, heard).ifPresent(text -> found.add(new Finding(Concern.ABSENT, text)));
      // Its absence explains why the model does badly on its data
      if (found.stream().noneMatch(finding -> finding.concern() == Concern.ABSENT)) {
        scores.about(one, roster.testExamples(one)).ifPresent(found::add);
      }
      if (found.stream().anyMatch(finding -> finding.concern().isFault())) {
        // A faulty worker is bound to be far away, and to have little influence
        found.removeIf(
            finding -> finding.concern() == Concern.UNUSUAL && !finding.rows().isEmpty());
      }
      found.sort(Comparator.comparing(Finding::concern));
      findings.put(one, judged ? found : List.of());
    }
  }

  private Optional<String> away(Participant one, double heard) {
    int last = one.missing().previousClearBit(roster.steps() - 1) + 1;
    if (last > 0 && roster.steps() - last >= OFTEN) {
      return Optional.of("missing ever since step " + (last + 1));
    }
    // An asynchronous server does not count a worker as missing while it waits for it
    boolean unheard =
        !roster.stats().isEmpty()
            && heard >= OFTEN
            && one.counts().count("on_time") == 0
            && one.missing().isEmpty()
            && one.tenure().filter(tenure -> roster.stepsHeld(tenure) < roster.steps()).isEmpty();
    return unheard ? Optional.of("none of its proposals arrived") : Optional.empty();
  }

  /** Returns false if the workers stand for no machine, owner or attacker. */
  public boolean areJudged() {
    return judged;
  }

  /** Returns the files or sources of each worker that has any. */
  public Map<Integer, String> holdings() {
    return holdings;
  }

  /** Returns the node of each worker, with its address. */
  public Map<Integer, String> nodes() {
    return nodes;
  }

  private String describe(Participant worker) {
    String held = holdings.get(worker.counts().id());
    String node = nodes.get(worker.counts().id());
    return worker.name()
        + (held == null ? "" : " (" + held + ")")
        + (node == null ? "" : " on node " + node);
  }

  public Roster roster() {
    return roster;
  }

  /** Whether enough of its proposals were compared with others to judge direction and influence. */
  public boolean wasCompared(Participant one) {
    return judged && proposals.suffices(one.stats());
  }

  /**
   * Returns a sentence on those who have no finding and were not compared either, so that they do
   * not pass for clean. It is empty if there are none, or if the run does not look for liars.
   */
  public Optional<String> notJudged() {
    List<String> names = uncompared().stream().map(Participant::name).toList();
    int total = roster.participants().size();
    if (!judged || ensemble || total < 2 || names.isEmpty()) {
      return Optional.empty();
    }
    String noun = roster.noun();
    if (!measured) {
      return Optional.of(
          "This run keeps no record of the %ss' proposals, so a liar may go unnamed."
              .formatted(noun));
    } else if (total == 2) {
      return Optional.of(
          "Two %ss are too few to compare, so a liar may go unnamed.".formatted(noun));
    }
    String who =
        names.size() == total
            ? "any " + noun
            : noun + (names.size() == 1 ? " " : "s ") + listed(names);
    return Optional.of(
        "The run was too short to judge %s, so a liar may go unnamed. Train until each has had %s proposals compared with those of two others."
            .formatted(who, LEAST_PROPOSALS));
  }

  /** Returns those without a finding whose proposals were too few to judge. */
  public List<Participant> uncompared() {
    return roster.participants().stream()
        .filter(worker -> concern(worker).isEmpty() && !wasCompared(worker))
        .toList();
  }

  /** A row's distance to the aggregate, as a multiple of the median worker's. */
  public double relativeDistance(ProposalStats row) {
    return row.distance() / proposals.usual(row).distance();
  }

  /** A sentence on the site with the worst score. */
  public Optional<String> worstSite() {
    return new ScoreEvidence(roster.participants(), roster::testExamples).worst();
  }

  /** The findings about a participant, the gravest first. */
  public List<Finding> about(Participant one) {
    return findings.get(one);
  }

  /** The gravest concern about a participant. */
  public Optional<Concern> concern(Participant one) {
    return about(one).stream().findFirst().map(Finding::concern);
  }

  /** Those with findings, the gravest first. */
  public List<Participant> all() {
    return roster.participants().stream()
        .filter(one -> concern(one).isPresent())
        .sorted(Comparator.comparing(one -> concern(one).orElseThrow()))
        .toList();
  }

  /** How many look faulty, unusual and absent. */
  public String headline() {
    if (!judged) {
      return "No worker is judged, since all run in one process and none attacks.";
    } else if (uncompared().size() == roster.participants().size()) {
      return "No %s could be judged.".formatted(roster.noun());
    }
    List<Concern> concerns = all().stream().flatMap(one -> concern(one).stream()).toList();
    long faulty = concerns.stream().filter(Concern::isFault).count();
    StringBuilder text =
        new StringBuilder(
            faulty == 0
                ? headlineWithoutFaults()
                : "%s of %s %ss %s faulty"
                    .formatted(
                        faulty,
                        roster.participants().size(),
                        roster.noun(),
                        faulty == 1 ? "looks" : "look"));
    for (Concern concern : List.of(Concern.UNUSUAL, Concern.ABSENT)) {
      int count = Collections.frequency(concerns, concern);
      if (count > 0) {
        text.append("; %s %s %s".formatted(count, count == 1 ? "is" : "are", concern.label));
      }
    }
    return text + ".";
  }

  /** Says that nobody was identified only if the defence used everyone's proposals. */
  private String headlineWithoutFaults() {
    String all = roster.participants().size() + " " + roster.noun() + "s";
    int excluded = exclusions.atMostSteps().size();
    if (excluded > 0) {
      return "The defence excluded %s of %s at most steps".formatted(excluded, all);
    }
    long sidelined =
        roster.participants().stream()
            .filter(worker -> proposals.hasLittleInfluence(worker.stats()))
            .count();
    return sidelined > 0
        ? "The defence gave %s of %s little influence".formatted(sidelined, all)
        : "No faulty %s was identified".formatted(roster.noun());
  }

  /** Names those whom the defence excluded at most steps, if the {@link #headline} counts them. */
  public Optional<String> exclusionLine() {
    boolean anyJudged = judged && uncompared().size() < roster.participants().size();
    boolean anyFaulty = all().stream().anyMatch(worker -> concern(worker).orElseThrow().isFault());
    return anyJudged && !anyFaulty ? exclusions.text() : Optional.empty();
  }

  /** The evidence about one participant. */
  public String evidence(Participant one) {
    return about(one).stream().map(Finding::evidence).collect(Collectors.joining("; "));
  }

  /** A few sentences that name the suspects, the first ones with their evidence. */
  public List<String> lines() {
    return lines(Concern::isSuspicious);
  }

  /** The same for those who were only absent. */
  public List<String> absenceLines() {
    return lines(concern -> !concern.isSuspicious());
  }

  private List<String> lines(Predicate<Concern> wanted) {
    ListMultimap<String, String> names = LinkedListMultimap.create();
    for (Participant one :
        Iterables.filter(all(), worker -> wanted.test(concern(worker).orElseThrow()))) {
      String label = concern(one).orElseThrow().label;
      String full = label + ": " + evidence(one);
      names.put(
          names.containsKey(full) || names.keySet().size() < MOST_LINES
              ? full
              : label + "; the report's table has the evidence",
          describe(one) + (one.isRevoked() ? " (revoked)" : ""));
    }
    return names.keySet().stream().map(what -> subject(names.get(what)) + what + ".").toList();
  }

  /** Sentences on those whom the defence limits or leaves out, although they look honest. */
  public List<String> influenceLines() {
    List<String> lines = new ArrayList<>();
    boolean suppressed = false;
    for (Participant one : roster.participants()) {
      Optional<SizeRemark> remark = proposals.remark(one.stats());
      if (judged
          && remark.isPresent()
          && about(one).stream().noneMatch(found -> found.concern().isFault())) {
        lines.add("%s %s %s".formatted(capitalNoun(), describe(one), remark.get().text()));
        suppressed |= remark.get().suppressed();
      }
    }
    if (lines.size() > MOST_LINES) {
      int more = lines.size() - MOST_LINES;
      lines.subList(MOST_LINES, lines.size()).clear();
      lines.add("The defence limits %s more; see the report's table.".formatted(more));
    }
    if (!lines.isEmpty()) {
      lines.add(SizeRemark.CAUSES + (suppressed ? " " + SizeRemark.REMEDIES : ""));
    }
    return lines;
  }

  private String capitalNoun() {
    return CaseFormat.LOWER_CAMEL.to(CaseFormat.UPPER_CAMEL, roster.noun());
  }

  private String subject(List<String> names) {
    String noun = capitalNoun();
    return names.size() == 1
        ? "%s %s is ".formatted(noun, names.get(0))
        : "%ss %s are ".formatted(noun, listed(names));
  }

  static String listed(List<String> names) {
    return Phrases.firstFew(names, MOST_NAMES, name -> name);
  }
}
