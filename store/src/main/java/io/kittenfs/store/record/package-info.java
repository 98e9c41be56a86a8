/**
 * The rows of a store: their keys, their formats and their meaning.
 *
 * <h2>Layers</h2>
 *
 * <p>A slot has more than its visible records ({@code Layer}): one layer keeps deleted and replaced
 * values, at most one for each key, and one the results of writes with an {@code Idempotency-Key}.
 * A layer is a generation of its own, whose number has one more bit. So all that works on
 * generations works on layers: counters, digests, sweeps, snapshots, moves. An index by time
 * removes the oldest records first.
 *
 * <ul>
 *   <li>The command that replaces a value also keeps it ({@code WriteContext}), and the one that
 *       stores a value also stores its result ({@code RememberedRequest}), so all copies do the
 *       same. The file of a large value stays where it is.
 *   <li>The right safe_write uses a third layer, for held values, which a full disk does not touch.
 *   <li>The master sends the time for which values are kept, and a worker saves it in {@code
 *       identity.json}. Until it has received one, it adds nothing to the layers and removes
 *       nothing.
 * </ul>
 *
 * <h2>Rows of values</h2>
 *
 * <p>Records lie by hash, so each new table overlaps all others, and compactions rewrite a record
 * once for each level and more. A value over 1 KiB that has no file therefore gets a row of its own
 * under a rising number, in the same batch as its record ({@code ValueRows}). A table of such rows
 * overlaps no older one, so LevelDB moves it down without rewriting it. Undo, versions and tags
 * rewrite only the record. The row is deleted in the batch that removes its record. The numbers are
 * the same on all copies of a store; a move sends the bytes, and they get a new number.
 *
 * <h2>Formats</h2>
 *
 * <p>A new kind of row or field must wait for the {@code UpgradeGate}, also with one copy, since
 * records move with their slots. Stored rows are never rewritten for a new format; {@code
 * store.legacy} has the reason.
 *
 * <h2>Histories</h2>
 *
 * <p>The history of a key is its present value, its one kept value, and any number of held values
 * and versions ({@code KeyHistory}). Each is one row; nothing points to the newest, so no pointer
 * can be stale. The id of an entry is the version with which it was first stored ({@code Origin}).
 * Held values and versions lie under 24 bytes of the key's hash and the inverted id, so those of a
 * key are together, the newest first, and apart from all that ordinary reads and lists touch. The
 * version {@code null} has the address of id 0. The index of former values counts the entries of a
 * key in each layer, so that no seek passes the deleted rows of other keys.
 *
 * <p>{@code History} makes all changes. Whether a bucket has versions is a row of each store, which
 * a command sets, so even a leader that is cut off from the master obeys it.
 *
 * <h2>The past</h2>
 *
 * <p>Each value knows when it was present ({@code HistoryEntry.spans}), and only these spans show
 * what a key held at a time. The order of entries does not, since some may be removed or added
 * later, nor do the dates that clients give.
 *
 * <p>A command that forgets a span leaves a gap. There is no tombstone for each key: it would keep
 * the name, and take room when a full disk needs it. Instead each folder at the top has one
 * resident row with a few gaps, which grow and are joined. They belong to the store, not to a slot,
 * so each move sends all of them, and a reader asks all groups.
 *
 * <p>Versions must rise, so after a clock was ahead they no longer show the time. Records then have
 * dates of their own ({@code Origin.WriteTimes}), which move with them. {@code JumpState} decides
 * which dates are wrong, and {@code Redating} replaces them.
 *
 * <h2>Indexes</h2>
 *
 * <p>Records lie by hash, so each kind of list has an index of names, in which a page reads only
 * what it returns. The indexes of deleted keys and of uploads follow from the records ({@code
 * ListIndexes}), so moves and backups need not carry them.
 *
 * <h2>Buckets</h2>
 *
 * <p>A store has one row of counters for each bucket, not one for each bucket and slot: a write
 * changes one row, and a list of buckets reads one for each. Like the indexes, they follow from the
 * records, so moves and backups need not carry them. Any first segment may be a bucket, so these
 * rows stay on the disk; only quotas are resident.
 *
 * <h2>Hashes</h2>
 *
 * <p>A record lies under SHA-512/256 of its key. Its first ten bits are the slot. All nodes must
 * agree on it, and a different hash needs a new store layout ({@code FormatCommand}) with a
 * migration. Values have a SHA-256, for which processors have instructions, and which users can
 * compare with {@code sha256sum}.
 */
package io.kittenfs.store.record;
