/** Nodes as processes in the background: the commands {@code up}, {@code down} and {@code demo}. */
package io.kittenfs.app.background;
