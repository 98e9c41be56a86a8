/**
 * Moves objects and folders: {@code POST /kv:move}. A dry run plans the move. Its client shows the
 * effects, and then sends the steps one by one or in batches.
 *
 * <p>A step stores the target before it deletes the source, because the two keys may have different
 * owners. So a failure leaves the object under both names, and never under none.
 */
package io.kittenfs.kv.move;
