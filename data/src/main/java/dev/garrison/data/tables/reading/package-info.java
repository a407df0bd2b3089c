/** The first stage: turns files into rows, and cells into raw values. Not an API. */
package dev.garrison.data.tables.reading;
