/** Reads another S3 server, and never writes to it. */
package io.kittenfs.commands.foreign;
