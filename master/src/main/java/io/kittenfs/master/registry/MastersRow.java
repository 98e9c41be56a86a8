package io.kittenfs.master.registry;

import io.kittenfs.wire.cluster.Masters;

/**
 * The masters in the registry.
 *
 * @param masters null in a cluster that always had a single master
 * @param decided the version of the view after the last decision that this registry contains
 *     completely; 0 without masters
 */
record MastersRow(Masters masters, long decided) {
  static final MastersRow NONE = new MastersRow(null, 0);
}
