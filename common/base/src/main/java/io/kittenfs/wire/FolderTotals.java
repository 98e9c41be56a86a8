package io.kittenfs.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * What a request about all keys below a prefix has found and done so far.
 *
 * @param notOlder how many stay, because their kept value is not the older one
 * @param lost how many stay, because the value that is wanted is no longer kept
 * @param overtaken how many stay, because they have changed since they were listed
 * @param deleted null unless keys are deleted
 * @param restored null unless keys are restored
 */
public record FolderTotals(
    long keys,
    long bytes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long notOlder,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY) long lost,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long overtaken,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long deleted,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long restored) {}
