/**
 * Large values, each in its own file: staging, reading, removing, and fetching them from other
 * copies.
 *
 * <h2>Large values are files</h2>
 *
 * <p>Values up to 64 KiB lie in LevelDB, larger ones in a file that the record names. LevelDB
 * rewrites what it holds: with values of 1 MB it wrote four bytes for each byte stored, at 75 MB/s;
 * files take 600 MB/s. A file costs a sync and a later removal, so small values stay inside. Files
 * become as fast between 64 and 256 KiB ({@code bench/threshold.sh}); the lower bound also keeps
 * 256 writes at once within 16 MiB of heap.
 *
 * <p>A file is complete, synced and renamed before the command that names it, and removed only when
 * the batch that dropped the last reference is durable and no request reads it. A crash in between
 * leaves an orphan, removed after a day. The rename is not synced: a store that opens gives each
 * staged file with correct checksums its final name.
 *
 * <p><b>Checksums.</b> The value in a file is followed by a CRC-32C for each 256 KiB ({@code
 * BlobTrailer}). Reads check these, also for a range; the daily verification and each transfer
 * between workers check the record's digest, too. A file that was stored without a trailer stays
 * so, and a read of the whole value checks its SHA-256.
 *
 * <ul>
 *   <li>For each byte: read. Copies: from the file to a buffer, from there to the socket. Digests:
 *       CRC. System calls for 1 MiB: 12; 68 for more than 32 readers.
 *   <li>For each byte: write. Copies: socket, Jetty, heap, Java's own buffer, file. Digests:
 *       SHA-256, CRC; with S3 also MD5. For a part, the SHA-256 is only that of the whole ({@code
 *       ValueDigests}). System calls for 1 MiB: about 65.
 * </ul>
 *
 * <p>A SHA-256 or MD5 that an S3 client sends is computed once, if the process that receives the
 * request also owns the key.
 *
 * <p><b>Uploads in parts.</b> Completing an upload creates a directory with hard links to the files
 * of its parts, and an index ({@code JoinedBlob}). The key's record refers to this directory by a
 * blob id, as it would to a single file. So log commands, undo and slot moves treat both alike.
 * Each member of a group links its own files; one that lacks some fetches only those ({@code
 * PartAssembly}), and one that cannot link them receives the value as one file. The owner computes
 * the SHA-256 of the whole in the background as parts arrive ({@code UploadDigests}), and the
 * completion reads only the parts that are not hashed yet.
 *
 * <p><b>Copies.</b> The copy of a value, or of whole parts of it, is such a directory with links to
 * the source's files ({@code LinkableFiles}). The source may be in any store of the same worker. No
 * file changes once it is complete, and the file system counts its names, so removing or repairing
 * one blob leaves the others as they are. Each worker checks its files before it links them, unless
 * they are less than an hour old. So a move cannot drop a good source for a damaged copy. If a
 * check or a link fails, the bytes are copied, which repairs or reports a damaged source. No
 * counter knows of shared files: erasing a kept value may free less than its size.
 *
 * <h2>With three copies</h2>
 *
 * <p>Files of values over 64 KiB travel beside the log. The leader sends the file to the other
 * members while it still receives it. All sync side by side, and it proposes the record once a
 * majority has the file on disk. A copy that applies a record without its file fetches it from any
 * other; until then it counts as {@code missing_blobs}. In the log, each value would be written
 * twice, and small writes would wait behind it. Ratis' DataStream was rejected: one dead member
 * fails every upload.
 *
 * <ul>
 *   <li>A refused write removes its files again. If the fate of a write is unknown, its files stay
 *       and the search for orphans decides.
 *   <li>A member removes an orphan only when it has as many commands as the leader by then.
 *   <li><b>No member is sent bytes that it has</b> ({@code ValueSource}). One that passes a
 *       client's value on to the leader keeps it, and gives it the leader's name if the digests
 *       agree. For a copy, each member links or reads its own files.
 *   <li><b>Members in the leader's process need no network</b> ({@code LocalReceiver}). Each reads
 *       the leader's file from the page cache at its own pace, and compares a CRC-32C instead of
 *       the SHA-256. It writes past the page cache ({@code DirectWrites}). The leader's own file
 *       stays cached, because clients and the digest of an upload read it.
 *   <li>If such a short cut or the first stream fails, the whole file follows. It begins with
 *       {@code Expect: 100-continue}, so that the 507 of a full disk is not lost.
 *   <li><b>Only silence ends a transfer</b>, after 30 seconds. A sender cannot see progress through
 *       the buffers of a slow line, so the receiver reports it each second with a {@code 102
 *       Processing} ({@code ProgressReports}).
 *   <li><b>On a full line, the majority comes first</b> ({@code BlobFanOut}). The leader then sends
 *       to one member, and the third fetches the file from that one. The client is held back to the
 *       speed of the line, so it never waits long for its answer.
 * </ul>
 */
package io.kittenfs.store.blob;
