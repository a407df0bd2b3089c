/** Reads the parts of a workbook that the library does not. */
package dev.garrison.data.workbooks;
