/** Holds what the parts of a run remember between steps: vectors, and typed values beside them. */
package dev.garrison.core.state;
