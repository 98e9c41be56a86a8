/** The command {@code diff}, which compares folders, parts of the store and S3 buckets. */
package io.kittenfs.commands.diff;
