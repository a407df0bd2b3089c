/** Controls this process and its children. */
package dev.garrison.core.process;
