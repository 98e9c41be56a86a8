/** The commands that change where data is kept: groups, their members and their slots. */
package io.kittenfs.master.registry.placement;
