/** Turns the options of a comparison into those of its runs. */
package dev.garrison.compare.options;
