/** Pages for a browser: self-contained files, and a server that shows them while they change. */
package dev.garrison.runner.pages;
