package dev.garrison.runner.config;

import java.util.Map;
import java.util.Set;

/** The workers behind the virtual clock of an asynchronous server. */
public interface VirtualWorkers {
  /** Has workers compute at their versions, by id; returns those that sent nothing. */
  Set<Integer> ask(Map<Integer, Long> versions);

  /** Hears of a proposal that is too old to count. */
  default void dropped(int worker) {}
}
