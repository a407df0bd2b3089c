/** Compares new rows with what a schema says about the training rows. Not an API. */
package dev.garrison.data.drift;
