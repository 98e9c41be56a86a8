/**
 * The commands {@code backup} and {@code restore}. {@code BackupRun} lists what is saved, and
 * {@code Restore} puts it back. Both work on an {@code Archive}, which is a tar file or a snapshot
 * in a restic repository.
 */
package io.kittenfs.commands.backup;
