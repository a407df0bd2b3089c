package dev.garrison.tools.signsgd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.runner.options.EveryOption;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignSgdOptionsTest {
  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    EveryOption.of("10 mnist", SignSgdRequest.SYNTAX, SignSgdRequest::of)
        .holds(
            SignSgdRequest.SYNTAX.options(),
            """
            --help
            --blind-inv 2
            --byzantine 2
            --seed 3
            --net torchnet
            --model mlp
            --optimizer distsgd
            --epochs 3
            --lr 0.5
            --lr-decay-step 3
            --lr-decay-rate 0.5
            --momentum 0.5
            --weight-decay 0.5
            --loss False
            --acc False
            --save-step 3
            --verbose 2
            --data-dir here
            --results here
            --checkpoint-period 5
            --keep
            --overwrite
            --use-gpu
            """);
  }

  @Test
  void saysWhatIsAskedForInVain() {
    assertEquals(
        List.of("--acc: not used, linreg is a regression without accuracy"),
        unused("4 linreg -net linregnet --acc True"));
    assertEquals(
        List.of("--save-step: not used, neither losses nor accuracies are saved"),
        unused("4 mnist --loss False --acc False --save-step 3"));
    assertEquals(List.of(), unused("4 linreg -net linregnet --save-step 3"));
  }

  private static List<String> unused(String words) {
    return SignSgdRequest.of(SignSgdRequest.SYNTAX.parse(words.split(" "))).unused();
  }
}
