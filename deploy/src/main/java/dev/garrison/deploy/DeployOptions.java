package dev.garrison.deploy;

import dev.garrison.core.ClusterSource;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** Every option of deploy: AggregaThor's, and Garrison's own. */
final class DeployOptions {
  private final OptionSet set = OptionSet.withHelp();

  private DeployOptions() {}

  static Options all() {
    DeployOptions all = new DeployOptions();
    all.cluster();
    all.hosts();
    all.others();
    all.aggregaThor();
    return all.set.options();
  }

  private void aggregaThor() {
    set.group("AggregaThor's options");
    set.one(
        "cluster",
        ClusterSource.FORMS,
        "the whole cluster, like '{\"ps\": [\"a:7000\"], \"workers\": [\"b:7000\", \"c:7000\"]}';"
            + " also slurm:PORT, hostfile:FILE, TF_CONFIG");
    set.flag("deploy", "start every node of the cluster on its host, also the server's");
    set.one("id", "JOB:INDEX", "this process's node; --deploy does not start it");
    set.flag("omit", "with --deploy and --id: do not start that node at all");
    set.one("runner", "ARGS", "once the cluster is up, run the runner with these arguments");
    set.one("UDP", "N", "first N workers of that runner send gradients over UDP");
  }

  private void cluster() {
    set.one("ps-job-name", "JOB", "parameter server job; default ps");
    set.many("nice", "JOB", "run this process, or these jobs' nodes, at the lowest priority");
    set.one(
        "graph",
        "SPEC",
        "no parameter server: the cluster's nodes train the run, each with its neighbours in"
            + " this graph, like ring or file,path:FILE; see the runner's --list graphs");
    set.flag(
        "MPI",
        "make the run as one MPI job, with MPI as transport; Garrison is at the same path on all hosts");
    set.one(
        "transport",
        "grpc|tensorflow",
        "start Garrison's nodes, or stock TensorFlow servers (needs --insecure); default grpc");
    set.flag("insecure", "no certificates and no encryption; loopback addresses only");
  }

  private void others() {
    set.flag("doctor", "check this machine, and the hosts of CLUSTER; starts no node");
    set.one(
        "export",
        "kubernetes|archive",
        "write manifests for CLUSTER and RUN, or the distribution as a tar.gz file");
    set.one("to", "PATH", "with --export: the new folder or file");
    set.one("image", "NAME", "with --export kubernetes: the image built from the Dockerfile");
  }

  private void hosts() {
    set.one(
        "launcher",
        "SPEC",
        "how to start nodes: ssh, local, srun, mpirun, kubectl, a program's path or one of your own,"
            + " like 'ssh,command:ssh -p 2222'; default ssh, for loopback addresses local, for the cluster slurm srun");
    set.one(
        "ssh",
        "COMMAND",
        "short for --launcher ssh,command:COMMAND; 'local' is short for --launcher local");
    set.one(
        "java", "PATH", "JVM on the hosts; default: the first of version 17 or newer found there");
    set.one(
        "install-dir",
        "DIR",
        "where hosts keep the distribution; %h is the host; default ~/.cache/garrison");
    set.one(
        "require", "all|quorum", "nodes that must come up: all, or most of every job; default all");
    set.flag("no-restart", "do not restart a node that has exited");
    set.many("env", "NAME=VALUE", "environment variables of the nodes");
    set.many(
        "plugins",
        "PATH",
        "jars or class folders with plugins of your own; all but launchers are sent to the hosts");
  }
}
