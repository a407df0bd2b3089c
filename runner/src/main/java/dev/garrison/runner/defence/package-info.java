/** A defence as a value, and the properties that follow from its stages. */
package dev.garrison.runner.defence;
