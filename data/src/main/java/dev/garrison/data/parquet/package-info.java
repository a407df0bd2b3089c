/**
 * Reads flat Parquet files. Not an API.
 *
 * <p>Apache Parquet decodes the footers and pages. Its own file reader needs Hadoop and holds whole
 * row groups in memory, so this package hands it one page at a time.
 */
package dev.garrison.data.parquet;
