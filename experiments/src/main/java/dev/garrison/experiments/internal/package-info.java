/**
 * Small parts that data sets, partitions and models share, such as random draws, formats of data
 * and marks on models. Those that tables need are in the module {@code data}. Not an API.
 */
package dev.garrison.experiments.internal;
