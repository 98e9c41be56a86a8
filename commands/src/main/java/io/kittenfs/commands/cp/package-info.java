/** The command {@code cp}: uploads and downloads of files and folders. */
package io.kittenfs.commands.cp;
