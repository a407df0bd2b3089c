/**
 * Downloads, reads and generates examples, and holds the pipeline that decodes, crops and augments
 * images. The entry to tables, {@code CsvTable}, is in the module {@code data}.
 */
package dev.garrison.experiments.datasets;
