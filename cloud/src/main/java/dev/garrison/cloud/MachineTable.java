package dev.garrison.cloud;

import com.google.common.collect.ImmutableList;
import dev.garrison.results.console.Table;
import java.util.List;

/** Machines as lines of text. */
final class MachineTable {
  private static final ImmutableList<String> TITLES =
      ImmutableList.of("role", "id", "type", "state", "private", "public");

  private MachineTable() {}

  /** A line for each, below a line with titles. */
  static String of(List<Machine> machines) {
    return Table.text(TITLES, machines.stream().map(MachineTable::cells).toList(), column -> false);
  }

  private static List<String> cells(Machine machine) {
    return ImmutableList.of(
        machine.role().toString(),
        machine.id(),
        machine.type(),
        machine.state().toString(),
        machine.privateAddress().orElse("-"),
        machine.publicAddress().orElse("-"));
  }
}
