/** What the cluster's packages share with each other and with the runner. */
package dev.garrison.cluster.internal;
