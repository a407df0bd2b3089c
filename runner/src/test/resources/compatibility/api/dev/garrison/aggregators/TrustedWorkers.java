package dev.garrison.aggregators;

import com.google.common.collect.ImmutableSortedSet;

public record TrustedWorkers(int count, ImmutableSortedSet<Integer> ids) {}
