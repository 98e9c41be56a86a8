package io.kittenfs.e2e.requests;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A valid request, from which invalid ones are made.
 *
 * @param node {@code master}, {@code worker} or {@code any}
 * @param target with placeholders in braces, such as {@code {key}}
 * @param guard a parameter that always turns the request into a 400, for requests that would
 *     destroy what the others need
 * @param body may be empty
 */
record GoodRequest(String node, String method, String target, Optional<String> guard, String body) {
  private static final Pattern LINE =
      Pattern.compile("(\\w+) ([A-Z]+) (\\S+)(?: unless (\\S+))?(?: with (.*))?");

  /** Requests for all routes. In a body, {@code ~} ends a line. */
  private static final String ALL =
      """
      any GET /kv/{key}
      any HEAD /kv/{key}
      any GET /kv/{key}?consistency=stale&max_stale={time}
      any PUT /kv/{key}?ttl={time} with value=a+cat
      any PUT /kv/{key} with hello
      any PUT /kv/{key} with --x~Content-Disposition: form-data; name="file"; filename="a.txt"~~hello~--x--~
      any PUT /kv?key={key} with hello
      any PATCH /kv/{key}?ttl={time}
      any DELETE /kv/{key}
      any DELETE /kv/{key}?forever=true
      any POST /kv:undo/{key}
      any GET /kv:held/{key}
      any PUT /kv:held/{key} with hello
      any GET /kv:versions?prefix={key}&delimiter=/&after={key}&limit={number}
      any GET /kv:versions?prefix={key}&at={time}
      any GET /kv:versions?prefix={key}&totals=true
      any DELETE /kv:versions?prefix={key}&exact=true&dry_run=true unless unknown=1
      any DELETE /kv:versions/{key}?dry_run=true unless unknown=1
      any POST /kv:protect?prefix={key}&exact=true&dry_run=true unless unknown=1
      any GET /kv:versions/{key}
      any GET /kv:versions/{key}?version=0000018bcfe56800
      any PUT /kv:versions/{key}?version=0000018bcfe56800&kind=held with hello
      any PATCH /kv:versions/{key}?version=0000018bcfe56800&remove=true
      any POST /kv:undo/{key}?version=0000018bcfe56800
      any POST /kv:undo?prefix={key}&exact=true&at={time}&dry_run=true unless unknown=1
      any POST /kv:undo?prefix={key}&exact=true&since={time}&dry_run=true unless unknown=1
      any GET /kv?prefix={key}&deleted=true
      any GET /kv?prefix={key}&delimiter=/&after={key}&limit={number}
      any GET /kv/?limit=3
      any DELETE /kv?prefix={key}&exact=true&dry_run=true unless unknown=1
      any POST /kv:batch with {"put": "a", "value": "text", "ttl": "10m"}~{"get": "a"}~{"delete": "a", "if_match": "\\"1\\""}
      any POST /kv:batch with {"put": "b", "base64": "AAEC", "content_type": "text/plain", "if_none_match": "*"}
      any POST /kv:batch with {"move": "a", "to": "b", "if_match": "\\"1\\"", "replace": "*"}
      any POST /kv:move?dry_run=true with {"moves": [{"key": "a", "to": "b"}, {"prefix": "box/", "to": "new/"}], "buckets": true}
      any POST /kv:move?dry_run=true&steps=true with {"moves": [{"prefix": "box/", "to": "new/"}]}
      any POST /kv:sign with {"key": "a", "method": "GET", "ttl": "1h"}
      any GET /kv/{key}?token=00112233aabb&until={number}&signature=00112233
      any GET /explain/{key}
      any GET /map
      any GET /stats
      any GET /metrics
      any GET /health
      any GET /ready
      any GET /ready/here
      any GET /openapi.yaml
      any GET /
      any GET /gets?limit={number}
      any DELETE /clear unless unknown=1
      any POST /close unless unknown=1
      any GET /close unless unknown=1
      worker PUT /put/{key}?ttl={time} with value=a+cat
      worker PUT /put/{key} with --x~Content-Disposition: form-data; name="value"~~hello~--x--~
      worker GET /get/{key}
      worker GET /get?key={key}
      worker HEAD /get/{key}
      worker DELETE /delete/{key}
      worker POST /worker/{number}
      worker POST /clone/{number}?replace=true unless unknown=1
      worker GET /clone/{number} unless unknown=1
      worker GET /getindex
      worker POST /adopt unless unknown=1
      worker GET /entries?after={key}&limit={number}
      worker DELETE /entries/00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff
      worker POST /heartbeat with {}
      worker GET /local/kv/{key}
      worker GET /local/held/{key}
      worker GET /local/versions/{key}?undo=true&version=0000018bcfe56800
      worker GET /local/histories?prefix={key}&kind=HISTORY&before={number}&limit={number}
      worker PUT /local/kv/{key}?ttl={time} with hello
      worker GET /local/kv?prefix={key}&after={key}&limit={number}&group={number}
      worker GET /local/explain/{key}?group={number}
      worker GET /local/slots?group={number}
      any GET /local/trace?after={key}&prefix={key}&name=ci&kind=failure
      worker POST /local/heartbeat
      worker POST /local/peers with {"worker": 7, "reach": {"answering": [0], "silent": []}, "may_lead": [65536]}
      worker POST /local/slots/{number}/import?epoch={number}&move={number}&from={number} unless group=none
      worker POST /local/slots/{number}/records?epoch={number}&move={number} unless group=none with hello
      worker POST /local/slots/{number}/last-records?epoch={number}&move={number} unless group=none with hello
      worker POST /local/slots/{number}/abandon?epoch={number}&move={number} unless group=none
      worker POST /local/slots/import-empty?from={number} unless group=none with [{"slot": 1, "epoch": 2, "move": 3}]
      worker POST /local/slots/own?version={number} unless group=none with [{"slot": 1, "epoch": 2, "move": 3}]
      worker PUT /local/groups/{number}/blobs/00112233445566778899aabbccddeeff?size={number}&sha256=00 with hello
      worker POST /local/groups/{number}/blobs/00112233445566778899aabbccddeeff/joined?size={number}&sha256=00 with {"parts":[]}
      worker GET /local/groups/{number}/blobs/00112233445566778899aabbccddeeff
      worker DELETE /local/groups/{number}/blobs/00112233445566778899aabbccddeeff
      worker DELETE /local/groups/{number}/kept?up_to={number}
      worker GET /local/groups/{number}/copy
      worker GET /local/groups/{number}/commands
      worker GET /local/groups/{number}/status
      worker GET /local/groups/{number}/contents
      worker GET /local/groups/{number}/digest?checkpoint={number}
      worker POST /local/groups/{number}/quarantine?checkpoint={number}
      worker POST /local/groups/{number}/scrub?verify=true
      master GET /problems
      master DELETE /bucket-events/box?webhook={key}&only_notice=true unless unknown=1
      master GET /kv:zip?prefix=
      worker GET /kv:zip?prefix=a/&name=b
      master GET /kv:changes?prefix=a
      worker GET /kv:changes?since=start
      worker GET /local/hints?group={number}
      worker POST /local/changes?group={number} with {}
      worker POST /local/events?group={number} with {}
      master GET /ui
      master GET /ui/
      master GET /whoami
      master GET /ca.pem
      master GET /ui/console.js
      master GET /workers
      master GET /workers/{number}
      master GET /workers/{number}/stats
      master DELETE /workers/{number}?discard=true unless unknown=1
      master POST /workers/{number}/drain unless unknown=1
      master DELETE /workers/{number}/drain
      master POST /workers/{number}/adopt unless unknown=1
      master GET /add_worker?url=http://127.0.0.1:1
      master POST /add_worker?url=http://127.0.0.1:1
      master POST /add_worker with {"url": "http://127.0.0.1:1"}
      master GET /rebalance
      master POST /rebalance?dry_run=true
      master DELETE /rebalance
      master PUT /replicas?n={number} unless unknown=1
      master GET /groups
      master POST /groups/{number}/lead?worker={number}
      master POST /groups/{number}/scrub
      master POST /groups/{number}/recover?worker={number}
      master GET /events
      master GET /history
      master GET /requests:trace?prefix=photos/&name=ci&kind=failure
      master GET /tokens
      master POST /tokens with {"name": "ci", "rights": ["read", "write"], "prefixes": ["photos/"], "ttl": "30d"}
      master DELETE /tokens/{key}
      master POST /tokens/0123456789ab/change with {"give": [{"prefix": "a/", "actions": ["get"]}], "take": ["b/"], "join": ["staff"], "disabled": false}
      master GET /tokens/groups
      master GET /tokens/links
      master POST /tokens/links with {"key": "a", "method": "GET", "ttl": "1h"}
      master DELETE /tokens/links/0123456789ab
      master GET /settings:backup
      master POST /settings:restore?dry_run=true with {"sealed_tokens": "AAEC", "public_folders": {"read": ["a/"], "list": []}, "lifecycle_rules": [{"id": "a", "prefix": "a/", "days": 1, "enabled": true, "in_filter": true}]}
      master POST /import:compared
      master DELETE /delete/{key}
      master POST /
      master POST /heartbeat with {"process": "a", "incarnation": 1, "index": null, "url": "http://127.0.0.1:1", "createdAt": "2026-01-01T00:00:00Z", "figures": null, "view": null, "heard": null, "slots": null, "moves": null, "groups": [], "uuid": 1}
      """;

  /** All requests, always in the same order. */
  static List<GoodRequest> all() {
    return ALL.lines().map(GoodRequest::parse).toList();
  }

  private static GoodRequest parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException(line);
    }
    String body = Optional.ofNullable(parts.group(5)).orElse("").replace("~", "\r\n");
    return new GoodRequest(
        parts.group(1), parts.group(2), parts.group(3), Optional.ofNullable(parts.group(4)), body);
  }

  /** Whether this kind of node, {@code master} or {@code worker}, has the route. */
  boolean isFor(String kind) {
    return node.equals(kind) || node.equals("any");
  }

  /** The content type of the body; empty for none. */
  Optional<String> contentType() {
    if (body.startsWith("--x")) {
      return Optional.of("multipart/form-data; boundary=x");
    }
    if (body.startsWith("value=")) {
      return Optional.of("application/x-www-form-urlencoded");
    }
    return body.startsWith("{") || body.startsWith("[")
        ? Optional.of("application/json")
        : Optional.empty();
  }
}
