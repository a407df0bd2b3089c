package dev.garrison.runner.options;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Parsers;
import dev.garrison.experiments.tensors.Tensors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The options of {@code garrison train}, each declared once: here what a run computes, and the rest
 * in {@link HostFlags}. The parser, the help, the refusals of trainers and transports, and what
 * other programs copy or compare all derive from these tables. An option has its group's scope
 * unless it states another.
 */
public final class Flags {
  private static final int MAX_WORKERS = 1_000_000;
  private static final int MAX_THREADS = 4096;

  private static final OptionGroup METHOD =
      new OptionGroup("Model, defence and attack", Scope.RESULT);
  private static final OptionGroup COURSE = new OptionGroup("Length and evaluations", Scope.RESULT);
  private static final OptionGroup WORKERS = new OptionGroup("Workers", Scope.RESULT);

  private static final String NOTHING_SHARED =
      "needs examples that workers share, and sites share none; leave it out";
  private static final String OTHER_SHARDS = "needs other workers' shards; leave it out";
  private static final String STREAMED =
      "chooses among all of a worker's rows, and shards are only streamed; leave it out";
  private static final String SIMULATE =
      "a server cannot make sites attack; use garrison.simulate in Python, or give a Site local_attack";
  private static final String REHEARSE =
      "a server cannot make sites attack; rehearse with --site-data, or give a site --local-attack";
  private static final String NO_EPOCHS =
      "the server does not know the sites' sizes; count in steps";
  private static final String JOINT_CHOICE =
      "lets all models decide when each one stops, which voids an ensemble's certificate; leave it out";
  private static final String EACH_ALONE = "each of the --peers would decide alone; leave it out";

  public static final RunOption<PluginSpec> EXPERIMENT =
      METHOD
          .plugin("experiment", "model and data set to train")
          .orElse("digits")
          .alsoCalled("dataset")
          .recorded(Recorded.ALWAYS)
          .refusedWith(
              Circumstance.TENSORS_WITHOUT_SITES,
              "only sites have the code that trains these tensors; give garrison train --sites, or test the model in Python with garrison.simulate, garrison.redteam or garrison.advise");
  public static final RunOption<String> MODEL =
      METHOD.text("model", "NAME", "the experiment's model, like mlp or cnn").in(Scope.RESOLVED);
  public static final RunOption<String> BATCH_SIZE =
      METHOD
          .text("batch-size", "B", "examples per worker and step; default 32")
          .in(Scope.RESOLVED)
          // Other experiments have it among their arguments
          .recorded(
              Recorded.when(run ->
                  Flags.PRIVACY.isGiven(run.given)
                      && EXPERIMENT.get(run.given).name().equals(Tensors.NAME)));
  public static final RunOption<String> PARTITION =
      METHOD
          .text(
              "partition",
              "NAME",
              "how workers share the examples, like dirichlet,alpha:0.5; default iid")
          .in(Scope.RESOLVED)
          .refusedWith(Circumstance.SCHEMA, "each site has its own examples; leave it out");

  /** The value of {@link #CLASS_WEIGHTS} whose balancing is undone in the model's probabilities. */
  public static final String BALANCED_TRAINING = "balanced-training";

  /** The value that balances softly, adds a bounded logit offset, and undoes both. */
  public static final String SOFT_BALANCING = "soft";

  public static final RunOption<String> SOURCE =
      METHOD
          .text(
              "source",
              "COLUMN",
              "a table's column that says who supplied each row, like a rater or branch; each source stays with one worker, --f counts sources, and bad ones are named")
          .in(Scope.RESOLVED)
          .refusedWith(Circumstance.SCHEMA, "each site is one source; leave it out");
  public static final RunOption<String> CLASS_WEIGHTS =
      METHOD
          .choice(
              "class-weights",
              "soft|balanced|balanced-training|none",
              "balanced: all classes count the same, since each worker draws them equally often; balanced-training: the same, but undone in scores, predictions and exports; soft: like balanced-training, but a class of few examples is drawn less, and a bounded logit offset makes up for it")
          .orElse("none")
          .in(Scope.RESOLVED)
          // Other experiments have the balancing itself in their partition
          .recorded((option, run) ->
              Flags.SCHEMA.isGiven(run.given) || EXPERIMENT.get(run.given).name().equals("sites")
                  ? option.unusual(run.given)
                  : option.unusual(run.given).filter(mode -> !mode.equals("balanced")))
          .refusedWith(Circumstance.PRIVACY, "draws rare examples more often");

  public static final RunOption<Boolean> LOGIT_OFFSET =
      METHOD
          .flag(
              "logit-offset",
              "in training, each worker adds the log of its own class shares to its logits; for workers that lack classes")
          .adds((given, batchSize) -> List.of(PluginSpec.of("offset-gradient")))
          .refusedWith(Circumstance.PRIVACY, "counts each worker's classes without noise")
          .refusedWith(
              Circumstance.TENSORS,
              "each site computes its own loss; leave it out, and use garrison.torch.logit_offset there");

  public static final RunOption<String> SCHEMA =
      METHOD
          .text(
              "schema",
              "FILE",
              "for sites, in place of --experiment: the schema that their data must fit")
          .in(Scope.RESOLVED);
  public static final RunOption<String> TEST_DATA =
      METHOD
          .text(
              "test-data",
              "SPEC",
              "with --schema: the server's own examples, like csv,file:test.csv; default: report the sites' median scores")
          .in(Scope.RESOLVED)
          .goesWith(SCHEMA)
          .requiredWith(
              Circumstance.SITES_WITHOUT_SCORES,
              "with this trainer or cluster, the sites' own scores are not collected");
  public static final RunOption<List<String>> SITE_DATA =
      METHOD
          .many(
              "site-data",
              "SPEC",
              "with --schema: rehearse a federation in this process, with the data of each site")
          .in(Scope.RESOLVED)
          .goesWith(SCHEMA)
          .refusedWith(
              Circumstance.REAL_SITES,
              "rehearses without real sites; leave it out, or --sites and --listen");

  public static final RunOption<Boolean> PERSONAL =
      METHOD
          .flag(
              "personal",
              "with --site-data: at the end, score each site with the model that garrison site join --personal would keep")
          .refusedWith(
              Circumstance.REAL_SITES, "each member decides that; give it to garrison site join")
          .refusedWith(
              Circumstance.ENSEMBLE,
              "starts from a joint model, and an ensemble has none; leave it out");

  public static final RunOption<List<String>> SITE_TRAINING =
      METHOD
          .many(
              "site-training",
              "SETTINGS",
              "with --site-data: how all sites or each one train, like epochs:1,batch-size:16 or noise-factor:2")
          .goesWith(SITE_DATA)
          .needs(Feature.ONE_SERVER)
          .recorded(Recorded.IF_GIVEN)
          .refusedWith(
              Circumstance.REMOTE_WORKERS,
              "only a rehearsal in one process simulates it; leave it out");

  public static final RunOption<PluginSpec> AGGREGATOR =
      METHOD
          .plugin(
              "aggregator",
              "gradient aggregation rule (GAR); default with --f: the recommended defence")
          .needs(Feature.SERVER_RULE)
          .recorded(Recorded.WITH_A_SERVER);
  public static final RunOption<PluginSpec> ASSIGNMENT =
      METHOD
          .plugin("assignment", "which worker computes which batches")
          .orElse("distinct")
          .needs(Feature.REDUNDANCY)
          .recorded(Recorded.IF_GIVEN)
          .refusedWith(Circumstance.SITES, NOTHING_SHARED)
          .refusedWith(Circumstance.SHARDS, OTHER_SHARDS);
  public static final RunOption<PluginSpec> STATE_AGGREGATOR =
      METHOD
          .plugin("state-aggregator", "rule for the running averages of batch normalization")
          .orElse("median")
          .needs(Feature.MODEL_STATE)
          .recorded(Recorded.IF_GIVEN);
  public static final RunOption<PluginSpec> TRAINER =
      METHOD
          .plugin("trainer", "training mode")
          .orElse("parameter-server")
          .recorded(
              Recorded.when(
                  run -> !Flags.TRAINER.get(run.given).equals(PluginSpec.of("parameter-server"))));
  public static final RunOption<PluginSpec> OPTIMIZER =
      METHOD
          .plugin("optimizer", "update rule applied to the aggregate")
          .orElse("sgd")
          .needs(Feature.SERVER_RULE)
          .recorded(Recorded.WITH_A_SERVER);
  public static final RunOption<PluginSpec> LEARNING_RATE =
      METHOD
          .schedule(
              "learning-rate",
              "a number, or a schedule; by default, short trials choose it, but it is 1 for sgd with --local-steps; under the recommended defence, a number is the peak of its falling schedule")
          .orElse("fixed")
          .alsoCalled("lr")
          .recorded(Recorded.ALWAYS)
          .requiredWith(
              Circumstance.TENSORS,
              "sites send model deltas, which this rate multiplies, so 1 is usual");
  public static final RunOption<PluginSpec> CODEC =
      METHOD
          .plugin("codec", "encoding or compression of proposals")
          .orElse("float32")
          .needs(Feature.CODECS)
          .recorded(
              Recorded.when(run ->
                  Abilities.ofTrainer(run.given).declares(Feature.SERVER_RULE)
                      || Flags.CODEC.isGiven(run.given)));
  public static final RunOption<PluginSpec> ATTACK =
      METHOD
          .plugin("attack", "attack of the simulated Byzantine workers")
          .in(Scope.RESOLVED)
          .recorded(Recorded.ALWAYS)
          .refusedWith(Circumstance.TENSORS, SIMULATE)
          .refusedWith(Circumstance.REAL_SITES, REHEARSE);
  public static final RunOption<PluginSpec> LOCAL_ATTACK =
      METHOD
          .plugin("local-attack", "a second attack, by other workers that do not collude")
          .in(Scope.RESOLVED)
          .recorded(Recorded.ALWAYS)
          .refusedWith(Circumstance.TENSORS, SIMULATE)
          .refusedWith(Circumstance.REAL_SITES, REHEARSE);
  public static final RunOption<PluginSpec> MEASURE_ATTACK =
      METHOD
          .plugin(
              "measure-attack",
              "targeted attack whose success is evaluated, even if nobody runs it")
          .in(Scope.EVALUATION);
  public static final RunOption<List<String>> PRE_AGGREGATORS =
      METHOD
          .many(
              "pre-aggregators",
              "SPEC",
              "transformations of the proposals before the rule, in order")
          .needs(Feature.PRE_AGGREGATORS)
          .recorded(
              Recorded.when(run ->
                  run.trainer.allows(Feature.SERVER_RULE)
                      || Flags.PRE_AGGREGATORS.find(run.given).isPresent()));
  public static final RunOption<List<String>> PLUGINS =
      METHOD
          .many("plugins", "PATH", "jars or class folders with plugins of your own")
          .in(Scope.PROCESS);

  public static final RunOption<Boolean> NO_PLUGIN_CHECKS =
      METHOD
          .flag("no-plugin-checks", "do not look for slips in your own rules and attacks")
          .in(Scope.PROCESS);

  public static final RunOption<Long> SEED =
      COURSE.whole("seed", "S", "seed of every random choice").orElse(0).recorded(Recorded.ALWAYS);
  public static final RunOption<Long> MAX_STEP =
      COURSE
          .whole("max-step", "STEPS", "additional steps to perform, non-positive for no limit")
          .orElse(10000)
          .in(Scope.LENGTH);
  public static final RunOption<Long> MAX_STEPS =
      COURSE.whole("max-steps", "STEPS", "same as --max-step").in(Scope.LENGTH).insteadOf(MAX_STEP);
  public static final RunOption<Integer> MAX_EPOCH =
      COURSE
          .integer("max-epoch", "EPOCHS", 1, "additional epochs to perform, instead of --max-step")
          .alsoCalled("epochs")
          .in(Scope.LENGTH)
          .insteadOf(MAX_STEP, MAX_STEPS)
          .refusedWith(Circumstance.REAL_SITES, NO_EPOCHS);
  public static final RunOption<Integer> UNTIL_STEP =
      COURSE
          .integer(
              "until-step",
              "STEPS",
              1,
              "total number of steps, including earlier ones, instead of --max-step: the same command ends at once when they are done")
          .in(Scope.LENGTH)
          .insteadOf(MAX_STEP, MAX_STEPS, MAX_EPOCH);
  public static final RunOption<Double> VALIDATION_SHARE =
      COURSE
          .one(
              "validation-share",
              "SHARE",
              Parsers.real(share -> share >= 0 && share <= 0.5, "a share from 0 to 0.5, like 0.1"),
              "share of the training examples that is held out for validation")
          .orElse(0)
          .in(Scope.RESOLVED);

  public static final RunOption<String> VALIDATION_DATA =
      COURSE
          .text(
              "validation-data",
              "SPEC",
              "with --schema: the server's own validation examples, like csv,file:validation.csv")
          .in(Scope.RESOLVED)
          .goesWith(
              SCHEMA,
              "shards take the argument validation-file:FILE, and other data --validation-share");

  public static final RunOption<Integer> EARLY_STOPPING =
      COURSE
          .integer(
              "early-stopping",
              "STEPS",
              0,
              "stop once the validation loss has not fallen for so many steps, 0 for never")
          .orElse(0)
          .refusedWith(Circumstance.PEERS, EACH_ALONE)
          .refusedWith(Circumstance.ENSEMBLE, JOINT_CHOICE);
  public static final RunOption<Boolean> KEEP_BEST =
      COURSE
          .flag(
              "keep-best",
              "the result is the model with the lowest validation loss, not the last one")
          .refusedWith(Circumstance.PEERS, EACH_ALONE)
          .refusedWith(Circumstance.ENSEMBLE, JOINT_CHOICE);
  public static final RunOption<Integer> VALIDATION_DELTA =
      COURSE
          .integer(
              "validation-delta",
              "STEPS",
              1,
              "with --early-stopping or --keep-best: validate every so many steps")
          .orElse(50);
  public static final RunOption<Double> L1_REGULARIZE =
      COURSE
          .real("l1-regularize", "S", "adds S times the l1 norm to the loss, non-positive for none")
          .orElse(0)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Double> L2_REGULARIZE =
      COURSE
          .real("l2-regularize", "S", "adds S times the l2 norm to the loss, non-positive for none")
          .orElse(0)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Long> EVALUATION_DELTA =
      COURSE
          .whole(
              "evaluation-delta",
              "STEPS",
              "evaluate every so many steps, negative for only the first and the last model; default: about twenty times a run, at even steps")
          .orElse(-1)
          .in(Scope.EVALUATION);
  public static final RunOption<Integer> EVALUATION_EPOCH =
      COURSE
          .integer("evaluation-epoch", "EPOCHS", 1, "evaluate every so many epochs")
          .in(Scope.EVALUATION)
          .insteadOf(EVALUATION_DELTA)
          .refusedWith(Circumstance.REAL_SITES, NO_EPOCHS);
  public static final RunOption<Double> EVALUATION_PERIOD =
      COURSE
          .real(
              "evaluation-period",
              "SECONDS",
              "evaluate every so many seconds; negative for no timer, and then nothing is recorded without a number of steps or epochs; default: by steps only")
          .orElse(-1)
          .in(Scope.EVALUATION);
  public static final RunOption<Boolean> EVALUATION_WAIT =
      COURSE
          .flag("evaluation-wait", "wait for slow evaluations instead of postponing them")
          .in(Scope.EVALUATION);
  public static final RunOption<Long> CHECKPOINT_DELTA =
      COURSE
          .whole(
              "checkpoint-delta",
              "STEPS",
              "save a checkpoint every so many steps, negative to leave it to --checkpoint-period")
          .orElse(-1)
          .in(Scope.SAVING);
  public static final RunOption<Double> CHECKPOINT_PERIOD =
      COURSE
          .real(
              "checkpoint-period",
              "SECONDS",
              "save a checkpoint every so many seconds, negative to disable")
          .orElse(120)
          .in(Scope.SAVING);
  public static final RunOption<Long> SUMMARY_DELTA =
      COURSE
          .whole(
              "summary-delta",
              "STEPS",
              "save summaries of the training every so many steps, negative for only the first and the last step; default: about 500 times a run")
          .orElse(-1)
          .in(Scope.SAVING);
  public static final RunOption<Double> SUMMARY_PERIOD =
      COURSE
          .real(
              "summary-period",
              "SECONDS",
              "save summaries of the training every so many seconds; negative for no timer, and then none are saved without a number of steps; default: by steps only")
          .orElse(-1)
          .in(Scope.SAVING);

  public static final RunOption<Integer> NB_WORKERS =
      WORKERS
          .integer("nb-workers", "N", 1, MAX_WORKERS, "total number of workers (n)")
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> NB_DECL_BYZ_WORKERS =
      WORKERS
          .integer("nb-decl-byz-workers", "F", 0, "declared number of Byzantine workers (f)")
          .orElse(0)
          .alsoCalled("f")
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> NB_REAL_BYZ_WORKERS =
      WORKERS
          .integer("nb-real-byz-workers", "B", 0, "number of workers that run --attack; default f")
          .orElse(0)
          .in(Scope.RESOLVED);
  public static final RunOption<String> BYZANTINE_IDS =
      WORKERS
          .text(
              "byzantine-ids",
              "IDS",
              "which workers they are, like 0,3; default: chosen by the seed")
          .recorded(Recorded.ALWAYS);
  public static final RunOption<String> BYZANTINE_PLACEMENT =
      WORKERS
          .choice(
              "byzantine-placement",
              "random|anew|worst",
              "drawn by the seed once, or anew at each step; worst, with --assignment: where they own the most batches")
          .orElse("random")
          .in(Scope.RESOLVED)
          .needs(Feature.SAMPLING)
          .refusedWith(
              Circumstance.BYZANTINE_IDS,
              "--byzantine-ids says where they are; leave one of the two out");

  public static final RunOption<String> ATTACKER_DATA =
      WORKERS
          .choice(
              "attacker-data",
              "copied|own|as-needed",
              "what each attacker holds: a copy of an honest part, a part of its own, or a part only if its attack trains; the first two give the honest workers the same examples under every attack and without one; by default own, unless the examples can be divided only among the honest workers")
          .goesWith(NB_REAL_BYZ_WORKERS)
          .in(Scope.RESOLVED)
          .recorded(Recorded.when(run -> run.given.has("attacker-data")))
          .refusedWith(Circumstance.REAL_SITES, "sites have their own examples; leave it out");

  public static final RunOption<Double> AUDIT =
      WORKERS
          .one(
              "audit",
              "SHARE",
              Parsers.real(
                  a -> a >= 0 && a <= 1, "the share of steps to audit, from 0 to 1, like 0.1"),
              "share of the steps at which every worker also computes the batch of another one, to find broken machines")
          .orElse(0)
          .needs(Feature.REDUNDANCY)
          .recorded(Recorded.when(run -> Flags.AUDIT.get(run.given) > 0))
          .refusedWith(Circumstance.PRIVACY, "has other workers use an example again")
          .refusedWith(Circumstance.DATAGRAMS, "datagrams may be lost on the way; leave out --udp")
          .refusedWith(Circumstance.SITES, NOTHING_SHARED)
          .refusedWith(Circumstance.SHARDS, OTHER_SHARDS);
  public static final RunOption<Integer> EXCLUDE_AFTER =
      WORKERS
          .integer(
              "exclude-after",
              "K",
              0,
              "with --audit: leave a worker out of the run once it was proven wrong at K steps")
          .goesWith(AUDIT)
          .recorded(Recorded.beside(AUDIT, 0));
  public static final RunOption<Integer> NB_LOCAL_BYZ_WORKERS =
      WORKERS
          .integer("nb-local-byz-workers", "K", 0, "number of workers that run --local-attack")
          .orElse(0)
          .in(Scope.RESOLVED);
  public static final RunOption<String> LOCAL_ATTACK_IDS =
      WORKERS
          .text("local-attack-ids", "IDS", "which workers they are; default: chosen by the seed")
          .recorded(Recorded.ALWAYS);
  public static final RunOption<String> TRUSTED_WORKERS =
      WORKERS
          .text(
              "trusted-workers",
              "IDS",
              "workers known to be honest, like 0,3, never drawn as Byzantine")
          .needs(Feature.TRUST)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> TRUSTED_EXAMPLES =
      WORKERS
          .integer(
              "trusted-examples", "M", 1, "size of the server's own data for rules that use it")
          .orElse(100)
          .needs(Feature.TRUST)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> LOCAL_STEPS =
      WORKERS
          .integer(
              "local-steps",
              "K",
              1,
              "each worker makes K local SGD steps and sends the model delta instead of a gradient")
          .needs(Feature.LOCAL_STEPS)
          .recorded(Recorded.IF_GIVEN);
  public static final RunOption<PluginSpec> LOCAL_LEARNING_RATE =
      WORKERS
          .schedule("local-learning-rate", "learning rate of --local-steps")
          .goesWith(LOCAL_STEPS)
          .recorded(Recorded.IF_GIVEN);

  public static final RunOption<Double> LOCAL_MOMENTUM =
      WORKERS
          .one(
              "local-momentum",
              "BETA",
              Parsers.real(beta -> beta >= 0 && (float) beta < 1, "a number in [0, 1)"),
              "momentum of --local-steps, as in PyTorch's SGD; it begins at zero in each round")
          .orElse(0)
          .goesWith(LOCAL_STEPS)
          .needs(Feature.ONE_SERVER)
          .recorded(Recorded.UNLESS_DEFAULT)
          .refusedWith(
              Circumstance.REMOTE_WORKERS, "is about workers in one process; leave it out");

  public static final RunOption<String> PARTICIPATION =
      WORKERS
          .text(
              "participation",
              "M|SHARE",
              "client sampling: number of workers per step, or their share like 0.3; default: all")
          .in(Scope.RESOLVED)
          .needs(Feature.SAMPLING)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> BUFFER =
      WORKERS
          .integer(
              "buffer",
              "B",
              1,
              "with --trainer asynchronous: proposals of different workers that make a step; default: half of the workers, at least 2f + 1")
          .needs(Feature.BUFFERING)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> MAX_STALENESS =
      WORKERS
          .integer(
              "max-staleness",
              "STEPS",
              0,
              "with --trainer asynchronous: drop proposals that are more steps old than this")
          .needs(Feature.BUFFERING)
          .recorded(Recorded.beside(BUFFER, -1));
  public static final RunOption<Double> STALENESS_POWER =
      WORKERS
          .one(
              "staleness-power",
              "A",
              Parsers.real(a -> a >= 0, "a number from 0 on"),
              "with --trainer asynchronous: a proposal that is s steps old counts (1 + s)^-A")
          .orElse(0)
          .needs(Feature.BUFFERING)
          .recorded(Recorded.beside(BUFFER, 0));
  public static final RunOption<String> PACE =
      WORKERS
          .text(
              "pace",
              "LIST",
              "with --trainer asynchronous, in one process: slow workers, like 3=10,5=2: worker 3 takes ten times as long")
          .needs(Feature.BUFFERING)
          .recorded(Recorded.ALWAYS)
          .refusedWith(
              Circumstance.REMOTE_WORKERS,
              "is about workers in one process; on a cluster each is as fast as it is");
  public static final RunOption<Integer> ROUND_F =
      WORKERS
          .integer(
              "round-f",
              "T",
              0,
              "with --participation: Byzantine workers in a sample that the rule must tolerate; default: the worst case")
          .in(Scope.RESOLVED)
          .needs(Feature.SAMPLING)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> SAMPLED_ATTACKERS =
      WORKERS
          .integer(
              "sampled-attackers",
              "K",
              1,
              "with --participation: attackers in the sample of each attacked step; default: by chance")
          .needs(Feature.SAMPLING)
          .recorded(Recorded.IF_GIVEN)
          .refusedWith(
              Circumstance.REMOTE_WORKERS,
              "is for simulations; a real server does not know its attackers");
  public static final RunOption<String> WEIGHTS =
      WORKERS
          .choice(
              "weights", "examples|equal", "weight workers by their number of examples, or equally")
          .orElse("equal")
          .needs(Feature.WEIGHTS)
          .recorded(Recorded.UNLESS_DEFAULT)
          .refusedWith(Circumstance.PRIVACY, "needs the exact numbers of examples");
  public static final RunOption<Integer> WEIGHT_CAP =
      WORKERS
          .integer("weight-cap", "C", 1, "maximum weight of a worker with --weights examples")
          .needs(Feature.WEIGHTS)
          .recorded(Recorded.IF_GIVEN)
          .requiredWith(
              Circumstance.WEIGHTED_SITES,
              "a site's number of examples is only its claim, so --weights examples needs a cap");
  public static final RunOption<Double> WORKER_MOMENTUM =
      WORKERS
          .one(
              "worker-momentum",
              "BETA",
              Parsers.real(beta -> beta >= 0 && beta < 1, "a number in [0, 1)"),
              "momentum kept by each worker, in [0, 1), which is 0.9 in the recommended defence")
          .orElse(0)
          .recorded(Recorded.ALWAYS);

  public static final RunOption<String> LOOK_AHEAD =
      WORKERS
          .choice(
              "look-ahead",
              "always|auto|never",
              "workers send Nesterov's look-ahead of their momentum, which damps oscillations; auto means always, and is what the recommended defence chooses for SGD")
          .orElse("never");

  public static final RunOption<Boolean> FLUSH_MOMENTUM =
      WORKERS
          .flag(
              "flush-momentum",
              "workers set values of their momentum below 1e-15 to 0, which keeps long runs fast on Intel processors")
          .refusedWith(Circumstance.SITES, "sites do not flush their momentum; leave it out");

  public static final RunOption<Double> WORKER_CLIP =
      WORKERS
          .real(
              "worker-clip",
              "NORM",
              "workers clip gradients to this norm, before their momentum; non-positive for none")
          .orElse(0)
          .in(Scope.RESOLVED)
          .needs(Feature.WORKER_CLIP)
          .recorded(Recorded.ALWAYS)
          .refusedWith(Circumstance.ASSIGNMENT, "does not go with --assignment; leave it out");
  public static final RunOption<PrivacyRequest> PRIVACY =
      WORKERS
          .one(
              "privacy",
              "SETTINGS",
              PrivacyRequest::read,
              "differential privacy by DP-SGD in each worker, like rate:0.05,noise:1.75,clip:1,delta:1e-5; epsilon:3 in place of noise solves for it; a table with several rows per person needs unit:row; only simulated without --sites")
          .needs(Feature.PRIVACY)
          .adds(PrivacyRequest::stages)
          .refusedWith(Circumstance.SHARDS, STREAMED);
  public static final RunOption<Integer> WORKER_THREADS =
      WORKERS
          .integer("worker-threads", "T", 1, MAX_THREADS, "TensorFlow threads per logical worker")
          .orElse(1)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<String> ONEDNN =
      WORKERS
          .choice(
              "onednn",
              "always|auto|large-tiles",
              "compute gradients with oneDNN, or let TensorFlow decide; large-tiles is faster for wide 5x5 convolutions; default always, or as a resumed run began")
          .in(Scope.RESOLVED)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> AGGREGATION_THREADS =
      WORKERS
          .integer(
              "aggregation-threads",
              "T",
              1,
              MAX_THREADS,
              "threads of the rule; default: one per core")
          .in(Scope.PROCESS);
  public static final RunOption<String> STEP_TIMEOUT =
      WORKERS
          .text(
              "step-timeout",
              "SECONDS|adaptive|none",
              "longest wait for proposals; adaptive follows the steps' usual time; default: none in one process, adaptive on a cluster, 3600 for sites and for a cluster with shards")
          .in(Scope.DEADLINE)
          .needs(Feature.STEP_TIMEOUT);
  public static final RunOption<Duration> MAX_WAIT =
      WORKERS
          .one(
              "max-wait",
              "TIME",
              Parsers::duration,
              "end the run when enough nodes or sites, a peer's neighbours, or the rule and the attack at one step, take longer than this (seconds, or like 15m or 2h); default: any time")
          .in(Scope.PROCESS)
          .needs(Feature.REMOTE_WORKERS);

  /** Options that stand for the experiment's arguments of the same names. */
  public static final ImmutableSet<String> SHORTHANDS =
      ImmutableSet.of(MODEL.name(), BATCH_SIZE.name(), PARTITION.name(), SOURCE.name());

  private Flags() {}

  /** In the order of the help. */
  public static List<OptionGroup> groups() {
    return List.of(
        HostFlags.PAGES,
        METHOD,
        COURSE,
        WORKERS,
        HostFlags.FILES,
        HostFlags.CLUSTER,
        HostFlags.DEVICES);
  }

  /** In the order of the help. */
  public static Stream<RunOption<?>> all() {
    return groups().stream().flatMap(OptionGroup::options);
  }

  /** The names of the options in some scopes, those of plugins' arguments included. */
  public static ImmutableSet<String> in(Scope... scopes) {
    return names(option -> List.of(scopes).contains(option.scope()));
  }

  /** The names of some options, those of plugins' arguments included. */
  public static ImmutableSet<String> names(Predicate<RunOption<?>> wanted) {
    return all()
        .filter(wanted)
        .flatMap(option -> option.names().stream())
        .collect(ImmutableSet.toImmutableSet());
  }

  /** The names of some options, those of plugins' arguments included. */
  public static ImmutableSet<String> names(RunOption<?>... options) {
    return names(List.of(options)::contains);
  }

  /** Refuses the options that spread a run over processes, for a program that does so itself. */
  public static void refusePlacement(
      OptionValues options, String problem, RunOption<?>... allowed) {
    all()
        .filter(option -> option.scope() == Scope.PLACEMENT || option.scope() == Scope.LAUNCH)
        .filter(option -> !List.of(allowed).contains(option))
        .forEach(option -> option.refuseIfGiven(options, problem));
  }

  /** The value of {@link #PLUGINS} as paths. */
  public static ImmutableList<Path> plugins(OptionValues options) {
    return options.all(PLUGINS.name()).stream()
        .map(place -> OptionValues.path(PLUGINS.name(), place))
        .collect(ImmutableList.toImmutableList());
  }

  /** Returns whether any of some options is given. */
  public static boolean anyGiven(OptionValues options, RunOption<?>... some) {
    return Stream.of(some).anyMatch(option -> option.isGiven(options));
  }

  /** Returns whether the options say how long the run is. */
  public static boolean hasLength(OptionValues options) {
    return in(Scope.LENGTH).stream().anyMatch(options::has);
  }

  /** Returns the number of steps that the options give, or 0 if they give none. */
  public static long givenSteps(OptionValues options) {
    return Stream.of(MAX_STEP, MAX_STEPS, UNTIL_STEP)
        .mapToLong(option -> options.whole(option.name(), 0))
        .max()
        .orElseThrow();
  }
}
