/**
 * Time and threads: the scheduler of a node, queues of tasks, jobs that repeat, and ways to wait.
 */
package io.kittenfs.tasks;
