/** The commands {@code status} and {@code cluster}. */
package io.kittenfs.commands.cluster;
