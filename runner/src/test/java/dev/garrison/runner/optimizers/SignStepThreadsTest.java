package dev.garrison.runner.optimizers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
@Tag("long")
class SignStepThreadsTest {
  private static final List<String> SPECS =
      List.of(
          "sgd",
          "distsgd,reduce:sum",
          "signsgd",
          "signsgd,weight-decay:0.3",
          "signum",
          "signum,weight-decay:0.01");

  @Test
  void aSignStepIsTheGraphsWithTwoThreadsToo() throws Exception {
    List<String> words = new ArrayList<>(List.of("2"));
    words.addAll(SPECS);
    Outcome outcome = Outcome.of(OwnJvm.brief(SignSteps.class, words.toArray(String[]::new)));
    assertEquals(0, outcome.status(), outcome.out() + outcome.err());
    assertEquals(
        SPECS.stream().map(spec -> "agrees: " + spec).toList(), outcome.out().lines().toList());
  }
}
