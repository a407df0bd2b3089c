/**
 * What a file says about its cells beyond their text: units, time zones and row names. Not an API.
 */
package dev.garrison.data.cells;
