/**
 * Reads tables as people save them. Not an API.
 *
 * <p>{@code TableFile} gives a file's rows. {@code Inference}, or {@code Matching} under a schema,
 * chooses the {@code Field}s that turn cells into raw values. {@code SchemaFit} learns a schema
 * from these, and {@code RowEncoder} makes a model's inputs of them.
 */
package dev.garrison.data.tables;
