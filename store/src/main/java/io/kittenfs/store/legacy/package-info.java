/**
 * All that the store knows of earlier formats. Their logs, like their rows, are stored data.
 *
 * <p>One migration at open cannot replace this package. A copy that opens does not know which of
 * its last log entries are committed, and must later apply them exactly as the other copies did.
 * And copies compare digests of their rows, so one that rewrote its rows alone would look damaged.
 *
 * <table>
 *   <caption>What each format added</caption>
 *   <tr><th>format<th>release<th>added
 *   <tr><td>2<td><td>given times
 *   <tr><td>3<td><td>the registry, held values and tags
 *   <tr><td>4<td>1.0.0<td>trailers of blobs, joined blobs and the feed
 *   <tr><td>5<td>1.1.0<td>histories, locks, the counters of buckets, and two indexes
 *   <tr><td>6<td>1.2.0<td>timelines, gaps and twins
 *   <tr><td>7<td>1.3.0<td>repairs, queued events, and dates apart from versions
 *   <tr><td>8<td>2.0.0<td>flat commands with named fields, and the arrival of a value
 * </table>
 *
 * <ul>
 *   <li><b>Bytes.</b> Up to format 7, a command was encoded by the position of its fields, and
 *       gained one by being wrapped in another. {@code PositionalReader} makes flat commands of
 *       these. {@code PositionalWriter} wraps them again, only during a rolling upgrade from 1.3.0.
 *   <li><b>Behaviour.</b> Formats 5 and 6 changed what commands do. {@code LegacyTransaction}
 *       chooses the behaviour once for each command, from the command and from the store's rows.
 *   <li><b>Rows.</b> Records stay as they are. {@code StoreUpgrade} adds indexes and counters by
 *       commands, so that all copies agree.
 * </ul>
 *
 * <p>{@code LogsOfThePastIT} replays logs of the earlier releases, and requires their rows.
 */
package io.kittenfs.store.legacy;
