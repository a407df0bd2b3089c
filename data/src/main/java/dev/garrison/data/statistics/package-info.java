/** Medians and random draws that give the same bits on every machine. */
package dev.garrison.data.statistics;
