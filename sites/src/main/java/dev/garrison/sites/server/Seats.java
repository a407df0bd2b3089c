package dev.garrison.sites.server;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.garrison.core.state.State;
import dev.garrison.sites.federation.Member;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SiteStatus;
import dev.garrison.sites.federation.SitesFile;
import dev.garrison.sites.federation.Tenure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Who sits where in one run, and who did. Calls nobody while it holds its lock. Any thread. */
final class Seats {
  private static final String TENURES = "seats/tenures";
  private static final String VACATED = "seats/vacated";
  private static final String RUN = "seats/run";

  private final int count;
  private final NavigableMap<Integer, Tenure> held = new TreeMap<>();
  private final List<Tenure> former = new ArrayList<>();

  /** Seats whose former holder's state the training loop has yet to drop. */
  private final Set<Integer> vacated = new TreeSet<>();

  /** By the hash of the member's token. */
  private final Map<String, SiteStatus> statuses = new LinkedHashMap<>();

  /** By the hash of the member's token. No checkpoint holds them. */
  private final Map<String, int[]> classCounts = new HashMap<>();

  private String run = UUID.randomUUID().toString().replace("-", "");
  private List<Member> active = List.of();
  private long step;

  Seats(int count) {
    this.count = count;
  }

  /** Sets who may sit, in the order of invitation, and ends the tenures of all others. */
  synchronized void admit(List<Member> members) {
    active = members;
    Set<String> ids = members.stream().map(Member::tokenHash).collect(Collectors.toSet());
    for (Tenure tenure : List.copyOf(held.values())) {
      if (!ids.contains(tenure.member())) {
        former.add(held.remove(tenure.seat()).ended(step));
        vacated.add(tenure.seat());
      }
    }
  }

  /**
   * The seat that a member has, or would get now. The k-th member without a seat gets the k-th free
   * one, so seats follow the order of invitation, whatever the order of arrival. With fewer than k
   * free seats, it gets the highest.
   */
  synchronized OptionalInt offer(Member member) {
    for (Tenure tenure : held.values()) {
      if (tenure.member().equals(member.tokenHash())) {
        return OptionalInt.of(tenure.seat());
      }
    }
    long before = unseated().stream().filter(other -> other.number() < member.number()).count();
    return Streams.findLast(free().limit(before + 1));
  }

  private IntStream free() {
    return IntStream.range(0, count).filter(seat -> !held.containsKey(seat));
  }

  /** The members that could take a free seat. */
  synchronized List<Member> unseated() {
    Set<String> seated = held.values().stream().map(Tenure::member).collect(Collectors.toSet());
    return active.stream()
        .filter(member -> !seated.contains(member.tokenHash()) && !status(member).evaluatesOnly())
        .toList();
  }

  /**
   * Seats a member where {@link #offer} says; returns whether the seat's stored state is its own.
   */
  synchronized boolean take(int seat, Member member, long examples) {
    Tenure first =
        new Tenure(
            member.name(),
            member.tokenHash(),
            seat,
            step,
            OptionalLong.empty(),
            true,
            examples,
            Optional.empty());
    return held.put(seat, held.getOrDefault(seat, first).with(true, examples)) != null
        && !vacated.contains(seat);
  }

  /** Replaces the number of examples that a member claims, if it still has this seat. */
  synchronized void claim(int seat, Member member, long examples) {
    Tenure tenure = held.get(seat);
    if (tenure != null && tenure.member().equals(member.tokenHash())) {
      held.put(seat, tenure.with(tenure.present(), examples));
    }
  }

  /** Replaces the number of examples of each class that a member claims. */
  synchronized void claimClasses(Member member, int[] counts) {
    classCounts.put(member.tokenHash(), counts);
  }

  /** Returns the claim of each seat's holder; empty for one that has not joined this process. */
  synchronized List<Optional<int[]>> classCounts() {
    return held.values().stream()
        .map(tenure -> Optional.ofNullable(classCounts.get(tenure.member())))
        .toList();
  }

  synchronized void left(int seat) {
    held.computeIfPresent(seat, (same, tenure) -> tenure.with(false, tenure.examples()));
  }

  /** Notes a site's scores; {@code seat} is empty if it only evaluates. */
  synchronized void scored(Member member, OptionalInt seat, SiteScores scores) {
    statuses.put(member.tokenHash(), status(member).scored(scores));
    seat.stream()
        .mapToObj(held::get)
        .filter(tenure -> tenure != null && tenure.member().equals(member.tokenHash()))
        .forEach(tenure ->
            held.put(
                tenure.seat(),
                tenure.scored(new Tenure.Scores(scores.step(), scores.evaluation()))));
  }

  /** No seat is kept free for a site that only evaluates. */
  synchronized void evaluatesOnly(Member member, boolean only) {
    statuses.put(member.tokenHash(), status(member).evaluatingOnly(only));
  }

  synchronized void protects(Member member, String unit) {
    statuses.put(member.tokenHash(), status(member).protecting(unit));
  }

  /**
   * The names of the sites that have had a seat, by their privacy unit, which is empty for a row.
   */
  synchronized Map<String, List<String>> byPrivacyUnit() {
    return Stream.concat(held.values().stream(), former.stream())
        .collect(
            Collectors.groupingBy(
                tenure ->
                    Optional.ofNullable(statuses.get(tenure.member()))
                        .map(SiteStatus::privacyUnit)
                        .orElse(""),
                TreeMap::new,
                Collectors.mapping(Tenure::name, Collectors.toList())));
  }

  /** The members that have a seat, by seat. */
  synchronized Map<Integer, Member> holders() {
    Map<String, Member> byToken = Maps.uniqueIndex(active, Member::tokenHash);
    return new TreeMap<>(
        Maps.transformValues(
            Maps.filterValues(held, tenure -> byToken.containsKey(tenure.member())),
            tenure -> byToken.get(tenure.member())));
  }

  /** Replaces the note on a site; returns whether that changed it. */
  synchronized boolean note(Member member, String text) {
    SiteStatus before = status(member);
    statuses.put(member.tokenHash(), before.noting(text));
    return !before.note().equals(text);
  }

  /** The notes on the sites that may take part, by name. */
  synchronized Map<String, String> notes() {
    Map<String, String> notes = new LinkedHashMap<>();
    active.forEach(member -> notes.put(member.name(), status(member).note()));
    notes.values().removeIf(String::isEmpty);
    return notes;
  }

  private SiteStatus status(Member member) {
    return statuses.getOrDefault(member.tokenHash(), SiteStatus.of(member));
  }

  /** The run's identity, which {@link #restore} restores. */
  synchronized String run() {
    return run;
  }

  synchronized long step() {
    return step;
  }

  /** The names of the connected sites, by seat. */
  synchronized SortedMap<Integer, String> presentNames() {
    return new TreeMap<>(
        Maps.transformValues(Maps.filterValues(held, Tenure::present), Tenure::name));
  }

  /** Why the holder of a seat is absent, in parentheses after a space; empty if unknown. */
  synchronized String whyAbsent(int seat) {
    return Optional.ofNullable(held.get(seat))
        .filter(tenure -> !tenure.present())
        .map(tenure -> statuses.get(tenure.member()))
        .filter(status -> !status.note().isEmpty())
        .map(status -> " (" + status.note() + ")")
        .orElse("");
  }

  /** Notes how many steps are made. */
  synchronized void at(long made) {
    step = made;
  }

  synchronized List<Integer> vacated() {
    return List.copyOf(vacated);
  }

  synchronized void cleared(int seat) {
    vacated.remove(seat);
  }

  synchronized long[] claims() {
    long[] claims = new long[count];
    held.forEach((seat, tenure) -> claims[seat] = Math.max(1, tenure.examples()));
    return claims;
  }

  synchronized boolean isPresent(int seat) {
    return held.containsKey(seat) && held.get(seat).present();
  }

  synchronized long present() {
    return held.values().stream().filter(Tenure::present).count();
  }

  /** The number of sites that have a seat, or would get one. */
  synchronized int expected() {
    return Math.min(count, held.size() + unseated().size());
  }

  /** The names of the sites that have a seat, or would get one, and are not connected. */
  synchronized List<String> absent() {
    return Stream.concat(
            held.values().stream().filter(tenure -> !tenure.present()).map(Tenure::name),
            unseated().stream().limit(count - held.size()).map(Member::name))
        .toList();
  }

  /** Who has a seat or is expected in it, for messages. */
  synchronized String describe(int seat) {
    return Optional.ofNullable(held.get(seat))
        .map(Tenure::name)
        .or(() ->
            unseated().stream()
                .skip(free().filter(other -> other < seat).count())
                .findFirst()
                .map(Member::name))
        .map(name -> "site " + name)
        .orElse("empty seat " + seat + " (garrison site invite fills it)");
  }

  /** The text of {@code sites.json}. */
  String text() {
    return SitesFile.JSON.text(contents());
  }

  synchronized SitesFile contents() {
    return new SitesFile(
        Stream.concat(held.values().stream(), former.stream()).toList(),
        Lists.transform(unseated(), Member::name),
        List.copyOf(statuses.values()));
  }

  synchronized Map<String, float[]> state() {
    boolean[] flags = new boolean[count];
    vacated.forEach(seat -> flags[seat] = true);
    return new State()
        .putValue(TENURES, text())
        .putValue(VACATED, flags)
        .putValue(RUN, run)
        .toArrays();
  }

  /** Restores the seats; returns the rest of the state. A rehearsal's state has no seats. */
  synchronized Map<String, float[]> restore(Map<String, float[]> state) {
    State saved = State.fromArrays(state);
    if (saved.names().contains(TENURES)) {
      SitesFile file = SitesFile.JSON.parse(Path.of(TENURES), saved.value(TENURES, String.class));
      file.statuses().forEach(status -> statuses.put(status.member(), status));
      // A checkpoint of 0.2.0 has no identity
      run = saved.find(RUN, String.class).orElse(run);
      for (Tenure tenure : file.sites()) {
        if (tenure.until().isPresent()) {
          former.add(tenure);
        } else if (tenure.seat() < count) {
          held.put(tenure.seat(), tenure.with(false, tenure.examples()));
        }
      }
      boolean[] flags = Arrays.copyOf(saved.value(VACATED, boolean[].class), count);
      IntStream.range(0, count).filter(seat -> flags[seat]).forEach(vacated::add);
    }
    return Maps.filterKeys(state, name -> !name.startsWith("seats/"));
  }
}
