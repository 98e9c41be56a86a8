/** The places for backups: a directory, or a folder in the bucket of an S3 server. */
package io.kittenfs.commands.targets;
