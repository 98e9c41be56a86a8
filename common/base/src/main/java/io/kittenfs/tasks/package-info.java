/**
 * Work in the background: the scheduler with the threads of a node, queues of tasks, and jobs that
 * repeat. Uses {@code error}.
 */
package io.kittenfs.tasks;
