/** Finds the objects and versions that the arguments of a command name. */
package io.kittenfs.commands.selection;
