/** The tables and charts that comparisons print and save. */
package dev.garrison.compare.output;
