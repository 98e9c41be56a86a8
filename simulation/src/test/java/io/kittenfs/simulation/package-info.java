/**
 * A whole cluster in virtual time: the real master, workers and stores, on simulated threads,
 * network and databases. A seed decides everything, so each run can be repeated. Begin with {@code
 * RandomRun}; docs/design/simulation.md has the design.
 *
 * <h2>A random run</h2>
 *
 * <p>{@code RandomRun} starts two to four workers, with a secret, and one copy or three. Twelve
 * clients send 1,000 reads and conditional writes of a few keys through all nodes, and another
 * stores large values. Three consumers follow the feed, stall, change nodes and go back to older
 * cursors. Two S3 clients sign with a token, and store, upload in parts, copy and delete objects,
 * while the owner of their bucket replaces that token and sets a lifecycle rule. For two seeds of
 * three, each master shares its process with a worker in a {@code KittenServer}, as with {@code
 * kittenfs serve}; otherwise they run apart, as their jars do. Meanwhile:
 *
 * <ul>
 *   <li>processes are killed, stopped in an orderly way and frozen;
 *   <li>disks are full or very slow for a while, and the file of a large value is damaged;
 *   <li>one node or all lose their power, also in the middle of a write;
 *   <li>nodes are cut off and then asked for keys that others have just written, links fail in one
 *       direction, and requests arrive late;
 *   <li>ports of a machine are closed in one direction, or its link to one other machine is cut;
 *   <li>workers join and are drained, and the number of copies changes;
 *   <li>the master or a member loses its disk, and silent members are replaced.
 * </ul>
 *
 * <p>More than half of the runs have three machines with a master each. There, administrators
 * create and delete tokens and reserve indices; the acting master is interrupted in a decision;
 * machines are cut off, vanish, and return empty or from a backup. No acknowledged decision may be
 * undone, no index or group id given twice, and ten seconds after the loss of a machine both others
 * must have created a token.
 *
 * <p>Afterwards the cluster must come to rest by itself. Every key must be readable and listed, the
 * history must be linearizable, each consumer must have the list, and no node may have logged an
 * error that the faults do not explain.
 *
 * <p>Each read of an object must show the last acknowledged write, or one whose outcome is unknown
 * ({@code ObjectModel}). In the end the rule must have deleted the old objects below its prefix and
 * no others, and every node must refuse the deleted tokens.
 *
 * <p>A machine is then half cut off ({@code HalfCutMachine}). With three copies, the others must
 * serve all keys ten seconds later. A machine that does not must report {@code not-ready} and, with
 * three copies, fail {@code /ready/here}; {@code /health} must stay 200 everywhere. Torture makes
 * the same check ({@code Availability}), and has the same S3 clients.
 *
 * <p>{@code Scenario} runs steps that are written by hand, as in {@code RecoveryIT}. They can also
 * change records, remove files and set clocks.
 *
 * <h2>Limits</h2>
 *
 * <p>{@code tests/torture.sh} covers most of what the simulation cannot:
 *
 * <ul>
 *   <li>Ratis, LevelDB, Jetty, TLS and the shortcut for repeated reads do not run.
 *   <li>A closed port drops only HTTP, and a slow disk stalls either its whole process or only the
 *       logs that it leads.
 *   <li>Tasks change only where they wait, so races between two statements do not show.
 *   <li>Files outside the databases lose nothing with the power. Only large values take space. On a
 *       bad disk, the databases and the worker's checks fail, but other files only when it is
 *       unmounted. Each process has one worker, so overlays are tested by {@code
 *       tests/bad-disks.sh}.
 *   <li>Clocks differ by less than half a second. Only at the end of a random run, without other
 *       faults, that of one machine is wrong by days ({@code WrongClocks}).
 *   <li>A disk is lost or damaged only while all copies are complete, and no worker joins a single
 *       master that has just lost its disk.
 * </ul>
 *
 * <h2>What is replaced</h2>
 *
 * <p>A node gets everything outside itself from its {@code Machine}.
 *
 * <ul>
 *   <li>time and threads: {@code SystemScheduler} is replaced by {@code Simulator}, one event at a
 *       time
 *   <li>HTTP: Jetty and Javalin is replaced by {@code SimulatedRequest}; routes, guards and
 *       forwarding are real
 *   <li>databases: LevelDB is replaced by {@code MemoryEngine}, which loses unsynced writes with
 *       the power
 *   <li>consensus: Ratis is replaced by {@code FakeConsensus}, a small Raft; the log and its lease
 *       are real
 * </ul>
 *
 * <p>Nodes use blocking code, so a task that waits keeps its thread, and the simulator passes the
 * turn to another. Only one thread runs at a time. This works because every wait goes through the
 * {@code Scheduler}. A task that waits in another way, such as for a monitor that a waiting task
 * holds, stalls the simulation, which reports its stack after a minute.
 */
package io.kittenfs.simulation;
