/** Makes and follows many runs, for sweeps, red teams and studies. Not an API. */
package dev.garrison.compare.batch;
