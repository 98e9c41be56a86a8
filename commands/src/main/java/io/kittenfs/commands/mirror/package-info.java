/** The commands that follow the feed of changes. */
package io.kittenfs.commands.mirror;
