package io.kittenfs.keys;

import java.time.InstantSource;

/** The keys on which protocols are tested behave as those of a cluster. */
class InMemoryKeysTest extends ClusterKeysContract {
  private final ClusterKeys keys = new InMemoryKeys(InstantSource.system());

  @Override
  protected ClusterKeys keys() {
    return keys;
  }
}
