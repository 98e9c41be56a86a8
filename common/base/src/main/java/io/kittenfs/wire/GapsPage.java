package io.kittenfs.wire;

import io.kittenfs.model.SlotRange;
import io.kittenfs.model.StoreGaps;
import java.util.List;

/**
 * What the histories of one group lack.
 *
 * @param slots the slots that the group owns
 */
public record GapsPage(StoreGaps gaps, List<SlotRange> slots) {}
