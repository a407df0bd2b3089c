package dev.garrison.compare.redteam;

import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.EveryOption;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class RedTeamOptionsTest {
  /**
   * Whoever adds an option to the runner adds a line, or refuses it in {@link RedTeamOptions};
   * {@link EveryOption} says how.
   */
  @Test
  void everyOptionActsOrIsRefused() {
    String refused =
        RedTeamOptions.REFUSED.keySet().stream()
            .map(name -> "--" + name + value(name) + " | refused\n")
            .collect(Collectors.joining());
    new EveryOption(
            "--aggregator=average --nb-workers=7 --nb-decl-byz-workers=2",
            RedTeamOptionsTest::asked)
        .holds(
            RedTeamOptions.all(),
            refused
                + """
                --help
                --seeds 3
                --seed 3
                --require 0.5
                --metric auc
                --no-control
                --max-attack-success 0.5
                --attacks nan
                --nb-real-byz-workers 1
                --processes 2
                --report-dir elsewhere
                --on slurm
                --submit mine | --on slurm
                --overwrite
                --init-from trained
                --schema s.json
                --test-data digits | --schema s.json
                --validation-data digits | --schema s.json
                --site-data digits | --schema s.json
                --personal
                --site-training batch-size:4 | --schema s.json --site-data digits
                --transport mine
                --transport-args a:1
                --trainer mine
                --byzantine-placement anew
                --attacker-data own
                --assignment groups
                --assignment-args size:5
                --state-aggregator average
                --state-aggregator-args a:1
                --trainer-args a:1
                --experiment mnist
                --dataset mnist
                --model mlp
                --lr 0.1
                --f 1 | only --aggregator=average --nb-workers=7 --nb-real-byz-workers=1
                --batch-size 5
                --partition sorted
                --source rater
                --class-weights balanced
                --logit-offset
                --validation-share 0.2
                --early-stopping 100
                --keep-best
                --validation-delta 5 | --keep-best
                --worker-clip 2
                --flush-momentum
                --look-ahead always
                --privacy rate:0.1,noise:1
                --experiment-args model:mlp
                --aggregator median
                --aggregator-args a:1
                --optimizer adam
                --optimizer-args a:1
                --learning-rate polynomial
                --learning-rate-args initial-rate:1
                --codec sign
                --codec-args a:1
                --pre-aggregators nnm
                --plugins place
                --no-plugin-checks
                --nb-workers 8
                --nb-decl-byz-workers 3
                --byzantine-ids 0,1
                --trusted-workers 0,3
                --trusted-examples 5
                --local-steps 3 | --local-learning-rate fixed
                --local-learning-rate fixed | --local-steps 3
                --local-momentum 0.5 | --local-steps 3 --local-learning-rate fixed
                --local-learning-rate-args initial-rate:1 | --local-steps 3 --local-learning-rate fixed
                --participation 3
                --sampled-attackers 1 | --participation 3
                --buffer 6 | --trainer asynchronous
                --max-staleness 6 | --trainer asynchronous
                --staleness-power 1 | --trainer asynchronous
                --pace 3=10 | --trainer asynchronous
                --round-f 2 | only --aggregator=average --nb-workers=11 --nb-decl-byz-workers=3 --participation=3 --max-step=1
                --weights examples
                --weight-cap 3 | --weights examples
                --worker-momentum 0.5
                --worker-threads 2
                --onednn auto
                --aggregation-threads 77
                --step-timeout 5
                --max-wait 5m
                --max-step 30
                --max-steps 30
                --l1-regularize 1
                --l2-regularize 1
                --evaluation-delta 3
                --evaluation-period 3
                --evaluation-wait
                --use-gpu
                --reuse-gpu
                --label y | refused
                --use-tpu
                --reuse-tpu
                --no-progress
                --no-wait
                """);
  }

  /** What is asked for, once the runner has read the options of the runs. */
  private static String asked(String... words) {
    return RedTeamRequest.parse(words)
        .map(request -> {
          RunConfig.of(
              request.shared().with("checkpoint-dir", "-").with("max-step", request.steps()));
          return request
              + " "
              + Engine.of(RedTeamOptions.parse(words))
              + RedTeamOptions.MAX_ATTACK_SUCCESS.find(RedTeamOptions.parse(words))
              + Judging.of(RedTeamOptions.parse(words));
        })
        .orElse("help");
  }

  private static String value(String option) {
    return CommandLineOptions.all().getOption("--" + option).hasArg() ? " 3" : "";
  }
}
