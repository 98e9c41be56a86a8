/** The command line of both nodes: flags, sizes, environment, version. */
package io.kittenfs.cli;
