/** Data that enters or leaves a store in bulk: moves of slots, exports, imports and snapshots. */
package io.kittenfs.store.transfer;
