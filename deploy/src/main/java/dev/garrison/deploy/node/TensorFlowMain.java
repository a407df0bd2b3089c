package dev.garrison.deploy.node;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.cli.Program;
import dev.garrison.experiments.TensorFlowServer;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.process.PartitionLimit;

/** The program of a deployed TensorFlow server. It runs as long as it hears from its deployer. */
public final class TensorFlowMain extends ConsoleProgram {
  private TensorFlowMain() {}

  /**
   * Runs the program and ends the process.
   *
   * @param words the slot, its address, the threads of one operation, and whether GPUs may be used
   */
  public static void main(String[] words) throws InterruptedException {
    EndSignals.ignoreWarnings();
    int status =
        Program.<InterruptedException>run(() -> {
          TaskId slot = TaskId.parse(words[0]);
          HostAndPort address = NodeAddresses.parse(words[1]);
          TensorFlowServer.start(
              slot.job(),
              slot.index(),
              address,
              Integer.parseInt(words[2]),
              words.length < 4 || Boolean.parseBoolean(words[3]));
          System.out.println("@garrison up " + address.getPort());
          new Lifeline(System.in, PartitionLimit.SILENCE).await();
          return 0;
        });
    System.exit(status);
  }
}
