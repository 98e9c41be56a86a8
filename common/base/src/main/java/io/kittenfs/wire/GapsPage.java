package io.kittenfs.wire;

import io.kittenfs.model.bucket.StoreGaps;
import io.kittenfs.model.cluster.SlotRange;
import java.util.List;

/**
 * A group's report of the periods for which its key histories are incomplete.
 *
 * @param slots the slots that the group owns
 */
public record GapsPage(StoreGaps gaps, List<SlotRange> slots) {}
