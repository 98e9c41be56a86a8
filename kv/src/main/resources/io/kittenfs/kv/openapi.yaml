openapi: 3.1.0
info:
  title: KittenFS
  summary: A small store for files and values of any size
  version: "1"
  license: {name: Apache License 2.0, identifier: Apache-2.0}
  description: |
    Every node answers `/kv`: one keyspace over all workers. `x-node` names the node of an operation that only one of
    the two kinds has. docs/api.md explains more.
servers:
  - url: http://localhost:3000
    description: the master
  - url: http://localhost:3001
    description: a worker
security: # in a cluster with a secret
  - {}
  - token: []
  - password: []
tags:
  - name: keys
    description: the keys of the cluster
  - name: node-local keys
    description: those that stay on one worker
  - name: cluster
    description: workers, slots and copies
  - name: node
    description: the node that is asked

paths:
  /kv:
    get:
      tags: [keys]
      summary: List keys in the order of their bytes
      description: With `Accept` application/x-ndjson each key is a line, and there is no limit unless you set one.
      parameters:
        - {name: prefix, in: query, description: only keys that begin so, schema: {type: string}}
        - {name: delimiter, in: query, description: sums up the keys below it in prefixes, schema: {type: string}, example: /}
        - {name: salvage, in: query, description: "entries beside a damaged record have only their key, and the list goes on", schema: {type: boolean}}
        - {name: partial, in: query, description: "leave out the keys of disks that do not answer, instead of failing with 503", schema: {type: boolean}}
        - {name: deleted, in: query, description: "list deleted keys that can be brought back instead; with all, replaced values too", schema: {enum: [true, false, all]}}
        - {name: after, in: query, description: continue after this key, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 10000, default: 100}}
      responses:
        "200":
          description: a page of keys
          content:
            application/json: {schema: {$ref: "#/components/schemas/Keys"}}
            application/x-ndjson: {schema: {$ref: "#/components/schemas/Entry"}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [keys]
      summary: Delete all keys below a prefix, one after the other
      parameters:
        - {name: prefix, in: query, required: true, schema: {type: string}, example: photos/}
        - {name: exact, in: query, description: required for a prefix without a final slash, schema: {type: boolean}}
        - {name: dry_run, in: query, description: only count, schema: {type: boolean}}
        - {name: steps, in: query, description: "with dry_run: a line for each step, and then the totals", schema: {type: boolean}}
        - {name: since, in: query, description: "only values that were stored in this time, or since this timestamp", schema: {type: string}, example: 2h}
        - {name: held, in: query, description: "delete no keys, but the values that tokens with safe_write have deleted or replaced", schema: {type: boolean}}
        - {$ref: "#/components/parameters/Forever"}
      responses:
        "200":
          description: the count, or lines of progress
          content:
            application/json: {schema: {$ref: "#/components/schemas/Deleted"}}
            application/x-ndjson: {schema: {anyOf: [{$ref: "#/components/schemas/Deleted"}, {$ref: "#/components/schemas/Step"}]}}
        default: {$ref: "#/components/responses/Problem"}
  /kv/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    get:
      tags: [keys]
      summary: Read a value
      security: [{}, {token: []}, {password: []}, {signedUrl: []}]
      parameters:
        - {name: consistency, in: query, schema: {enum: [linearizable, stale], default: linearizable}}
        - {name: max_stale, in: query, description: how old a stale answer may be, schema: {type: string, description: "a number of milliseconds, or with a unit: 500ms, 30s, 10m, 2h, 2d", example: 30s}}
        - {name: wait, in: query, description: "wait so long, up to 5m, until the key exists or, with If-None-Match, changes", schema: {type: string}}
        - {name: Range, in: header, schema: {type: string}, example: bytes=0-99}
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200": {$ref: "#/components/responses/Value"}
        "206": {$ref: "#/components/responses/Value"}
        "304": {description: the value is unchanged}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [keys]
      summary: Store a value; it is on disk when this answers
      security: [{}, {token: []}, {password: []}, {signedUrl: []}]
      parameters:
        - {$ref: "#/components/parameters/Ttl"}
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
        - {$ref: "#/components/parameters/IdempotencyKey"}
        - {name: Kitten-Body, in: header, description: "the body is the value, whatever its type", schema: {enum: [raw]}}
        - {name: modified_at, in: query, description: when the value was last changed; now by default, schema: {type: string, format: date-time}}
        - {name: expires_at, in: query, description: when the key expires; instead of ttl, schema: {type: string, format: date-time}}
        - {name: Kitten-MD5, in: header, description: "with any content, the MD5 of the value is stored with it", schema: {type: string}}
        - {name: Kitten-Object-Lock, in: header, description: in a bucket with object lock, schema: {type: string}, example: "compliance=2027-01-01T00:00:00Z; legal-hold=on"}
        - {name: Kitten-Copy-From, in: header, description: "copy this key instead of sending a body; percent-encoded", schema: {type: string}}
        - {name: Kitten-Copy-Version, in: header, description: the version to copy; the present one by default, schema: {type: string}}
        - {name: Kitten-Copy-If-Match, in: header, description: the ETag that the copied value must have, schema: {type: string}}
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "200": {$ref: "#/components/responses/Stored"}
        "201": {$ref: "#/components/responses/Stored"}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      tags: [keys]
      summary: Change the time to live of a key; 0 removes it
      parameters:
        - {name: ttl, in: query, required: true, schema: {$ref: "#/components/schemas/Time"}}
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/IdempotencyKey"}
      responses:
        "200": {$ref: "#/components/responses/Stored"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [keys]
      summary: Delete a key
      security: [{}, {token: []}, {password: []}, {signedUrl: []}]
      parameters:
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/Forever"}
        - {name: since, in: query, description: "with forever or held: what was stored earlier stays in the history", schema: {type: string, format: date-time}}
        - {name: held, in: query, description: destroys only the held values, schema: {type: boolean}}
        - {name: hold, in: query, description: the deleted value stays on a full disk, schema: {type: boolean}}
        - {$ref: "#/components/parameters/Deletion"}
        - {$ref: "#/components/parameters/IdempotencyKey"}
      responses:
        "204": {description: it is gone}
        default: {$ref: "#/components/responses/Problem"}
  /kv:buckets:
    get:
      tags: [keys]
      summary: List the buckets, each with its usage and its settings
      parameters:
        - {name: after, in: query, description: the member next of the last page, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /kv:buckets/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}, example: photos}
    get:
      tags: [keys]
      summary: The usage and the settings of a bucket
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [keys]
      summary: Create a bucket; with settings, that needs the admin right
      parameters:
        - {name: quota_bytes, in: query, description: "a number, or none", schema: {type: string}, example: "50000000000"}
        - {name: quota_objects, in: query, description: "a number, or none", schema: {type: string}, example: none}
        - {$ref: "#/components/parameters/Versioning"}
        - {$ref: "#/components/parameters/KeepVersions"}
        - {$ref: "#/components/parameters/LockDays"}
        - {name: like, in: query, description: a bucket whose settings it gets; not with other settings, schema: {type: string}}
      responses:
        "201": {description: it exists}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [keys]
      summary: Delete an empty bucket with all its settings
      responses:
        "204": {description: it is gone}
        default: {$ref: "#/components/responses/Problem"}
  /kv:buckets/{name}/due:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}, example: photos}
    get:
      tags: [keys]
      summary: Count what a lifecycle rule would remove at once
      parameters:
        - {name: folder, in: query, description: the prefix of the rule inside the bucket, schema: {type: string}}
        - {name: days, in: query, description: after which it deletes objects, schema: {type: integer, minimum: 0, maximum: 999999}}
        - {name: noncurrent_days, in: query, description: after which it destroys old versions, schema: {type: integer, minimum: 0, maximum: 999999}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /kv:buckets/{name}/quota:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}, example: photos}
    put:
      tags: [keys]
      summary: Change one limit of a bucket's quota, or both
      parameters:
        - {name: quota_bytes, in: query, description: "a number, or none", schema: {type: string}, example: "50000000000"}
        - {name: quota_objects, in: query, description: "a number, or none", schema: {type: string}, example: none}
      responses:
        "204": {description: every later write obeys it}
        default: {$ref: "#/components/responses/Problem"}
  /kv:buckets/{name}/versions:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}, example: photos}
    put:
      tags: [keys]
      summary: Set whether a bucket keeps versions, for how long, and whether they are locked
      parameters:
        - {$ref: "#/components/parameters/Versioning"}
        - {$ref: "#/components/parameters/KeepVersions"}
        - {$ref: "#/components/parameters/LockDays"}
      responses:
        "204": {description: every later write obeys it}
        default: {$ref: "#/components/responses/Problem"}
  /kv:versions:
    get:
      tags: [keys]
      summary: List the histories of keys, each with the newest entry first
      parameters:
        - {name: prefix, in: query, description: only keys that begin so, schema: {type: string}}
        - {name: delimiter, in: query, description: sums up the keys below it in prefixes, schema: {type: string}, example: /}
        - {$ref: "#/components/parameters/At"}
        - {name: details, in: query, description: "also what a backup needs: all gaps, and details of each entry", schema: {type: boolean}}
        - {name: partial, in: query, description: "leave out the keys of disks that do not answer, instead of failing with 503", schema: {type: boolean}}
        - {name: totals, in: query, description: "instead of the entries, the totals of the old versions that are locked or null", schema: {type: boolean}}
        - {name: former, in: query, description: only keys that have a former value, schema: {type: boolean}}
        - {name: after, in: query, description: the member next of the last page, schema: {type: string}}
        - {$ref: "#/components/parameters/AfterVersion"}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        "200":
          description: a page of entries
          content:
            application/json: {schema: {anyOf: [{$ref: "#/components/schemas/Versions"}, {$ref: "#/components/schemas/OldVersionTotals"}]}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [keys]
      summary: Destroy the old versions below a prefix; present values stay
      parameters:
        - {name: prefix, in: query, required: true, schema: {type: string}, example: photos/}
        - {name: exact, in: query, description: required for a prefix without a final slash, schema: {type: boolean}}
        - {name: dry_run, in: query, description: only count, schema: {type: boolean}}
        - {name: steps, in: query, description: "with dry_run: a line for each step, and then the totals", schema: {type: boolean}}
      responses:
        "200":
          description: the count, or lines of progress
          content:
            application/json: {schema: {$ref: "#/components/schemas/Deleted"}}
            application/x-ndjson: {schema: {anyOf: [{$ref: "#/components/schemas/Deleted"}, {$ref: "#/components/schemas/Step"}]}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:versions/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    get:
      tags: [keys]
      summary: List the history of a key, or read one version
      parameters:
        - {$ref: "#/components/parameters/Version"}
        - {$ref: "#/components/parameters/AfterVersion"}
        - {name: totals, in: query, description: "instead of the entries, the totals of the old versions that are locked or null", schema: {type: boolean}}
        - {name: details, in: query, description: also what a backup needs of each entry, schema: {type: boolean}}
        - {name: after, in: query, description: "the member next of the last page, which is this key", schema: {type: string}}
        - {name: partial, in: query, description: "as in the list of all keys, but the disk of this key must answer", schema: {type: boolean}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        "200":
          description: a page of entries; with version, its value
          content:
            application/json: {schema: {anyOf: [{$ref: "#/components/schemas/Versions"}, {$ref: "#/components/schemas/OldVersionTotals"}]}}
            "*/*": {schema: {type: string, format: binary}}
        "206": {$ref: "#/components/responses/Value"}
        "304": {description: the value is unchanged}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [keys]
      summary: Destroy the old versions of a key; its present value stays
      parameters:
        - {name: dry_run, in: query, description: only count, schema: {type: boolean}}
        - {$ref: "#/components/parameters/Version"}
      responses:
        "200":
          description: the count, or lines of progress
          content:
            application/json: {schema: {$ref: "#/components/schemas/Deleted"}}
            application/x-ndjson: {schema: {$ref: "#/components/schemas/Deleted"}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [keys]
      summary: Add an entry to the history of a key, with its id; for restores
      parameters:
        - {name: version, in: query, required: true, schema: {type: string}}
        - {name: kind, in: query, description: "repair replaces the bytes of the entry with this id; beside object lock, it needs the cluster's secret. object, with version=null, is an ordinary write that keeps stored_by", schema: {enum: [version, marker, held, repair, object], default: version}}
        - {name: null_version, in: query, description: whether S3 calls it null, schema: {type: boolean}}
        - {name: stored_by, in: query, description: the token that stored it, schema: {type: string}}
        - {name: ended_by, in: query, description: the token that deleted or replaced it, schema: {type: string}}
        - {name: spans, in: query, description: "when it was present, in milliseconds since 1970", schema: {type: string}, example: "100-200,300-400"}
        - {name: same_as, in: query, description: the id of a newer version whose bytes it shares, schema: {type: string}}
        - {name: undone, in: query, description: a marker whose key was restored, schema: {type: boolean}}
        - {name: held, in: query, description: an old version that safe_write has deleted or replaced, schema: {type: boolean}}
        - {name: stored_at, in: query, description: "when it got its id, if a wrong clock has given that", schema: {type: string, format: date-time}}
        - {name: ended_at, in: query, description: when it was deleted or replaced, schema: {type: string, format: date-time}}
        - {name: modified_at, in: query, description: when the value was last changed; now by default, schema: {type: string, format: date-time}}
        - {name: expires_at, in: query, description: when the value expires, schema: {type: string, format: date-time}}
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "200": {$ref: "#/components/responses/Stored"}
        "201": {$ref: "#/components/responses/Stored"}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      tags: [keys]
      summary: Lock or destroy one version; for imports
      parameters:
        - {name: version, in: query, required: true, schema: {type: string}}
        - {name: lock, in: query, description: "a period, a legal hold or both, as in Kitten-Object-Lock", schema: {type: string}}
        - {name: remove, in: query, description: "destroy it; if it is the newest, the next one takes its place", schema: {type: boolean}}
      responses:
        "204": {description: done}
        default: {$ref: "#/components/responses/Problem"}
  /kv:public:
    get:
      tags: [keys]
      summary: List the prefixes that anyone may read, and those that anyone may list
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [keys]
      summary: Let anyone read a folder; replaces what was set for folders below it
      parameters:
        - {name: prefix, in: query, required: true, schema: {type: string}, example: photos/}
        - {name: list, in: query, description: "anyone may list it, too", schema: {type: boolean}}
      responses:
        "204": {description: all live nodes know it}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [keys]
      summary: Make everything below a prefix private
      parameters:
        - {name: prefix, in: query, required: true, schema: {type: string}, example: photos/}
      responses:
        "204": {description: all live nodes know it}
        default: {$ref: "#/components/responses/Problem"}
  /kv:protect:
    post:
      tags: [keys]
      summary: Give the default lock of their bucket to the present values that lack it
      parameters:
        - {name: prefix, in: query, required: true, schema: {type: string}, example: photos/}
        - {name: exact, in: query, description: required for a prefix without a final slash, schema: {type: boolean}}
        - {name: dry_run, in: query, description: only count, schema: {type: boolean}}
      responses:
        "200":
          description: the count, or lines of progress
          content:
            application/json: {schema: {$ref: "#/components/schemas/Protected"}}
            application/x-ndjson: {schema: {$ref: "#/components/schemas/Protected"}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:undo:
    post:
      tags: [keys]
      summary: Bring deleted keys below a prefix back, one after the other
      parameters:
        - {name: prefix, in: query, required: true, schema: {type: string}, example: photos/}
        - {name: exact, in: query, description: required for a prefix without a final slash, schema: {type: boolean}}
        - {name: since, in: query, description: "only keys that were deleted in this time, or since this timestamp", schema: {type: string}, example: 2h}
        - {name: last, in: query, description: only the keys that the last deletion took, schema: {type: boolean}}
        - {name: replaced, in: query, description: "replaced values too, if they are older than the present ones; with since, the values of that time", schema: {type: boolean}}
        - {$ref: "#/components/parameters/At"}
        - {name: dry_run, in: query, description: only count, schema: {type: boolean}}
        - {name: steps, in: query, description: "with dry_run: a line for each step, and then the totals", schema: {type: boolean}}
        - {$ref: "#/components/parameters/IdempotencyKey"}
      responses:
        "200":
          description: the count, or lines of progress
          content:
            application/json: {schema: {$ref: "#/components/schemas/Restored"}}
            application/x-ndjson: {schema: {anyOf: [{$ref: "#/components/schemas/Restored"}, {$ref: "#/components/schemas/Step"}]}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:undo/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    post:
      tags: [keys]
      summary: Bring back the value that a key had before it was last deleted or replaced, or one version
      parameters:
        - {$ref: "#/components/parameters/Version"}
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
        - {$ref: "#/components/parameters/IdempotencyKey"}
      responses:
        "200": {$ref: "#/components/responses/Stored"}
        default: {$ref: "#/components/responses/Problem"}
  /kv:held/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    get:
      tags: [keys]
      summary: Read the value that a key holds for undo; for backups
      responses:
        "200": {$ref: "#/components/responses/Value"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [keys]
      summary: Give a held value to a key that neither exists nor can be brought back; for restores
      parameters:
        - {name: modified_at, in: query, description: when the value was last changed; now by default, schema: {type: string, format: date-time}}
        - {name: expires_at, in: query, description: when the value expires, schema: {type: string, format: date-time}}
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "204": {description: it is held}
        default: {$ref: "#/components/responses/Problem"}
  /kv:changes:
    get:
      tags: [keys]
      summary: Return the present state of each key that has changed since a cursor
      parameters:
        - {name: prefix, in: query, schema: {type: string}}
        - {name: since, in: query, description: "now, start, or a cursor", schema: {type: string, default: now}}
        - {name: wait, in: query, description: "how long a page waits for a change, up to 5m", schema: {type: string}}
        - {name: durable, in: query, description: "false stores nothing; the cursor ends with a restart or a move", schema: {type: boolean, default: true}}
      responses:
        "200":
          description: a page, or a stream of changes and cursors
          content:
            application/json:
              schema:
                type: object
                required: [changes, cursor, cluster, more]
                properties:
                  changes: {type: array, items: {type: object}, description: "entries of a list, or key with deleted and expired"}
                  cursor: {type: string}
                  cluster: {type: string}
                  more: {type: boolean}
                  delayed: {type: string, description: why changes of some keys cannot be read now}
            application/x-ndjson: {schema: {type: object}}
            text/event-stream: {schema: {type: string, description: "also a 410 as the event gone, and a 503 as the event problem"}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:batch:
    post:
      tags: [keys]
      summary: Send many small requests in one, a line each; not atomic
      parameters:
        - {name: details, in: query, description: "allows only get, and adds the headers of each value", schema: {type: boolean}}
        - {$ref: "#/components/parameters/Deletion"}
      requestBody:
        required: true
        content:
          application/x-ndjson: {schema: {$ref: "#/components/schemas/BatchLine"}}
      responses:
        "200":
          description: a line for each, in the same order
          content:
            application/x-ndjson: {schema: {$ref: "#/components/schemas/BatchAnswer"}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:move:
    post:
      tags: [keys]
      summary: Move one key, or plan a move of keys and folders
      parameters:
        - {name: key, in: query, description: the source; its ETag goes into If-Match, schema: {type: string}}
        - {name: to, in: query, description: the target, schema: {type: string}}
        - {name: replace, in: query, description: "the ETag of the target, or * for any; without it, the target must not exist", schema: {type: string}}
        - {name: modified_at, in: query, description: by default that of the source, schema: {type: string, format: date-time}}
        - {name: back, in: query, description: "reverts a move: restores the version that it left, if any; from another bucket, it may exceed the quota as an undo may", schema: {type: boolean}}
        - {name: restore, in: query, description: the source gets its former value back, schema: {type: boolean}}
        - {name: dry_run, in: query, description: plans the move in the body, schema: {type: boolean}}
        - {name: steps, in: query, description: "with dry_run: a line for each step, and then the totals", schema: {type: boolean}}
        - {$ref: "#/components/parameters/IfMatch"}
      requestBody:
        content:
          application/json: {schema: {$ref: "#/components/schemas/ToMove"}}
      responses:
        "200":
          description: the target was replaced; or the plan
          content:
            application/json: {schema: {anyOf: [{$ref: "#/components/schemas/BatchAnswer"}, {$ref: "#/components/schemas/MoveTotals"}, {$ref: "#/components/schemas/Readers"}]}}
            application/x-ndjson: {schema: {anyOf: [{$ref: "#/components/schemas/MoveStep"}, {$ref: "#/components/schemas/MoveTotals"}]}}
        "201":
          description: the target is new
          content:
            application/json: {schema: {$ref: "#/components/schemas/BatchAnswer"}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:zip:
    get:
      tags: [keys]
      summary: Download a folder as one ZIP file
      parameters:
        - {name: prefix, in: query, description: "the folder, with its slash", schema: {type: string}}
        - {name: name, in: query, description: "only these files and folders below it", schema: {type: array, items: {type: string}}}
      responses:
        "200":
          description: the archive; it breaks off if a value cannot be read
          content:
            application/zip: {schema: {type: string, format: binary}}
        default: {$ref: "#/components/responses/Problem"}
  /kv:sign:
    post:
      tags: [keys]
      summary: Make a URL that opens one key or folder without a token
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/ToSign"}}
      responses:
        "200":
          description: the URL, without scheme and host
          content:
            application/json: {schema: {$ref: "#/components/schemas/SignedUrl"}}
        default: {$ref: "#/components/responses/Problem"}
  /explain/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    get:
      tags: [keys]
      summary: Show where a key is
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Explanation"}}
        default: {$ref: "#/components/responses/Problem"}

  /put/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    put:
      tags: [node-local keys]
      x-node: worker
      summary: Store a value on this worker
      parameters:
        - {$ref: "#/components/parameters/Ttl"}
        - {$ref: "#/components/parameters/IfMatch"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "200": {$ref: "#/components/responses/Stored"}
        "201": {$ref: "#/components/responses/Stored"}
        default: {$ref: "#/components/responses/Problem"}
  /get/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    get:
      tags: [node-local keys]
      x-node: worker
      summary: Read a value of this worker
      responses:
        "200": {$ref: "#/components/responses/Value"}
        "206": {$ref: "#/components/responses/Value"}
        "304": {description: the value is unchanged}
        default: {$ref: "#/components/responses/Problem"}
  /delete/{key}:
    parameters:
      - {$ref: "#/components/parameters/Key"}
    delete:
      tags: [node-local keys]
      summary: "Delete a key: on a worker its own, on the master on every worker that has it"
      description: >-
        If a worker that may have the key does not answer, the `DELETE` fails with 502 with `deleted_from` and
        `unreachable`. 64 hex digits are also taken as the `hash` of a key.
      responses:
        "200": {$ref: "#/components/responses/Document"}
        "204": {description: it is gone}
        default: {$ref: "#/components/responses/Problem"}
  /gets:
    get:
      tags: [node-local keys]
      summary: List the node-local keys of all workers
      description: >-
        A worker that is down appears with its last known figures.
      parameters:
        - {name: limit, in: query, description: keys of each worker, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/NodeLocalKeys"}}
        default: {$ref: "#/components/responses/Problem"}
  /clone/{index}:
    parameters:
      - {$ref: "#/components/parameters/Index"}
    get:
      tags: [node-local keys]
      x-node: worker
      summary: The same as POST
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [node-local keys]
      x-node: worker
      summary: Copy the node-local keys of another worker
      parameters:
        - {name: replace, in: query, description: replace the keys of this worker, schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /adopt:
    post:
      tags: [node-local keys]
      x-node: worker
      summary: Move this worker's node-local keys into the cluster
      description: >-
        A key that the cluster already has with another value stays on the worker (`conflicting_keys`), and so does
        one that the cluster refuses (`refused`, with status and reason). The response names up to 1,000 of each.
        Repeating the request is safe.
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}

  /workers:
    get:
      tags: [cluster]
      x-node: master
      summary: All workers
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Worker"}}}
        default: {$ref: "#/components/responses/Problem"}
  /workers/{index}:
    parameters:
      - {$ref: "#/components/parameters/Index"}
    get:
      tags: [cluster]
      x-node: master
      summary: One worker
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Worker"}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      x-node: master
      summary: Remove a worker for good
      parameters:
        - {name: discard, in: query, description: also with keys that only it has, schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /workers/{index}/stats:
    parameters:
      - {$ref: "#/components/parameters/Index"}
    get:
      tags: [cluster]
      x-node: master
      summary: Return the stats of a worker
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /workers/{index}/drain:
    parameters:
      - {$ref: "#/components/parameters/Index"}
    post:
      tags: [cluster]
      x-node: master
      summary: Move all slots and copies of a worker to the others
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Worker"}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      x-node: master
      summary: Cancel draining
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Worker"}}
        default: {$ref: "#/components/responses/Problem"}
  /workers/{index}/adopt:
    parameters:
      - {$ref: "#/components/parameters/Index"}
    post:
      tags: [cluster]
      x-node: master
      summary: Move a worker's node-local keys into the cluster
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /add_worker:
    get:
      tags: [cluster]
      x-node: master
      summary: The same as POST
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      x-node: master
      summary: Reserve the next index for a worker
      parameters:
        - {name: url, in: query, description: where the worker will be, schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /map:
    get:
      tags: [cluster]
      summary: Return workers and owners of slots
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Map"}}
        default: {$ref: "#/components/responses/Problem"}
  /rebalance:
    get:
      tags: [cluster]
      x-node: master
      summary: Show the progress of a rebalance
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Rebalance"}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      x-node: master
      summary: Move slots so that all workers have the same share
      parameters:
        - {name: dry_run, in: query, description: only return what would move, schema: {type: boolean}}
        - {name: accept_loss, in: query, description: "give lost slots to others, empty", schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      x-node: master
      summary: Stop moving slots
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Rebalance"}}
        default: {$ref: "#/components/responses/Problem"}
  /replicas:
    put:
      tags: [cluster]
      x-node: master
      summary: Set the number of copies of each object
      parameters:
        - {name: n, in: query, required: true, schema: {enum: [1, 3]}}
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Rebalance"}}
        default: {$ref: "#/components/responses/Problem"}
  /takeover:
    post:
      tags: [cluster]
      x-node: master
      summary: Make a standby master act, where none takes over by itself
      parameters:
        - {name: accept_loss, in: query, required: true, schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /groups:
    get:
      tags: [cluster]
      x-node: master
      summary: List groups and their members
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Groups"}}
        default: {$ref: "#/components/responses/Problem"}
  /groups/{group}/lead:
    parameters:
      - {$ref: "#/components/parameters/Group"}
    post:
      tags: [cluster]
      x-node: master
      summary: Make a member the preferred leader
      parameters:
        - {name: worker, in: query, required: true, description: the index of a member, schema: {type: integer}}
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Group"}}
        default: {$ref: "#/components/responses/Problem"}
  /groups/{group}/scrub:
    parameters:
      - {$ref: "#/components/parameters/Group"}
    post:
      tags: [cluster]
      x-node: master
      summary: Verify and compare the copies of a group
      responses:
        "202": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /groups/{group}/recover:
    parameters:
      - {$ref: "#/components/parameters/Group"}
    post:
      tags: [cluster]
      x-node: master
      summary: Continue a group that lost its majority with one copy
      parameters:
        - {name: worker, in: query, required: true, description: the index of a member, schema: {type: integer}}
        - {name: accept_loss, in: query, description: "do it; otherwise only return what would be lost", schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /problems:
    get:
      tags: [cluster]
      x-node: master
      summary: List what is wrong in the cluster, the worst first, and what to do
      parameters:
        - {name: warnings, in: query, description: "also risks, such as a lock without a quota", schema: {type: boolean}}
      responses:
        "200":
          description: the answer
          content:
            application/json:
              schema:
                type: array
                items:
                  type: object
                  required: [type, text, remedy]
                  properties:
                    type: {type: string, example: worker-down}
                    text: {type: string}
                    remedy: {type: string}
                    planned: {type: boolean, description: work that an operator has started}
                    secondary: {type: boolean, description: it follows from another problem in the list}
        default: {$ref: "#/components/responses/Problem"}
  /events:
    get:
      tags: [cluster]
      x-node: master
      summary: List events of the cluster
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Event"}}}
            text/event-stream: {schema: {type: string, description: "as they happen, each an event whose data is one of these"}}
        default: {$ref: "#/components/responses/Problem"}
  /requests:trace:
    get:
      tags: [cluster]
      x-node: master
      summary: Follow the access logs of all machines
      parameters:
        - {name: after, in: query, description: "`next` of the previous answer; without it, the trace begins now", schema: {type: string}}
        - {name: prefix, in: query, description: only requests for keys that begin with this, schema: {type: string}}
        - {name: name, in: query, description: "only requests of this user, token or access key", schema: {type: string}}
        - {name: kind, in: query, description: only requests that were refused or failed, schema: {type: string, enum: [failure]}}
      responses:
        "200":
          description: the new lines
          content:
            application/json: {schema: {$ref: "#/components/schemas/TracePage"}}
        default: {$ref: "#/components/responses/Problem"}
  /history:
    get:
      tags: [cluster]
      x-node: master
      summary: Show the requests and disks of the last hour, in steps of ten seconds
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {type: array, items: {$ref: "#/components/schemas/HistoryStep"}}}
        default: {$ref: "#/components/responses/Problem"}
  /tokens:
    get:
      tags: [cluster]
      x-node: master
      summary: List tokens, without their values
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Token"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      x-node: master
      summary: Make a token
      parameters:
        - {name: endpoint, in: query, description: adds configurations with this URL, schema: {type: string}}
        - {name: ca_file, in: query, description: the path of ca.pem in them, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/NewToken"}}
      responses:
        "201":
          description: the token, this once
          content:
            application/json: {schema: {$ref: "#/components/schemas/Token"}}
        default: {$ref: "#/components/responses/Problem"}
  /bucket-events/{name}:
    delete:
      tags: [cluster]
      x-node: master
      summary: Drop the events of a bucket that wait for a webhook; repeat this while the answer has `more`
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: webhook, in: query, description: only those for this one, schema: {type: string}}
        - {name: only_notice, in: query, description: keep the events and end only the problem events-lost, schema: {type: boolean}}
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /settings:backup:
    get:
      tags: [cluster]
      x-node: master
      summary: Return public folders, lifecycle rules, and the tokens sealed with the cluster's secret
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /settings:restore:
    post:
      tags: [cluster]
      x-node: master
      summary: Add saved tokens and bucket settings
      parameters:
        - {name: force, in: query, description: also in a cluster that is in use, schema: {type: boolean}}
        - {name: dry_run, in: query, description: change nothing, schema: {type: boolean}}
      requestBody:
        required: true
        content:
          application/json: {schema: {type: object, description: "the answer of GET /settings:backup"}}
      responses:
        "200":
          description: what became of each token and rule that the cluster lacked
          content:
            application/json:
              schema:
                type: object
                required: [restored, needs_force, left_out, failed]
                properties:
                  restored: {type: array, items: {type: string}}
                  needs_force: {type: array, description: not restored because the cluster is in use, items: {type: string}}
                  left_out: {type: array, description: "not restored because the cluster has decided otherwise, with the reason", items: {type: string}}
                  failed: {type: array, items: {type: object, properties: {name: {type: string}, detail: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
  /import:compared:
    post:
      tags: [cluster]
      x-node: master
      summary: End the problem import-unproved, as kittenfs repair-import does when it has finished
      responses:
        "204": {description: the store no longer has that problem}
        default: {$ref: "#/components/responses/Problem"}
  /whoami:
    get:
      tags: [cluster]
      x-node: master
      summary: Return the name, rights and prefixes of the request's token
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /ca.pem:
    get:
      tags: [cluster]
      x-node: master
      summary: Return the certificates of the authorities in --tls-ca
      security: []
      responses:
        "200":
          description: the certificates
          content:
            application/x-pem-file: {schema: {type: string}}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}/rotate:
    post:
      tags: [cluster]
      x-node: master
      summary: Replace a token by one with new keys
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: overlap, in: query, required: true, description: how long the old keys work, schema: {type: string}, example: 1h}
      responses:
        "201":
          description: the new token, this once
          content:
            application/json: {schema: {$ref: "#/components/schemas/Token"}}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}/change:
    post:
      tags: [cluster]
      x-node: master
      summary: Change the rights or groups of a user, or disable a user or a token
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                give: {type: array, description: each replaces the grant for the same prefix, items: {type: object, properties: {prefix: {type: string}, actions: {type: array, items: {enum: [list, get, put, delete]}}}}}
                take: {type: array, description: "prefixes; the empty one is the grant for all buckets", items: {type: string}}
                remove: {type: array, description: "prefixes whose grant is removed, whatever other grants allow there", items: {type: string}}
                join: {type: array, description: groups, items: {type: string}}
                leave: {type: array, description: groups, items: {type: string}}
                admin: {type: boolean}
                disabled: {type: boolean}
      responses:
        "200":
          description: the user after the change
          content:
            application/json: {schema: {$ref: "#/components/schemas/Token"}}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/groups:
    get:
      tags: [cluster]
      x-node: master
      summary: Return the groups of users with their policies, by name
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/links:
    get:
      tags: [cluster]
      x-node: master
      summary: List the shared links of the sender and of their keys, the newest first; an admin gets all
      responses:
        "200":
          description: the links that have not expired
          content:
            application/json: {schema: {type: array, items: {$ref: "#/components/schemas/SharedLink"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      x-node: master
      summary: Create a signed URL for reading that is listed and can be withdrawn
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [key, method, ttl]
              properties:
                key: {type: string}
                method: {enum: [GET, ZIP], description: ZIP for a folder}
                ttl: {type: string, description: "such as 7d, at most 90d"}
      responses:
        "201":
          description: the link
          content:
            application/json: {schema: {$ref: "#/components/schemas/SharedLink"}}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/links/{id}:
    delete:
      tags: [cluster]
      x-node: master
      summary: Withdraw a shared link
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "204": {description: done}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}/password:
    put:
      tags: [cluster]
      x-node: master
      summary: Set the password of a user; any other than your own needs the admin right
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [password]
              properties:
                password: {type: string, minLength: 8}
                login_only: {type: boolean, default: true, description: "with false, it is also the secret key for S3, and is stored readable instead of as a hash"}
      responses:
        "204": {description: done}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}:
    delete:
      tags: [cluster]
      x-node: master
      summary: Delete a token
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "204": {description: done}
        default: {$ref: "#/components/responses/Problem"}

  /:
    get:
      tags: [node]
      summary: Return which node this is; browsers are sent to the console
      description: >-
        A master adds the state of the store. Its member "backups" has the "state" of the automatic backups, which is
        off, idle or running. "last" is the last complete one, with "time", "objects" and "added_bytes".
      responses:
        "302": {description: where the console is}
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [node]
      x-node: master
      summary: Open the store of the master
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /worker/{index}:
    parameters:
      - {$ref: "#/components/parameters/Index"}
    post:
      tags: [node]
      x-node: worker
      summary: Open the store of this worker, and register it
      description: >-
        `/close` lets running requests finish. `/worker/{index}` opens the store and registers with the master; a
        worker without an index takes the one in the URL (0 to 32,767), and one that has an index accepts only that.
        `/clear` deletes all node-local keys of the worker.
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /close:
    get:
      tags: [node]
      summary: The same as POST
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [node]
      summary: Close the store
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /clear:
    delete:
      tags: [node]
      summary: Delete all node-local keys of a worker; on the master, forget the workers until they report again
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /getindex:
    get:
      tags: [node]
      x-node: worker
      summary: Return the index of this worker, or null
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /stats:
    get:
      tags: [node]
      summary: Return figures of this node
      responses:
        "200":
          description: the answer
          content:
            application/json: {schema: {$ref: "#/components/schemas/Stats"}}
        default: {$ref: "#/components/responses/Problem"}
  /metrics:
    get:
      tags: [node]
      summary: Return metrics for Prometheus
      responses:
        "200":
          description: a line for each
          content:
            text/plain: {schema: {type: string}}
        default: {$ref: "#/components/responses/Problem"}
  /health:
    get:
      tags: [node]
      summary: Return 200 while the process runs
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /ready:
    get:
      tags: [node]
      summary: Return 200 while keys can be read and written
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /ready/here:
    get:
      tags: [node]
      summary: Return 200 while this node can serve keys; for load balancers
      responses:
        "200": {$ref: "#/components/responses/Document"}
        default: {$ref: "#/components/responses/Problem"}
  /openapi.yaml:
    get:
      tags: [node]
      summary: This description
      responses:
        "200":
          description: this document
          content:
            application/yaml: {schema: {type: string}}
        default: {$ref: "#/components/responses/Problem"}

components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    password: {type: http, scheme: basic, description: "any user, and the token as the password"}
    signedUrl: {type: apiKey, in: query, name: signature, description: "beside token and until, in a URL that POST /kv:sign made"}
  parameters:
    Key:
      name: key
      in: path
      required: true
      description: 1 to 1,088 bytes of UTF-8, also with slashes, written as they are or as %2F
      schema: {type: string, minLength: 1}
    Index: {name: index, in: path, required: true, description: of a worker, schema: {type: integer, minimum: 0, maximum: 65535}}
    Group: {name: group, in: path, required: true, description: the id of a replicated group, schema: {type: integer}}
    Ttl: {name: ttl, in: query, description: time to live, schema: {$ref: "#/components/schemas/Time"}}
    Forever: {name: forever, in: query, description: "delete at once, also what was deleted before; nothing can be brought back", schema: {type: boolean}}
    Version: {name: version, in: query, description: the id of a version, schema: {type: string}}
    AfterVersion: {name: after_version, in: query, description: the member next_version of the last page, schema: {type: string}}
    At: {name: at, in: query, description: "the keys as they were at this timestamp, or so long ago", schema: {type: string}, example: 2h}
    Versioning: {name: versioning, in: query, schema: {enum: [enabled, suspended]}}
    KeepVersions: {name: keep_versions, in: query, description: "the days after which an old version is removed, or forever", schema: {type: string}, example: "30"}
    LockDays: {name: lock_days, in: query, description: "lock each new value until so many days after it is deleted or replaced; none ends that for new values", schema: {anyOf: [{type: integer, minimum: 1}, {const: none}]}}
    Deletion: {name: Kitten-Deletion, in: header, description: "any text that is the same for all requests of one deletion, which an undo with last then reverts together", schema: {type: string}}
    IdempotencyKey: {name: Idempotency-Key, in: header, description: "with the same one, a repeated request gets the same answer for ten minutes", schema: {type: string, maxLength: 255}}
    IfMatch: {name: If-Match, in: header, description: the ETag the key must have, schema: {type: string}}
    IfNoneMatch: {name: If-None-Match, in: header, description: "*, for a key that must not exist; to read, the ETag that you have", schema: {type: string}}
  requestBodies:
    Value:
      description: the value as it is, or a form with one field
      content:
        "*/*": {schema: {type: string, format: binary}}
  responses:
    Document:
      description: a JSON document
      content:
        application/json: {schema: {}}
    Value:
      description: the value, or a part of it, with the type that it was stored with
      headers:
        ETag: {schema: {type: string}}
        Repr-Digest: {description: SHA-256 of the whole value, schema: {type: string}}
        Kitten-Damaged: {description: "in a HEAD, if the store has found damage in the value", schema: {type: boolean}}
      content:
        "*/*": {schema: {type: string, format: binary}}
    Stored:
      description: the stored value's metadata
      content:
        application/json: {schema: {$ref: "#/components/schemas/Stored"}}
    Problem:
      description: >-
        400 invalid request, 401 authentication required, 403 not allowed, 404 not found, 409 not possible now, 412 condition
        failed, 503 unavailable and nothing was stored, 504 it may have been stored, 507 the disk is nearly full
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
  schemas:
    Time: {type: string, description: "a number of seconds, or with a unit: 500ms, 30s, 10m, 2h, 7d", example: 10m}
    Problem:
      type: object
      required: [title, status, detail, request_id]
      properties:
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: what to do}
        request_id: {type: string, description: finds the request in the logs}
        reason: {type: string, description: "tells some causes of one status apart, such as quota-exceeded"}
        etag: {type: string, description: "of the present value, if a condition has failed"}
    Stored:
      type: object
      required: [key, hash, size, etag, created_at, modified_at]
      properties:
        key: {type: string}
        hash: {type: string}
        size: {type: integer}
        etag: {type: string}
        created_at: {type: string, format: date-time}
        modified_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        version: {type: string, description: in a bucket with versions}
    Entry:
      type: object
      required: [key, size, content_type, digest, modified_at]
      properties:
        key: {type: string}
        size: {type: integer}
        etag: {type: string}
        content_type: {type: string}
        digest: {type: string, pattern: "^(sha-256:[0-9a-f]{64}|crc32c:[0-9a-f]{8})$"}
        md5: {type: string, pattern: "^[0-9a-f]{32}$"}
        parts_md5: {type: string, description: the ETag for S3 of a value that was uploaded in parts}
        modified_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        deleted_at: {type: string, format: date-time}
        damaged: {type: boolean, description: "in a list of present keys, if the store has found damage in the value"}
        deletion: {type: string, description: the same for all keys that one deletion took}
        held: {type: boolean, description: whether a token with safe_write deleted or replaced this value}
        version: {type: string, description: in a bucket with versions}
        null_version: {type: boolean, description: whether S3 calls that version null}
    Versions:
      type: object
      required: [versions, prefixes]
      properties:
        versions:
          type: array
          items:
            type: object
            required: [key, kind, latest]
            properties:
              key: {type: string}
              version: {type: string, description: missing only for the kind lost}
              kind: {enum: [version, marker, undo, lost], description: "a marker is a deletion; undo is kept only for undo; lost, with at, is no longer kept"}
              latest: {type: boolean}
              null_version: {type: boolean, description: whether S3 calls it null}
              held: {type: boolean, description: whether a token with safe_write deleted or replaced it}
              stored_at: {type: string, format: date-time}
              ended_at: {type: string, format: date-time, description: when it was deleted or replaced}
              stored_by: {type: string, description: "the token; only an admin sees it"}
              ended_by: {type: string}
              lock:
                type: object
                properties:
                  mode: {enum: [governance, compliance]}
                  until: {type: string, format: date-time}
                  legal_hold: {type: boolean}
                  days_after: {type: integer, description: "if positive, it is also locked while it is present, and so many days after"}
              value: {$ref: "#/components/schemas/Entry"}
        prefixes: {type: array, items: {type: string}}
        next: {type: [string, "null"], description: ask with this as after for the next page}
        next_version: {type: [string, "null"], description: and with this as after_version}
        gaps: {$ref: "#/components/schemas/Gaps"}
        details: {type: array, description: one for each of the versions, items: {type: object}}
    Gaps:
      type: array
      description: keys with these prefixes may have had values in these times that the history no longer has
      items:
        type: object
        required: [prefix, from, to]
        properties:
          prefix: {type: string}
          from: {type: string, format: date-time}
          to: {type: string, format: date-time}
    Protected:
      type: object
      required: [keys, bytes]
      properties:
        keys: {type: integer}
        bytes: {type: integer}
        newly_locked: {type: integer}
        locked: {type: integer, description: the keys that keep a longer lock in the mode governance}
        overtaken: {type: integer, description: the keys that were deleted meanwhile}
    Keys:
      type: object
      required: [keys, next]
      properties:
        keys: {type: array, items: {$ref: "#/components/schemas/Entry"}}
        prefixes: {type: array, items: {type: string}}
        next: {type: [string, "null"], description: ask with this as after for the next page}
    Deleted:
      type: object
      required: [keys, bytes]
      properties:
        keys: {type: integer}
        bytes: {type: integer}
        deleted: {type: integer}
        not_kept: {type: integer, description: "with since or dry_run: the keys that hold an earlier value. Undo brings back the deleted one first"}
        locked: {type: integer, description: "the old versions that stay, because they are locked or held; with forever, the keys that have a locked version"}
    OldVersionTotals:
      type: object
      required: [locked, legal_holds, null_versions]
      properties:
        locked: {$ref: "#/components/schemas/OldVersionGroup"}
        locked_until: {type: string, format: date-time, description: the end of the last retention period}
        legal_holds: {$ref: "#/components/schemas/OldVersionGroup"}
        null_versions: {$ref: "#/components/schemas/OldVersionGroup"}
    OldVersionGroup:
      type: object
      required: [versions, bytes, keys]
      properties:
        versions: {type: integer}
        bytes: {type: integer}
        keys: {type: array, items: {type: string}, description: the first few}
    Restored:
      type: object
      required: [keys, bytes]
      properties:
        keys: {type: integer}
        bytes: {type: integer}
        restored: {type: integer}
        not_older: {type: integer, description: "with replaced: the keys that stay, because their kept value is not older than the present one"}
        deleted: {type: integer, description: "with at: the keys that did not exist then"}
        lost: {type: integer, description: "the keys that stay, because their state of that time is no longer kept"}
        gaps: {$ref: "#/components/schemas/Gaps"}
        earlier:
          type: object
          description: "with last: the keys that stay deleted, and when the first of them was deleted"
          required: [keys, since]
          properties:
            keys: {type: integer}
            since: {type: string, format: date-time}
        older_held: {type: integer, description: the keys that hold an older value than the one that came back}
        overtaken: {type: integer, description: "the keys that stay, because they have changed meanwhile"}
    Step:
      type: object
      required: [key, bytes]
      properties:
        key: {type: string}
        version: {type: string}
        bytes: {type: integer}
        note: {type: string, description: "why the key stays, or may stay"}
        expires_at: {type: string, format: date-time, description: the expiry that the present value loses by becoming an old version}
        line: {$ref: "#/components/schemas/BatchLine"}
    BatchLine:
      type: object
      description: has get, put, delete, undo or move, each with a key
      properties:
        get: {type: string}
        put: {type: string}
        delete: {type: string}
        undo: {type: string}
        move: {type: string, description: "takes if_match, and the five members below as /kv:move does"}
        to: {type: string}
        replace: {type: string}
        modified_at: {type: string, format: date-time}
        back: {type: boolean}
        restore: {type: boolean}
        forever: {type: boolean}
        held: {type: boolean, description: destroys only the held values}
        hold: {type: boolean, description: the deleted value stays on a full disk}
        since: {type: string, format: date-time, description: with forever or held}
        version: {type: string, description: "for undo; with delete, the old version to destroy"}
        value: {type: string}
        base64: {type: string}
        content_type: {type: string}
        ttl: {$ref: "#/components/schemas/Time"}
        if_match: {type: string}
        if_none_match: {type: string}
    BatchAnswer:
      type: object
      required: [key, status]
      properties:
        key: {type: string}
        status: {type: integer}
        etag: {type: string}
        content_type: {type: string}
        value: {type: string}
        base64: {type: string}
        headers: {type: object, description: with details, additionalProperties: {type: string}}
        restored: {type: boolean, description: for a move with restore}
        detail: {type: string}
    ToMove:
      type: object
      additionalProperties: false
      description: has moves, or only readers
      properties:
        readers: {type: array, description: asks who else can read what is put under these keys, items: {type: string}}
        moves:
          type: array
          items:
            type: object
            description: has a key, or a prefix that ends with a slash
            required: [to]
            properties: {key: {type: string}, prefix: {type: string}, to: {type: string}}
        copy: {type: boolean, description: the sources stay}
        buckets: {type: boolean, description: the client creates and deletes the buckets that the totals name}
    Readers:
      type: object
      required: [open, shared]
      properties:
        open: {type: array, description: the keys that anybody can read, items: {type: string}}
        shared: {type: array, description: "the keys that a link opens, of the links that the sender manages", items: {type: string}}
    MoveStep:
      type: object
      required: [key, to, bytes, line]
      properties:
        key: {type: string}
        to: {type: string}
        bytes: {type: integer}
        expires_at: {type: string, format: date-time, description: the expiry that the replaced value loses by becoming an old version}
        effects:
          type: array
          items:
            type: object
            required: [kind]
            properties:
              kind: {enum: [replaced, replaced_version, public, shared, rule, lock, outside, private, unshared, old_version]}
              detail: {type: string}
        line: {$ref: "#/components/schemas/BatchLine"}
    MoveTotals:
      type: object
      required: [keys, bytes, notes, effects, creates, deletes]
      properties:
        keys: {type: integer}
        bytes: {type: integer}
        notes: {type: array, description: sentences about folders and buckets, items: {type: string}}
        effects: {type: array, description: sentences about the objects, items: {type: string}}
        obstacle: {type: string, description: why the move cannot be done as a whole}
        creates:
          type: array
          items: {type: object, required: [name], properties: {name: {type: string}, like: {type: string}}}
        deletes: {type: array, items: {type: string}}
    ToSign:
      type: object
      required: [key, method, ttl]
      additionalProperties: false
      properties:
        key: {type: string}
        method: {enum: [GET, PUT, DELETE, ZIP], description: "with ZIP, the key is a folder"}
        ttl: {type: string, description: "90 days at most, with a unit", example: 1h}
    SignedUrl:
      type: object
      required: [url, expires_at]
      properties:
        url: {type: string}
        expires_at: {type: string, format: date-time}
    Worker:
      type: object
      required: [index, uuid, url, state]
      properties:
        index: {type: integer}
        uuid: {type: string, format: uuid}
        url: {type: string}
        state: {enum: [up, draining, suspect, down]}
        since: {type: [string, "null"], format: date-time}
        version: {type: [string, "null"]}
        slots: {type: integer}
        keys: {type: integer}
        disk_free: {type: [integer, "null"]}
        disk_total: {type: [integer, "null"]}
        directory: {type: [string, "null"], description: its data directory}
        removal: {type: object, description: "only for a single worker: the next step (drain, remove or discard), its obstacle, and what would be lost"}
        verified_at: {type: [string, "null"], format: date-time, description: when it last finished the check of all its data}
        space: {$ref: "#/components/schemas/Space"}
    Space:
      type: [object, "null"]
      description: What takes the space on a worker's disk, in bytes; null while it is unknown.
      properties:
        values: {type: integer, description: of all its copies}
        kept: {type: integer, description: deleted and replaced values that are kept for undo}
        logs: {type: integer, description: of replicated groups}
        reclaiming: {type: integer, description: an estimate of what is about to be freed}
        other: {type: integer, description: "keys, indexes, and dead rows that are too few for a compaction"}
    Event:
      type: object
      required: [id, time, type, level, text]
      properties:
        id: {type: integer}
        time: {type: string, format: date-time}
        type: {type: string}
        level: {enum: [info, warn]}
        text: {type: string}
    HistoryStep:
      type: object
      required: [time, reads, writes, failures, p50_ms, p99_ms, fullest_disk]
      properties:
        time: {type: string, format: date-time, description: its beginning}
        reads: {type: integer, description: requests that read keys}
        writes: {type: integer, description: requests that wrote keys}
        failures: {type: integer, description: those of both with a status from 500 on}
        p50_ms: {type: number, description: "time within which half of them were answered, in milliseconds; 0 for none"}
        p99_ms: {type: number, description: "the same for 99 %"}
        fullest_disk: {type: number, description: "used share of the fullest disk, from 0 to 1"}
    TracePage:
      type: object
      required: [lines, next, missed, unreachable]
      properties:
        lines: {type: array, items: {type: string}, description: "lines of the access log, each with the further member server"}
        next: {type: string, description: "send it as ?after= within 30 seconds to get the following lines"}
        missed:
          description: servers of which some lines are lost
          type: array
          items:
            type: object
            required: [server]
            properties:
              server: {type: string}
              requests: {type: integer, description: "how many, before any filter; left out if that is unknown, as after a restart"}
        unreachable:
          description: servers that did not answer; their lines may come later
          type: array
          items:
            type: object
            required: [server, detail]
            properties:
              server: {type: string}
              detail: {type: string}
    NewToken:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: {type: string}
        rights: {type: array, items: {enum: [read, write, safe_write, admin]}}
        access_key: {type: string, description: "for S3, with secret_key; generated by default"}
        secret_key: {type: string, minLength: 8}
        password: {type: string, minLength: 8, description: "in place of secret_key; it is stored as a hash, and is no key for S3. With rights other than admin, it needs prefixes"}
        grants:
          description: in place of rights and prefixes
          type: array
          items: {type: object, properties: {prefix: {type: string}, actions: {type: array, items: {enum: [list, get, put, delete]}}}}
        policies: {type: array, items: {type: string}}
        parent: {type: string, description: "the id of a token that it never exceeds, and ends with"}
        prefixes: {type: array, description: "each ends with a slash, as does the prefix of a grant", items: {type: string}}
        ttl: {type: string, description: "ten years at most, with a unit", example: 30d}
    Token:
      type: object
      required: [id, name, rights, created_at]
      properties:
        id: {type: string}
        name: {type: string}
        rights: {type: array, items: {enum: [read, write, safe_write, admin]}}
        prefixes: {type: array, items: {type: string}}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        last_used_on: {type: string, format: date, description: "in UTC; missing if no use is known"}
        kind: {enum: [token, user, person]}
        account: {type: object, description: "its grants, policies, parent and flags; rights and prefixes then only sum these up"}
        own_rights: {type: object, description: "what was given to it directly, as admin and grants"}
        may: {type: array, description: "all that it may do, in phrases such as read photos/", items: {type: string}}
        token: {type: string, description: shown once}
        access_key: {type: string, description: "for S3; listed only if it was chosen"}
        secret_key: {type: string, description: "for S3, shown once"}
        configurations: {type: object, description: "lines for a shell, by program", additionalProperties: {type: string}}
    SharedLink:
      type: object
      required: [id, key, created_at, expires_at, suspended]
      properties:
        id: {type: string}
        key: {type: string, description: an object or a folder}
        url: {type: string, description: "path and query; missing for a session that ends before the link does"}
        shared_by: {type: string, description: "the name of a token; missing for the secret"}
        shared_by_id: {type: string}
        created_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
        last_used_on: {type: string, format: date, description: "in UTC; missing if no use is known"}
        suspended: {type: boolean, description: its owner is disabled or may no longer read this}
    Explanation:
      type: object
      required: [key, hash, slot, epoch, owner, copies]
      properties:
        key: {type: string}
        hash: {type: string}
        slot: {type: integer}
        epoch: {type: [integer, "null"], description: rises with each new owner of the slot}
        group: {type: integer, description: the replicated group that owns the slot}
        owner: {type: [object, "null"], properties: {index: {type: integer}, url: {type: string}}}
        problem: {type: string, description: why the only copy could not be asked}
        copies:
          type: array
          items:
            type: object
            required: [index]
            properties:
              index: {type: integer}
              role: {type: string, description: "leader, waiting, follower or stopped; of an only copy its state, such as owned"}
              epoch: {type: integer}
              etag: {type: [string, "null"]}
              digest: {type: string}
              size: {type: integer}
              applied: {type: integer, description: last log entry that this copy has}
              lag: {type: integer, description: log entries behind the leader}
              blob: {enum: [present, missing]}
              problem: {type: string, description: why this copy could not be asked}
    NodeLocalKeys:
      type: object
      description: an object for each worker, by index
      additionalProperties:
        type: object
        required: [index, url, state, keys, bytes, worker_size]
        properties:
          index: {type: integer}
          url: {type: string}
          state: {type: string}
          keys: {type: integer}
          bytes: {type: integer}
          worker_size: {type: integer, description: bytes that its files take on disk}
          created_at: {type: [string, "null"], format: date-time}
          last_seen: {type: [string, "null"], format: date-time}
          entries: {type: [array, "null"], items: {type: object}, description: the first keys; null if it did not answer}
          next: {type: [string, "null"], description: the last key shown; null if there are no more}
    Stats:
      type: object
      required: [engine, fsync, uptime_seconds]
      properties:
        engine: {enum: [native, java]}
        fsync: {enum: [always, interval, "off"]}
        uptime_seconds: {type: integer}
        status: {type: object, description: of the master, as GET / returns it}
        store_size: {type: integer, description: of the master, bytes that its database takes on disk}
        total: {type: object, description: of the master, what all workers hold}
        index: {type: [integer, "null"]}
        state: {enum: [open, closed]}
        registration: {type: [string, "null"], description: how a worker stands with its master}
        keys: {type: [integer, "null"], description: node-local keys; null while the store is closed}
        bytes: {type: [integer, "null"]}
        worker_size: {type: [integer, "null"]}
        cluster_keys: {type: [integer, "null"]}
        cluster_bytes: {type: [integer, "null"]}
        slots_owned: {type: [integer, "null"]}
        slots_released: {type: [integer, "null"], description: "given up, and not known to have arrived"}
        slots_importing: {type: [integer, "null"], description: being copied here}
        disk_free: {type: integer}
        disk_total: {type: integer}
        space: {$ref: "#/components/schemas/Space"}
        corrupt: {type: integer, description: damaged values without another copy}
        cache:
          type: object
          description: the cache for large values of other machines; of the master, the sum of all
          properties:
            hits: {type: integer}
            misses: {type: integer}
            hit_bytes: {type: integer, description: bytes that hits asked for}
            bytes: {type: integer, description: size of its files}
        open_streams: {type: integer, description: requests that use the store}
        replicas: {type: integer, description: copies of each object that the cluster should keep}
        clock_skew_ms: {type: [integer, "null"], description: how far the clock is ahead of the median of all workers}
        groups:
          type: array
          description: copies of replicated groups
          items:
            type: object
            required: [group, role, term, applied, committed]
            properties:
              group: {type: integer}
              role: {enum: [leader, waiting, follower, stopped, closed, no-space, failed]}
              term: {type: integer}
              leader: {type: [integer, "null"]}
              applied: {type: integer, description: last log entry that the copy has}
              committed: {type: integer, description: last log entry known to be on a majority}
              lease_ms: {type: integer, description: how long it may answer reads without asking others}
              missing_blobs: {type: integer, description: large values still to be fetched}
              log_bytes: {type: integer}
              divergent_slots: {type: integer, description: slots in which copies differed at the last comparison}
    Map:
      type: object
      required: [version, workers, uuids, slots, epochs]
      properties:
        version: {type: integer}
        workers: {type: object, description: URLs by index, additionalProperties: {type: string}}
        uuids: {type: object, additionalProperties: {type: string}}
        slots: {type: array, description: index of the worker that answers for each slot, items: {type: [integer, "null"]}}
        epochs: {type: array, items: {type: integer}}
        groups: {type: object, description: "replicated groups by id, with members, leader, term and number of slots"}
        group_of_slot: {type: array, items: {type: [integer, "null"]}}
        replicas: {type: integer}
    Rebalance:
      type: object
      required: [state, waiting_for, slots_total, slots_done]
      properties:
        state: {enum: [idle, running, stopped]}
        waiting_for: {type: [string, "null"], description: why slots that should move cannot}
        short: {type: string, description: which copies of values are missing}
        started_at: {type: [string, "null"], format: date-time}
        ended_at: {type: [string, "null"], format: date-time}
        slots_total: {type: integer}
        slots_done: {type: integer}
        keys_moved: {type: integer, description: since it began or the master started}
        bytes_moved: {type: integer}
        bytes_left: {type: integer, description: an estimate}
        bytes_per_second: {type: integer}
        eta_seconds: {type: [integer, "null"], description: an estimate}
        sources: {type: array, description: workers that give slots, items: {type: object}}
        members:
          type: array
          description: members of replicated groups that join or leave
          items:
            type: object
            required: [group]
            properties:
              group: {type: integer}
              add: {type: integer, description: index of the worker that joins}
              remove: {type: integer, description: index of the worker that leaves}
              lacks: {type: integer, description: changes that the new copy still needs}
              missing_blobs: {type: integer, description: large values still to be copied}
              problem: {type: string}
    Groups: {type: array, items: {$ref: "#/components/schemas/Group"}}
    Group:
      type: object
      required: [id, kind, members, leader, slots]
      properties:
        id: {type: integer}
        kind: {enum: [solo, replicated]}
        uuid: {type: string, format: uuid}
        members:
          type: array
          items:
            type: object
            required: [worker, role]
            properties:
              worker: {type: integer}
              state: {type: string}
              role: {enum: [leader, follower]}
              applied: {type: integer, description: changes that its copy has}
              missing_blobs: {type: integer, description: large values still to be fetched}
              problem: {type: string, description: why its copy does not take part}
        leader: {type: [integer, "null"]}
        term: {type: integer}
        preferred: {type: integer, description: member that should lead}
        slots: {type: integer}
        divergent_slots: {type: integer, description: slots in which copies differed at the last comparison}
        problem: {type: string, description: why its slots cannot be used}
