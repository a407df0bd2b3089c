package dev.garrison.runner.cli;

import dev.garrison.core.ClusterSource;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** Every option of the runner: those of AggregaThor, and Garrison's own. */
public final class CommandLineOptions {
  private final OptionSet set = OptionSet.withHelp();

  private CommandLineOptions() {}

  /** Creates all options. */
  public static Options all() {
    CommandLineOptions all = new CommandLineOptions();
    all.help();
    all.plugins();
    all.training();
    all.workers();
    all.files();
    all.cluster();
    all.behaviour();
    return all.set.options();
  }

  private void help() {
    set.flag("version", "show the version and exit");
    set.maybe("list", "KIND", "list every plugin, or those of one kind, and exit");
    set.flag(
        "check-data",
        "read all of --experiment's data once, name every file that cannot be read, and"
            + " exit with status 2 if there is any; does not train");
    set.flag(
        "describe-assignment",
        "show which worker computes which batches with --assignment, and how many batches colluding"
            + " workers can own, and exit");
    set.one("describe", "NAME", "show a plugin's arguments, requirement and paper, and exit");
  }

  private void cluster() {
    set.group("Several machines");
    set.one(
        "server",
        ClusterSource.FORMS,
        "cluster to train on, this process being its parameter server; default: one process");
    set.one(
        "peers",
        ClusterSource.FORMS,
        "nodes that train without a server, this process being one of them; with --trainer peer-to-peer");
    set.one("node", "N", "with --peers: which of them it is, from 0");
    set.one(
        "swap-timeout",
        "SECONDS",
        "with --peers: longest wait for a neighbour, which is then skipped until it catches"
            + " up; default 10");
    set.one("client", "HOST:PORT", "submit the run to a deployed cluster's parameter server");
    set.maybe("attach", "RUN", "with --client: reattach to a run; the latest by default");
    set.maybe("stop-run", "RUN", "with --client: stop a run gracefully; the latest by default");
    plugin(
        "transport",
        "how parameters and proposals travel; default grpc with a cluster, else in-process");
    set.one("ps-job-name", "JOB", "parameter server job; default ps");
    set.one(
        "ev-job-name",
        "JOB",
        "job whose first node evaluates; default eval, or the parameter server if there is none");
    set.one("wk-job-name", "JOB", "job whose nodes the workers are spread over; default workers");
    set.one(
        "credentials",
        "DIR",
        "folder of the clusters' credentials, with --client also of one; default: where"
            + " garrison deploy puts them");
    set.flag("insecure", "plain text and no credentials; for nodes on this machine only");
    set.one(
        "resync",
        "STEPS",
        "with --codec sign: send the parameters in full every so many steps; default 1000, 0 never");
    set.one(
        "udp", "N", "proposals of the first N workers travel as UDP datagrams, which may be lost");
    set.one(
        "udp-rate", "BYTES", "maximum bytes of datagrams per node and second; default 0, no limit");
    set.one("udp-fill", "nan|zero|previous", "replacement for lost coordinates; default nan");
    set.flag("MPI", "short for --transport mpi; with garrison deploy or garrison task");
    set.one("address-book", "DIR", "where nodes with port 0 are now; garrison deploy prints it");
  }

  private void plugins() {
    set.group("Model, defence and attack");
    plugin("experiment", "model and data set to train; default digits");
    set.alias("dataset", "experiment");
    set.one("model", "NAME", "the experiment's model, like mlp or cnn");
    set.one("batch-size", "B", "examples per worker and step; default 32");
    set.one(
        "partition",
        "NAME",
        "how workers share the examples, like dirichlet,alpha:0.5; default iid");
    plugin("aggregator", "gradient aggregation rule (GAR)");
    plugin("assignment", "which worker computes which batches; default distinct");
    plugin(
        "state-aggregator", "rule for the running averages of batch normalization; default median");
    plugin("trainer", "training mode; default parameter-server");
    plugin("optimizer", "update rule applied to the aggregate; default sgd");
    plugin("learning-rate", "a number, or a schedule; default 0.001");
    set.alias("lr", "learning-rate");
    plugin("codec", "encoding or compression of proposals; default float32");
    plugin("attack", "attack of the simulated Byzantine workers");
    plugin("local-attack", "a second attack, by other workers that do not collude");
    set.many(
        "pre-aggregators", "SPEC", "transformations of the proposals before the rule, in order");
    set.many("plugins", "PATH", "jars or class folders with plugins of your own");
  }

  private void workers() {
    set.group("Workers");
    set.one("nb-workers", "N", "total number of workers (n)");
    set.one("nb-decl-byz-workers", "F", "declared number of Byzantine workers (f); default 0");
    set.alias("f", "nb-decl-byz-workers");
    set.one("nb-real-byz-workers", "B", "real number of Byzantine workers; default 0");
    set.one(
        "byzantine-ids", "IDS", "which workers they are, like 0,3; default: chosen by the seed");
    set.one(
        "byzantine-placement",
        "random|anew|worst",
        "drawn by the seed once, or anew at each step; worst, with --assignment: where they own the"
            + " most batches; default random");
    set.one(
        "audit",
        "SHARE",
        "share of the steps at which every worker also computes the batch of another one, to find"
            + " broken machines; default 0");
    set.one(
        "exclude-after",
        "K",
        "with --audit: leave a worker out of the run once it was proven wrong at K steps");
    set.one("nb-local-byz-workers", "K", "number of workers that run --local-attack; default 0");
    set.one("local-attack-ids", "IDS", "which workers they are; default: chosen by the seed");
    set.one(
        "trusted-workers", "IDS", "workers known to be honest, like 0,3, never drawn as Byzantine");
    set.one(
        "trusted-examples",
        "M",
        "size of the server's own data for rules that use it; default 100");
    set.one(
        "local-steps",
        "K",
        "each worker makes K local SGD steps and sends the model delta instead of a gradient");
    plugin("local-learning-rate", "learning rate of --local-steps");
    set.one(
        "participation",
        "M|SHARE",
        "client sampling: number of workers per step, or their share like 0.3; default: all");
    set.one(
        "buffer",
        "B",
        "with --trainer asynchronous: proposals of different workers that make a step; default: half of"
            + " the workers, at least 2f + 1");
    set.one(
        "max-staleness",
        "STEPS",
        "with --trainer asynchronous: drop proposals that are more steps old than this");
    set.one(
        "staleness-power",
        "A",
        "with --trainer asynchronous: a proposal that is s steps old counts (1 + s)^-A; default 0");
    set.one(
        "pace",
        "LIST",
        "with --trainer asynchronous, in one process: slow workers, like 3=10,5=2: worker 3 takes ten"
            + " times as long");
    set.one(
        "round-f",
        "T",
        "with --participation: Byzantine workers in a sample that the rule must tolerate;"
            + " default: the worst case");
    set.one(
        "weights",
        "examples|equal",
        "weight workers by their number of examples, or equally; default equal");
    set.one("weight-cap", "C", "maximum weight of a worker with --weights examples");
    set.one("worker-momentum", "BETA", "momentum kept by each worker, in [0, 1); default 0");
    set.one(
        "worker-clip",
        "NORM",
        "workers clip gradients to this norm, before their momentum; non-positive for none");
    set.one("worker-threads", "T", "TensorFlow threads per logical worker; default 1");
    set.one("aggregation-threads", "T", "threads of the rule; default: one per core");
    set.one(
        "step-timeout",
        "SECONDS|adaptive|none",
        "longest wait for proposals; adaptive follows the steps' usual time; default: none in one"
            + " process, adaptive on a cluster");
    set.one(
        "max-wait",
        "TIME",
        "end the run when enough nodes, or the rule and the attack at one step, take longer than"
            + " this (seconds, or like 15m or 2h); default: any time");
  }

  private void training() {
    set.group("Length and evaluations");
    set.one("seed", "S", "seed of every random choice; default 0");
    set.one(
        "max-step",
        "STEPS",
        "additional steps to perform, non-positive for no limit; default 10000");
    set.one("max-steps", "STEPS", "same as --max-step");
    set.one(
        "until-step",
        "STEPS",
        "total number of steps, including earlier ones, instead of --max-step: the same"
            + " command ends at once when they are done");
    set.one("max-epoch", "EPOCHS", "additional epochs to perform, instead of --max-step");
    set.alias("epochs", "max-epoch");
    set.one("l1-regularize", "S", "adds S times the l1 norm to the loss, non-positive for none");
    set.one("l2-regularize", "S", "adds S times the l2 norm to the loss, non-positive for none");
    cadence("evaluation", "evaluate", "about twenty times a run, at even steps");
    set.one("evaluation-epoch", "EPOCHS", "evaluate every so many epochs");
    set.flag("evaluation-wait", "wait for slow evaluations instead of postponing them");
    set.one("checkpoint-delta", "STEPS", every("save a checkpoint", "steps") + "; default -1");
    set.one(
        "checkpoint-period", "SECONDS", every("save a checkpoint", "seconds") + "; default 120");
    cadence("summary", "save summaries of the training", "about 500 times a run");
  }

  private void cadence(String what, String verb, String usually) {
    set.one(what + "-delta", "STEPS", every(verb, "steps") + "; default: " + usually);
    set.one(what + "-period", "SECONDS", every(verb, "seconds") + "; default -1");
  }

  private static String every(String verb, String unit) {
    return verb + " every so many " + unit + ", negative to disable";
  }

  private void files() {
    set.group("Files");
    set.one(
        "config",
        "FILE",
        "options in JSON, like those in another run's run.json; the command line takes"
            + " precedence");
    set.alias("from", "config");
    set.one("checkpoint-dir", "DIR", "the run's folder, '-' for none; default runs/<time>-<names>");
    set.flag(
        "resume-with-changes", "resume in --checkpoint-dir even if arguments or data have changed");
    set.flag("overwrite", "start over in --checkpoint-dir, replacing the existing run");
    set.one("init-from", "DIR", "start a new run from the weights of this run or export");
    set.one("checkpoint-keep", "K", "how many checkpoints are kept; default 3");
    set.one(
        "summary-dir", "DIR", "folder of TensorBoard summaries, '-' for none; default: the run's");
    set.one(
        "evaluation-file", "FILE", "where evaluations go, '-' for none; default <run folder>/eval");
    set.one("export-dir", "DIR", "write the trained model as a SavedModel to this new folder");
    set.one(
        "predictions",
        "FILE",
        "write the trained model's prediction for each test example, as CSV");
    set.one(
        "record-proposals", "EVERY", "keep all proposals every so many steps, for garrison replay");
    set.one(
        "record-limit",
        "MB",
        "maximum size of these records, which are thinned out to fit; default 1000");
    set.one("stdout-to", "FILE", "append standard output to a file as well, '-' for none");
    set.one("stderr-to", "FILE", "append standard error to a file as well, '-' for none");
  }

  private void behaviour() {
    set.group("Devices and output");
    set.flag("use-gpu", "use TensorFlow's GPU devices if there are any");
    set.flag("reuse-gpu", "let several entities share a GPU, implies --use-gpu");

    set.flag("no-wait", "do not wait for a signal before exiting when --server is given");
    set.flag("no-progress", "no progress bar, no progress lines");
    set.flag("end-with-stdin", "shut down gracefully when standard input ends");
    set.maybe(
        "trace",
        "FILE",
        "print the time of every phase of every step, and their totals; with FILE, write a timeline of all threads for Perfetto instead");
    set.unlisted();
    set.flag("use-tpu", "not supported");
    set.flag("reuse-tpu", "not supported");
  }

  private void plugin(String name, String text) {
    set.one(name, "NAME", text + "; NAME[,key:value]*");
    set.many(name + "-args", "KEY:VALUE", "arguments of the " + name);
  }
}
