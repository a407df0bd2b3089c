package dev.garrison.core.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.cli.HelpFormatter;
import org.apache.commons.cli.Options;

/** Lays out the text of {@code --help}. */
public final class HelpText {
  private HelpText() {}

  /**
   * The text.
   *
   * @param width of the terminal in characters, at least 40
   * @param usage the program with what it takes at least
   * @param header what it does
   * @param options in this order
   * @param footer what else to know, exit statuses for example
   */
  @SuppressWarnings("deprecation") // its successor drops the width of the terminal
  public static String of(int width, String usage, String header, Options options, String footer) {
    HelpFormatter formatter = new HelpFormatter();
    formatter.setOptionComparator(null);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    formatter.printUsage(out, width, usage);
    formatter.printWrapped(out, width, header);
    Map<String, Options> groups = new LinkedHashMap<>();
    for (org.apache.commons.cli.Option option : options.getOptions()) {
      groups
          .computeIfAbsent(PlacedOption.group(option), heading -> new Options())
          .addOption(option);
    }
    groups.remove(PlacedOption.UNLISTED);
    groups.forEach((heading, some) -> {
      out.print(heading.isEmpty() ? "" : "\n" + heading + ":\n");
      formatter.printOptions(out, width, some, 2, 2);
    });
    if (!footer.isEmpty()) {
      formatter.printWrapped(out, width, footer);
    }
    return text.toString();
  }
}
