package dev.garrison.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import java.io.IOException;
import java.util.List;
import software.amazon.awssdk.regions.Region;

/**
 * Does what a command line asks for.
 *
 * @param request the command line
 * @param consent asked where the command line does not permit it
 * @param watch how to wait for machines
 */
record CloudCommand(CloudRequest request, Consent consent, Watch watch) {
  /** What every login shell understands. */
  private static final String SHELL = "exec /bin/sh -s";

  /** Returns the exit status. */
  int run() throws IOException, InterruptedException {
    CloudConfig config = CloudConfig.read(request.config());
    Region region = Ec2Access.region(config);
    Consent asked = request.consent() ? question -> true : consent;
    try (Ec2Machines machines =
        new Ec2Machines(Ec2Access.open(region, request.endpoint()), region, config)) {
      Orders orders = new Orders(machines, UserPath.parse(config.file()));
      return switch (request.verb()) {
        case LAUNCH -> new Launch(machines, orders, config, watch).run(asked);
        case LIST -> list(machines);
        case GET_HOSTS -> {
          Addresses kind = request.addresses().orElse(Addresses.PRIVATE);
          HostsFile.write(request.out(), config, running(machines), kind);
          yield 0;
        }
        case RUN_COMMAND -> ssh(config, machines, request.command(), "");
        case KILL ->
            ssh(
                config,
                machines,
                SHELL,
                Resources.toString(Resources.getResource(CloudCommand.class, "kill.sh"), UTF_8));
        case SHUTDOWN -> new Shutdown(machines, orders, watch).run(asked);
      };
    }
  }

  private static int list(Ec2Machines machines) {
    List<Machine> there = machines.all().stream().filter(machine -> !machine.isGone()).toList();
    System.out.print(there.isEmpty() ? "no machine of " + machines + "\n" : Machine.table(there));
    return 0;
  }

  private static List<Machine> running(Ec2Machines machines) {
    return machines.all().stream().filter(Machine::runs).toList();
  }

  private int ssh(CloudConfig config, Ec2Machines machines, String command, String input)
      throws InterruptedException {
    SshClient ssh =
        new SshClient(request.ssh(), config, request.addresses().orElse(Addresses.PUBLIC));
    return new RemoteCommand(ssh, command, input).run(chosen(running(machines)));
  }

  private List<Machine> chosen(List<Machine> running) {
    String list = "\"bin/cloud list " + request.config() + "\" shows what there is";
    for (String word : request.on()) {
      if (running.stream().noneMatch(machine -> machine.isCalled(word))) {
        throw UserException.option("on", "no machine \"" + word + "\" runs; " + list);
      }
    }
    if (running.isEmpty()) {
      throw new UserException("no machine runs; " + list);
    }
    return running.stream()
        .filter(m -> request.on().isEmpty() || request.on().stream().anyMatch(m::isCalled))
        .toList();
  }
}
