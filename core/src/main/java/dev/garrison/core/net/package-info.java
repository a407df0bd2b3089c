/** Settings for reaching other machines: the HTTP proxy, and whether to download. */
package dev.garrison.core.net;
