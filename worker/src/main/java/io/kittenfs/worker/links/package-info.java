/**
 * Which members of a group can call each other, and the hand-over by a leader that some cannot
 * call. Raft does not notice that, because it uses another port and only the leader's own calls.
 */
package io.kittenfs.worker.links;
