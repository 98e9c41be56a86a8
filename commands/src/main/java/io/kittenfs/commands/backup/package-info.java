/** The commands {@code backup} and {@code restore}, and their archive. */
package io.kittenfs.commands.backup;
