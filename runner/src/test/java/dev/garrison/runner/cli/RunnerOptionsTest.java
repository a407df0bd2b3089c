package dev.garrison.runner.cli;

import dev.garrison.core.UserException;
import dev.garrison.runner.options.EveryOption;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.OneDnnSetting;
import dev.garrison.runner.weights.InitialWeights;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class RunnerOptionsTest {
  private static final String LEAST =
      "--aggregator=average --nb-workers=7 --checkpoint-dir=runs/walk";
  private static final String CLUSTER =
      "--server {\"ps\":[\"a:1\"],\"workers\":[\"b:1\"],\"more\":[\"c:1\"]}";

  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    new EveryOption(LEAST, RunnerOptionsTest::asked)
        .holds(
            CommandLineOptions.all(),
            """
            --help
            --version
            --list
            --describe krum
            --describe-assignment | only --assignment groups --nb-workers 9
            --check-data
            CLUSTER
            --peers {"p":["a:1","b:1"]} | only --trainer=peer-to-peer --node=1
            --node 1 | only --trainer=peer-to-peer --peers {"p":["a:1","b:1"]}
            --swap-timeout 5 | only --trainer=peer-to-peer --node=1 --peers {"p":["a:1","b:1"]}
            --buffer 6 | --trainer asynchronous
            --max-staleness 6 | --trainer asynchronous
            --staleness-power 1 | --trainer asynchronous
            --pace 3=10 | --trainer asynchronous
            --schema s.json
            --test-data digits | --schema s.json
            --validation-data digits | --schema s.json
            --site-metrics | --schema s.json --sites fed
            --site-data digits | --schema s.json
            --personal
            --site-training batch-size:4 | --schema s.json --site-data digits
            --sites fed | --schema s.json
            --listen a:1 | --schema s.json --sites fed
            --forge-updates | --experiment tensors --sites fed --lr 1 --step-timeout 9
            --min-sites 2 | --schema s.json --sites fed
            --deliver-to a | --schema s.json --sites fed
            --site-settings a=1 | --experiment tensors --sites fed --lr 1 --step-timeout 9
            --client a:1
            --attach 3 | only --client a:1
            --stop-run 3 | only --client a:1
            --transport mine
            --transport-args a:1
            --trainer mine
            --trainer-args a:1
            --ps-job-name more | CLUSTER
            --wk-job-name more | CLUSTER
            --ev-job-name more | CLUSTER
            --credentials here | CLUSTER
            --insecure | CLUSTER
            --resync 5 | CLUSTER
            --no-send-data | CLUSTER
            --max-unused-share 0.1 | CLUSTER
            --udp 2 | CLUSTER
            --udp-rate 9 | CLUSTER --udp 2
            --udp-fill zero | CLUSTER --udp 2
            --MPI
            --address-book here | CLUSTER
            --config {"seed":3}
            --experiment mnist
            --dataset mnist
            --model mlp
            --lr 0.1
            --f 1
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
            --epochs 3
            --from {"seed":3}
            --record-proposals 2
            --record-limit 5 | --record-proposals 2
            --experiment-args model:mlp
            --aggregator median
            --aggregator-args a:1
            --optimizer adam
            --optimizer-args a:1
            --learning-rate polynomial
            --learning-rate-args initial-rate:1
            --codec sign
            --codec-args a:1
            --attack nan | --nb-real-byz-workers 2 --attack-args a:1
            --attack-args a:1 | --nb-real-byz-workers 2 --attack nan
            --local-attack noise | --nb-local-byz-workers 2 --local-attack-args a:1
            --local-attack-args a:1 | --nb-local-byz-workers 2 --local-attack noise
            --pre-aggregators nnm
            --plugins place
            --no-plugin-checks
            --nb-workers 8
            --nb-decl-byz-workers 2
            --nb-real-byz-workers 2 | --attack nan
            --byzantine-ids 0,1 | --attack nan --nb-real-byz-workers 2
            --byzantine-placement anew | --attack nan --nb-real-byz-workers 2
            --attacker-data own | --attack nan --nb-real-byz-workers 2
            --audit 0.5
            --exclude-after 3 | --audit 0.5
            --assignment groups
            --assignment-args size:5
            --state-aggregator average
            --state-aggregator-args a:1
            --nb-local-byz-workers 2 | --local-attack noise
            --local-attack-ids 0,1 | --local-attack noise --nb-local-byz-workers 2
            --trusted-workers 0,3
            --trusted-examples 5
            --local-steps 3 | --local-learning-rate fixed
            --local-momentum 0.5 | --local-steps 3 --local-learning-rate fixed
            --local-learning-rate fixed | --local-steps 3
            --local-learning-rate-args initial-rate:1 | --local-steps 3 --local-learning-rate fixed
            --participation 3
            --round-f 2 | only --aggregator=average --nb-workers=11 --nb-decl-byz-workers=3 --participation=3 --max-step=1
            --sampled-attackers 1 | --participation 3
            --weights examples
            --weight-cap 3 | --weights examples
            --worker-momentum 0.5
            --worker-threads 2
            --onednn auto
            --aggregation-threads 77
            --step-timeout 5
            --max-wait 5m
            --seed 3
            --max-step 3
            --max-steps 3
            --max-epoch 3
            --until-step 3
            --l1-regularize 1
            --l2-regularize 1
            --evaluation-delta 3
            --evaluation-period 3
            --evaluation-epoch 3
            --evaluation-wait
            --measure-attack backdoor
            --measure-attack-args target:1 | --measure-attack backdoor
            --checkpoint-delta 3
            --checkpoint-period 3
            --summary-delta 3
            --summary-period 3
            --checkpoint-dir elsewhere
            --checkpoint-keep 7
            --resume-with-changes
            --overwrite
            --summary-dir elsewhere
            --evaluation-file elsewhere
            --export-dir elsewhere
            --init-from nowhere | refused
            --predictions elsewhere
            --stdout-to elsewhere
            --stderr-to elsewhere
            --use-gpu
            --reuse-gpu
            --use-tpu
            --reuse-tpu
            --no-wait | CLUSTER | so
            --no-progress
            --end-with-stdin
            --trace
            """
                .replace("CLUSTER", CLUSTER));
  }

  private static String asked(String... words) {
    Request request =
        Request.read(
            warning -> {
              // To be named as ignored is as good as a refusal
              throw new UserException(warning);
            },
            words);
    // Which options were given is no effect of theirs
    return request.action() instanceof Request.Run run
        ? request.toString().replace(run.config().options().toString(), "")
            + InitialWeights.of(run.config())
            + Flags.EARLY_STOPPING.find(run.config().options())
            + Flags.KEEP_BEST.find(run.config().options())
            + Flags.VALIDATION_DELTA.find(run.config().options())
            + Flags.PRIVACY.find(run.config().options())
            + Flags.LOGIT_OFFSET.find(run.config().options())
            + Flags.FLUSH_MOMENTUM.find(run.config().options())
            + Flags.LOOK_AHEAD.find(run.config().options())
            + Flags.LOCAL_MOMENTUM.find(run.config().options())
            + Flags.ATTACKER_DATA.find(run.config().options())
            + Flags.NO_PLUGIN_CHECKS.find(run.config().options())
            + Flags.PERSONAL.find(run.config().options())
            + OneDnnSetting.of(run.config().options())
            + Flags.MEASURE_ATTACK.find(run.config().options())
            + Flags.SITE_TRAINING.find(run.config().options())
            + HostFlags.NO_SEND_DATA.find(run.config().options())
            + HostFlags.USE_TPU.find(run.config().options())
            + HostFlags.REUSE_TPU.find(run.config().options())
            + HostFlags.MAX_UNUSED_SHARE.find(run.config().options())
            + HostFlags.SITE_METRICS.find(run.config().options())
            + HostFlags.FORGE_UPDATES.find(run.config().options())
            + HostFlags.LISTEN.find(run.config().options())
            + HostFlags.DELIVER_TO.find(run.config().options())
            + HostFlags.SITE_SETTINGS.find(run.config().options())
            + HostFlags.MIN_SITES.find(run.config().options())
        : request.toString();
  }
}
