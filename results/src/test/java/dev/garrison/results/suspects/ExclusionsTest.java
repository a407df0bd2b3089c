package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExclusionsTest {
  private static Participant site(String name, int excluded, int sent) {
    WorkerRow counts = new WorkerRow(Map.of("excluded", "" + excluded, "on_time", "" + sent));
    return new Participant(
        name, Optional.empty(), counts, new BitSet(), new BitSet(), List.of(), Optional.empty());
  }

  private static Optional<String> text(Participant... sites) {
    return new Exclusions(List.of(sites), "site").text();
  }

  @Test
  void halfOfTheStepsAreNotMost() {
    assertEquals(Optional.empty(), text(site("a", 50, 100), site("b", 0, 100), site("c", 0, 0)));
  }

  @Test
  void aShareIsOfTheStepsAtWhichTheProposalArrived() {
    assertEquals(
        Optional.of(
            "The defence excluded site b at 9 of 10 steps; sites a, d at 51 of 100 steps. It excluded site c least often, at 20 of 100 steps."),
        text(
            site("a", 51, 100),
            site("b", 9, 10),
            site("c", 20, 100),
            site("d", 51, 100),
            site("silent", 0, 0)));
  }

  @Test
  void nobodyIsSingledOutAmongEquals() {
    assertEquals(
        Optional.of("The defence excluded sites a, b at 6 of 9 steps."),
        text(site("a", 6, 9), site("b", 6, 9)));
  }

  @Test
  void aLongListEndsWithTheNumberOfTheRest() {
    Participant[] sites =
        IntStream.range(0, 40)
            .mapToObj(k -> site("s" + k, 99 - k, 100))
            .toArray(Participant[]::new);
    assertEquals(
        "site s5 at 94 of 100 steps; 34 more at over half of their steps. It excluded site s39 least often, at 60 of 100 steps.",
        text(sites).orElseThrow().replaceFirst(".*site s4 at 95 of 100 steps; ", ""));
  }
}
