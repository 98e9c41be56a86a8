/**
 * Moves slots from this worker to another one: which slot moves when ({@code SlotMover}), the steps
 * at the source ({@code SlotMove}), how they are sent, and the routes of the destination. Uses
 * {@code kv} (for the open store), {@code client}, {@code cluster}, {@code http}, {@code
 * http.server}, {@code store}, {@code store.record}, {@code wire}, {@code model}, {@code tasks} and
 * {@code error}.
 */
package io.kittenfs.worker.moves;
