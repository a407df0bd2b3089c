package dev.garrison.tools.data;

import dev.garrison.runner.options.EveryOption;
import org.junit.jupiter.api.Test;

class DataOptionsTest {
  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    EveryOption.of("digits", DataRequest.SYNTAX, DataRequest::of)
        .holds(
            DataRequest.SYNTAX.options(),
            """
            --help
            --check
            --write-schema here.json
            --write-manifest here.json
            --write-summary here.json
            --f 1 | refused
            --merge a.json | refused
            --plugins here
            """);
  }
}
