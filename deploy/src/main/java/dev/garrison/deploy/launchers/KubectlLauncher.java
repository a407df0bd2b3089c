package dev.garrison.deploy.launchers;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import java.io.IOException;

/**
 * Opens shells in running pods of any image with a JDK. The cluster names each pod as a host with
 * port 0; the parameter server must reach the pods' addresses.
 */
@Plugin(name = "kubectl", summary = "in running pods, with kubectl exec")
public final class KubectlLauncher extends EngineLauncher {
  /**
   * @throws UserException if there is no such program
   */
  public KubectlLauncher(
      @Arg(name = "command", value = "kubectl", help = "kubectl and options for it")
          String command) {
    super(command, "install it, or say where it is");
  }

  @Override
  ImmutableList<String> on(TaskId task, String host) {
    return with("exec", "--stdin", pod(host), "--");
  }

  @Override
  public String locate(TaskId task, String host) throws IOException {
    return Programs.answer(
        new ProcessBuilder(with("get", "pod", pod(host), "--output=jsonpath={.status.podIP}"))
            .start(),
        "");
  }

  /** A host may also be a pod's name in the cluster's DNS, POD.SERVICE. */
  private static String pod(String host) {
    return Splitter.on('.').splitToList(host).get(0);
  }
}
