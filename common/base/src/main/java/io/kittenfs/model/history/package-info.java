/** The past of objects, and the clocks that date it. */
package io.kittenfs.model.history;
