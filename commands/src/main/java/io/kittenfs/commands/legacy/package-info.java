/** Translates the backups and mirror states of earlier releases as they are read. */
package io.kittenfs.commands.legacy;
