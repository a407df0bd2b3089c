/** Reads finished runs into statistics, tables, figures and pages. */
package dev.garrison.compare.sweep.results;
