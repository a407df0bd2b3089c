/** Manifests that run a cluster on Kubernetes. */
package dev.garrison.deploy.kubernetes;
