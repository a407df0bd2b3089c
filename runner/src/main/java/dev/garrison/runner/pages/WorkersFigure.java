package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import com.google.common.xml.XmlEscapers;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.suspects.Concern;
import dev.garrison.results.suspects.Finding;
import dev.garrison.results.suspects.Participant;
import dev.garrison.results.suspects.Roster;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.sites.federation.Tenure;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Draws workers against steps. It is plain SVG, so a machine without fonts can make it. One use.
 */
final class WorkersFigure {
  /** Further workers are only in the table. */
  static final int MOST_ROWS = 50;

  private static final int LONGEST_NAME = 28;
  private static final int CHARACTER = 8;
  private static final int WIDTH = 720;
  private static final int TOP = 34;
  private static final int RIGHT = 160;

  /** Absences are counted in so many equal parts of the run. */
  private static final int PARTS = 120;

  /** A finding stays visible however few steps it has. */
  private static final double NARROWEST = 3;

  /** The ratio to the median worker's distance at which a bar is full, or its inverse empty. */
  private static final double FULL = 10;

  private static final String ORDINARY = "#9dbcd4";

  private final Suspects suspects;
  private final List<Participant> shown;
  private final int steps;
  private final int left;
  private final int height;
  private final StringBuilder svg = new StringBuilder();

  /** For a run with at least one step. */
  WorkersFigure(Roster roster, Suspects suspects) {
    this.suspects = suspects;
    List<Participant> all = roster.participants();
    shown =
        all.size() <= MOST_ROWS
            ? all
            : Stream.concat(
                    suspects.all().stream(),
                    all.stream().filter(one -> suspects.concern(one).isEmpty()))
                .limit(MOST_ROWS)
                .toList();
    steps = roster.steps();
    left = CHARACTER * (2 + shown.stream().mapToInt(one -> name(one).length()).max().orElse(0));
    height = shown.size() <= 12 ? 30 : 16;
  }

  byte[] draw() {
    int x = legend(left, "no finding", ORDINARY);
    for (Concern concern : Concern.values()) {
      x = legend(x, concern.label, colour(concern));
    }
    int y = TOP;
    for (Participant one : shown) {
      row(one, y);
      y += height + 3;
    }
    long tick = 1;
    for (int k = 0; steps / tick > 8; k++) {
      tick = k % 3 == 1 ? tick * 5 / 2 : tick * 2;
    }
    for (long step = 0; step <= steps; step += tick) {
      box(x(step), y, 1, 4, "#555");
      text(x(step), y + 18, "middle", "" + step);
    }
    text(left + WIDTH / 2.0, y + 36, "middle", "Step");
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$s %2$s\" width=\"%1$s\" height=\"%2$s\" font-family=\"sans-serif\" font-size=\"13\" shape-rendering=\"crispEdges\">%3$s</svg>"
        .formatted(left + WIDTH + RIGHT, y + 44, svg)
        .getBytes(UTF_8);
  }

  private int legend(int x, String label, String colour) {
    box(x, 8, 12, 12, colour);
    text(x + 17, 19, "start", label);
    return x + 36 + (CHARACTER - 1) * label.length();
  }

  private void row(Participant one, int y) {
    int baseline = y + height / 2 + 5;
    text(left - CHARACTER, baseline, "end", name(one));
    suspects
        .concern(one)
        .ifPresent(concern -> text(left + WIDTH + CHARACTER, baseline, "start", concern.label));
    long from = one.tenure().map(Tenure::from).orElse(0L);
    long until = one.tenure().map(tenure -> tenure.until().orElse(steps)).orElse((long) steps);
    bar(from, until, y, 1, "#f3f3f3");
    BiConsumer<ProposalStats, String> window =
        (row, colour) ->
            bar(
                Math.max(from, row.window().first() - 1),
                Math.min(until, row.window().last()),
                y,
                level(row),
                colour);
    one.stats().forEach(row -> window.accept(row, ORDINARY));
    for (Finding finding : Lists.reverse(suspects.about(one))) {
      finding.rows().forEach(row -> window.accept(row, colour(finding.concern())));
    }
    int width = (steps - 1) / PARTS + 1;
    for (int start = 0; start < steps; start += width) {
      int end = Math.min(steps, start + width);
      int missed = one.missing().get(start, end).cardinality();
      if (missed > 0) {
        bar(start, end, y, (double) missed / (end - start), colour(Concern.ABSENT));
      }
    }
  }

  /** Half for the median worker's distance to the aggregate, and where nobody can be compared. */
  private double level(ProposalStats row) {
    double ratio = suspects.relativeDistance(row);
    return row.nonFinite() > 0
        ? 1
        : Double.isNaN(ratio) ? 0.5 : (1 + Math.log(ratio) / Math.log(FULL)) / 2;
  }

  private void bar(long from, long until, int y, double level, String colour) {
    double tall = Doubles.constrainToRange(level * height, 2, height);
    box(x(from), y + height - tall, Math.max(NARROWEST, x(until) - x(from)), tall, colour);
  }

  private double x(long step) {
    return left + Math.rint((double) WIDTH * Math.min(step, steps) / steps);
  }

  private void box(double x, double y, double width, double tall, String colour) {
    svg.append(
        "<path d=\"M%s %sh%sV%sh-%3$sz\" fill=\"%s\"/>"
            .formatted(
                Math.round(x), Math.round(y), Math.round(width), Math.round(y + tall), colour));
  }

  private void text(double x, int y, String anchor, String text) {
    svg.append(
        "<text x=\"%s\" y=\"%s\" text-anchor=\"%s\">%s</text>"
            .formatted(x, y, anchor, XmlEscapers.xmlContentEscaper().escape(text)));
  }

  private static String name(Participant one) {
    return Ascii.truncate(one.name(), LONGEST_NAME, "…");
  }

  private static String colour(Concern concern) {
    return switch (concern) {
      case OPPOSED_OR_OVERSIZED -> "#c1121f";
      case DEFECTIVE -> "#7b2cbf";
      case UNUSUAL -> "#e69f00";
      case ABSENT -> "#333333";
    };
  }
}
