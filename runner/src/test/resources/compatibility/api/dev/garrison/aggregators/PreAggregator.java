package dev.garrison.aggregators;

public interface PreAggregator {
  Proposals apply(Proposals proposals);

  default int rowsFor(int n) {
    return n;
  }
}
