/**
 * Reads and writes a repository of restic, in the format of restic's design document. It knows
 * nothing of objects or stores.
 *
 * <p>A repository is correct at every moment, so a program may be killed at any step. Packs are
 * written before the index that names them, and the index before the snapshot. Removal goes the
 * other way. A pack that no index names is read by its own header, so an interrupted run loses at
 * most the packs that were on their way.
 *
 * <p>Memory does not grow with the repository. The index is a table in temporary files, and a blob
 * that is larger than a chunk, such as the tree of a large folder, passes through a temporary file.
 *
 * <p>Chunks have a fixed size, unlike restic's. An object is replaced as a whole, so cuts that
 * follow the content would rarely save much, and they cost a further pass over all bytes.
 */
package io.kittenfs.commands.restic;
