/** Models that are only named tensors, since the sites have their code. Not an API. */
package dev.garrison.experiments.tensors;
