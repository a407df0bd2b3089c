import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** {@code Overview.java LIST PAGE} makes the first page of the Javadoc from the supported types. */
final class Overview {
  /** The packages that the Javadoc site covers; see pom.xml. */
  private static final Pattern ON_SITE =
      Pattern.compile(
          "dev\\.garrison\\.(core|aggregators(?!\\.kernels)|attacks|experiments|cluster|runner)\\.");

  private Overview() {}

  public static void main(String[] args) throws IOException {
    StringBuilder page =
        new StringBuilder(
            """
            <html lang="en">
            <body>
            Write programs and plugins against the types on this page.
            Other types are public so that Garrison's own modules can reach them.
            <h1>Supported types</h1>
            """);
    String separator = "";
    for (String entry : Files.readAllLines(Path.of(args[0]))) {
      if (entry.startsWith("[")) {
        page.append("\n<h2>%s</h2>\n<p>".formatted(entry.substring(1, entry.length() - 1)));
        separator = "\n";
      } else if (entry.startsWith("dev.")) {
        String tag = ON_SITE.matcher(entry).lookingAt() ? "link" : "code";
        page.append("%s{@%s %s}".formatted(separator, tag, entry));
        separator = ",\n";
      }
    }
    Files.writeString(Path.of(args[1]), page + "\n</body>\n</html>\n");
  }
}
