/** The commands {@code token} and {@code user}. */
package io.kittenfs.commands.accounts;
