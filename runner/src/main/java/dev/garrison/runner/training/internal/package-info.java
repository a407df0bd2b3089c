/** Parts of a run that must be public to be found. Not a supported API. */
package dev.garrison.runner.training.internal;
