/** Findings about a table, and their grouping into one line for each cause. */
package dev.garrison.data.notes;
