package dev.garrison.tools.detox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.runner.options.EveryOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DetoxOptionsTest {
  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefusedOrIsSaidToBeIgnored(@TempDir Path folder) throws IOException {
    Path hosts = Files.writeString(folder.resolve("hosts"), "a\nb\n");
    EveryOption.of("--np=16 --batch-size=30", Translation.SYNTAX, DetoxRequest::of)
        .holds(
            Translation.SYNTAX.options(),
            """
            --help
            --np 11
            --num-workers 10 | only --batch-size=30
            --hostfile %s
            --network FC
            --dataset SVHN
            --batch-size 33
            --batch-of step
            --lr 0.5
            --momentum 0.9
            --max-steps 7
            --epochs 1
            --seed 2
            --approach baseline
            --mode krum
            --group-size 3
            --bucket-size 3
            --worker-fail 1
            --err-mode constant
            --lis-simulation simulate
            --train-dir here
            --eval-freq 5
            --checkpoint-step 5
            --overwrite
            --use-gpu
            --data-dir here
            --test-batch-size 7
            --no-cuda
            --log-interval 7
            --comm-type Bcast
            --num-aggregate 7
            --adversarial 7
            --compress-grad None
            """
                .formatted(hosts));
  }

  @ParameterizedTest
  @CsvSource({
    "--comm-type Bcast --num-aggregate 5 --lr .1, --comm-type --num-aggregate",
    "--approach maj_vote --mode maj_vote, ''",
    "--approach cyclic --mode maj_vote, --mode",
    "--approach baseline --group-size 1, --group-size",
    "--mode multi-krum --bucket-size 3, --mode --bucket-size",
    "--approach detox --mode multi-krum --bucket-size 3, --bucket-size",
    "--approach detox --mode coord-median --bucket-size 3, ''",
    "--approach detox --mode multi-krum --bucket-size 0, ''",
    "--lis-simulation simulate --err-mode constant, --err-mode",
    "--lis-simulation None --err-mode constant, ''",
    "--worker-fail 0 --lis-simulation simulate --err-mode constant, --err-mode --lis-simulation",
  })
  void saysWhatChangesNothing(String words, String ignored) {
    assertEquals(
        ignored.isEmpty() ? List.of() : List.of(ignored.split(" ")),
        DetoxRequest.of(Translation.SYNTAX.parse(("-n 16 --batch-size 30 " + words).split(" ")))
            .ignored());
  }
}
