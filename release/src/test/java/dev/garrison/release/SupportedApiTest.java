package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Holds release/api.txt to the sources, and the first page of the Javadoc to it. */
class SupportedApiTest {
  /** The packages that the Javadoc site covers; see pom.xml. */
  private static final Pattern ON_SITE =
      Pattern.compile(
          "dev\\.garrison\\.(core|aggregators(?!\\.kernels)|attacks|experiments|cluster|runner)\\.");

  private static List<String> entries(String file) throws IOException {
    return Files.readAllLines(Path.of(file)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  @Test
  void everyNewPublicTypeIsListedOrInternal() throws IOException {
    Set<String> types = PublicTypes.under(Path.of(".."));
    List<String> listed =
        entries("api.txt").stream().filter(line -> !line.startsWith("[")).toList();
    assertEquals(
        List.of(),
        listed.stream().filter(name -> !types.contains(name)).toList(),
        "in release/api.txt, but not public types");
    assertEquals(listed.stream().distinct().toList(), listed, "a type is listed twice");

    entries("src/test/resources/unlisted-types.txt").forEach(types::remove);
    types.removeIf(
        name -> name.contains(".internal.") || listed.contains(name.replaceFirst("\\$.*", "")));
    assertEquals(
        Set.of(),
        types,
        "make these package-private, move them to an internal package, or add them to api.txt");
  }

  @Test
  void nestedTypesCountIfOtherPackagesSeeThem() {
    String source =
        """
        public final class A {
          private static class B {
            public enum C {}
          }
          public sealed interface D {
            record E() implements D {}
          }
        }
        """;
    assertEquals(List.of("p.A", "p.A$D", "p.A$D$E"), PublicTypes.in("p", source));
  }

  @Test
  void theListLeadsTheJavadoc() throws IOException {
    StringBuilder page =
        new StringBuilder(
            """
        <!-- Generated from release/api.txt by SupportedApiTest -->
        <html lang="en">
        <body>
        Write programs and plugins against the types on this page.
        Other types are public so that Garrison's own modules can reach them.
        <h1>Supported types</h1>
        """);
    String separator = "";
    for (String entry : entries("api.txt")) {
      if (entry.startsWith("[")) {
        page.append("\n<h2>%s</h2>\n<p>".formatted(entry.substring(1, entry.length() - 1)));
        separator = "\n";
      } else {
        page.append(separator)
            .append(ON_SITE.matcher(entry).lookingAt() ? "{@link " : "{@code ")
            .append(entry)
            .append('}');
        separator = ",\n";
      }
    }
    Path fresh = Files.writeString(Path.of("target/overview.html"), page + "\n</body>\n</html>\n");
    assertEquals(
        -1,
        Files.mismatch(fresh, Path.of("overview.html")),
        "out of date; cp release/target/overview.html release");
  }
}
