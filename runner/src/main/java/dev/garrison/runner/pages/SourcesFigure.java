package dev.garrison.runner.pages;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.xml.XmlEscapers;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.Diagnosis;
import dev.garrison.runner.sources.SourceReport;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;

/**
 * Draws each source's agreement against its rows, and names the most suspicious in the margin. It
 * is plain SVG, so a machine without fonts can make it. An instance draws once.
 */
final class SourcesFigure {
  private static final int LEFT = 64;
  private static final int TOP = 40;
  private static final int WIDTH = 560;
  private static final int HEIGHT = 300;
  private static final int MARGIN = 320;
  private static final int LINE = 18;
  private static final int MAX_NAMES = 12;
  private static final int MAX_NAME_LENGTH = 20;

  /** A mark that would be hidden moves by at most this factor in rows, within the axis's margin. */
  private static final double MAX_SHIFT = 1.25;

  /** Marks differ in shape too, for readers who cannot tell the colours apart. */
  private enum Mark {
    FAULTY("looks faulty", "#c62828", "m0 -7l7 12h-14z"),
    DIFFERS("differs", "#c77700", "m0 -6l6 6l-6 6l-6 -6z"),
    CONSISTENT("consistent", "#2b6ca3", "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0"),
    UNKNOWN("too small, or not judged", "#888888", "m-3 -3h6v6h-6z");

    final String label;
    final String colour;
    final String path;

    Mark(String label, String colour, String path) {
      this.label = label;
      this.colour = colour;
      this.path = path;
    }

    static Mark of(SourceReport.Entry source) {
      return switch (source.diagnosis()) {
        case DIFFERS -> DIFFERS;
        case CONSISTENT -> CONSISTENT;
        default -> source.faulty() ? FAULTY : UNKNOWN;
      };
    }
  }

  private final List<SourceReport.Entry> ranking;
  private final double minRows;
  private final double maxRows;
  private final IdentityHashMap<SourceReport.Entry, Integer> places = new IdentityHashMap<>();
  private final StringBuilder svg = new StringBuilder();

  SourcesFigure(List<SourceReport.Entry> ranking) {
    this.ranking = ranking;
    minRows =
        Math.max(1, ranking.stream().mapToLong(SourceReport.Entry::rows).min().orElse(1)) / 1.6;
    maxRows =
        Math.max(1, ranking.stream().mapToLong(SourceReport.Entry::rows).max().orElse(1)) * 1.6;
    MarkPlaces free =
        new MarkPlaces(
            (int) (WIDTH * StrictMath.log(MAX_SHIFT) / StrictMath.log(maxRows / minRows)));
    ranking.forEach(
        source -> places.put(source, free.take(x(source.rows()), y(source.agreement()))));
  }

  byte[] draw() {
    int x = LEFT;
    for (Mark mark : Mark.values()) {
      svg.append(mark(x, 14, mark));
      text(x + 12, 19, "start", mark.label);
      x += 44 + 7 * mark.label.length();
    }
    axes();
    names();
    // Suspects are drawn last, and equal marks once, so that a huge table gives a small file
    Lists.reverse(ranking).stream()
        .map(source -> mark(places.get(source), y(source.agreement()), Mark.of(source)))
        .distinct()
        .forEach(svg::append);
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$s %2$s\" width=\"%1$s\" height=\"%2$s\" font-family=\"sans-serif\" font-size=\"13\">%3$s</svg>"
        .formatted(LEFT + WIDTH + MARGIN, TOP + HEIGHT + 50, svg)
        .getBytes(StandardCharsets.UTF_8);
  }

  private void axes() {
    for (int half = -2; half <= 2; half++) {
      line(LEFT, y(half / 2.0), LEFT + WIDTH, y(half / 2.0), half == 0 ? "#777" : "#e2e2e2");
      text(LEFT - 8, y(half / 2.0) + 4, "end", Double.toString(half / 2.0));
    }
    for (long decade = 1; decade <= maxRows; decade *= 10) {
      for (long rows :
          maxRows > 3000 * minRows ? List.of(decade) : List.of(decade, 2 * decade, 5 * decade)) {
        if (rows >= minRows && rows <= maxRows) {
          line(x(rows), TOP, x(rows), TOP + HEIGHT + 4, "#e2e2e2");
          text(x(rows), TOP + HEIGHT + 20, "middle", String.format(Locale.ROOT, "%,d", rows));
        }
      }
    }
    text(LEFT + WIDTH / 2, TOP + HEIGHT + 42, "middle", "Training rows of the source");
    svg.append("<g transform=\"rotate(-90)\">");
    text(-TOP - HEIGHT / 2, 16, "middle", "Agreement with other sources");
    svg.append("</g>");
  }

  private void names() {
    List<SourceReport.Entry> named =
        ranking.stream()
            .filter(source ->
                ranking.size() <= MAX_NAMES
                    || source.faulty()
                    || source.diagnosis() == Diagnosis.DIFFERS)
            .limit(MAX_NAMES)
            .sorted(Comparator.comparingDouble(source -> -source.agreement()))
            .toList();
    int y = TOP - LINE;
    for (int k = 0; k < named.size(); k++) {
      SourceReport.Entry source = named.get(k);
      y =
          Math.min(
              Math.max(y + LINE, y(source.agreement())),
              TOP + HEIGHT - LINE * (named.size() - 1 - k));
      line(
          places.get(source),
          y(source.agreement()),
          LEFT + WIDTH + 16,
          y,
          Mark.of(source).colour + "55");
      text(
          LEFT + WIDTH + 20,
          y + 4,
          "start",
          Ascii.truncate(Escape.oneLine(source.name()), MAX_NAME_LENGTH, "…")
              + ": "
              + source.diagnosis().label());
    }
  }

  private int x(long rows) {
    return LEFT
        + (int)
            (WIDTH
                * StrictMath.log(Math.max(1, rows) / minRows)
                / StrictMath.log(maxRows / minRows));
  }

  private static int y(double agreement) {
    return TOP + (int) (HEIGHT * (1 - agreement) / 2);
  }

  private static String mark(int x, int y, Mark mark) {
    return "<path d=\"M%s %s%s\" fill=\"%s\" opacity=\"0.75\"/>"
        .formatted(x, y, mark.path, mark.colour);
  }

  private void line(int x1, int y1, int x2, int y2, String colour) {
    svg.append("<path d=\"M%s %sL%s %s\" stroke=\"%s\"/>".formatted(x1, y1, x2, y2, colour));
  }

  private void text(int x, int y, String anchor, String text) {
    svg.append(
        "<text x=\"%s\" y=\"%s\" text-anchor=\"%s\">%s</text>"
            .formatted(x, y, anchor, XmlEscapers.xmlContentEscaper().escape(text)));
  }
}
