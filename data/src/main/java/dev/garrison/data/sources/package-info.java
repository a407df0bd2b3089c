/** Packs the sources of rows into workers, and judges them. Not API. */
package dev.garrison.data.sources;
