/**
 * Directories and files that survive a power failure: locks, synced files, free disk space; and the
 * limit of open files.
 */
package io.kittenfs.files;
