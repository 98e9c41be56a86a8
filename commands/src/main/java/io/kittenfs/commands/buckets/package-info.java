/** The command {@code bucket}. */
package io.kittenfs.commands.buckets;
