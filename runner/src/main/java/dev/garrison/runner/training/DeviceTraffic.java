package dev.garrison.runner.training;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.RowSpace;

/** Tells how many bytes of whole vectors cross between a device and the heap. Not thread-safe. */
final class DeviceTraffic {
  private final RowSpace space;
  private long before;

  /** Counts from now on. */
  DeviceTraffic(RowSpace space) {
    this.space = space;
    before = total();
  }

  private long total() {
    return space instanceof DeviceSpace<?> device ? device.traffic() : 0;
  }

  /**
   * Returns the bytes since the last call, for the end of a step's line; empty without a device.
   */
  String next() {
    long bytes = total() - before;
    before += bytes;
    return space.isHeap() ? "" : " device-bytes-per-step=" + bytes;
  }
}
