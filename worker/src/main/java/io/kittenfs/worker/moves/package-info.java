/**
 * Moves slots from this worker to another one: which slot moves when ({@code SlotMover}), the steps
 * at the source ({@code SlotMove}), how they are sent, and the routes of the destination.
 */
package io.kittenfs.worker.moves;
