/** Inspects graphs that come from files. Not a supported API. */
package dev.garrison.experiments.imported.safety;
