/**
 * Vectors in a memory, which is the Java heap or that of a device such as a GPU.
 *
 * <p>Rules, attacks and workers decide in Java, on a few numbers for each pair of rows. A {@link
 * dev.garrison.aggregators.space.RowSpace} makes the passes over the coordinates where the rows
 * lie.
 */
package dev.garrison.aggregators.space;
