/**
 * Time and threads: the scheduler of a node, queues of tasks, jobs that repeat, and ways to wait.
 *
 * <h2>Background work</h2>
 *
 * <p>Each node has one {@code Scheduler}: a clock, a timer and a pool of threads. A simulation
 * replaces it. A {@code TaskQueue} runs tasks on it one at a time, and a {@code Job} repeats a step
 * on such a queue. Heartbeats, the master's planning, moves, scrubs and the upkeep of each store
 * are jobs. None holds a thread while it pauses, and none is interrupted, because that could cut
 * off a write.
 */
package io.kittenfs.tasks;
