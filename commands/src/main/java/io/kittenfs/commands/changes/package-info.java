/** The commands {@code rm} and {@code undo}. */
package io.kittenfs.commands.changes;
