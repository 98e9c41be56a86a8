/**
 * The directories of a server, one for each disk, and the commands that an operator runs on them.
 */
package io.kittenfs.app.disks;
