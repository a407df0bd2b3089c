package dev.garrison.cluster;

import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes of frames, without the overhead of their prefixes, TLS and TCP. Thread-safe. */
public record TrafficMeter(LongAdder sent, LongAdder received) {
  /** Starts at zero. */
  public TrafficMeter() {
    this(new LongAdder(), new LongAdder());
  }

  /** Returns the sums so far. */
  public TrafficCounts counts() {
    return new TrafficCounts(sent.sum(), received.sum(), 0);
  }
}
