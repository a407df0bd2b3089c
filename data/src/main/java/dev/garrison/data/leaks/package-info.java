/** Finds the reasons why a table's test scores may not hold for new rows. Not API. */
package dev.garrison.data.leaks;
