/** Filters that follow each worker of an asynchronous server from one gradient to the next. */
package dev.garrison.aggregators.asynchronous;
