/** Writes tables, such as predictions, as CSV or Parquet. Not an API. */
package dev.garrison.data.output;
