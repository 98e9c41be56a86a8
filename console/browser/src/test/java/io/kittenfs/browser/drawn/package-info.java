/**
 * Draws the console's actions, runs them in a browser, and compares the store with a model. The
 * model knows only the store's state and what the console has asked; it uses no plan of the
 * product. {@link io.kittenfs.browser.drawn.Sequence} is the entry.
 */
package io.kittenfs.browser.drawn;
