/**
 * The worker: its wiring, its routes and its command line.
 *
 * <h2>Bad disks</h2>
 *
 * <p>A {@code WorkerSupervisor} runs each worker. Every second it checks, without writing, that the
 * path still leads to the disk and that a file opens for writing. Only after a sign of a fault does
 * it try a write. Each heartbeat has the faults of all disks of its process, because the worker of
 * a bad one may not run.
 *
 * <p>{@code DiskHealth} has the one state of a disk, and {@code WorkerDisk} its bytes, which no
 * fault changes. {@code SpaceGuard} refuses writes according to both. It erases values that are
 * kept for undo only if the disk would take writes without them.
 *
 * <p>The supervisor reopens a store that has no other copy by restarting the worker. A replicated
 * copy may fail alone, so {@code ReplicaSupervisor} reopens it while the other copies go on.
 *
 * <p>Opening a database and giving a slot away both need durable writes. So for a disk that can
 * only be read, an ordinary worker runs in an {@code Overlay} on another disk, and the store needs
 * no read-only mode. The registry is small, so {@code FailoverDatabase} writes it anew elsewhere.
 *
 * <p>The engine in C++ cannot be kept from a SIGBUS, and the one in Java maps nothing. Choosing
 * between them by the risk is simpler than guarding each access, and keeps the speed of a single
 * disk.
 *
 * <h2>A heartbeat</h2>
 *
 * <p>Each second a worker sends which slots its groups own, how its copies stand, and how full its
 * disk is. The reply has what changed in the map, and orders: slots to move, copies to open or give
 * up, groups to hand over. Every order can arrive late or twice without harm.
 */
package io.kittenfs.worker;
