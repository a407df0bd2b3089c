/** What the module for Spark calls, within Spark's processes and in a class loader of its own. */
package dev.garrison.deploy.spark;
