/**
 * Moves slots from this worker to another one: which slot moves when ({@code SlotMover}), the steps
 * at the source ({@code SlotMove}), how they are sent, and the routes of the destination.
 *
 * <p>How a slot moves from one group to another while clients read and write, without ever having
 * two owners.
 *
 * <h2>Who owns a slot</h2>
 *
 * <p>The stores decide, not the map: each store keeps a state per slot (role, epoch, move) and
 * changes it by commands. A write checks it at the instant it is applied, a read after it has read.
 * Some node always has an old map; if the map decided, that node could write to a worker that has
 * given the slot away.
 *
 * <h2>The steps</h2>
 *
 * <p>The source leads the move ({@code SlotMove}); the destination only answers. From the release
 * on, each step takes a list of slots; a slot with keys is a list of one.
 *
 * <ul>
 *   <li>Step: begin: log changes from here on. At the source ({@code MoveStep}; command): {@code
 *       BEGUN}, {@code IMPORTING}; {@code MoveOutCommand.Begin}. At the destination (route;
 *       command): {@code import}; {@code MoveInCommand.Begin}.
 *   <li>Step: copy records, then changes, in ever shorter rounds. At the source ({@code MoveStep};
 *       command): {@code COPIED}, {@code CAUGHT_UP}. At the destination (route; command): {@code
 *       records}; {@code ImportCommand}.
 *   <li>Step: freeze: writes wait while the last changes go over; counters and digests must agree.
 *       At the source ({@code MoveStep}; command): {@code FROZEN}, {@code EQUAL}; {@code
 *       MoveOutCommand.Freeze}. At the destination (route; command): {@code last-records}; {@code
 *       MoveInCommand.Seal}.
 *   <li>Step: release: the source stops answering. At the source ({@code MoveStep}; command):
 *       {@code RELEASED}; {@code MoveOutCommand.Release}.
 *   <li>Step: own: the destination has the slot, one epoch higher. At the source ({@code MoveStep};
 *       command): {@code OWNED}. At the destination (route; command): {@code own}; {@code
 *       MoveInCommand.Own}.
 *   <li>Step: confirm: the source drops its copy. At the source ({@code MoveStep}; command): {@code
 *       CONFIRMED}; {@code MoveOutCommand.Confirm}.
 *   <li>Step: give up. At the source ({@code MoveStep}; command): {@code MoveOutCommand.Abandon},
 *       or {@code Reclaim} after the release. At the destination (route; command): {@code abandon};
 *       {@code MoveInCommand.Abandon}.
 * </ul>
 *
 * <p><b>Release comes before own.</b> The other order would have two owners for an instant. So the
 * slot is nowhere for some milliseconds, and requests wait.
 *
 * <p><b>Before the release the move can be given up at any time</b>, without effect. It is not
 * resumed: a slot is a thousandth of the keys, and copying it again is cheap. A source that fails
 * cannot give up, so the destination drops an import after a minute without a stream.
 *
 * <p><b>After the release it only goes forward.</b> The destination may own the slot already, with
 * its answer lost. {@code OwnershipTransfer} repeats the steps from the release on until it
 * answers, also after a restart. If the destination does not know the import, it remembers never to
 * own it, and the source takes the slot back, two epochs on. It also does so if the destination was
 * removed from the cluster and no later owner is known. The price: while the destination is down at
 * this point, the slot's keys are a 503.
 *
 * <p><b>Steps may come late or twice.</b> Each carries slot, epoch and the number of the move,
 * changes something only if it fits exactly, and answers the same when repeated.
 *
 * <p><b>Versions</b> rise over moves, and deletes take one, too. A key never expires by a clock
 * that is behind the store's last version, so an expired key does not reappear at another worker.
 *
 * <h2>Pace</h2>
 *
 * <p>Four slots of a source move at once, because a move mostly waits for disks. While clients use
 * the worker, it moves one slot at a time and pauses for {@code --move-pause} after each that holds
 * keys: on two cores, four at once would leave readers a tenth of their rate. The pause has one
 * length, so that the longest possible duration of a rebalance is known. A drained worker does not
 * pause.
 *
 * <p>A source moves its slots in rising order, so that LevelDB need not skip the deleted rows of
 * those that have left. Empty slots go up to 128 at a time, without the copying; each is taken or
 * refused by itself.
 *
 * <h2>What the master keeps</h2>
 *
 * <p>The registry has owner, epoch and standing of all slots in one row, and the plan of a
 * rebalance in another. Progress is not stored: a move is still to be done while its slot belongs
 * to the source. So a restarted master, or one that got its map back from the workers, orders
 * exactly what is left.
 *
 * <ul>
 *   <li>Only a registry that never knew an epoch may create a first map. {@code DELETE /clear}
 *       keeps the highest epoch.
 *   <li>Slots given away with {@code accept_loss} get an epoch 32 above the highest, so that an
 *       unknown move cannot win.
 *   <li>Each worker reports where its slots may be moving. A worker is removed only when all others
 *       have reported that they send it nothing, or when it is down and removed with {@code
 *       ?discard=true}.
 *   <li>A worker compares the map with its disk and reports slots that it lost. They get no new
 *       owner before the loss is accepted.
 *   <li>Known gap: a master that lost its disk creates a second map if the only worker that reports
 *       was away since before the first.
 * </ul>
 *
 * <p>Tests: {@code SlotMoveModelTest}, {@code CrashAtEachStepOfAMoveIT}, {@code
 * CrashDuringMoveTest}, {@code PlannerTest}, {@code MovePaceTest}.
 */
package io.kittenfs.worker.moves;
