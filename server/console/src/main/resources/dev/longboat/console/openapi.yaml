openapi: 3.1.0
info:
  title: Longboat console
  version: v1
  description: |
    Everything that the console of a Longboat server shows and does. Whatever it can do, a script can do.

    - **Keys and values are bytes.** If they are UTF-8, they stand in `key`, `prefix` and `value`, otherwise in
      Base64 in `key_base64`, `prefix_base64` and `value_base64`. Parameters take both forms.
    - **Moments.** `at` is a revision (`r48210`), or a time in UTC (`2026-12-16T14:03:00Z`), which stands for the
      revision that was the newest when its second began. Without it, the answer is about now. A time before
      everything that the store remembers is refused with `REVISION_TRIMMED`.
    - **Times** are in milliseconds since 1970, and their names end in `_ms`.
    - **Fields that say nothing are missing**: `deleted`, for example, is there only when it is true.
    - **Parameters** of a `GET`, of `/value/raw` and of `/import` stand in the address, all others in a JSON object.
      Unknown ones are refused, and so are those in the wrong place.
    - **Rights.** Lists and counts leave out what the caller may not read. A request that names it is refused.
    - Answers about the store have an `ETag` that changes with every write. Whoever sends it back in
      `If-None-Match` gets a `304` at no cost as long as nothing was written.
    - **Conditional headers.** A `PUT` or `DELETE` of one key obeys `If-None-Match: *` and `If-Match: *`, or answers
      `412`. Other conditions in headers are refused, except those by which a cache asks again.
    - **Lengths.** A document has 4 MiB at most. If keys are very long, lists end earlier than they would otherwise,
      and say where to go on. The body of a request has 64 KiB at most, or 16 MiB if it has values, or less if the
      server has little memory. What can never fit is refused with `VALUE_TOO_LARGE`, which names the limit.
    - **Work.** One connection has one answer made at a time, and beside it one that takes long, such as an exact count
      or a revert. That ends when the client leaves.
servers:
  - url: /api/v1
security:
  - {}
  - cookie: []
  - token: []

paths:
  /moment:
    get:
      summary: Tells which revision a moment is.
      parameters:
        - $ref: '#/components/parameters/at'
        - name: step
          in: query
          description: Goes on to the next change after the moment, or back to the last one before it.
          schema: {type: string, enum: [next, previous]}
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
      responses:
        '200':
          description: the moment
          content: {application/json: {schema: {$ref: '#/components/schemas/Moment'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /moment/parse:
    get:
      summary: Reads a moment as people type it, such as `1.5h`, `yesterday 14:03` or `r48210`.
      parameters:
        - {name: text, in: query, schema: {type: string}}
        - {name: zone, in: query, description: 'For times of the day, such as Europe/Madrid.', schema: {type: string, default: UTC}}
      responses:
        '200':
          description: the moment
          content: {application/json: {schema: {$ref: '#/components/schemas/Parsed'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /timeline:
    get:
      summary: Counts changes in equal parts of a time.
      parameters:
        - {name: from_ms, in: query, description: Where the time begins; 0 if it is missing., schema: {type: integer}}
        - {name: to_ms, in: query, required: true, description: Where it ends., schema: {type: integer}}
        - name: parts
          in: query
          description: Into how many parts it is divided.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 240}
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
      responses:
        '200':
          description: the counts
          content: {application/json: {schema: {$ref: '#/components/schemas/Timeline'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /large-changes:
    get:
      summary: Lists the newest changes of many keys at once, newest first.
      parameters:
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 5}}
      responses:
        '200':
          description: the changes
          content: {application/json: {schema: {$ref: '#/components/schemas/LargeChanges'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /tree:
    get:
      summary: Lists folders and keys as a tree shows them. Of each folder, 200 rows are listed.
      parameters:
        - $ref: '#/components/parameters/at'
        - name: open
          in: query
          description: |
            The prefixes of the folders that are open, 200 at most, each percent-encoded, with commas between them.
          schema: {type: string}
        - name: seen_from
          in: query
          description: The first row that is seen, from 0. Rows that are not seen have only their names, which is faster.
          schema: {type: integer, minimum: 0}
        - name: seen_to
          in: query
          description: The first row behind those that are seen. Without it, they go on to the end.
          schema: {type: integer, minimum: 0}
        - $ref: '#/components/parameters/deleted'
        - $ref: '#/components/parameters/exact'
      responses:
        '200':
          description: the rows from top to bottom
          content: {application/json: {schema: {$ref: '#/components/schemas/Tree'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /entries:
    get:
      summary: Lists the keys that begin with a prefix, up to 200 at a time.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/at'
        - {name: search, in: query, description: A text that each key must contain., schema: {type: string}}
        - {name: ignore_case, in: query, description: Searches without regard to case., schema: {type: boolean}}
        - name: in_values
          in: query
          description: Also finds keys by their values of up to 1 MiB, if the text has at most 128 bytes.
          schema: {type: boolean}
        - $ref: '#/components/parameters/deleted'
        - {name: differs, in: query, description: Lists only keys that are different now., schema: {type: boolean}}
        - {name: from, in: query, description: The `next` of the page before., schema: {type: string}}
        - $ref: '#/components/parameters/exact'
      responses:
        '200':
          description: the keys with the beginnings of their values
          content: {application/json: {schema: {$ref: '#/components/schemas/Entries'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /value:
    get:
      summary: Reads a key. Values above 1 MiB are left out.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/at'
      responses:
        '200':
          description: the version that the key has, or the delete that ended it
          content: {application/json: {schema: {$ref: '#/components/schemas/Found'}}}
        default: {$ref: '#/components/responses/Refusal'}
    put:
      summary: Writes a new version of a key.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                key: {type: string}
                key_base64: {type: string}
                value: {type: string}
                value_base64: {type: string}
                lease:
                  type: integer
                  description: The lease that the key belongs to afterwards. Without it, the key belongs to none.
                ttl: {$ref: '#/components/schemas/Ttl'}
                if_revision: {$ref: '#/components/schemas/IfRevision'}
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Deletes a key. Its history stays.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                key: {type: string}
                key_base64: {type: string}
                if_revision: {$ref: '#/components/schemas/IfRevision'}
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /value/raw:
    get:
      summary: Downloads a value as it is, up to 16 MiB. A missing key and a deleted one are both 404.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/at'
      responses:
        '200':
          description: the bytes
          headers: {Longboat-Revision: {description: The revision that wrote them., schema: {type: integer}}}
          content: {application/octet-stream: {}}
        default: {$ref: '#/components/responses/Refusal'}
    put:
      summary: Writes the body as a new version of a key.
      parameters:
        - $ref: '#/components/parameters/own'
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - {name: lease, in: query, description: The lease that the key belongs to afterwards., schema: {type: integer}}
        - {name: ttl, in: query, schema: {$ref: '#/components/schemas/Ttl'}}
        - $ref: '#/components/parameters/if_revision'
        - $ref: '#/components/parameters/message'
        - $ref: '#/components/parameters/on_behalf_of'
      requestBody:
        description: The value. Its `Content-Type` does not count.
        content: {application/octet-stream: {}}
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Deletes a key. Its history stays.
      parameters:
        - $ref: '#/components/parameters/own'
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/if_revision'
        - $ref: '#/components/parameters/message'
        - $ref: '#/components/parameters/on_behalf_of'
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /folder:
    delete:
      summary: Deletes the keys with a prefix, however many they are, as one change. Their history stays.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                prefix: {type: string}
                prefix_base64: {type: string}
                all: {type: boolean, description: 'Means every key, in place of a prefix.'}
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Emptied'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /transaction:
    post:
      summary: Runs `then` if all conditions hold, and otherwise `else`, at one revision. At most 128 items together.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                if:
                  type: array
                  items:
                    type: object
                    description: A key, and one of `exists`, `revision`, `version` and `value`.
                    properties:
                      key: {type: string}
                      key_base64: {type: string}
                      is: {type: string, enum: [equal, not_equal, less, greater], default: equal}
                      exists: {type: boolean}
                      revision: {type: integer, description: That of a missing key is 0.}
                      version: {type: integer, description: That of a missing key is 0.}
                      value: {type: string, description: No comparison holds for a missing key.}
                      value_base64: {type: string}
                then:
                  type: array
                  items:
                    type: object
                    required: [op]
                    properties:
                      op: {type: string, enum: [put, increment, delete, get]}
                      by: {type: integer, default: 1, description: What an increment adds to the number that its key has.}
                      key: {type: string}
                      key_base64: {type: string}
                      prefix: {type: string, description: For a delete of all keys that begin with it.}
                      prefix_base64: {type: string}
                      all: {type: boolean, description: For a delete of every key.}
                      value: {type: string}
                      value_base64: {type: string}
                      lease: {type: integer}
                      ttl: {$ref: '#/components/schemas/Ttl'}
                else: {$ref: '#/paths/~1transaction/post/requestBody/content/application~1json/schema/properties/then'}
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: one of the two lists was run
          content: {application/json: {schema: {$ref: '#/components/schemas/Outcome'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /lease:
    post:
      summary: Grants a lease, which keys can share.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ttl], properties: {ttl: {$ref: '#/components/schemas/Ttl'}}}
      responses:
        '200':
          description: the lease
          content: {application/json: {schema: {$ref: '#/components/schemas/Granted'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Revokes a lease, and deletes its keys.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [lease], properties: {lease: {type: integer}}}
      responses:
        '200':
          description: what was done
          content: {application/json: {schema: {$ref: '#/components/schemas/Revocation'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /lease/renew:
    post:
      summary: Gives a lease its whole time to live again.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [lease], properties: {lease: {type: integer}}}
      responses:
        '200':
          description: the lease
          content: {application/json: {schema: {$ref: '#/components/schemas/Granted'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /import:
    post:
      summary: Stores the pairs of a file at one revision, or none of them. At most 10,000 keys and 4 MiB.
      parameters:
        - $ref: '#/components/parameters/own'
        - $ref: '#/components/parameters/import_prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/file_name'
        - $ref: '#/components/parameters/import_format'
        - $ref: '#/components/parameters/columns'
        - $ref: '#/components/parameters/encoding'
        - $ref: '#/components/parameters/document'
        - $ref: '#/components/parameters/profile'
        - $ref: '#/components/parameters/last_wins'
        - $ref: '#/components/parameters/lists'
        - $ref: '#/components/parameters/allow_partial'
        - $ref: '#/components/parameters/without_ttl'
        - $ref: '#/components/parameters/replace'
        - {name: 'yes', in: query, description: Allows `replace` with an empty file or a prefix that lacks a final slash or would move stored keys one level down., schema: {type: boolean}}
        - {name: all, in: query, description: Allows `replace` without a prefix., schema: {type: boolean}}
        - name: unchanged_since
          in: query
          description: |
            The `at_revision` of a preview. If a key of the file exists and was written since, nothing is done, and the
            answer is 409. With 0, no key is overwritten. With `replace`, this holds for every key of the prefix.
          schema: {type: integer}
        - $ref: '#/components/parameters/message'
        - $ref: '#/components/parameters/on_behalf_of'
      requestBody:
        required: true
        description: The file, in UTF-8 or UTF-16. Its `Content-Type` does not count.
        content: {application/octet-stream: {}}
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Imported'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /import/preview:
    post:
      summary: Checks a file, and tells what its import would do. Nothing is changed.
      parameters:
        - $ref: '#/components/parameters/own'
        - $ref: '#/components/parameters/import_prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/file_name'
        - $ref: '#/components/parameters/import_format'
        - $ref: '#/components/parameters/columns'
        - $ref: '#/components/parameters/encoding'
        - $ref: '#/components/parameters/document'
        - $ref: '#/components/parameters/profile'
        - $ref: '#/components/parameters/last_wins'
        - $ref: '#/components/parameters/lists'
        - $ref: '#/components/parameters/allow_partial'
        - $ref: '#/components/parameters/without_ttl'
        - $ref: '#/components/parameters/replace'
      requestBody:
        required: true
        description: The file, in UTF-8 or UTF-16. Its `Content-Type` does not count.
        content: {application/octet-stream: {}}
      responses:
        '200':
          description: the counts, and up to 200 keys; those that would change come first
          content: {application/json: {schema: {$ref: '#/components/schemas/ImportPlan'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /export:
    get:
      summary: Downloads the keys of one revision, as a file that an import reads back. Needs the right to read them all.
      description: If the server fails midway, it cuts the connection, so a part never looks like the whole.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/at'
        - $ref: '#/components/parameters/export_format'
        - $ref: '#/components/parameters/strip_prefix'
        - $ref: '#/components/parameters/as_text'
        - $ref: '#/components/parameters/typed'
        - $ref: '#/components/parameters/without_ttl'
        - $ref: '#/components/parameters/skip_forgotten'
      responses:
        '200':
          description: the file
          headers:
            Longboat-Revision: {description: The revision that was read., schema: {type: integer}}
            Longboat-Folder-Entries: {description: How many empty keys that end with a slash a configuration leaves out., schema: {type: integer}}
            Longboat-Leased-Keys: {description: How many keys have a lease., schema: {type: integer}}
          content: {application/x-ndjson: {}, application/json: {}, text/csv: {}, application/yaml: {}, text/plain: {}}
        default: {$ref: '#/components/responses/Refusal'}

  /export/preview:
    get:
      summary: Tells what an export would have, or why there can be none.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/at'
        - $ref: '#/components/parameters/export_format'
        - $ref: '#/components/parameters/strip_prefix'
        - $ref: '#/components/parameters/as_text'
        - $ref: '#/components/parameters/typed'
        - $ref: '#/components/parameters/without_ttl'
        - $ref: '#/components/parameters/skip_forgotten'
      responses:
        '200':
          description: the counts
          content: {application/json: {schema: {$ref: '#/components/schemas/ExportSize'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /history:
    get:
      summary: Lists what has happened to a key, newest first. Values above 8 KiB are left out.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/at'
        - {name: before, in: query, description: Lists only events of lower revisions., schema: {type: integer}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 200}}
      responses:
        '200':
          description: the events
          content: {application/json: {schema: {$ref: '#/components/schemas/History'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /log:
    get:
      summary: Lists the changes of a folder or a key, newest first.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/at'
        - {name: before, in: query, description: Lists only changes with lower numbers., schema: {type: integer}}
        - {name: from, in: query, description: The `next` of the page before., schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
      responses:
        '200':
          description: the changes
          content: {application/json: {schema: {$ref: '#/components/schemas/Log'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /log/last:
    get:
      summary: Tells what was done last to a folder or a key, and the moment before it.
      description: Deletes of one author that follow each other like the batches of a script count as one.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/at'
      responses:
        '200':
          description: the change, or the sum of the batches
          content: {application/json: {schema: {$ref: '#/components/schemas/Last'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /log/message:
    delete:
      summary: Erases the message of a change, and the name of its person, for good. Only for administrators.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [change], properties: {change: {type: integer}}}
      responses:
        '200':
          description: it is durable
          content: {application/json: {schema: {$ref: '#/components/schemas/Erased'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /diff:
    get:
      summary: Lists the keys that one change has made differ, or that differ between two moments. Values above 8 KiB are left out.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - {name: change, in: query, schema: {type: integer}}
        - {name: since, in: query, description: 'In place of `change`, the first moment. The second is `at`.', schema: {type: string}}
        - $ref: '#/components/parameters/at'
        - {name: from, in: query, description: The `next` of the page before., schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 200}}
      responses:
        '200':
          description: the keys in their order
          content: {application/json: {schema: {$ref: '#/components/schemas/Diff'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /revert:
    get:
      summary: Tells what it would do to bring keys back to a moment. Nothing is changed.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - {name: at, in: query, required: true, description: The moment to go back to., schema: {type: string}}
        - $ref: '#/components/parameters/keep_newer'
        - $ref: '#/components/parameters/skip_forgotten'
      responses:
        '200':
          description: how many keys would change, and the first 1,000 of them, or fewer if they are very long
          content: {application/json: {schema: {$ref: '#/components/schemas/Plan'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Brings keys back to what they were, as one change.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [at]
              properties:
                key: {type: string}
                key_base64: {type: string}
                prefix: {type: string}
                prefix_base64: {type: string}
                all: {type: boolean, description: 'Means every key, in place of a key or a prefix.'}
                at: {type: string}
                keep_newer: {type: boolean, description: Keeps keys that did not exist then.}
                skip_forgotten: {type: boolean}
                unchanged_since:
                  type: integer
                  description: |
                    The `at_revision` of a preview or of another answer. If one of the keys has changed since,
                    nothing is done, and the answer is 409.
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: what was done
          content: {application/json: {schema: {$ref: '#/components/schemas/Reverted'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /undo:
    get:
      summary: Tells what it would do to undo revisions. Nothing is changed.
      parameters:
        - {name: revisions, in: query, required: true, description: 'Such as 7 or 7-9,12.', schema: {type: string}}
        - $ref: '#/components/parameters/skip_forgotten'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
      responses:
        '200':
          description: how many keys would change, and the first 1,000 of them
          content: {application/json: {schema: {$ref: '#/components/schemas/UndoPlan'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Undoes changes whole. If a key has changed since, nothing is written, and the 409 names keys and authors.
      description: |
        Keys that do not fit into one revision take several, which are one change. If one of these fails, the refusal
        names that change, and the same call continues it.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                change: {type: integer}
                revision: {type: integer, description: The same as `change`. Any revision of a change names all of it.}
                revisions: {type: string, description: 'Several changes, such as 7-9,12.'}
                skip_conflicts: {type: boolean, description: Leaves conflicts alone and undoes the rest.}
                skip_forgotten: {type: boolean}
                prefix: {type: string}
                prefix_base64: {type: string}
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: what was done
          content: {application/json: {schema: {$ref: '#/components/schemas/Undone'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /etcd/revert:
    get:
      summary: Tells what an undo or a revert would write to the etcd that the server follows. Nothing is changed.
      description: It needs `--follow-write`, or answers 409, and the login of an administrator of all keys.
      parameters:
        - {name: revisions, in: query, description: 'The revisions to undo, such as 7-9,12.', schema: {type: string}}
        - {name: skip_conflicts, in: query, description: As for the write., schema: {type: boolean}}
        - {name: at, in: query, description: 'In place of `revisions`, the moment to which a revert goes back.', schema: {type: string}}
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - $ref: '#/components/parameters/keep_newer'
        - $ref: '#/components/parameters/skip_forgotten'
      responses:
        '200':
          description: how many keys would change, and the first 1,000 of them
          content: {application/json: {schema: {$ref: '#/components/schemas/EtcdPlan'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Writes that to etcd. If the call fails, some keys may be back, and a new plan has the rest.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [plan]
              properties:
                plan: {type: string, description: 'That of a preview. If the plan is another now, the answer is 409.'}
                revisions: {type: string}
                skip_conflicts: {type: boolean, description: 'Undoes the other keys if some have changed since. Otherwise the answer is 409 then.'}
                at: {type: string}
                key: {type: string}
                key_base64: {type: string}
                prefix: {type: string}
                prefix_base64: {type: string}
                all: {type: boolean, description: 'With `at`, means every key.'}
                keep_newer: {type: boolean}
                skip_forgotten: {type: boolean}
      responses:
        '200':
          description: what was done, without a revision
          content: {application/json: {schema: {$ref: '#/components/schemas/Undone'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /kube/object:
    get:
      summary: Returns an object of Kubernetes as YAML.
      parameters:
        - $ref: '#/components/parameters/key'
        - {name: revision, in: query, description: That of the version; default the newest., schema: {type: integer}}
        - {name: against, in: query, description: Marks masked values that differ from this revision., schema: {type: integer}}
        - {name: secrets, in: query, description: Does not mask Secrets., schema: {type: boolean}}
      responses:
        '200':
          description: the object, or why it cannot be read
          content: {application/json: {schema: {$ref: '#/components/schemas/KubeObject'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /kube/restore:
    get:
      summary: Tells what it would do to bring back a deleted object of Kubernetes with all that went with it.
      parameters:
        - $ref: '#/components/parameters/key'
        - {name: at, in: query, description: The moment to go back to; default that before the deletion., schema: {type: string}}
        - {name: replace, in: query, description: Also overwrites what was made anew or edited later., schema: {type: boolean}}
        - {name: exclude, in: query, description: 'What to leave out, as KIND[/[NAMESPACE/]NAME] with commas between.', schema: {type: string}}
      responses:
        '200':
          description: the plan
          content: {application/json: {schema: {$ref: '#/components/schemas/KubePlan'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Brings it back, in several revisions. If the call fails, some objects may be back, and a new plan has the rest.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [key]
              properties:
                key: {type: string}
                at: {type: string}
                replace: {type: boolean}
                exclude: {type: string}
                plan: {type: string, description: 'That of a preview. If the plan is another now, the answer is 409.'}
      responses:
        '200':
          description: what was done
          content: {application/json: {schema: {$ref: '#/components/schemas/KubeRestored'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /kube/changes:
    get:
      summary: Lists what was made, edited and deleted in Kubernetes, in bursts, the newest first.
      parameters:
        - {name: since, in: query, description: How far to look back; default 1h., schema: {type: string}}
        - {name: namespace, in: query, description: Only this namespace and its objects., schema: {type: string}}
        - {name: etcd_prefix, in: query, description: As at the API server; default /registry., schema: {type: string}}
        - {name: limit, in: query, description: The most changes of a burst; default 50., schema: {type: integer}}
      responses:
        '200':
          description: the bursts
          content: {application/json: {schema: {$ref: '#/components/schemas/KubeChanges'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /kube/undo:
    get:
      summary: Tells what it would do to undo a burst. The plan's kind and name are empty.
      parameters:
        - {name: burst, in: query, required: true, description: Its id., schema: {type: string}}
        - {name: namespace, in: query, description: Only this namespace and its objects., schema: {type: string}}
        - {name: etcd_prefix, in: query, description: As at the API server; default /registry., schema: {type: string}}
        - {name: replace, in: query, description: Also overwrites what was made anew or edited later., schema: {type: boolean}}
        - {name: exclude, in: query, description: 'What to leave out, as KIND[/[NAMESPACE/]NAME] with commas between.', schema: {type: string}}
        - {name: revert_secrets, in: query, description: Also reverts the edits of Secrets., schema: {type: boolean}}
      responses:
        '200':
          description: the plan
          content: {application/json: {schema: {$ref: '#/components/schemas/KubePlan'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Undoes a burst, like a restore. In a live copy of an etcd, both need --follow-write, or answer 409.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [burst]
              properties:
                burst: {type: string}
                namespace: {type: string}
                etcd_prefix: {type: string}
                replace: {type: boolean}
                exclude: {type: string}
                revert_secrets: {type: boolean}
                plan: {type: string, description: That of a preview.}
      responses:
        '200':
          description: what was done
          content: {application/json: {schema: {$ref: '#/components/schemas/KubeRestored'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /session:
    get:
      summary: Tells who the caller is.
      responses:
        '200':
          description: the caller
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Logs in, and sets a cookie. Takes up to 20 seconds after many wrong passwords.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {name: {type: string}, password: {type: string}}}
      responses:
        '200':
          description: the caller is in
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Logs out. The token of the cookie is revoked.
      parameters:
        - $ref: '#/components/parameters/own'
      responses:
        '200':
          description: the caller is out
          headers: {Set-Cookie: {schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /status:
    get:
      summary: Tells whether all is well, and how much the store holds.
      parameters:
        - $ref: '#/components/parameters/at'
        - $ref: '#/components/parameters/exact'
      responses:
        '200':
          description: the state of the server
          content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /pulse:
    get:
      summary: Tells how much is read and written each second, and how long that takes.
      description: |
        With `Accept: text/event-stream`, the answer is a stream with one sample for each second from now on.
        Only for those who may read everything.
      responses:
        '200':
          description: the samples of the last 15 minutes, oldest first
          content:
            application/json: {schema: {$ref: '#/components/schemas/Pulse'}}
            text/event-stream: {schema: {$ref: '#/components/schemas/Sample'}}
        default: {$ref: '#/components/responses/Refusal'}

  /health:
    get:
      summary: Lists what needs a person, at this server and at all nodes that answer it.
      description: This takes up to three seconds. It is answered even without a leader.
      responses:
        '200':
          description: the conditions, the critical ones first; none if all is well
          content: {application/json: {schema: {$ref: '#/components/schemas/Conditions'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /cluster:
    get:
      summary: Tells how the nodes are that hold the store. A single server is the only one.
      description: This takes up to a second while a node is silent. It is answered even without a leader.
      responses:
        '200':
          description: the nodes
          content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /cluster/leader:
    post:
      summary: Hands the lead over to another voter. Only for those who may do everything.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [node], properties: {node: {type: string}}}
      responses:
        '200':
          description: who leads now
          content: {application/json: {schema: {$ref: '#/components/schemas/Leader'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /conflicts:
    get:
      summary: Lists versions that sites wrote without knowing of each other, with the beginning of each value.
      description: Keys that the caller may not read are left out. A server that is no site has no conflicts.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
      responses:
        '200':
          description: up to 100 conflicts; short keys first, and those of a key from the oldest on; with `key`, the newest first
          content: {application/json: {schema: {$ref: '#/components/schemas/Conflicts'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /conflicts/bring-back:
    post:
      summary: Puts the value of a version that is in a conflict again. For those who may read and write the key.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [site]
              properties:
                key: {type: string}
                key_base64: {type: string}
                site: {type: string, description: The site that wrote the version.}
                ordinal: {type: integer, description: 'Without it, the newest conflict in which the site has a part.'}
                stamp_ms: {type: integer, description: 'That of the version. Without it, the best loser of the site, or else its winner.'}
                message: {$ref: '#/components/schemas/Message'}
                on_behalf_of: {$ref: '#/components/schemas/OnBehalfOf'}
      responses:
        '200':
          description: the revision of the new version
          content: {application/json: {schema: {$ref: '#/components/schemas/Written'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /storage:
    get:
      summary: Tells what fills the disk. Only for those who may read everything.
      description: |
        What the files hold is found out in the background, in a hundredth of the time. The first answer says
        `measuring` and lists no files.
      responses:
        '200':
          description: the files
          content: {application/json: {schema: {$ref: '#/components/schemas/Storage'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /slow:
    get:
      summary: Lists the newest calls that took long, newest first. Only for those who may read everything.
      parameters:
        - {name: over_ms, in: query, description: How long they took at least., schema: {type: integer, default: 20}}
      responses:
        '200':
          description: the calls
          content: {application/json: {schema: {$ref: '#/components/schemas/Slow'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /settings:
    get:
      summary: Lists the settings that are in force, and where each was set. Only for those who may read everything.
      responses:
        '200':
          description: the settings
          content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /access:
    get:
      summary: Lists users, roles and tokens. Only for administrators.
      responses:
        '200':
          description: who may do what
          content: {application/json: {schema: {$ref: '#/components/schemas/Access'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /access/user:
    post:
      summary: Makes a user, or answers 409 if the name is taken. The first user needs a password and the role root.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
                password: {type: string}
                roles: {type: array, items: {type: string}}
      responses:
        '200':
          description: it is done
          content: {application/json: {schema: {$ref: '#/components/schemas/Named'}}}
        default: {$ref: '#/components/responses/Refusal'}
    put:
      summary: Changes the password or the roles of a user. All users may change their own password, which ends their logins.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
                password: {type: string}
                roles: {type: array, items: {type: string}}
                if_roles: {type: array, items: {type: string}, description: Answers 409 unless the user still has these roles.}
      responses:
        '200':
          description: it is done
          content: {application/json: {schema: {$ref: '#/components/schemas/Named'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Removes a user with their tokens.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
      responses:
        '200':
          description: it is done
          content: {application/json: {schema: {$ref: '#/components/schemas/Named'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /access/role:
    post:
      summary: Makes a role, or answers 409 if the name is taken.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, ranges]
              properties:
                name: {type: string}
                ranges: {$ref: '#/components/schemas/Access/properties/roles/items/properties/ranges'}
      responses:
        '200':
          description: it is done
          content: {application/json: {schema: {$ref: '#/components/schemas/Named'}}}
        default: {$ref: '#/components/responses/Refusal'}
    put:
      summary: Replaces the ranges of a role. With if_ranges, it answers 409 unless the role still has those.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, ranges]
              properties:
                name: {type: string}
                ranges: {$ref: '#/components/schemas/Access/properties/roles/items/properties/ranges'}
                if_ranges: {$ref: '#/components/schemas/Access/properties/roles/items/properties/ranges'}
      responses:
        '200':
          description: it is done
          content: {application/json: {schema: {$ref: '#/components/schemas/Named'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Removes a role, and takes it from its users.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: {type: string}
      responses:
        '200':
          description: it is done
          content: {application/json: {schema: {$ref: '#/components/schemas/Named'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /access/token:
    get:
      summary: Lists the caller's tokens, or all tokens for an administrator.
      responses:
        '200':
          description: the tokens, oldest first
          content: {application/json: {schema: {$ref: '#/components/schemas/Tokens'}}}
        default: {$ref: '#/components/responses/Refusal'}
    post:
      summary: Makes a token for a program. All users may make their own.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                user: {type: string, description: The caller if it is missing.}
                note: {type: string}
                ttl: {type: string, description: Without it the token never expires., examples: [90d]}
      responses:
        '200':
          description: the token, which is never shown again
          content: {application/json: {schema: {$ref: '#/components/schemas/NewToken'}}}
        default: {$ref: '#/components/responses/Refusal'}
    delete:
      summary: Revokes a token. All users may revoke their own.
      parameters:
        - $ref: '#/components/parameters/own'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [id], properties: {id: {type: string}}}
      responses:
        '200':
          description: it is revoked
          content: {application/json: {schema: {$ref: '#/components/schemas/Revoked'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /audit:
    get:
      summary: Lists what people did, newest first. Only for administrators.
      parameters:
        - $ref: '#/components/parameters/at'
        - {name: before, in: query, description: The `next` of the page before., schema: {type: string}}
        - {name: by, in: query, description: Only the events of this user., schema: {type: string}}
        - {name: action, in: query, description: Only the events with this action., schema: {type: string}}
        - {name: search, in: query, description: 'Only those with this text in the user, address, detail or prefix.', schema: {type: string}}
      responses:
        '200':
          description: up to 200 events
          content: {application/json: {schema: {$ref: '#/components/schemas/Audit'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /watch:
    get:
      summary: Tells what happens to keys, as a stream.
      description: |
        Each event is a JSON document. A client that was cut off goes on without a gap if it sends the id of the last
        event in `Last-Event-ID`, as browsers do. The stream begins with an id without data, for a client that is cut off
        before the first event. While nothing happens to the keys, such an id comes every 15 seconds. If the client was cut off
        within a revision, and a version that it was told of has been removed or forgotten since, what is left of that
        revision comes again. An id names its store, and any other store refuses it.
        After `REVISION_TRIMMED`, `VERSION_FORGOTTEN`, `REVISION_LOST` or `REVISION_FUTURE`, read the keys anew.
      parameters:
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/key_base64'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/prefix_base64'
        - name: from_revision
          in: query
          description: The first revision to tell. Without it, only what happens from now on is told.
          schema: {type: integer}
        - name: recent
          in: query
          description: With so many of the newest revisions before that, if there is no `from_revision`.
          schema: {type: integer, minimum: 0, maximum: 1000, default: 0}
        - name: skip_forgotten
          in: query
          description: A prefix whose history begins later is told from its horizon on, and forgotten versions are passed over, as with `recent`.
          schema: {type: boolean}
      responses:
        '200':
          description: the changes with the beginnings of their values
          content: {text/event-stream: {schema: {$ref: '#/components/schemas/Change'}}}
        default: {$ref: '#/components/responses/Refusal'}

  /openapi.yaml:
    get:
      summary: Returns this description.
      responses:
        '200':
          description: this description
          content: {application/yaml: {}}

components:
  securitySchemes:
    cookie:
      type: apiKey
      in: cookie
      name: longboat-8080
      description: >-
        Its name has the port of the server. With TLS it begins with `__Host-`. A login with the header
        `X-Longboat: sub-path` gets a cookie of another name, which holds only for the path of this API at a proxy.
    token: {type: http, scheme: bearer}

  parameters:
    at:
      name: at
      in: query
      description: The moment to look at. If the store knows a time only coarsely, the header Longboat-As-Of has the earlier one that is read, and a revert fails with TIME_AMBIGUOUS. If it lies in a gap of a live copy, the header Longboat-Gap has that gap's times as FROM/TO. If a time lies in an outage of the copy, the header Longboat-Outage has those of the outage.
      schema: {type: string}
    key: {name: key, in: query, schema: {type: string}}
    key_base64: {name: key_base64, in: query, schema: {type: string}}
    prefix:
      name: prefix
      in: query
      description: Without a prefix or a key, all keys are meant.
      schema: {type: string}
    prefix_base64: {name: prefix_base64, in: query, schema: {type: string}}
    deleted: {name: deleted, in: query, description: Lists deleted keys too., schema: {type: boolean}}
    exact:
      name: exact
      in: query
      description: |
        Counts all keys, and estimates nothing. For a million keys this takes a few seconds.
      schema: {type: boolean}
    keep_newer: {name: keep_newer, in: query, description: Keeps keys that did not exist then., schema: {type: boolean}}
    skip_forgotten:
      name: skip_forgotten
      in: query
      description: Leaves out the prefixes whose history begins later. A transaction may then be undone only in part.
      schema: {type: boolean}
    if_revision: {name: if_revision, in: query, schema: {$ref: '#/components/schemas/IfRevision'}}
    message: {name: message, in: query, schema: {$ref: '#/components/schemas/Message'}}
    on_behalf_of: {name: on_behalf_of, in: query, schema: {$ref: '#/components/schemas/OnBehalfOf'}}
    import_prefix: {name: prefix, in: query, description: Is put before each key of the file., schema: {type: string}}
    file_name: {name: name, in: query, description: Its extension tells the format., schema: {type: string}}
    import_format:
      name: format
      in: query
      description: Without it, the name tells the format, or else the content.
      schema: {type: string, enum: [env, properties, csv, yaml, toml, ini, json, json-tree, ndjson, consul, etcd]}
    columns:
      name: columns
      in: query
      description: The columns of keys and of values in a table or in JSON records, such as `sku,price`, or `1,2` if it has no header.
      schema: {type: string}
    encoding:
      name: encoding
      in: query
      description: That of a file without a byte order mark, such as `windows-1252`.
      schema: {type: string}
    document:
      name: document
      in: query
      description: The one document of the file to read, counted from 1.
      schema: {type: integer}
    profile:
      name: profile
      in: query
      description: Spring's active profiles, with commas. Their documents are merged.
      schema: {type: string}
    lists:
      name: lists
      in: query
      description: Keeps all values of a key that comes twice, as `KEY/0`, `KEY/1` and so on.
      schema: {type: boolean}
    last_wins:
      name: last_wins
      in: query
      description: Takes the later value of a key that comes twice.
      schema: {type: boolean}
    allow_partial:
      name: allow_partial
      in: query
      description: Takes a dump of etcd that lacks keys or all values.
      schema: {type: boolean}
    replace:
      name: replace
      in: query
      description: Also deletes the keys of the prefix that the file lacks, and leaves equal ones unwritten.
      schema: {type: boolean}
    export_format:
      name: format
      in: query
      description: The last four hold at most 10,000 keys and 4 MiB, and refuse what they cannot express.
      schema: {type: string, enum: [ndjson, json, csv, env, properties, yaml, json-tree], default: ndjson}
    strip_prefix:
      name: strip_prefix
      in: query
      description: Leaves the prefix out of the keys. Without it, the last four formats leave out its folder.
      schema: {type: boolean}
    typed:
      name: typed
      in: query
      description: In YAML and nested JSON, writes plain numbers, booleans, null and empty collections without quotes.
      schema: {type: boolean}
    without_ttl:
      name: without_ttl
      in: query
      description: Leaves out when keys expire, so that they are imported as permanent keys.
      schema: {type: boolean}
    as_text:
      name: as_text
      in: query
      description: In CSV, puts an apostrophe before what a spreadsheet would rewrite, such as `007`.
      schema: {type: boolean}
    own:
      name: X-Longboat
      in: header
      required: true
      description: Anything. The page of another site cannot send this header.
      schema: {type: string, examples: [console]}

  responses:
    Refusal:
      description: |
        Why there is no answer: 400 the question makes no sense, or its revision cannot be read · 401 log in first ·
        403 not allowed · 404 not there · 405 no such method · 409 somebody was quicker · 429 too much at once ·
        500 damage, or an error of the server · 503 the server is stopping · 507 the disk is full
      content: {application/json: {schema: {$ref: '#/components/schemas/Refusal'}}}

  schemas:
    Refusal:
      type: object
      required: [reason, message]
      properties:
        reason: {type: string, description: 'A word for programs: an ErrorReason of longboat.v1, or NOT_FOUND.'}
        message: {type: string, description: A sentence for people.}
        applied:
          type: string
          description: Whether a write was done nevertheless.
          enum: ['no', unknown, 'yes']
        details: {$ref: '#/components/schemas/FileProblem'}

    FileProblem:
      type: object
      description: What is wrong with a file, for other languages. It has `problem`, `line`, and the arguments `1`, `2`, …
      additionalProperties: {type: string}

    IfRevision:
      type: integer
      description: |
        The revision that the key must still have; 0 if it must not exist. Otherwise nothing is done, and the answer
        is 409.

    Ttl:
      type: string
      description: A time to live, after which the keys are deleted unless their lease is renewed.
      examples: [30s, 1h30m, 7d]

    Message: {type: string, description: 'Why the change is made, in 1 KiB at most. The log shows it.'}

    OnBehalfOf: {type: string, description: 'The person for whom a service acts. The log shows it beside the user.'}

    KeyName:
      type: object
      properties:
        key: {type: string}
        key_base64: {type: string}

    Event:
      type: object
      description: A version of a key, or a delete.
      required: [revision, ordinal, stamp_ms]
      properties:
        key: {type: string}
        key_base64: {type: string}
        revision: {type: integer, description: The revision at which it happened.}
        create_revision: {type: integer, description: The revision that last created the key.}
        version: {type: integer, description: How often the key was put since it was created.}
        ordinal: {type: integer, description: How often the key was put since it was first seen.}
        stamp_ms: {type: integer}
        by: {type: string, description: Who did it.}
        lease: {type: integer}
        value_bytes: {type: integer}
        value: {type: string}
        value_base64: {type: string}
        value_cut: {type: boolean, description: This is only the beginning of the value.}
        value_omitted: {type: boolean, description: The value is too long for this answer.}
        deleted: {type: boolean}

    Since:
      type: string
      description: What has become of the key since; missing if it has the same value now and has gained no lease.
      enum: [created, changed, deleted]

    Moment:
      type: object
      required: [revision, newest, oldest]
      properties:
        revision: {type: integer}
        stamp_ms: {type: integer, description: 'The second in which it was committed, as far as that is known.'}
        as_of_ms: {type: integer, description: 'The time that is read, if at names one. It is earlier if the store knows that only coarsely.'}
        newest: {type: integer}
        oldest: {type: integer, description: The oldest revision that can be read.}
        copies:
          description: The live copies of an etcd that the store holds.
          type: array
          items:
            type: object
            required: [prefix, refuses_writes, writes_back]
            properties:
              prefix: {type: string}
              refuses_writes: {type: boolean, description: Whether the server refuses writes to its keys.}
              writes_back: {type: boolean, description: Whether the server has --follow-write.}
        gaps:
          description: The times of which a live copy lacks etcd's changes, the newest first.
          type: array
          items:
            type: object
            required: [prefix, after, from_ms, to_ms]
            properties:
              prefix: {type: string, description: That of the copied keys.}
              after: {type: integer, description: The last revision before the net result of those changes.}
              until: {type: integer, description: 'Its last revision, once it is complete.'}
              from_ms: {type: integer}
              to_ms: {type: integer}
        outage:
          description: The outage of a live copy in which the time of `at` lies. etcd's changes of that time are dated too late.
          type: object
          required: [prefix, after, from_ms, to_ms]
          properties:
            prefix: {type: string, description: That of the copied keys.}
            after: {type: integer, description: The last revision before those changes.}
            until: {type: integer, description: 'The last of those changes, once the copy has caught up.'}
            from_ms: {type: integer}
            to_ms: {type: integer}
        horizons:
          description: The prefixes whose history is shorter than the store's.
          type: array
          items:
            type: object
            required: [oldest]
            properties:
              prefix: {type: string}
              prefix_base64: {type: string}
              age_ms: {type: integer, description: Missing if its rule has been removed.}
              oldest: {type: integer, description: The oldest revision at which its keys can be read.}

    LeftOut:
      description: The prefixes that are left out, because their history does not reach back to the moment.
      type: array
      items:
        type: object
        properties:
          prefix: {type: string}
          prefix_base64: {type: string}

    LargeChange:
      type: object
      required: [revision, stamp_ms, keys, deleted]
      properties:
        revision: {type: integer}
        stamp_ms: {type: integer}
        by: {type: string}
        prefix: {type: string, description: The innermost folder that has all of the keys.}
        prefix_base64: {type: string}
        keys: {type: integer}
        deleted: {type: integer, description: How many of the keys were deleted.}

    Timeline:
      type: object
      required: [from_ms, to_ms, parts, large]
      properties:
        from_ms: {type: integer}
        to_ms: {type: integer}
        parts:
          type: array
          items: {type: array, description: How many puts and how many deletes., items: {type: integer}}
        estimated: {type: boolean}
        large: {type: array, items: {$ref: '#/components/schemas/LargeChange'}}

    LargeChanges:
      type: object
      required: [large]
      properties:
        large: {type: array, items: {$ref: '#/components/schemas/LargeChange'}}

    Tree:
      type: object
      required: [revision, rows]
      properties:
        revision: {type: integer}
        rows:
          type: array
          items:
            oneOf:
              - $ref: '#/components/schemas/FolderRow'
              - $ref: '#/components/schemas/KeyRow'
              - $ref: '#/components/schemas/UnseenRow'
              - $ref: '#/components/schemas/MoreRow'
        left_out: {$ref: '#/components/schemas/LeftOut'}

    FolderRow:
      type: object
      required: [keys, differs, depth]
      properties:
        prefix: {type: string}
        prefix_base64: {type: string}
        keys: {type: integer, description: 'How many keys are in it, however deep.'}
        estimated: {type: boolean}
        differs: {type: integer, description: 'How many of them are different now. Counted up to 10.'}
        deleted: {type: boolean, description: It has only deleted keys.}
        depth: {type: integer}

    KeyRow:
      type: object
      required: [differs, depth]
      properties:
        key: {type: string}
        key_base64: {type: string}
        differs: {type: integer, description: 1 if it is different now.}
        deleted: {type: boolean}
        depth: {type: integer}

    UnseenRow:
      type: object
      description: A folder or a key outside of the rows that are seen.
      required: [depth]
      properties:
        prefix: {type: string}
        prefix_base64: {type: string}
        key: {type: string}
        key_base64: {type: string}
        depth: {type: integer}

    MoreRow:
      type: object
      description: Stands at the end of a folder that may have more.
      required: [depth, more]
      properties:
        prefix: {type: string}
        prefix_base64: {type: string}
        depth: {type: integer}
        more: {type: boolean}

    Entries:
      type: object
      required: [revision, keys, value_bytes, rows]
      properties:
        revision: {type: integer}
        keys: {type: integer, description: How many keys begin with the prefix.}
        value_bytes: {type: integer, description: The length of their values.}
        estimated: {type: boolean}
        rows: {type: array, items: {$ref: '#/components/schemas/Entry'}}
        next:
          type: string
          description: |
            Stands for the next page; missing on the last one. A page may have no rows although there is a next one,
            because a search passes a limited number of keys at a time.
        left_out: {$ref: '#/components/schemas/LeftOut'}

    Entry:
      allOf:
        - $ref: '#/components/schemas/Event'
        - type: object
          properties:
            since: {$ref: '#/components/schemas/Since'}

    Found:
      allOf:
        - $ref: '#/components/schemas/Event'
        - type: object
          required: [at_revision]
          properties:
            since: {$ref: '#/components/schemas/Since'}
            at_revision: {type: integer, description: The revision that was read.}
            newest: {$ref: '#/components/schemas/Event'}

    Written:
      type: object
      required: [revision]
      properties:
        revision: {type: integer}
        lease: {type: integer, description: The lease that was granted for a `ttl`.}

    Outcome:
      type: object
      required: [succeeded, results]
      properties:
        succeeded: {type: boolean, description: Whether all conditions held.}
        revision: {type: integer, description: The revision of the change. Missing if nothing changed.}
        results:
          type: array
          description: One for each operation that was run.
          items:
            type: object
            properties:
              sum: {type: integer, description: The number that an increment has stored.}
              deleted: {type: integer, description: How many keys a delete has deleted.}
              found: {type: boolean, description: Whether a get has found its key.}
              revision: {type: integer}
              version: {type: integer}
              lease: {type: integer}
              value_bytes: {type: integer}
              value: {type: string}
              value_base64: {type: string}
              value_omitted: {type: boolean, description: The values of all gets have 1 MiB at most.}

    Granted:
      type: object
      required: [lease, ttl_ms]
      properties:
        lease: {type: integer}
        ttl_ms: {type: integer}

    Revocation:
      type: object
      required: [keys]
      properties:
        keys: {type: integer, description: How many keys were deleted.}

    ImportPlan:
      type: object
      required: [format, at_revision, created, changed, unchanged, items]
      properties:
        format: {type: string}
        lines_skipped: {type: integer, description: The lines with text above the header of a table.}
        at_revision: {type: integer}
        created: {type: integer}
        changed: {type: integer, description: Keys that would get another value or lose their lease.}
        unchanged: {type: integer, description: Keys that have the same value already.}
        deleted: {type: integer, description: Keys that `replace` would delete.}
        left_over:
          type: array
          description: The first keys of the prefix that the file lacks and that would stay.
          items: {$ref: '#/components/schemas/KeyName'}
        warnings: {type: array, items: {type: string}, description: What was assumed or skipped in the file.}
        warning_details: {type: array, items: {$ref: '#/components/schemas/FileProblem'}}
        items:
          type: array
          items:
            allOf:
              - $ref: '#/components/schemas/KeyName'
              - type: object
                required: [kind]
                properties:
                  kind: {type: string, enum: [deleted, changed, created, unchanged]}
                  value: {type: string}
                  value_base64: {type: string}
                  value_cut: {type: boolean}
                  now: {$ref: '#/components/schemas/Event'}

    Imported:
      type: object
      required: [keys, format]
      properties:
        revision: {type: integer, description: The revision to undo. Missing if nothing was written.}
        deleted: {type: integer, description: Keys that `replace` has deleted.}
        warnings: {type: array, items: {type: string}, description: What was assumed or skipped in the file.}
        keys: {type: integer}
        format: {type: string}

    ExportSize:
      type: object
      required: [revision, keys, value_bytes, leased, longest_bytes]
      properties:
        revision: {type: integer}
        keys: {type: integer}
        value_bytes: {type: integer}
        leased: {type: integer, description: How many keys have a lease.}
        longest_bytes: {type: integer, description: The length of the longest value.}
        folder_entries: {type: integer, description: How many empty keys that end with a slash a configuration leaves out.}
        quoted_literals: {type: integer, description: How many values are strings only because `typed` is not given.}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    History:
      type: object
      required: [at_revision, events]
      properties:
        at_revision: {type: integer, description: The revision that was read.}
        events: {type: array, items: {$ref: '#/components/schemas/Event'}}
        more: {type: boolean, description: There are older events.}

    Parsed:
      type: object
      properties:
        at: {type: string, description: 'For the parameter `at`. Missing if the text is no moment of the past, or is ambiguous.'}

    Emptied:
      type: object
      required: [keys]
      properties:
        change: {type: integer, description: The number that undoes it; missing if there were no keys.}
        revision: {type: integer, description: The last of its revisions.}
        keys: {type: integer}

    LogEntry:
      type: object
      description: A change, as far as it has touched the keys that were asked for and that the caller may read.
      required: [change, revision, stamp_ms, added, changed, deleted]
      properties:
        change: {type: integer, description: 'Its number, which is its first revision.'}
        revision: {type: integer, description: The last of its revisions.}
        stamp_ms: {type: integer}
        by: {type: string, description: The authenticated user.}
        on_behalf_of: {type: string}
        message: {type: string}
        undoes: {type: string, description: 'What an undo has taken back, such as 7-9,12.'}
        reverts_to: {type: integer, description: The revision to which a revert has gone back.}
        added: {type: integer}
        changed: {type: integer}
        deleted: {type: integer}

    Log:
      type: object
      required: [changes]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/LogEntry'}}
        next: {type: string, description: Stands for the next page; missing on the last one.}

    Last:
      type: object
      properties:
        last: {$ref: '#/components/schemas/LogEntry'}
        before: {type: integer, description: 'The revision before it, or else the oldest that can be read.'}

    Erased:
      type: object
      required: [erased]
      properties:
        erased: {type: boolean, description: False if the change had neither a message nor a person.}

    Diff:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, description: 'The second moment, or the last revision of the change.'}
        items:
          type: array
          items:
            allOf:
              - $ref: '#/components/schemas/KeyName'
              - type: object
                required: [kind]
                properties:
                  kind: {type: string, enum: [created, changed, deleted]}
                  before: {$ref: '#/components/schemas/Event'}
                  after: {$ref: '#/components/schemas/Event'}
        next: {type: string, description: Stands for the next page; missing on the last one.}

    LeftAlone:
      type: object
      description: How many keys do not return, for each reason. Missing if all return.
      required: [changed, lost, leased, expired, keys]
      properties:
        changed: {type: integer, description: Somebody has changed them since. This is a conflict.}
        lost: {type: integer, description: Their old versions are purged or damaged. This is a conflict.}
        leased: {type: integer, description: 'They were locks, claims or other keys of a granted lease.'}
        expired: {type: integer, description: Their time to live or their lease has ended.}
        keys:
          type: array
          description: Up to 100 of them, conflicts first.
          items:
            allOf:
              - $ref: '#/components/schemas/KeyName'
              - type: object
                required: [reason]
                properties:
                  reason: {type: string, enum: [changed, lost, leased, expired]}
                  revision: {type: integer, description: That of the later change.}
                  by: {type: string, description: Who has made it.}

    Plan:
      type: object
      required: [revision, at_revision, created, changed, deleted, unknown, unknown_keys, items]
      properties:
        revision: {type: integer, description: The revision to go back to.}
        at_revision:
          type: integer
          description: |
            The revision that was read. As `unchanged_since` it makes sure that exactly this is done, or nothing.
        stamp_ms: {type: integer}
        created: {type: integer, description: How many keys would exist again.}
        changed: {type: integer, description: How many keys would have another value again or lose a lease.}
        deleted: {type: integer, description: How many keys would be deleted.}
        unknown:
          type: integer
          description: How many would stay as they are.
        left_alone: {$ref: '#/components/schemas/LeftAlone'}
        unknown_keys:
          type: array
          description: The first of these keys.
          items: {$ref: '#/components/schemas/KeyName'}
        items:
          type: array
          items:
            type: object
            required: [kind]
            properties:
              key: {type: string}
              key_base64: {type: string}
              kind: {type: string, enum: [created, changed, deleted]}
              now: {$ref: '#/components/schemas/Event'}
              after: {$ref: '#/components/schemas/Event'}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    Reverted:
      type: object
      required: [keys, created, changed, deleted, unknown, unknown_keys]
      properties:
        change: {type: integer, description: The number that undoes it; missing if nothing changed.}
        revision: {type: integer, description: The last of its revisions.}
        keys: {type: integer}
        created: {type: integer}
        changed: {type: integer}
        deleted: {type: integer}
        unknown: {type: integer, description: How many stayed as they are.}
        left_alone: {$ref: '#/components/schemas/LeftAlone'}
        unknown_keys:
          type: array
          description: The first of these keys.
          items: {$ref: '#/components/schemas/KeyName'}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    KubeNote:
      type: object
      required: [reason, arguments, message]
      properties:
        reason: {type: string, description: Such as ENCRYPTED or IP_TAKEN.}
        arguments: {type: array, items: {type: string}}
        message: {type: string}

    KubeObject:
      type: object
      required: [yaml, masked]
      properties:
        yaml: {type: string, description: Empty if the value cannot be read.}
        masked: {type: boolean}
        note: {$ref: '#/components/schemas/KubeNote'}

    KubePlan:
      type: object
      required: [kind, namespace, name, revision, plan, count, unlisted, items, warnings]
      properties:
        kind: {type: string}
        namespace: {type: string}
        name: {type: string}
        revision: {type: integer, description: The revision to go back to.}
        plan: {type: string, description: Tells this plan from others.}
        count: {type: integer, description: How many objects would be written.}
        unlisted: {type: integer, description: How many items follow those that are listed.}
        items: {type: array, items: {$ref: '#/components/schemas/KubeItem'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/KubeNote'}}
        elsewhere: {type: array, items: {$ref: '#/components/schemas/KubeNote'}, description: What is lost beyond this plan.}
        refusal: {$ref: '#/components/schemas/KubeNote'}

    KubeItem:
      type: object
      required: [object, restored, action, fields]
      properties:
        object: {type: string}
        id: {type: string, description: Its name for exclude.}
        restored: {type: boolean}
        action: {type: string, enum: [restore, revert, replace, skip]}
        fields: {type: array, items: {type: string}}
        note: {$ref: '#/components/schemas/KubeNote'}

    KubeChanges:
      type: object
      required: [kubernetes, missing, edits, unlisted, bursts, notes]
      properties:
        kubernetes: {type: boolean, description: Whether there are keys of Kubernetes and the caller may read them all.}
        missing: {type: integer, description: How many objects were deleted and are not back.}
        edits: {type: integer}
        unlisted: {type: integer, description: How many bursts follow those that are listed.}
        notes: {type: array, items: {$ref: '#/components/schemas/KubeNote'}, description: Where history does not reach.}
        bursts:
          type: array
          items:
            type: object
            required: [id, stamp_ms, counts, undoable, unlisted, changes]
            properties:
              id: {type: string}
              stamp_ms: {type: integer}
              counts: {type: array, items: {type: object, properties: {change: {type: string}, objects: {type: integer}}}}
              undoable: {type: boolean}
              unlisted: {type: integer}
              changes: {type: array, items: {$ref: '#/components/schemas/KubeChange'}}

    KubeChange:
      type: object
      required: [key, object, change, revision, manager, fields]
      properties:
        key: {type: string}
        object: {type: string}
        change: {type: string, enum: [made, edited, deleted, replaced, terminating, restored]}
        revision: {type: integer}
        previous_revision: {type: integer, description: That of the version before the change.}
        manager: {type: string, description: The field manager; empty if Kubernetes has recorded none.}
        fields: {type: array, items: {type: string}}

    KubeRestored:
      type: object
      required: [restored, skipped]
      properties:
        restored: {type: integer}
        skipped: {type: array, items: {type: string}, description: The objects that somebody else has written meanwhile.}
        incomplete: {type: array, items: {$ref: '#/components/schemas/KubeItem'}, description: The objects that are not as they were.}
        elsewhere: {type: array, items: {$ref: '#/components/schemas/KubeNote'}}

    UndoPlan:
      type: object
      required: [keys, left, left_keys, items]
      properties:
        keys: {type: integer, description: How many keys would change.}
        conflicts: {type: integer, description: How many keys refuse the undo without `skip_conflicts`.}
        left_alone: {$ref: '#/components/schemas/LeftAlone'}
        left: {type: integer, description: How many keys would be left alone.}
        left_keys: {type: array, items: {$ref: '#/components/schemas/KeyName'}}
        items:
          type: array
          items:
            type: object
            required: [kind]
            properties:
              key: {type: string}
              key_base64: {type: string}
              kind: {type: string, enum: [created, changed, deleted]}
              now: {$ref: '#/components/schemas/Event'}
              after: {$ref: '#/components/schemas/Event'}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    EtcdPlan:
      type: object
      required: [plan, revision, leases_unknown, kubernetes, keys, left, left_keys, items]
      properties:
        plan: {type: string, description: Identifies this plan.}
        revision: {type: integer, description: The oldest revision to which a key goes back.}
        conflicts: {type: integer, description: How many of the keys that are left refuse an undo without `skip_conflicts`.}
        leases_unknown: {type: integer, description: How many keys come back without a lease although they may have had one.}
        leases_unknown_keys: {type: array, items: {$ref: '#/components/schemas/KeyName'}}
        undated: {type: string, description: 'Names the changes that may be older than the time of `at`, if the copy has no record of its outages then.'}
        kubernetes: {type: boolean, description: Whether it writes objects of Kubernetes.}
        keys: {type: integer, description: How many keys would change.}
        left: {type: integer, description: How many keys would be left alone.}
        left_keys: {type: array, items: {$ref: '#/components/schemas/KeyName'}}
        items: {$ref: '#/components/schemas/UndoPlan/properties/items'}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    Undone:
      type: object
      required: [keys, left, left_keys]
      properties:
        change: {type: integer, description: The number that undoes it; missing if nothing changed.}
        revision: {type: integer, description: The last of its revisions.}
        keys: {type: integer, description: How many keys are again what they were.}
        left_alone: {$ref: '#/components/schemas/LeftAlone'}
        left: {type: integer, description: How many keys were left alone.}
        left_keys:
          type: array
          description: The first of these keys.
          items: {$ref: '#/components/schemas/KeyName'}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    Session:
      type: object
      required: [roles, has_users, sees_all, admin, grants]
      properties:
        user: {type: string, description: Missing if nobody is logged in.}
        roles: {type: array, items: {type: string}}
        has_users: {type: boolean, description: 'Whether the server has users. If not, everybody is in.'}
        sees_all: {type: boolean, description: Whether the caller may read every key.}
        admin: {type: boolean, description: Whether the caller may do everything.}
        grants:
          $ref: '#/components/schemas/Access/properties/roles/items/properties/ranges'
          description: What the caller may do to which keys.

    Status:
      type: object
      required: [revision, verdict, version, started_ms, keys, value_bytes]
      properties:
        revision: {type: integer}
        verdict: {type: string, enum: [well, empty, full, over_quota, damaged]}
        damaged_files: {type: integer}
        version: {type: string}
        started_ms: {type: integer}
        keys: {type: integer}
        value_bytes: {type: integer}
        estimated: {type: boolean, description: 'The value bytes are an estimate, and in the past the keys too.'}
        changes: {type: integer, description: 'How many puts and deletes there were, as far as the store looks back.'}
        backup:
          type: object
          description: Only with --backup-to, and for those who may read everything.
          required: [failing]
          properties:
            taken_ms: {type: integer, description: When the last good backup was taken. Missing while none is known.}
            failing: {type: boolean, description: Whether the last attempt of this server has failed.}
        disk:
          type: object
          description: Only for those who may read everything.
          required: [used]
          properties:
            used: {type: integer, description: The size of the live files of the store.}
            free: {type: integer}
            quota: {type: integer}
            live: {type: integer, description: Newest versions of keys that exist.}
            history: {type: integer, description: Older versions and deletes that can be read.}
            garbage: {type: integer, description: What nobody can read any more.}
        left_out: {$ref: '#/components/schemas/LeftOut'}

    Pulse:
      type: object
      required: [samples]
      properties:
        samples: {type: array, items: {$ref: '#/components/schemas/Sample'}}

    Sample:
      type: object
      required: [stamp_ms, reads, writes, read_p50_ms, read_p99_ms, write_p50_ms, write_p99_ms]
      properties:
        stamp_ms: {type: integer}
        reads: {type: integer}
        writes: {type: integer}
        read_p50_ms: {type: number}
        read_p99_ms: {type: number}
        write_p50_ms: {type: number}
        write_p99_ms: {type: number}

    Conditions:
      type: object
      required: [conditions]
      properties:
        partial: {type: boolean, description: 'The caller may not read everything, and learns only some names.'}
        conditions:
          type: array
          items:
            type: object
            required: [name, severity]
            properties:
              name: {type: string, description: A stable name such as `space_low`. Later releases add more.}
              severity: {type: string, enum: [warning, critical]}
              node: {type: string, description: The node that it is about.}
              message: {type: string, description: What is wrong. Only for those who may read everything.}
              next_step: {type: string, description: What to do. Only for those who may read everything.}
    Cluster:
      type: object
      required: [health, term, failures_tolerated, nodes]
      properties:
        health: {type: string, enum: [healthy, degraded, down]}
        term: {type: integer}
        leader: {type: string, description: Missing while there is none.}
        failures_tolerated: {type: integer, description: How many more voters may fail without stopping the store.}
        may_change: {type: boolean, description: The caller may hand the lead over.}
        nodes:
          type: array
          items:
            type: object
            required: [name, role, voter, ready]
            properties:
              name: {type: string}
              role:
                type: string
                enum: [alone, leader, follower, learner, front, outsider, unknown]
                description: A node that does not answer is `unknown`, and has no figures.
              voter: {type: boolean}
              ready: {type: boolean}
              here: {type: boolean, description: This node has answered.}
              damaged: {type: boolean, description: It knows of damage or has other data than the others.}
              trouble: {type: string, description: Why it is not ready or is damaged. Only for those who may read everything.}
              synced: {type: integer, description: The newest revision that it has.}
              lag: {type: integer, description: How many entries it has applied fewer than the leader.}
              term: {type: integer}
              address: {type: string, description: Where clients reach it. Only for those who may read everything.}
              disk_free: {type: integer, description: Only for those who may read everything.}
        site: {$ref: '#/components/schemas/Site'}

    Site:
      type: object
      description: The site that the server is, if it is one. Only for those who may read everything.
      required: [name, health, verdict, broker, conflicts, others, strangers]
      properties:
        name: {type: string}
        health:
          type: string
          enum: [healthy, degraded, cut_off, elsewhere]
          description: A node that does not lead its cluster says `elsewhere`, because only the leader knows.
        verdict: {type: string, description: The same in an English sentence.}
        broker: {type: string, description: Empty if the store of a site is served without `--site`.}
        conflicts: {type: integer, description: It counts no further than 1000.}
        others:
          type: array
          items:
            type: object
            required: [name, state, waiting, prefixes]
            properties:
              name: {type: string}
              state: {type: string, enum: [in_step, catching_up, out_of_reach]}
              waiting: {type: integer, description: How many revisions of this site it has yet to confirm.}
              behind: {type: integer, description: How many of its revisions this site has yet to get.}
              silent_ms: {type: integer, description: How long ago it was last heard.}
              prefixes: {type: array, items: {type: string}, description: What both share. An empty one is all keys.}
        strangers:
          type: array
          description: Those on the topic who were ignored in the last minute.
          items: {type: object, required: [why], properties: {name: {type: string}, why: {type: string}}}

    Conflicts:
      type: object
      required: [conflicts]
      properties:
        conflicts:
          type: array
          items:
            type: object
            required: [ordinal, rivals]
            properties:
              key: {type: string}
              key_base64: {type: string}
              ordinal: {type: integer, description: The ordinal that these versions share.}
              replaced: {type: boolean, description: The key has been written or deleted since.}
              rivals: {type: array, items: {$ref: '#/components/schemas/Rival'}, description: The winner comes first.}
        more: {type: boolean, description: There are more conflicts.}

    Rival:
      type: object
      required: [site, stamp_ms, value_bytes]
      properties:
        site: {type: string}
        stamp_ms: {type: integer}
        by: {type: string, description: Who wrote it and where.}
        value_bytes: {type: integer}
        value: {type: string}
        value_base64: {type: string}
        value_cut: {type: boolean, description: This is only the beginning of the value.}
        value_omitted: {type: boolean, description: The value is too long for this answer.}

    Leader:
      type: object
      required: [leader]
      properties:
        leader: {type: string}

    Storage:
      type: object
      required: [used, journal_bytes, table_bytes, segments, tables]
      properties:
        measuring: {type: boolean}
        measured_ms: {type: integer, description: When it was found out what the files hold.}
        used: {type: integer, description: The size of the live files of the store.}
        free: {type: integer}
        quota: {type: integer}
        journal_bytes: {type: integer}
        table_bytes: {type: integer}
        segments: {type: array, items: {$ref: '#/components/schemas/File'}}
        tables: {type: array, items: {$ref: '#/components/schemas/File'}}
        retention_waits:
          description: The rules for prefixes that forget nothing more until a client of etcd compacts.
          type: array
          items:
            type: object
            required: [compacted, until_ms]
            properties:
              prefix: {type: string}
              prefix_base64: {type: string}
              compacted: {type: integer, description: 'The revision of the last Compact, or 0 if there has been none.'}
              until_ms: {type: integer, description: When the rule goes on without a Compact.}

    File:
      type: object
      required: [name, bytes, live, history, garbage]
      properties:
        name: {type: string, examples: [journal/00000007.seg]}
        bytes: {type: integer, description: Its size; what is none of the following is overhead.}
        live: {type: integer}
        history: {type: integer}
        garbage: {type: integer}
        merging: {type: boolean, description: A merge was reading it.}

    Slow:
      type: object
      required: [over_ms, calls]
      properties:
        over_ms: {type: integer}
        calls:
          type: array
          items:
            type: object
            required: [stamp_ms, operation, total_ms, stages]
            properties:
              stamp_ms: {type: integer}
              operation: {type: string}
              key: {type: string, description: As people may read it.}
              by: {type: string}
              total_ms: {type: number}
              stages:
                type: object
                description: 'What took how many milliseconds: queue, commit, read, send.'
                additionalProperties: {type: number}

    Settings:
      type: object
      required: [settings]
      properties:
        settings:
          type: array
          items:
            type: object
            required: [name, value, origin]
            properties:
              name: {type: string}
              value: {type: string}
              origin: {type: string, enum: [default, file, variable, option, store]}
              where: {type: string, examples: ['lb.yaml:3']}

    Access:
      type: object
      required: [users, roles, tokens]
      properties:
        users:
          type: array
          items:
            type: object
            required: [name, roles, has_password]
            properties:
              name: {type: string}
              roles: {type: array, items: {type: string}}
              has_password: {type: boolean}
        roles:
          type: array
          items:
            type: object
            required: [name, admin, ranges]
            properties:
              name: {type: string}
              admin: {type: boolean, description: Whether it allows everything.}
              ranges:
                type: array
                items:
                  type: object
                  description: 'A right on a key, on all keys with a prefix, or on those from one place to another.'
                  required: [may]
                  properties:
                    may: {type: string, enum: [read, write, admin]}
                    all: {type: boolean, description: 'Every key. A caller must say so, because an empty prefix is refused.'}
                    key: {type: string, description: 'This and the next three as people may read them.'}
                    prefix: {type: string}
                    from: {type: string}
                    to: {type: string, description: The key before which it ends; missing for the end.}
              write_only:
                $ref: '#/components/schemas/Access/properties/roles/items/properties/ranges'
                description: What it allows to write without reading. This counts in the etcd API alone.
        tokens:
          type: array
          items:
            type: object
            required: [id, user, made_ms]
            properties:
              id: {type: string}
              user: {type: string}
              note: {type: string}
              made_ms: {type: integer}
              ends_ms: {type: integer, description: Missing if it never expires.}
              used_ms: {type: integer, description: 'Its last use, to within an hour. Missing if none is known.'}
        more: {type: boolean, description: 'There are more tokens, which are newer than these.'}

    Tokens:
      type: object
      required: [tokens]
      properties:
        tokens: {$ref: '#/components/schemas/Access/properties/tokens'}
        more: {type: boolean, description: 'There are more tokens, which are newer than these.'}

    Named:
      type: object
      required: [name]
      properties:
        name: {type: string}

    NewToken:
      type: object
      required: [id, user, token]
      properties:
        id: {type: string}
        user: {type: string}
        token: {type: string}

    Revoked:
      type: object
      required: [revoked]
      properties:
        revoked: {type: boolean}

    Audit:
      type: object
      required: [events]
      properties:
        events:
          type: array
          items:
            type: object
            required: [stamp_ms, action]
            properties:
              revision: {type: integer, description: Only of changes of keys.}
              stamp_ms: {type: integer}
              by: {type: string}
              action:
                type: string
                description: For changes of many keys `write` or `delete`; otherwise a word such as `login`.
              prefix: {type: string, description: The innermost folder that has all of the keys.}
              prefix_base64: {type: string}
              keys: {type: integer}
              from: {type: string, description: The address from which somebody logged in.}
              detail: {type: string, description: More about it for people.}
              refused: {type: boolean}
        next: {type: string, description: Stands for the next page; missing on the last one.}

    Change:
      allOf:
        - $ref: '#/components/schemas/Event'
        - type: object
          properties:
            previous: {$ref: '#/components/schemas/Event'}
