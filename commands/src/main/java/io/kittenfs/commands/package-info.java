/** What all commands that talk to a store share: the connection, the output and the exit codes. */
package io.kittenfs.commands;
