/** The folders of the runs that a comparison starts, and what it reads back from them. */
package dev.garrison.compare.folders;
