package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import com.google.common.net.UrlEscapers;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.runner.provenance.Build;
import dev.garrison.runner.provenance.Provenance;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A page that needs no other file, with tables that sort by any column. One thread. */
public final class Html {
  /** Longer tables get a filter. */
  private static final int SHORT_TABLE = 12;

  private static final Pattern WIDTH = Pattern.compile("viewBox=\"0 0 (\\d+)");

  /**
   * A piece of a page.
   *
   * @param markup with all text escaped
   */
  public record Part(String markup) {
    /** This and another one, with a space between. */
    public Part and(Part other) {
      return new Part(markup + " " + other.markup);
    }
  }

  private final String title;
  private final StringBuilder body = new StringBuilder();

  /** Begins a page. */
  public Html(String title) {
    this.title = title;
  }

  /** Plain text. */
  public static Part text(Object text) {
    return new Part(escape(text.toString()));
  }

  /** Returns small print for below the name of a table's row. */
  public static Part subtitle(String text) {
    return new Part("<small>" + escape(text) + "</small>");
  }

  /** A command or a value, which may be wrapped anywhere. */
  public static Part code(String text) {
    return new Part("<code>" + escape(text) + "</code>");
  }

  /** A recorded command like {@code bin/runner ...}, in the form that works from any folder. */
  public static Part command(String recorded) {
    return code(
        recorded
            .replaceFirst("^bin/runner ", "garrison train ")
            .replaceFirst("^bin/", "garrison "));
  }

  /** A link to a file, by its relative path. */
  public static Part link(String text, String path) {
    return new Part("<a href=\"./%s\">%s</a>".formatted(escape(address(path)), escape(text)));
  }

  /** Something that shows when its summary is clicked. */
  public static Part folded(String summary, Part content) {
    return new Part(
        "<details><summary>%s</summary>%s</details>".formatted(escape(summary), content.markup));
  }

  static String address(String path) {
    return UrlEscapers.urlPathSegmentEscaper().escape(path).replace("%2F", "/");
  }

  /** Adds a heading. */
  public void heading(String text) {
    body.append("<h2>").append(escape(text)).append("</h2>\n");
  }

  /** Adds a paragraph. */
  public void paragraph(Part content) {
    body.append("<p>").append(content.markup).append("</p>\n");
  }

  /** Adds a paragraph that is read first. */
  public void lead(String text) {
    body.append("<p class=\"lead\">").append(escape(text)).append("</p>\n");
  }

  /** Adds a paragraph that says that the run failed its purpose. */
  void alarm(String text) {
    body.append("<p class=\"lead alarm\">").append(escape(text)).append("</p>\n");
  }

  /** Adds a paragraph that qualifies the result. */
  public void warning(String text) {
    body.append("<p class=\"warning\">").append(escape(text)).append("</p>\n");
  }

  /** Adds a list that shows when its summary is clicked. */
  void foldedList(String summary, List<String> items) {
    String list =
        items.stream()
            .map(item -> "<li>" + escape(item) + "</li>")
            .collect(Collectors.joining("", "<ul>", "</ul>"));
    body.append(folded(summary, new Part(list)).markup).append('\n');
  }

  /** Adds a paragraph in small print. */
  void note(String text) {
    paragraph(new Part("<small>" + escape(text) + "</small>"));
  }

  /** Adds a table under a heading. A cell that is no {@link Part} is shown as plain text. */
  public void table(String heading, List<String> columns, List<? extends List<?>> rows) {
    heading(heading);
    body.append("<section>");
    if (rows.size() > SHORT_TABLE) {
      body.append("<label>Filter <input type=\"search\"></label>");
    }
    body.append("<div class=\"wide\"><table><thead><tr>");
    columns.forEach(name ->
        body.append("<th scope=\"col\"><button>").append(escape(name)).append("</button></th>"));
    body.append("</tr></thead><tbody>\n");
    for (List<?> row : rows) {
      body.append("<tr><th scope=\"row\">").append(markup(row.get(0))).append("</th>");
      row.subList(1, row.size())
          .forEach(cell -> body.append("<td>").append(markup(cell)).append("</td>"));
      body.append("</tr>\n");
    }
    body.append("</tbody></table></div></section>\n");
  }

  private static String markup(Object cell) {
    return cell instanceof Part part ? part.markup : escape(cell.toString());
  }

  /** Adds a figure. On a narrow screen it shrinks as far as it stays readable, and then scrolls. */
  public void figure(String description, byte[] svg) {
    Matcher width = WIDTH.matcher(new String(svg, UTF_8));
    body.append(
        "<div class=\"wide\" tabindex=\"0\"><img alt=\"%s\" style=\"min-width:%dpx\" src=\"data:image/svg+xml;base64,%s\"></div>\n"
            .formatted(
                escape(description),
                width.find() ? Integer.parseInt(width.group(1)) * 11 / 20 : 0,
                Base64.getEncoder().encodeToString(svg)));
  }

  /** Adds figures by their descriptions, side by side where there is room. */
  void figures(Map<String, byte[]> svgs) {
    body.append("<div class=\"beside\">");
    svgs.forEach(this::figure);
    body.append("</div>\n");
  }

  /** A time for people: {@code 42 s}, {@code 7 min}, {@code 1.5 h}. */
  public static String duration(double seconds) {
    return seconds < 120
        ? Math.round(seconds) + " s"
        : seconds < 5400
            ? Math.round(seconds / 60) + " min"
            : String.format(Locale.ROOT, "%.1f h", seconds / 3600);
  }

  /** The whole page, with the date and the machine at its foot. */
  @Override
  public String toString() {
    Build build = Build.read();
    String made =
        "Written %s by Garrison %s (%s) on %s."
            .formatted(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                build.version(),
                build.revision(),
                Provenance.machineText(Provenance.machine()));
    return
"""
<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>%1$s</title>
<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">
<style>%2$s</style></head><body><h1>%1$s</h1><main>
%3$s<p><small>%4$s</small></p></main><script>%5$s</script></body></html>
"""
        .formatted(escape(title), resource("page.css"), body, escape(made), resource("page.js"));
  }

  private static String resource(String name) {
    return UncheckedIo.get(
        () -> Resources.toString(Resources.getResource(Html.class, name), UTF_8));
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}
