/** Reads grids, ours and ByzFL's, into the settings of their cells. */
package dev.garrison.compare.sweep.grid;
