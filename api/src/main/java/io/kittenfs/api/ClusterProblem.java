package io.kittenfs.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * Something that is wrong in a cluster.
 *
 * @param type machine-readable, such as {@code worker-down}
 * @param text what is wrong
 * @param remedy what to do, with commands in backticks
 * @param planned whether it is work that an operator has started; not written when false
 * @param secondary whether it follows from another problem in the list, and ends with that one; not
 *     written when false
 */
public record ClusterProblem(
    String type,
    String text,
    String remedy,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean planned,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean secondary) {}
