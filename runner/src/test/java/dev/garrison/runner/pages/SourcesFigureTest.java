package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.data.sources.Diagnosis;
import dev.garrison.runner.sources.SourceReport;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SourcesFigureTest {
  @Test
  void equalSourcesStandSideBySideAtTheirAgreement() {
    String finding = Diagnosis.CONSISTENT.key();
    List<SourceReport.Entry> sources =
        IntStream.range(0, 5)
            .mapToObj(
                k -> new SourceReport.Entry("s" + k, 100, k, finding, false, 0, 0, "", 0L, null))
            .toList();
    String svg = new String(new SourcesFigure(sources).draw(), UTF_8);
    // An agreement of 0 is at the height 190
    List<Integer> places =
        Pattern.compile("M(\\d+) 190m")
            .matcher(svg)
            .results()
            .map(match -> Integer.valueOf(match.group(1)))
            .sorted()
            .toList();
    assertEquals(List.of(0, 10, 20, 30, 40), places.stream().map(x -> x - places.get(0)).toList());
  }

  @Test
  void aMarkStaysWhereItIsIfNoNearPlaceIsFree() {
    MarkPlaces places = new MarkPlaces(15);
    assertEquals(
        List.of(100, 110, 90, 100),
        IntStream.range(0, 4).mapToObj(k -> places.take(100, 50)).toList());
    assertEquals(100, places.take(100, 60));
  }
}
