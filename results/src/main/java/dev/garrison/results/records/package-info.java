/** Records of a run whose types are not part of the API. */
package dev.garrison.results.records;
