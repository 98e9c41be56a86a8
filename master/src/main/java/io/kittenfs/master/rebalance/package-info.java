/**
 * When slots get their groups and when they move: decisions as pure functions of the facts, the
 * rebalancer that carries them out, the orders to the workers, and the status for users. Knows no
 * routes.
 */
package io.kittenfs.master.rebalance;
