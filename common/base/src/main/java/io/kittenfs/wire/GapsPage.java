package io.kittenfs.wire;

import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.cluster.SlotRange;
import java.util.List;

/**
 * What the histories of one group lack.
 *
 * @param slots the slots that the group owns
 */
public record GapsPage(StoreGaps gaps, List<SlotRange> slots) {}
