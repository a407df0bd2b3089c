package dev.garrison.cloud;

import dev.garrison.core.UserException;
import java.util.Optional;

/** The two ways to a machine. */
enum Addresses {
  /** Between machines in the same network of Amazon's. */
  PRIVATE,

  /** From anywhere else. */
  PUBLIC;

  /**
   * A running machine's address.
   *
   * @throws UserException if it has none of this kind
   */
  String of(Machine machine) {
    Optional<String> address = this == PRIVATE ? machine.privateAddress() : machine.publicAddress();
    return address.orElseThrow(() ->
        this == PRIVATE
            ? new UserException(machine.id() + ": Amazon names no private address")
            : new UserException(
                machine.id() + ": has no public address; take the private one with --private"));
  }
}
