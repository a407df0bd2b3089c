/** Installs the libraries with which TensorFlow computes on NVIDIA's GPUs. */
package dev.garrison.deploy.gpu;
