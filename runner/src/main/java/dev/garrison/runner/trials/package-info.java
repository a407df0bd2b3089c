/** Compares ways to train by source, in short runs that are scored on held-out items. */
package dev.garrison.runner.trials;
