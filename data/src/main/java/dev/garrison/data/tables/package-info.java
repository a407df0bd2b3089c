/**
 * Reviews and splits tables for training, shards, sites and predictions. Not an API.
 *
 * <p>A table passes three stages, each of which knows only those before it. In {@code reading},
 * {@code Field}s turn a {@code TableFile}'s cells into raw values. In {@code inference}, {@code
 * Inference} chooses the fields and {@code SchemaFit} learns a schema. Here, {@code TableReview}
 * checks the rows and acts on what it finds.
 */
package dev.garrison.data.tables;
