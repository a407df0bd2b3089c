/** Interfaces by which a model or an experiment says what is special about it. */
package dev.garrison.experiments.traits;
