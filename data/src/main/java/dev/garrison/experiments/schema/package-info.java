/** How raw examples become a model's inputs, and what its outputs mean. */
package dev.garrison.experiments.schema;
