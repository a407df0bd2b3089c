package dev.garrison.experiments.traits;

/** Marks a model whose whole graph comes from the bundled layers. */
public interface Layered {}
