package dev.garrison.tools.plot;

import dev.garrison.runner.options.EveryOption;
import org.junit.jupiter.api.Test;

class PlotOptionsTest {
  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    EveryOption.of("10 mnist signum acc plot", PlotOptions.SYNTAX, PlotRequest::of)
        .holds(
            PlotOptions.SYNTAX.options(),
            """
            --help
            --net torchnet
            --model mlp
            --title True
            --blind-inv 2
            --byzantine 2
            --blind-inv-list 0,2 | only 10 mnist signum acc comparison
            --byzantine-list 0,2 | only 10 mnist signum acc comparison
            --results here
            --lr 0.5
            --lr-decay-step 3
            --lr-decay-rate 0.5
            --momentum 0.5
            --weight-decay 0.5
            --epochs 3
            --seed 3
            --allow-missing
            --unfinished
            --metrics acc | only runs .
            --xlim 0,50
            --log
            --size 800x600
            --width 8cm
            --labels a | only runs . | so
            --by-parent | only redteams .
            --out here
            """);
  }
}
