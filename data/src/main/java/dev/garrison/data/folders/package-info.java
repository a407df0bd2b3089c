/**
 * Finds out which files of a folder belong to a table, by their names and by commit logs. Not an
 * API.
 */
package dev.garrison.data.folders;
