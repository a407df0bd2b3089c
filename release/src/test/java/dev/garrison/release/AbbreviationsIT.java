package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds an option whose whole name was a released abbreviation. Starts every program once. */
@Tag("long")
class AbbreviationsIT {
  private static final String RELEASED =
      "core/src/main/resources/dev/garrison/core/cli/released-options.txt";

  static Stream<String> programs() throws IOException {
    return Desk.all("(?m)^[^#:\\n]+: ([^:]+): ", Desk.read(RELEASED)).stream().distinct();
  }

  @ParameterizedTest
  @MethodSource("programs")
  void noOptionIsLostOrTakesAnAbbreviationAway(String program, @TempDir Path dir) throws Exception {
    String refusal = new Desk(dir).run(2, "garrison " + program + " --=").err();
    List<String> today = Splitter.on(", ").splitToList(Desk.all("could be (.*)", refusal).get(0));
    List<String> released = new ArrayList<>();
    for (String added : Desk.all(": " + program + ": (.*)", Desk.read(RELEASED))) {
      released.addAll(Splitter.on(' ').splitToList(added));
      for (String name : today) {
        List<String> meant = released.stream().filter(old -> old.startsWith(name)).toList();
        // SiteAction tells --f from --federation by the action
        if (meant.size() == 1 && !(program.equals("site") && name.equals("f"))) {
          assertEquals(name, meant.get(0), "the name was an abbreviation; choose another");
        }
      }
    }
    assertEquals(List.of(), released.stream().filter(name -> !today.contains(name)).toList());
  }
}
