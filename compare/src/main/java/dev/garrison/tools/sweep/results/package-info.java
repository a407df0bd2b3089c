/** Reads finished runs into statistics, tables, figures and pages. */
package dev.garrison.tools.sweep.results;
