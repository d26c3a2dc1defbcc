openapi: 3.1.0
info:
  title: Cairn
  version: 0.1.0
  summary: A treasure-hunt engine - judging claims, keeping leaderboards, proving who was first.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
  description: |
    Every node serves this description of itself at `/v1/openapi.yaml`.

    **Numbers.** `seq`, `last_seq`, `score`, `hlc`, `log_index`, `epoch` and all that ends in `_epoch` are strings of
    digits in answers, because they may exceed what a JSON reader keeps exactly; all else is a number. Times are
    milliseconds since 1970 UTC, in hunts RFC 3339. What does not apply is absent; empty lists are present.

    **Closed schemas.** The schemas say exactly what this version answers, so that tests can hold answers against them.
    Later versions may add members: a client must ignore those that it does not know. Unknown members of *requests* are
    refused with 400, and `field` names them; in protobuf they are passed over.

    **Errors** are `application/problem+json` (RFC 9457), always. `code` is a stable word for programs, `detail` a
    sentence for people, `field` the place of the fault. 429 and 503 carry `Retry-After` and `retryable`.
    On any path a request may be refused before it is looked at: 400 (it is not well-formed HTTP), 408, 411, 413, 417,
    431, 503 (too many connections). An unknown path is 404 (`unknown_path`), another method on a known one 405 with
    `Allow`. A body that is too large is read on and dropped for a while (8 MiB, 2 s), so that the client sees the 413.
    When a node has no memory left even for the head of an answer, it says 500 without a body.

    **Outcomes are no errors.** A judged action is 200 with an `outcome`, whatever that is. Sending an action again with
    the same `seq` is always safe, and gives the stored result.

    **HEAD** is answered wherever GET is, without the body. **OPTIONS** is answered on every path with 204 and `Allow`;
    for a page of an origin that the node's `http.cors` names (exactly, or all by `*`) with the headers of a CORS
    preflight, too. Such pages may read all answers, errors included, and of their headers `ETag`, `Retry-After`,
    `Allow`, `Accept-Encoding` and `WWW-Authenticate`. Credentials are never allowed.

    **Codings.** Answers of GET are gzipped for those who accept that (`Accept-Encoding`, with weights), from 1 KiB on;
    the plain and the gzipped answer have `ETag`s of their own, and `If-None-Match` may name either. Bodies of actions
    may be LZ4 frames (`Content-Encoding: lz4`), and so are their answers for `Accept-Encoding: lz4`.

    **Paging.** `limit` (1 to 1000), and `cursor`: the opaque `next_cursor` of the page before. All pages that follow a
    cursor are of one epoch; when that is gone, they are 410.
servers:
  - { url: / }
tags:
  - { name: actions, description: Claims and reactions }
  - { name: players }
  - { name: boards, description: Leaderboards and awards }
  - { name: hunts }
  - { name: cluster }
  - { name: node, description: Of the node that answers }
paths:
  /hunt:
    post:
      operationId: postActions
      tags: [actions]
      summary: Claims and reactions, of one player or of many
      description: |
        One result for each action, claims first, then reactions, in the order sent; that is also the order of judging.
        A malformed member refuses the whole request, and nothing of it is judged. When all results would be `unavailable`
        the answer is 503. On `geo` hunts JSON takes `lat` and `lon` in degrees instead of `x` and `y`.
      security: [{ player: [] }, { backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/content_encoding" }
        - { $ref: "#/components/parameters/accept_encoding_lz4" }
      requestBody:
        required: true
        description: At most 1000 actions, at most 16 of one player; at least one.
        content:
          application/json:
            schema: { $ref: "#/components/schemas/HuntRequest" }
            example:
              hunt: harbour
              claims: [{ player: 4be0643f-1d98-573b-97cd-ca98a65347dd, seq: 7, x: 1200, y: -340, time_ms: 1790000000000 }]
              reactions: [{ player: 4be0643f-1d98-573b-97cd-ca98a65347dd, seq: 8, to: 0b7a2f6e-93e1-4f6e-9d8e-0c4f5a1b2c3d, emoji: "\U0001F525", time_ms: 1790000000100 }]
          application/x-protobuf: { schema: { $ref: "#/components/schemas/ProtobufRequest" } }
      responses:
        "200":
          description: Each action was judged, or is not known to be (`unavailable`); the type is that of the request.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/lz4" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/HuntReply" } }
            application/x-protobuf: { schema: { $ref: "#/components/schemas/ProtobufReply" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/BackendNeeded" }
        "403": { $ref: "#/components/responses/OtherPlayer" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/claims:
    post:
      operationId: postClaims
      tags: [actions]
      summary: The same, with the hunt in the path
      description: |
        One result for each action, claims first, then reactions, in the order sent; that is also the order of judging.
        A malformed member refuses the whole request, and nothing of it is judged. When all results would be `unavailable`
        the answer is 503. On `geo` hunts JSON takes `lat` and `lon` in degrees instead of `x` and `y`.
      security: [{ player: [] }, { backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/content_encoding" }
        - { $ref: "#/components/parameters/accept_encoding_lz4" }
      requestBody:
        required: true
        description: At most 1000 actions, at most 16 of one player; at least one.
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ClaimsRequest" }
            example:
              claims: [{ player: 4be0643f-1d98-573b-97cd-ca98a65347dd, seq: 7, x: 1200, y: -340, time_ms: 1790000000000 }]
              reactions: [{ player: 4be0643f-1d98-573b-97cd-ca98a65347dd, seq: 8, to: 0b7a2f6e-93e1-4f6e-9d8e-0c4f5a1b2c3d, emoji: "\U0001F525", time_ms: 1790000000100 }]
          application/x-protobuf: { schema: { $ref: "#/components/schemas/ProtobufRequest" } }
      responses:
        "200":
          description: Each action was judged, or is not known to be (`unavailable`); the type is that of the request.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/lz4" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/HuntReply" } }
            application/x-protobuf: { schema: { $ref: "#/components/schemas/ProtobufReply" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/BackendNeeded" }
        "403": { $ref: "#/components/responses/OtherPlayer" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}:
    get:
      operationId: getPlayer
      tags: [players]
      summary: What a player has, and what is open to him now
      description: |
        An unknown player has an empty page with score 0; nothing is created. A client that has lost its state goes on from
        `last_seq` + 1. The `ETag` changes whenever the answer would. Of a player who let himself into his hunt, others see no
        more than the board shows: his name, score and rank.
      security: [{ player: [] }, { backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { name: consistent, in: query, description: "A linearizable read: nothing that was acknowledged before is missing.", schema: { type: boolean, default: false } }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The page.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Player" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/PlayerNeeded" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      operationId: erasePlayer
      tags: [players]
      summary: Forget who a player is, for good
      description: |
        Another id takes the place of his, and his name is gone; nobody else's rank, receipt or award changes. Whoever comes
        with his old id is a new player. Boards of closed epochs show him until they go, which takes 16 epochs. Whoever is
        unknown is erased already.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
      responses:
        "200":
          description: Nothing says who he was.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Erased" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: A claim of his on a limited treasure is pending until its epoch is settled (`conflict`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/actions/{seq}:
    get:
      operationId: getReceipt
      tags: [players]
      summary: The receipt of an action
      description: |
        What became of the action with this `seq`, as it stands now. Kept for every accepted claim as long as the hunt, for
        other outcomes as long as they are among the player's 16 highest `seq`. Those of a player who let himself into his
        hunt are his own.
      security: [{ player: [] }, { backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { $ref: "#/components/parameters/seq" }
      responses:
        "200":
          description: The receipt.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Result" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/PlayerNeeded" }
        "403": { $ref: "#/components/responses/Frozen" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or the action was never judged (`not_judged`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "410":
          description: The receipt is not kept any more (`receipt_gone`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/actions/{seq}/proof:
    get:
      operationId: getSignedReceipt
      tags: [players]
      summary: The receipt of a find or of a claim to a limited treasure, signed
      description: |
        Worth keeping from the first answer on: it shows that the claim was there, and when, should somebody else be in the
        list of winners. Needs level 4.
      security: [{ player: [] }, { backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { $ref: "#/components/parameters/seq" }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The receipt.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            text/plain:
              schema: { type: string }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/PlayerNeeded" }
        "403": { $ref: "#/components/responses/Frozen" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or the action was never judged (`not_judged`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: Nothing was found or claimed by this action (`nothing_to_prove`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "410":
          description: The receipt is not kept any more (`receipt_gone`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/name:
    put:
      operationId: putName
      tags: [players]
      summary: What a player is called
      description: |
        It is in his page and receipts and among the winners from now on, and on boards from that of the present epoch on;
        boards of closed epochs stay as they are. An empty name takes his away. Who has not played yet can be named, and is
        a player by it, with score 0. Names need not be unique.
      security: [{ player: [] }, { backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NameRequest" }
            example: { name: Anna }
      responses:
        "200":
          description: He is called so, in the spelling that is kept (NFC).
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Named" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/ReaderNeeded" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422":
          description: |
            Nobody can be called so, and `detail` says why (`invalid_name`); or he has not played yet, and the cluster has as
            many players as it may hold (`full`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
        "504": { $ref: "#/components/responses/NotKnown" }
  /v1/hunts/{hunt}/join:
    post:
      operationId: joinHunt
      tags: [players]
      summary: Let yourself into a hunt
      description: |
        For hunts that have `join`. The phone draws `key` once, by chance, and keeps it: the same key is the same player, with
        the same token, also when the answer was lost. With the token in `Authorization: Bearer p1....` he claims, and sees his
        page and receipts. A queue that was lost goes on from `last_seq` + 1. Who has a name keeps it.
      parameters:
        - { $ref: "#/components/parameters/hunt" }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/JoinRequest" }
            example: { key: kX1vR0uPzq3m8yW2bT6nAg, name: Anna, code: HAFEN }
      responses:
        "200":
          description: He is in.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Joined" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401":
          description: The organiser has given the player another token, and this key is worth nothing any more (`unauthorized`).
          headers: { WWW-Authenticate: { $ref: "#/components/headers/challenge" }, Vary: { $ref: "#/components/headers/vary_origin" } }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "403":
          description: It is not the hunt's code (`wrong_code`), or nobody lets himself into this hunt (`no_join`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422":
          description: |
            The key can be none (`invalid_key`), nobody can be called so (`invalid_name`), or the hunt or the cluster has as many
            players as it may (`full`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "429":
          description: More come in at this node than through any entrance, 500 in a second (`too_many_joins`).
          headers: { Retry-After: { $ref: "#/components/headers/retry_after" }, Vary: { $ref: "#/components/headers/vary_origin" } }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/RetryableProblem" } }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/token:
    put:
      operationId: renewToken
      tags: [players]
      summary: Another token for a player
      description: |
        For a lost phone, or a stolen token. The one before, and the key that he came in with, are worth nothing from now on.
        Each request gives another token.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
      responses:
        "200":
          description: His only token.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Token" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or it has no such player (`unknown_player`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/ban:
    put:
      operationId: banPlayer
      tags: [players]
      summary: The hunt is over for a player
      description: |
        From now on his actions are `ended`, with `why: banned`, and use up no `seq`. From the next board on he is in none. What
        was pending is settled; his awards stay, marked `banned`. Asking again changes nothing, and gives the same answer.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
      requestBody:
        required: false
        content:
          application/json: { schema: { $ref: "#/components/schemas/Reason" } }
      responses:
        "200":
          description: He is banned.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Ban" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: |
            There is no such hunt (`unknown_hunt`), or it has judged nothing of this player (`unknown_player`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      operationId: unbanPlayer
      tags: [players]
      summary: It is not any more
      description: |
        As if he had stood still meanwhile.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
      requestBody:
        required: false
        content:
          application/json: { schema: { $ref: "#/components/schemas/Reason" } }
      responses:
        "200":
          description: He is not banned.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Ban" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: |
            There is no such hunt (`unknown_hunt`), or it has judged nothing of this player (`unknown_player`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/corrections:
    get:
      operationId: getCorrections
      tags: [players]
      summary: What was done to a player by hand, by whom and why
      description: |
        In the order in which it was done, at most the newest 200. Who is unknown has none.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { name: consistent, in: query, description: "A linearizable read: nothing that was acknowledged before is missing.", schema: { type: boolean, default: false } }
        - { $ref: "#/components/parameters/accept_encoding" }
      responses:
        "200":
          description: The list.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Corrections" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/adjustments/{key}:
    put:
      operationId: putAdjustment
      tags: [players]
      summary: Give a player points, or take some
      description: |
        Once for each key, however often it is asked for. A score below zero is shown as 0, and the sum remembered. A player has
        at most 64 adjustments.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { $ref: "#/components/parameters/key" }
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: "#/components/schemas/Adjustment" } }
      responses:
        "200":
          description: It counts, from the board of this epoch on.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Adjusted" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: |
            There is no such hunt (`unknown_hunt`), or it has judged nothing of this player (`unknown_player`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: |
            The key has other points (`conflict`), or the player has 64 adjustments, or the range has no room for more
            (`full`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      operationId: withdrawAdjustment
      tags: [players]
      summary: Take an adjustment back
      description: |
        The key may be used again, for other points too.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { $ref: "#/components/parameters/key" }
      requestBody:
        required: false
        content:
          application/json: { schema: { $ref: "#/components/schemas/Reason" } }
      responses:
        "200":
          description: It does not count.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Adjusted" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: |
            There is no such hunt (`unknown_hunt`), or it has judged nothing of this player (`unknown_player`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players/{player}/actions/{seq}/void:
    put:
      operationId: voidClaim
      tags: [players]
      summary: A find, or a win, does not count any more
      description: |
        It brings nothing from the board of this epoch on, and the treasure is open to the player again; what he found because of
        it stays his. If the treasure is limited, one more can win it once that is settled, with a place of his own. There is no
        way back. Asking again gives the same answer.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { $ref: "#/components/parameters/seq" }
      requestBody:
        required: false
        content:
          application/json: { schema: { $ref: "#/components/schemas/Reason" } }
      responses:
        "200":
          description: The receipt as it stands now.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Result" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: |
            There is no such hunt (`unknown_hunt`), it has judged nothing of this player (`unknown_player`) or not this `seq` (`not_judged`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: |
            The action brought nothing, or is pending still (`nothing_to_void`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/leaderboard:
    get:
      operationId: getLeaderboard
      tags: [boards]
      summary: The best 1000 players, page by page
      description: |
        Without `epoch`: the newest board that is published, complete or partial. The newest 16 epochs are kept. A complete
        board never changes; asked for by its epoch, or by a cursor, it may be kept for ever (`Cache-Control`).
        From a hunt's `frozen_at` on, whoever has no token goes on getting the last board that closed before. The same holds
        for everything that is told of players, awards and epochs.
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/limit" }
        - { $ref: "#/components/parameters/cursor" }
        - { name: epoch, in: query, description: The board of this epoch., schema: { $ref: "#/components/schemas/Quoted" } }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: A page of the board.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Leaderboard" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "403": { $ref: "#/components/responses/Frozen" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or nothing is known of the epoch (`unknown_epoch`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "410":
          description: The epoch is not kept any more (`epoch_gone`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/leaderboard/around/{player}:
    get:
      operationId: getAround
      tags: [boards]
      summary: A player among his neighbours, at any depth
      description: |
        The order is that of the present scores; the ranks are those of the epoch's board, and so absent for those whom it does
        not know yet. An unknown player has no neighbours.
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/player" }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 10 } }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The neighbours.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Around" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/RangesSilent" }
  /v1/hunts/{hunt}/awards:
    get:
      operationId: getAwards
      tags: [boards]
      summary: Who has won the limited treasures, and the stamps that decided it
      description: |
        Up to the epoch that all ranges have settled, so that places have no gaps; with `epoch`, as they stood when that one
        was settled. `limit` counts winners.
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/limit" }
        - { $ref: "#/components/parameters/cursor" }
        - { name: epoch, in: query, description: Only what claims up to the end of this epoch have won., schema: { $ref: "#/components/schemas/Quoted" } }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: A page of awards.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Awards" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "403": { $ref: "#/components/responses/Frozen" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or the epoch has not begun or was never one (`unknown_epoch`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/RangesSilent" }
  /v1/hunts/{hunt}/proof:
    get:
      operationId: getProof
      tags: [boards]
      summary: Who has won the limited treasures, as a signed list that only grows
      description: |
        A line for each award and for each that was taken back, up to the epoch that all ranges have settled; then a signed
        checkpoint of them. Whoever has kept an earlier one notices when a line is changed, taken out or put in later:
        `cairnctl verify` tells. Needs level 4.
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The list.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            text/plain:
              schema: { type: string }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422":
          description: The list would have more than 1 048 576 lines (`list_too_long`). Read the awards page by page instead.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/RangesSilent" }
  /v1/hunts/{hunt}/proof/key:
    get:
      operationId: getProofKey
      tags: [boards]
      summary: What a hunt's proofs are verified with
      description: |
        One line, for `cairnctl verify --key`. It is there from the first epoch of the hunt on and stays: publish it where nobody
        can change it later. Needs level 4.
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The key.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            text/plain:
              schema: { type: string }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}/players:
    get:
      operationId: getPlayers
      tags: [players]
      summary: All who play, with what they have
      description: |
        As the newest board counts them, in the order in which they came, so that a list that is read while people play lacks
        nobody and has nobody twice. Later pages are of the same epoch while its board is kept, else of the newest one. A page may
        have fewer players than `limit`: there are more as long as there is a `next_cursor`.
      security: [{ backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { $ref: "#/components/parameters/limit" }
        - { $ref: "#/components/parameters/cursor" }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: A page.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Players" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/ReaderNeeded" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: The cluster's level is below 3 (`not_supported`); it rises when all nodes run this program.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "503": { $ref: "#/components/responses/RangesSilent" }
  /v1/hunts/{hunt}/treasures/{treasure}/finders:
    get:
      operationId: getFinders
      tags: [players]
      summary: Who claimed a treasure, the first one first
      description: |
        In the order that decides who wins: `hlc`, then `range`. Every claim that was accepted is in it as it stands now, those that are
        pending and those that have lost, too. A treasure may be one that only earlier versions of the hunt had. What is claimed
        while the pages are read may be missing; a page may have fewer claims than `limit`: there are more as long as there is a
        `next_cursor`.
      security: [{ backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { name: treasure, in: path, required: true, schema: { $ref: "#/components/schemas/Id" } }
        - { $ref: "#/components/parameters/limit" }
        - { $ref: "#/components/parameters/cursor" }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: A page.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Finders" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/ReaderNeeded" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or no version of it has this treasure (`unknown_treasure`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: The cluster's level is below 3 (`not_supported`); it rises when all nodes run this program.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "503": { $ref: "#/components/responses/RangesSilent" }
  /v1/hunts/{hunt}/events:
    get:
      operationId: getEvents
      tags: [players]
      summary: What has happened in a hunt
      description: |
        Every accepted claim, what became of those that were pending, and what organisers did by hand: each as it was, by rising
        (`hlc`, `range`). Without `cursor` from the beginning of the hunt; with `latest` the newest `limit` events, and then on from
        there. Follow `next_cursor`, at once while there is `more`: then none is ever missing, whichever node answers, after a
        failover, a restart or a moved range. An event may come again, and has the same `id` then; it is new if its `hlc` is above
        the last one taken of its `range`. `latest` searches only a node's newest 65 536 records, divided among its ranges, so it can
        omit older events of a rare type or a quiet hunt.

        **Scores.** The points of all events up to an epoch, added up for each player and cut at 0, are the board of that epoch,
        once `told_through_epoch` has come to it; without those whose last `banned` or `unbanned` up to then is `banned`.

        **The cursor** is the cluster's id and a stamp up to which nothing is missing in any range. A quiet range moves it once an
        epoch, so what was told beyond it stands behind the stamp. Whoever cuts that off, at the second dot, is told those again.
        A cursor is good for the same `types` only.

        **As it happens.** With `wait_ms` an empty page waits until there is something on it. To `Accept: text/event-stream` the
        same comes as a stream (Server-Sent Events), for ever: first how the hunt stands, `{"type":"state","play":"open",...}`,
        which comes again when it changes, then each event as it is on a page. `id:` is a cursor, up to which nothing is missing;
        browsers send it as `Last-Event-ID` when they come back. `limit` counts with `cursor=latest` only. Whoever does not read
        is cut off. As many as `limits.readers` follow events at a node (`too_many_readers`).
      security: [{ backend: [] }, { admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { name: types, in: query, description: "Only these, with commas between them: `found,won`.", schema: { type: string } }
        - { $ref: "#/components/parameters/limit" }
        - { name: cursor, in: query, description: "The `next_cursor` of the page before, or `latest`.", schema: { type: string } }
        - { name: wait_ms, in: query, description: "So long an empty page waits for events.", schema: { type: integer, minimum: 0, maximum: 60000, default: 0 } }
        - { name: Last-Event-ID, in: header, description: "Of a stream: goes on from there, whatever `cursor` says.", schema: { type: string } }
        - { $ref: "#/components/parameters/accept_encoding" }
      responses:
        "200":
          description: A page, which may have fewer events than `limit`, even none, though there is `more`; or a stream.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_stream" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Events" }
            text/event-stream:
              schema: { type: string }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/ReaderNeeded" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "410":
          description: |
            This cluster did not give the cursor out (`cursor_gone`): it was restored from a backup since, or recovered, and may
            lack what happened last. Forget the hunt's events, and read them again from `restart_cursor`.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/CursorProblem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/RangesSilent" }
  /v1/hunts:
    get:
      operationId: getHunts
      tags: [hunts]
      summary: All hunts, with the version that is active or will be
      parameters:
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The hunts.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Hunts" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/hunts/{hunt}:
    get:
      operationId: getHunt
      tags: [hunts]
      summary: A version of a hunt, hidden places included
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { name: version, in: query, description: "Without it: the newest that is active or will be.", schema: { type: integer, minimum: 1, maximum: 4294967295 } }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The hunt.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Hunt" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`), or it has no such version (`unknown_version`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "410":
          description: The version is not kept any more (`version_gone`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
    put:
      operationId: putHunt
      tags: [hunts]
      summary: A new version of a hunt, or a new hunt
      description: |
        It is active from the epoch of the answer on, at most two epochs later, everywhere at once. A new version may change
        anything but the plane and whether a treasure is limited. 503 `ranges_unavailable` names the ranges that could not
        take it; it is cancelled then. What the newest version says already is no new version: the answer is that one.
        With `If-Match` and the `ETag` of a GET nobody overwrites what another has changed meanwhile.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - { name: dry_run, in: query, description: "Only checks, and tells what was understood.", schema: { type: boolean, default: false } }
        - { name: understood, in: query, description: "A dry run tells the whole hunt, too, as a GET would then.", schema: { type: boolean, default: false } }
        - { name: If-Match, in: header, description: "The `ETag` of the version that is to be changed, or `*` for any.", schema: { type: string } }
        - { name: If-None-Match, in: header, description: "`*`: only if there is no such hunt yet.", schema: { type: string } }
      requestBody:
        required: true
        description: At most 1 MiB.
        content:
          application/yaml: { schema: { $ref: "#/components/schemas/HuntFile" } }
          application/x-yaml: { schema: { $ref: "#/components/schemas/HuntFile" } }
          text/yaml: { schema: { $ref: "#/components/schemas/HuntFile" } }
          text/x-yaml: { schema: { $ref: "#/components/schemas/HuntFile" } }
          text/vnd.yaml: { schema: { $ref: "#/components/schemas/HuntFile" } }
          application/json: { schema: { $ref: "#/components/schemas/HuntFile" } }
      responses:
        "200":
          description: The version and the epoch from which it is active; or that a dry run found no fault.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema:
                oneOf: [{ $ref: "#/components/schemas/Defined" }, { $ref: "#/components/schemas/Checked" }]
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: Another version of the hunt is being decided on (`conflict`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "412":
          description: The hunt is not as `If-Match` or `If-None-Match` says (`version_changed`). Get it, and change that.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422":
          description: "Faults of the hunt (`invalid_hunt`): every one that the checker finds is in `errors`. Or it is too large (`too_large`), or the cluster has no room (`full`)."
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/HuntProblem" } }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: |
            The file is right, and older nodes in the cluster would not understand it (`not_supported`). `level` names
            them, or says what else the cluster's level waits for.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/LevelProblem" } }
        "503": { $ref: "#/components/responses/RangesUnavailable" }
        "504":
          description: |
            Another node decides on hunts and has not answered, so nobody knows whether the new version is there
            (`unknown`). Look before you repeat it.
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    delete:
      operationId: deleteHunt
      tags: [hunts]
      summary: Delete a hunt, with all that was found in it
      description: |
        After a rehearsal, for instance. It ends in the same epoch everywhere, at most two later, and its id may be used for a
        new hunt at once: nothing of the old one is answered there. When all that was claimed is settled, each range forgets its
        players, finds and boards. A 65th hunt finds room 18 epochs later.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
      responses:
        "200":
          description: It is deleted.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Deleted" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: Another version of it is being decided on (`conflict`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/RangesUnavailable" }
        "504": { $ref: "#/components/responses/NotKnown" }
  /v1/hunts/{hunt}/message:
    put:
      operationId: putMessage
      tags: [hunts]
      summary: Tell all players something
      description: |
        `GET /v1/hunts` shows it to everybody, as the hunt's `message`.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: "#/components/schemas/Message" } }
      responses:
        "200":
          description: They are told.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Told" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
        "504": { $ref: "#/components/responses/NotKnown" }
    delete:
      operationId: deleteMessage
      tags: [hunts]
      summary: Tell them nothing any more
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
      responses:
        "200":
          description: They are not.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Told" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
        "504": { $ref: "#/components/responses/NotKnown" }
  /v1/hunts/{hunt}/pause:
    put:
      operationId: pauseHunt
      tags: [hunts]
      summary: Interrupt a hunt
      description: |
        From then on actions are `not_open`, with `why: paused`, and use no `seq` up. What was judged before stands. Epochs,
        boards and awards go on. Ranges in `missing_ranges` have no leader now, and take the pause when they have one. A hunt
        that is paused already stays so, since when it was. The body may be left out; it stands in the log.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
      requestBody:
        content:
          application/json: { schema: { $ref: "#/components/schemas/Why" } }
      responses:
        "200":
          description: It is paused.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Paused" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: A version that resumes it, or its first one, is being decided on (`conflict`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/UnsupportedMediaType" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/Unavailable" }
        "504": { $ref: "#/components/responses/NotKnown" }
    delete:
      operationId: resumeHunt
      tags: [hunts]
      summary: Let a hunt go on
      description: |
        That is a new version of it, active like any other: everywhere in the same epoch, at most two later. Without `extend`
        no time moves. One that is not paused any more stays as it is.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/hunt" }
        - name: extend
          in: query
          description: |
            All times of the hunt move by as much as the pause lasted: `opens_at`, `closes_at`, `frozen_at`, windows, and when
            `decay` begins. Putting the old file again takes them back.
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: When it goes on.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json: { schema: { $ref: "#/components/schemas/Resumed" } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: There is no such hunt (`unknown_hunt`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: Another version of it is being decided on (`conflict`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501": { $ref: "#/components/responses/LevelNeeded" }
        "503": { $ref: "#/components/responses/RangesUnavailable" }
        "504": { $ref: "#/components/responses/NotKnown" }
  /v1/epochs/{epoch}:
    get:
      operationId: getEpoch
      tags: [cluster]
      summary: "An epoch: who has reported, and the digests to compare"
      description: |
        `latest` is the newest complete one. `hunts` are equal on all nodes when the epoch is complete.
      parameters:
        - { name: epoch, in: path, required: true, schema: { oneOf: [{ const: latest }, { $ref: "#/components/schemas/Quoted" }] } }
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: The epoch.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Epoch" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "404":
          description: Nothing is known of the epoch, or none is complete yet (`unknown_epoch`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "410":
          description: The epoch is not kept any more (`epoch_gone`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster:
    get:
      operationId: getCluster
      tags: [cluster]
      summary: Members and ranges, as the answering node knows them
      parameters:
        - { $ref: "#/components/parameters/accept_encoding" }
      responses:
        "200":
          description: The cluster.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Cluster" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster/level:
    get:
      operationId: getLevel
      tags: [cluster]
      summary: Which records may be written, and what the next level waits for
      description: |
        Nodes are upgraded one by one. What only newer programs know is written when no older one is left: the
        level rises by itself when all members know the next one and none was restarted for ten minutes. Then no
        node can go back to an older program.
      responses:
        "200":
          description: The level.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Level" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster/level/raise:
    post:
      operationId: raiseLevel
      tags: [cluster]
      summary: Do not wait any longer with the next level
      description: |
        It rises as soon as all members know it, however lately one was restarted, and ends a hold. It continues
        to the highest level that all members know. Members named
        in `without` do not count: they are away and will not come back. Should one do so all the same, it is not
        listened to; it joins as a new member, with an empty data directory. It takes no body.
      security: [{ admin: [] }, {}]
      parameters:
        - name: without
          in: query
          description: Names of members, with commas between them.
          schema: { type: string }
      responses:
        "200":
          description: The level, and what the next one waits for now.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Level" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: The cluster has no such node (`unknown_node`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: |
            One of those to be left out is running (`node_alive`), a range has no quorum without them
            (`too_few_nodes`), or this node's program knows no higher level (`newest_level`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster/level/hold:
    post:
      operationId: holdLevel
      tags: [cluster]
      summary: Keep the next level back
      description: |
        Until it rises, every node can still go back to the program that it had. A hold is forgotten when all nodes
        are stopped at the same time. It takes no body.
      security: [{ admin: [] }, {}]
      parameters:
        - name: minutes
          in: query
          description: For so long; else until it is released.
          schema: { type: integer, minimum: 1, maximum: 525600 }
      responses:
        "200":
          description: The level, and what the next one waits for now.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Level" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster/level/release:
    post:
      operationId: releaseLevel
      tags: [cluster]
      summary: Do not keep the next level back any longer
      description: |
        It rises when no node has been restarted for ten minutes. It takes no body.
      security: [{ admin: [] }, {}]
      responses:
        "200":
          description: The level, and what the next one waits for now.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Level" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster/nodes/{name}/drain:
    post:
      operationId: drainNode
      tags: [cluster]
      summary: Move everything away from a node
      description: |
        Other nodes take over what it leads and holds, a few ranges at a time; `/v1/cluster` says how far that is, and
        that the node is `drained`: then it can be stopped, and removed. It takes no body.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/name" }
        - name: force
          in: query
          description: |
            Where fewer other nodes than `cluster.replicas` are there, but two at least: move only what it leads. Its
            copies stay, and when it is stopped, one more loss stops the claims.
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: It drains.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Standing" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: The cluster has no such node (`unknown_node`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: |
            It is the only node (`only_node`), or too few others are there for what it holds (`too_few_nodes`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: The cluster's level is below 3, from which on replicas move (`not_supported`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "503": { $ref: "#/components/responses/Unavailable" }
    delete:
      operationId: keepNode
      tags: [cluster]
      summary: Do not drain a node any longer
      description: It gets its share of replicas and leaders again.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/name" }
      responses:
        "200":
          description: It is a node like the others.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Standing" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: The cluster has no such node (`unknown_node`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: The cluster's level is below 3, from which on replicas move (`not_supported`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/cluster/nodes/{name}:
    delete:
      operationId: removeNode
      tags: [cluster]
      summary: Remove a dead node, for good
      description: |
        Others take its place at once. Should it come back, it is not listened to: with an empty data directory it joins
        as a new member.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/name" }
      responses:
        "200":
          description: It is no member any more.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Removed" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: The cluster has no such node (`unknown_node`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "409":
          description: |
            It is running (`node_alive`), or the only node (`only_node`), or ranges have no majority without it, and would
            never have one again (`too_few_nodes`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: The cluster's level is below 3, from which on replicas move (`not_supported`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/backup:
    get:
      operationId: getBackup
      tags: [cluster]
      summary: What a backup can be made of
      description: |
        `cairnctl backup` asks this. Each group is told of with its last snapshot and the log behind that, as they lie
        on the node's disk; both stay there for `stays_ms` after the last such question. With `epoch` only those are told of
        that have everything of that epoch.
      security: [{ admin: [] }, {}]
      parameters:
        - { $ref: "#/components/parameters/node" }
        - { name: epoch, in: query, description: "One that is over, or will be.", schema: { $ref: "#/components/schemas/Quoted" } }
      responses:
        "200":
          description: What the node has.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Backup" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: The cluster has no such node (`unknown_node`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
    post:
      operationId: noteBackup
      tags: [cluster]
      summary: A whole backup was taken
      description: |
        `cairnctl backup` says so when its file is complete and on the disk. From then on every node tells of it in
        `/v1/cluster` and `/metrics`, unless a newer one is known. It takes no body.
      security: [{ admin: [] }, {}]
      parameters:
        - { name: epoch, in: query, required: true, description: "The last one that is in it.", schema: { $ref: "#/components/schemas/Quoted" } }
      responses:
        "200":
          description: It is noted.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupNoted" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "408": { $ref: "#/components/responses/Timeout" }
        "411": { $ref: "#/components/responses/LengthRequired" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "501":
          description: The cluster's level is below 3, from which on backups are noted (`not_supported`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/backup/{group}:
    get:
      operationId: getBackupPiece
      tags: [cluster]
      summary: A piece of a group's snapshot, or of its log
      description: |
        At most a MiB of the snapshot's file, from byte `at` on; or, without `snapshot`, entries of the log from entry
        `at` on. `node/backup/` has both formats.
      security: [{ admin: [] }, {}]
      parameters:
        - { name: group, in: path, required: true, description: "A range's number, or `system`.", schema: { type: string, pattern: "^(system|0|[1-9][0-9]{0,3})$" } }
        - { $ref: "#/components/parameters/node" }
        - { name: snapshot, in: query, description: "Its `log_index`.", schema: { $ref: "#/components/schemas/Quoted" } }
        - { name: at, in: query, schema: { $ref: "#/components/schemas/Quoted" } }
        - { name: through, in: query, description: The last entry that is wanted; else the last there is., schema: { $ref: "#/components/schemas/Quoted" } }
      responses:
        "200":
          description: The bytes.
          headers:
            Cache-Control: { $ref: "#/components/headers/no_store" }
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/octet-stream: { schema: { type: string, format: binary, minLength: 1 } }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404":
          description: The cluster has no such node (`unknown_node`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "408": { $ref: "#/components/responses/Timeout" }
        "410":
          description: It is not there, or not any more (`backup_gone`).
          headers:
            Vary: { $ref: "#/components/headers/vary_origin" }
          content:
            application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "422": { $ref: "#/components/responses/Unprocessable" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /v1/openapi.yaml:
    get:
      operationId: getDescription
      tags: [node]
      summary: This description
      parameters:
        - { $ref: "#/components/parameters/accept_encoding" }
        - { $ref: "#/components/parameters/if_none_match" }
      responses:
        "200":
          description: OpenAPI 3.1.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
            ETag: { $ref: "#/components/headers/etag" }
          content:
            application/yaml:
              schema: { type: string }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /healthz:
    get:
      operationId: getHealth
      tags: [node]
      summary: The process works
      responses:
        "200":
          description: It does.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
  /readyz:
    get:
      operationId: getReady
      tags: [node]
      summary: The node is in its cluster, has caught up, and its ranges are led
      responses:
        "200":
          description: It is.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Ready" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/NotReady" }
  /metrics:
    get:
      operationId: getMetrics
      tags: [node]
      summary: Metrics in Prometheus' text format
      parameters:
        - { $ref: "#/components/parameters/accept_encoding" }
      responses:
        "200":
          description: The page; all names begin with `cairn_`.
          headers:
            Cache-Control: { $ref: "#/components/headers/cache_control" }
            Vary: { $ref: "#/components/headers/vary" }
            Content-Encoding: { $ref: "#/components/headers/gzip" }
          content:
            text/plain:
              schema: { type: string }
        "400": { $ref: "#/components/responses/BadRequest" }
        "408": { $ref: "#/components/responses/Timeout" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "417": { $ref: "#/components/responses/ExpectationFailed" }
        "431": { $ref: "#/components/responses/HeadersTooLarge" }
        "503": { $ref: "#/components/responses/Unavailable" }
components:
  securitySchemes:
    player:
      type: http
      scheme: bearer
      description: "What a player was given when he let himself in: `p1.` and more."
    admin:
      type: http
      scheme: bearer
      description: The token in the node's `http.admin_token_file`. Where none is set, loopback alone is trusted.
    backend:
      type: http
      scheme: bearer
      description: The token in the node's `http.backend_token_file`. Where none is set, everybody may claim.
  parameters:
    hunt: { name: hunt, in: path, required: true, schema: { $ref: "#/components/schemas/Id" } }
    player: { name: player, in: path, required: true, schema: { $ref: "#/components/schemas/PlayerId" } }
    seq: { name: seq, in: path, required: true, schema: { type: integer, minimum: 1, maximum: 4294967295 } }
    key: { name: key, in: path, required: true, description: "The organiser's own name for it, as `found-the-dog`.", schema: { $ref: "#/components/schemas/Id" } }
    name: { name: name, in: path, required: true, description: A node's name., schema: { $ref: "#/components/schemas/Id" } }
    node: { name: node, in: query, description: The node that has it; else the one that is asked., schema: { $ref: "#/components/schemas/Id" } }
    limit: { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 50 } }
    cursor: { name: cursor, in: query, description: The `next_cursor` of the page before., schema: { type: string } }
    accept_encoding: { name: Accept-Encoding, in: header, description: "`gzip` is known, with weights.", schema: { type: string } }
    accept_encoding_lz4: { name: Accept-Encoding, in: header, description: "`lz4`: the answer is an LZ4 frame.", schema: { type: string } }
    content_encoding: { name: Content-Encoding, in: header, description: The body is an LZ4 frame., schema: { enum: [lz4, identity] } }
    if_none_match: { name: If-None-Match, in: header, description: "`ETag`s that the client has.", schema: { type: string } }
  headers:
    cache_control: { required: true, schema: { enum: [no-store, no-cache, "private, no-cache", "public, max-age=31536000, immutable"] } }
    no_store: { required: true, schema: { const: no-store } }
    etag: { required: true, schema: { type: string, pattern: "^\"[0-9a-f]{16}(-gzip)?\"$" } }
    vary: { required: true, description: "With `Origin` where `http.cors` names origins.", schema: { type: string, pattern: "^Accept-Encoding(, Origin)?$" } }
    vary_stream: { required: true, description: "With `Accept` of a stream; with `Origin` as everywhere.", schema: { type: string, pattern: "^Accept-Encoding(, Accept)?(, Origin)?$" } }
    vary_origin: { required: false, schema: { const: Origin } }
    gzip: { required: false, schema: { const: gzip } }
    lz4: { required: false, schema: { const: lz4 } }
    retry_after: { required: true, description: Seconds., schema: { type: string, pattern: "^[1-9][0-9]*$" } }
    allow: { required: true, schema: { type: string, pattern: "^[A-Z]+(, [A-Z]+)*$" } }
    challenge: { required: true, schema: { enum: [Bearer, "Bearer error=\"invalid_token\""] } }
    codings: { required: false, description: What is taken instead., schema: { enum: [identity, "lz4, identity"] } }
  responses:
    NotModified:
      description: The client has it; the `ETag` says which of those that it named.
      headers:
        Cache-Control: { $ref: "#/components/headers/cache_control" }
        Vary: { $ref: "#/components/headers/vary" }
        ETag: { $ref: "#/components/headers/etag" }
    BadRequest:
      description: |
        Malformed: the HTTP (`malformed_request`, `malformed_target`, `malformed_host`, `malformed_chunks`,
        `ambiguous_length`, `repeated_header`, `unknown_method`, `unsupported_version`, `upgrade_refused`,
        `incomplete_request`), the path, a parameter or the body (`malformed`, `unknown_field`, `missing_field`,
        `wrong_type`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    Unauthorized:
      description: The administrator's token is missing or wrong (`unauthorized`).
      headers: { WWW-Authenticate: { $ref: "#/components/headers/challenge" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    BackendNeeded:
      description: |
        The node has a token for back ends, and the request has neither that nor the administrator's; or players let themselves
        into the hunt, and it has no player's present token either (`unauthorized`).
      headers: { WWW-Authenticate: { $ref: "#/components/headers/challenge" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    ReaderNeeded:
      description: The node has an administrator's token, and the request has neither that nor a back end's (`unauthorized`).
      headers: { WWW-Authenticate: { $ref: "#/components/headers/challenge" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    PlayerNeeded:
      description: |
        The token is not the player's, or not any more; or it is missing, and this is for himself alone (`unauthorized`).
      headers: { WWW-Authenticate: { $ref: "#/components/headers/challenge" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    OtherPlayer:
      description: The token is another player's than the one whom `field` names (`other_player`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    Forbidden:
      description: |
        The token is a back end's or a player's (`admin_only`), or another player's (`other_player`). Or the node has no administrator's token, and the request does not come
        from loopback, was passed on by a proxy, or has another `Host` than localhost or a loopback address
        (`loopback_only`), or comes from a web page of another origin that `http.cors` does not name (`foreign_origin`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    UnknownPath:
      description: There is nothing at this path (`unknown_path`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    MethodNotAllowed:
      description: The path has other methods (`method_not_allowed`).
      headers: { Allow: { $ref: "#/components/headers/allow" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    Timeout:
      description: The request took too long to send (`request_timeout`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    LengthRequired:
      description: Neither `Content-Length` nor the chunked coding (`length_required`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    TooLarge:
      description: The body is larger than the node takes, by itself or without its coding (`body_too_large`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    UnsupportedMediaType:
      description: A type (`unsupported_type`) or a coding (`unsupported_coding`) that is not known here.
      headers: { Accept-Encoding: { $ref: "#/components/headers/codings" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    ExpectationFailed:
      description: The only expectation known is `100-continue` (`expectation_failed`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    Unprocessable:
      description: |
        Well-formed, but not possible: `out_of_range`, `no_actions`, `too_many_actions`, `wrong_plane`.
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    HeadersTooLarge:
      description: The head of the request is larger than the node takes, or has too many fields (`headers_too_large`).
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    Unavailable:
      description: |
        Not now: `overloaded`, `too_many_connections`, `unavailable` (not known to be judged), `no_leader`, `no_board`
        (none is published yet), `not_settled`, `not_ready`, `no_memory`, `disk_full` (nothing new is taken until
        there is room).
      headers: { Retry-After: { $ref: "#/components/headers/retry_after" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/RetryableProblem" } }
    NotReady:
      description: |
        The node does not serve (`not_ready`): `detail` says why, and `warnings` has what else it knows. Or one of the
        reasons that every path has.
      headers: { Retry-After: { $ref: "#/components/headers/retry_after" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/NotReadyProblem" } }
    RangesSilent:
      description: |
        The ranges in `missing_ranges` have had no leader that answers, for three seconds (`no_leader`); or one of the
        reasons that every path has.
      headers: { Retry-After: { $ref: "#/components/headers/retry_after" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/RangesProblem" } }
    RangesUnavailable:
      description: |
        The ranges in `missing_ranges` could not take the new version, and it was cancelled (`ranges_unavailable`); or
        one of the reasons that every path has.
      headers: { Retry-After: { $ref: "#/components/headers/retry_after" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/RangesProblem" } }
    Frozen:
      description: |
        The hunt's boards are frozen, and this is of later (`frozen`). Whoever has a token sees it; others when a version of the
        hunt reveals it.
      headers: { Cache-Control: { $ref: "#/components/headers/no_store" }, Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
    LevelNeeded:
      description: |
        Older nodes in the cluster would not understand it (`not_supported`). `level` names them, or says what else the
        cluster's level waits for.
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/LevelProblem" } }
    NotKnown:
      description: |
        Another node decides on that and has not answered, so nobody knows whether it is done (`unknown`). It is safe to ask
        again.
      headers: { Vary: { $ref: "#/components/headers/vary_origin" } }
      content:
        application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } }
  schemas:
    # Words.
    Id: { type: string, pattern: "^[a-z0-9-]{1,63}$" }
    PlayerId:
      type: string
      description: A UUID. Upper case is taken in requests; answers are in lower case.
      pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$"
    Player16: { type: string, pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$" }
    PlayerName: { type: string, description: "What a player is called; absent where he has no name.", minLength: 1, maxLength: 40 }
    Quoted: { type: string, description: A number below 2^64., pattern: "^(0|[1-9][0-9]{0,19})$" }
    Score: { type: string, description: A signed number of 64 bits., pattern: "^(0|-?[1-9][0-9]{0,18})$" }
    Digest: { type: string, pattern: "^[0-9a-f]{16}$" }
    Count: { type: integer, minimum: 0 }
    Moment: { type: string, format: date-time, pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,3})?(Z|[+-][0-9]{2}:[0-9]{2})$" }
    Emoji: { type: string, description: 1 to 32 bytes of UTF-8., minLength: 1, maxLength: 32 }
    X: { type: integer, minimum: -2147483647, maximum: 2147483647 }
    Latitude: { type: number, minimum: -90, maximum: 90 }
    Longitude: { type: number, minimum: -180, maximum: 180 }
    MissingRanges: { type: array, items: { $ref: "#/components/schemas/Count" } }

    # Problems.
    Code:
      enum:
        - admin_only
        - ambiguous_length
        - backup_gone
        - body_too_large
        - conflict
        - cursor_gone
        - disk_full
        - epoch_gone
        - expectation_failed
        - foreign_origin
        - frozen
        - full
        - headers_too_large
        - incomplete_request
        - invalid_hunt
        - invalid_key
        - invalid_name
        - length_required
        - list_too_long
        - loopback_only
        - malformed
        - malformed_chunks
        - malformed_host
        - malformed_request
        - malformed_target
        - method_not_allowed
        - missing_field
        - newest_level
        - no_actions
        - no_board
        - no_join
        - no_leader
        - no_memory
        - node_alive
        - not_judged
        - not_ready
        - not_settled
        - not_supported
        - nothing_to_prove
        - nothing_to_void
        - only_node
        - other_player
        - out_of_range
        - overloaded
        - ranges_unavailable
        - receipt_gone
        - repeated_header
        - request_timeout
        - too_few_nodes
        - too_large
        - too_many_actions
        - too_many_connections
        - too_many_joins
        - too_many_readers
        - unauthorized
        - unavailable
        - unknown
        - unknown_epoch
        - unknown_field
        - unknown_hunt
        - unknown_method
        - unknown_node
        - unknown_path
        - unknown_player
        - unknown_treasure
        - unknown_version
        - unsupported_coding
        - unsupported_type
        - unsupported_version
        - upgrade_refused
        - version_changed
        - version_gone
        - wrong_code
        - wrong_plane
        - wrong_type
    ProblemMembers:
      type: object
      required: [type, title, status, code, detail]
      properties:
        type: { const: about:blank }
        title: { type: string, minLength: 1 }
        status: { type: integer, minimum: 400, maximum: 599 }
        code: { $ref: "#/components/schemas/Code" }
        detail: { type: string, minLength: 1 }
        field: { type: string, description: "As in `claims[3].x`.", minLength: 1 }
        retryable: { const: true }
    Problem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      unevaluatedProperties: false
    RetryableProblem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      required: [retryable]
      unevaluatedProperties: false
    NotReadyProblem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      required: [retryable]
      properties:
        warnings: { $ref: "#/components/schemas/Warnings" }
      unevaluatedProperties: false
    RangesProblem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      required: [retryable]
      properties:
        missing_ranges: { $ref: "#/components/schemas/MissingRanges" }
      unevaluatedProperties: false
    HuntProblem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      properties:
        errors:
          type: array
          minItems: 1
          items:
            type: object
            additionalProperties: false
            required: [detail]
            properties:
              line: { type: integer, minimum: 1 }
              field: { type: string, minLength: 1 }
              detail: { type: string, minLength: 1 }
      unevaluatedProperties: false
    CursorProblem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      required: [restart_cursor]
      properties:
        restart_cursor: { $ref: "#/components/schemas/EventCursor" }
      unevaluatedProperties: false
    LevelProblem:
      allOf: [{ $ref: "#/components/schemas/ProblemMembers" }]
      required: [level]
      properties:
        level: { $ref: "#/components/schemas/Level" }
      unevaluatedProperties: false

    # Actions.
    Seq:
      description: The player's own number for the action, in any order; a retry has the same one.
      oneOf:
        - { type: integer, minimum: 1, maximum: 4294967295 }
        - { type: string, pattern: "^[1-9][0-9]{0,9}$" }
    Claim:
      type: object
      additionalProperties: false
      required: [player, seq, time_ms]
      properties:
        player: { $ref: "#/components/schemas/PlayerId" }
        seq: { $ref: "#/components/schemas/Seq" }
        x: { $ref: "#/components/schemas/X" }
        y: { $ref: "#/components/schemas/X" }
        lat: { $ref: "#/components/schemas/Latitude" }
        lon: { $ref: "#/components/schemas/Longitude" }
        code: { $ref: "#/components/schemas/TreasureCode", description: It comes to the treasure with this code alone. Such a claim may do without a place. }
        time_ms: { type: integer, description: The client's clock. }
      oneOf:
        - { required: [x, y], properties: { lat: false, lon: false } }
        - { required: [lat, lon], properties: { x: false, y: false } }
        - { required: [code], properties: { x: false, y: false, lat: false, lon: false } }
    TreasureCode:
      type: string
      description: 1 to 24 letters A-Z and digits. Case does not matter, nor do spaces and hyphens in between.
      minLength: 1
    Reaction:
      type: object
      additionalProperties: false
      required: [player, seq, to, emoji, time_ms]
      properties:
        player: { $ref: "#/components/schemas/PlayerId" }
        seq: { $ref: "#/components/schemas/Seq" }
        to: { $ref: "#/components/schemas/PlayerId" }
        emoji: { $ref: "#/components/schemas/Emoji" }
        time_ms: { type: integer }
    HuntRequest:
      type: object
      additionalProperties: false
      required: [hunt]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        claims: { type: array, maxItems: 1000, items: { $ref: "#/components/schemas/Claim" } }
        reactions: { type: array, maxItems: 1000, items: { $ref: "#/components/schemas/Reaction" } }
    ClaimsRequest:
      type: object
      additionalProperties: false
      properties:
        claims: { type: array, maxItems: 1000, items: { $ref: "#/components/schemas/Claim" } }
        reactions: { type: array, maxItems: 1000, items: { $ref: "#/components/schemas/Reaction" } }
    ProtobufRequest:
      description: "`cairn.v1.HuntRequest` of `x-protobuf`, at the end of this description; without `hunt` where the path names it."
      x-protobuf-message: cairn.v1.HuntRequest
    ProtobufReply:
      description: "`cairn.v1.HuntReply` of `x-protobuf`."
      x-protobuf-message: cairn.v1.HuntReply
    HuntReply:
      type: object
      additionalProperties: false
      required: [results]
      properties:
        results: { type: array, minItems: 1, maxItems: 1000, items: { $ref: "#/components/schemas/Result" } }
    Outcome:
      description: |
        `found` · `pending` (limited: settled when the epoch is complete) · `won`, `lost` (what became of it) · `tap`
        (right place, the click pattern is not finished) · `nothing` · `already` · `sold_out` · `closed` (not in its time
        window) · `not_open`, `ended` (the hunt) · `too_fast` · `rate_limited` · `clock_skew`, `expired` (the client's
        time) · `reacted` · `invalid` (a reaction to oneself, or with an unknown emoji) · `stale` (the seq is below the
        player's window and its receipt is not kept, or is one of the highest 2^20 and more than 65536 above his last one;
        go on from `last_seq` + 1) · `conflict` (the seq was used with other content) · `full` · `unavailable` (not known to
        be judged: send it again).
      enum: [found, pending, won, lost, tap, nothing, already, sold_out, closed, not_open, ended, too_fast, rate_limited,
             clock_skew, expired, reacted, invalid, stale, conflict, full, unavailable]
    Result:
      type: object
      additionalProperties: false
      required: [player, seq, outcome, points, state, replayed]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        name: { $ref: "#/components/schemas/PlayerName", description: Of receipts only. }
        seq: { $ref: "#/components/schemas/Quoted" }
        outcome: { $ref: "#/components/schemas/Outcome" }
        why:
          enum: [paused, banned]
          description: |
            Of `not_open`, `paused`: the hunt is interrupted, and the same `seq` may be sent again when it goes on. Of `ended`,
            `banned`: it is over for this player.
        treasure: { $ref: "#/components/schemas/Id" }
        points: { type: integer, minimum: 0, maximum: 1000000 }
        score: { $ref: "#/components/schemas/Score" }
        state: { enum: [final, pending] }
        epoch: { $ref: "#/components/schemas/Quoted" }
        hlc: { $ref: "#/components/schemas/Quoted" }
        range: { $ref: "#/components/schemas/Count" }
        log_index: { $ref: "#/components/schemas/Quoted" }
        definition_version: { type: integer, minimum: 1 }
        replayed: { type: boolean }
        voided: { const: true, description: "Of `found` and `won`: an organiser has voided it. It brings nothing any more." }
        final_epoch: { $ref: "#/components/schemas/Quoted", description: "Of `won` and `lost`: the first epoch whose board counts what was decided." }
        last_seq:
          $ref: "#/components/schemas/Quoted"
          description: |
            Of `stale` and `conflict`: the next action takes one more. It is the player's highest `seq` so far, 0 where he has
            none. Where fewer than 65536 are left above that, it is 4293918719 from level 2 on: the highest 2^20 begin again,
            and one that has a receipt from before answers `conflict`. Absent when a node of an earlier version has judged.
        first: { $ref: "#/components/schemas/Stored" }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
      allOf:
        - if: { properties: { outcome: { enum: [found, pending, won, lost, tap, already, sold_out, closed] } } }
          then: { required: [treasure] }
          else: { properties: { treasure: false } }
        - if: { properties: { outcome: { enum: [full, unavailable] } } }
          then: { properties: { score: false, epoch: false, hlc: false, range: false, log_index: false, definition_version: false } }
          else: { required: [score, epoch, hlc, range] }
        - if: { properties: { outcome: { enum: [won, lost] } } }
          then: { required: [final_epoch] }
          else: { properties: { final_epoch: false } }
        - if: { properties: { replayed: { const: false }, outcome: { not: { enum: [full, unavailable] } } } }
          then: { required: [log_index] }
        - if: { properties: { outcome: { enum: [found, pending, won, lost] } } }
          then: { required: [log_index, definition_version] }
        - if: { properties: { outcome: { const: pending } } }
          then: { properties: { state: { const: pending } } }
        - if: { properties: { outcome: { not: { enum: [pending, reacted] } } } }
          then: { properties: { state: { const: final } } }
        - if: { properties: { outcome: { not: { enum: [found, pending, won] } } } }
          then: { properties: { points: { const: 0 } } }
        - if: { properties: { outcome: { not: { enum: [stale, conflict] } } } }
          then: { properties: { last_seq: false } }
        - if: { required: [voided] }
          then: { properties: { outcome: { enum: [found, won] }, points: { const: 0 } } }
        - if: { required: [why], properties: { why: { const: paused } } }
          then: { properties: { outcome: { const: not_open } } }
        - if: { required: [why], properties: { why: { const: banned } } }
          then: { properties: { outcome: { const: ended } } }
        - if: { properties: { outcome: { not: { const: conflict } } } }
          then: { properties: { first: false } }
    Stored:
      type: object
      description: Of `conflict`, what became of the action that has this `seq` already, as it stands now.
      additionalProperties: false
      required: [outcome, points, state]
      properties:
        outcome: { $ref: "#/components/schemas/Outcome" }
        treasure: { $ref: "#/components/schemas/Id" }
        points: { type: integer, minimum: 0, maximum: 1000000 }
        state: { enum: [final, pending] }

    # Players and boards.
    Erased:
      type: object
      additionalProperties: false
      required: [player, erased]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        erased: { const: true }
    NameRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          type: string
          description: |
            At most 40 characters, one of which can be seen. Control and formatting characters, those that turn the direction
            of writing among them, line breaks and unassigned characters are refused. What joins emoji or letters is taken where
            it shows.
          maxLength: 40
    Named:
      type: object
      additionalProperties: false
      required: [player, name]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        name: { type: string, description: "Empty: he has no name.", maxLength: 40 }
    JoinRequest:
      type: object
      additionalProperties: false
      required: [key, code]
      properties:
        key: { type: string, description: "Drawn by chance: who guesses it is the player.", pattern: "^[A-Za-z0-9_-]{22,64}$" }
        name: { type: string, description: As for the name's own path., maxLength: 40 }
        code: { type: string, description: "The hunt's, in any case, with spaces and hyphens or without." }
    Joined:
      type: object
      additionalProperties: false
      required: [hunt, player, token, last_seq]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        player: { $ref: "#/components/schemas/Player16" }
        name: { $ref: "#/components/schemas/PlayerName" }
        token: { $ref: "#/components/schemas/PlayerToken" }
        last_seq: { $ref: "#/components/schemas/Quoted" }
    PlayerToken: { type: string, pattern: "^p1\\.[A-Za-z0-9_-]{48}$" }
    Token:
      type: object
      additionalProperties: false
      required: [player, token]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        token: { $ref: "#/components/schemas/PlayerToken" }
    Player:
      description: "Whole, or, of a player who let himself into his hunt, what others see of him: no treasures, no `last_seq`."
      type: object
      additionalProperties: false
      required: [player, score, epoch]
      dependentRequired:
        rank: [rank_epoch]
        rank_epoch: [rank]
        last_seq: [found, pending, won, lost, open, reactions]
        found: [last_seq]
        pending: [last_seq]
        won: [last_seq]
        lost: [last_seq]
        open: [last_seq]
        reactions: [last_seq]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        name: { $ref: "#/components/schemas/PlayerName" }
        score: { $ref: "#/components/schemas/Score" }
        banned: { const: true, description: The hunt is over for him. }
        rank: { type: integer, description: On the board of `rank_epoch`; absent until a complete one counts the player., minimum: 1 }
        rank_epoch: { $ref: "#/components/schemas/Quoted" }
        found: { $ref: "#/components/schemas/Treasures" }
        pending: { $ref: "#/components/schemas/Treasures" }
        won: { $ref: "#/components/schemas/Treasures" }
        lost: { $ref: "#/components/schemas/Treasures", description: Without those that were claimed again since and are pending or won. }
        open: { type: array, description: "Also what lacks nothing but reactions, so that players know that emoji would help.", items: { $ref: "#/components/schemas/OpenTreasure" } }
        last_seq: { $ref: "#/components/schemas/Quoted" }
        reactions:
          type: object
          description: How often he was given each emoji.
          propertyNames: { minLength: 1, maxLength: 32 }
          additionalProperties: { type: integer, minimum: 1 }
        epoch: { $ref: "#/components/schemas/Quoted" }
        settled_through_epoch: { $ref: "#/components/schemas/Quoted" }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
    Reason:
      type: object
      additionalProperties: false
      properties:
        reason: { type: string, description: At most 200 bytes of UTF-8., maxLength: 200 }
        by: { type: string, description: Who says so., maxLength: 40 }
    Adjustment:
      type: object
      additionalProperties: false
      required: [points]
      properties:
        points: { type: integer, minimum: -1000000, maximum: 1000000 }
        reason: { type: string, description: At most 200 bytes of UTF-8., maxLength: 200 }
        by: { type: string, description: Who says so., maxLength: 40 }
    Ban:
      type: object
      additionalProperties: false
      required: [player, banned]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        banned: { type: boolean }
        since_ms: { type: integer, minimum: 1 }
      if: { properties: { banned: { const: true } } }
      then: { required: [since_ms] }
      else: { properties: { since_ms: false } }
    Adjusted:
      type: object
      additionalProperties: false
      required: [player, key, points, score]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        key: { $ref: "#/components/schemas/Id" }
        points: { type: integer, description: "0: withdrawn.", minimum: -1000000, maximum: 1000000 }
        score: { $ref: "#/components/schemas/Score" }
    Corrections:
      type: object
      additionalProperties: false
      required: [player, corrections, earlier]
      properties:
        player: { $ref: "#/components/schemas/Player16" }
        name: { $ref: "#/components/schemas/PlayerName" }
        corrections: { type: array, items: { $ref: "#/components/schemas/Correction" } }
        earlier: { $ref: "#/components/schemas/Count", description: How many there are before these. }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
    Correction:
      type: object
      additionalProperties: false
      required: [type, range, hlc, log_index, epoch, time_ms]
      properties:
        type: { enum: [banned, unbanned, adjusted, voided] }
        key: { $ref: "#/components/schemas/Id" }
        points: { type: integer, description: "By which his points changed: the opposite where an adjustment was withdrawn, and below 0 where a claim was voided.", minimum: -1000000, maximum: 1000000 }
        withdrawn: { const: true, description: This adjustment was withdrawn since. }
        seq: { $ref: "#/components/schemas/Quoted" }
        treasure: { $ref: "#/components/schemas/Id" }
        reason: { type: string, description: Absent where none was given., minLength: 1, maxLength: 200 }
        by: { type: string, description: Who said so., minLength: 1, maxLength: 40 }
        range: { $ref: "#/components/schemas/Count" }
        hlc: { $ref: "#/components/schemas/Quoted" }
        log_index: { $ref: "#/components/schemas/Quoted" }
        epoch: { $ref: "#/components/schemas/Quoted", description: The first whose board counts it. }
        time_ms: { type: integer, description: "When it was done, in milliseconds since 1970.", minimum: 1 }
      oneOf:
        - { properties: { type: { enum: [banned, unbanned] }, key: false, points: false, withdrawn: false, seq: false, treasure: false } }
        - { properties: { type: { const: adjusted }, seq: false, treasure: false }, required: [key, points] }
        - { properties: { type: { const: voided }, key: false, withdrawn: false }, required: [seq, treasure, points] }
    BehindSince:
      type: integer
      minimum: 1
      description: |
        Only while a range has no majority: the answer is what this node knows, and may lack what was acknowledged since this
        moment, in milliseconds since 1970. On a receipt it may lack what was decided since.
    Treasures: { type: array, items: { $ref: "#/components/schemas/Id" } }
    OpenTreasure:
      type: object
      description: Its place is told only where the hunt shows it, and not while reactions are missing.
      additionalProperties: false
      required: [id, points]
      dependentRequired: { x: [y, radius], y: [x], lat: [lon, radius], lon: [lat] }
      dependentSchemas:
        radius: { oneOf: [{ required: [x] }, { required: [lat] }] }
        reactions_missing: { properties: { radius: false } }
      properties:
        id: { $ref: "#/components/schemas/Id" }
        hint: { type: string, minLength: 1 }
        points: { $ref: "#/components/schemas/Count" }
        supply_left: { $ref: "#/components/schemas/Count" }
        reactions_missing: { type: integer, minimum: 1 }
        by_code: { const: true, description: "It is found by a code, which hangs there." }
        x: { $ref: "#/components/schemas/X" }
        y: { $ref: "#/components/schemas/X" }
        lat: { $ref: "#/components/schemas/Latitude" }
        lon: { $ref: "#/components/schemas/Longitude" }
        radius: { type: integer, minimum: 1 }
    Entry:
      type: object
      additionalProperties: false
      required: [player, score]
      properties:
        rank: { type: integer, minimum: 1 }
        player: { $ref: "#/components/schemas/Player16" }
        name: { $ref: "#/components/schemas/PlayerName", description: As it was when the epoch ended. }
        score: { $ref: "#/components/schemas/Score" }
        hlc: { $ref: "#/components/schemas/Quoted", description: Of the last claim that brought points. }
    Leaderboard:
      type: object
      additionalProperties: false
      required: [hunt, epoch, state, missing_ranges, players, entries]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        epoch: { $ref: "#/components/schemas/Quoted" }
        state: { enum: [complete, partial] }
        missing_ranges: { $ref: "#/components/schemas/MissingRanges" }
        players: { $ref: "#/components/schemas/Count" }
        digest: { $ref: "#/components/schemas/Digest", description: Equal on all nodes for a complete epoch; absent while nobody has played. }
        entries:
          type: array
          maxItems: 1000
          items: { allOf: [{ $ref: "#/components/schemas/Entry" }], required: [rank, hlc] }
        next_cursor: { type: string, minLength: 1 }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
      allOf:
        - if: { properties: { state: { const: complete } } }
          then: { properties: { missing_ranges: { maxItems: 0 } } }
          else: { properties: { missing_ranges: { minItems: 1 } } }
        - if: { properties: { players: { minimum: 1 } } }
          then: { required: [digest] }
    Around:
      type: object
      additionalProperties: false
      required: [hunt, player, players, epoch, entries]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        player: { $ref: "#/components/schemas/Player16" }
        rank: { type: integer, minimum: 1 }
        players: { $ref: "#/components/schemas/Count" }
        epoch: { $ref: "#/components/schemas/Quoted" }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
        entries: { type: array, maxItems: 1000, items: { $ref: "#/components/schemas/Entry" } }
    Awards:
      type: object
      additionalProperties: false
      required: [hunt, awards]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        settled_through_epoch: { $ref: "#/components/schemas/Quoted" }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
        awards:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [treasure, awarded, winners]
            properties:
              treasure: { $ref: "#/components/schemas/Id" }
              supply: { type: integer, description: Absent where the hunt has the treasure no more., minimum: 1, maximum: 1000000 }
              awarded: { $ref: "#/components/schemas/Count" }
              winners: { type: array, items: { $ref: "#/components/schemas/Winner" } }
        next_cursor: { type: string, minLength: 1 }
    Winner:
      type: object
      description: The order is that of hlc, then range, then log_index.
      additionalProperties: false
      required: [place, player, hlc, range, log_index, uncertainty_us, epoch]
      properties:
        place: { type: integer, minimum: 1 }
        player: { $ref: "#/components/schemas/Player16" }
        name: { $ref: "#/components/schemas/PlayerName" }
        hlc: { $ref: "#/components/schemas/Quoted" }
        range: { $ref: "#/components/schemas/Count" }
        log_index: { $ref: "#/components/schemas/Quoted" }
        uncertainty_us: { $ref: "#/components/schemas/Count", description: Of the clock that stamped the claim. }
        epoch: { $ref: "#/components/schemas/Quoted" }
        voided: { const: true, description: "By an organiser. Another one has won since, or may win, with a place of his own." }
        banned: { const: true, description: The player is. }
    Players:
      type: object
      additionalProperties: false
      required: [hunt, epoch, final, players]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        epoch: { $ref: "#/components/schemas/Quoted", description: Of the board that counts them. }
        final: { type: boolean, description: "The hunt is over, no claim is pending, and the board counts all points: nothing that players do changes this any more." }
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
        players:
          type: array
          maxItems: 1000
          items:
            type: object
            additionalProperties: false
            required: [player, score, rank, found, won]
            properties:
              player: { $ref: "#/components/schemas/Player16" }
              name: { $ref: "#/components/schemas/PlayerName" }
              score: { $ref: "#/components/schemas/Score" }
              rank: { type: integer, minimum: 1 }
              found: { $ref: "#/components/schemas/Treasures" }
              won: { $ref: "#/components/schemas/Treasures" }
              banned: { const: true, description: "Since this board: he is on no later one." }
        next_cursor: { type: string, minLength: 1 }
    Finders:
      type: object
      additionalProperties: false
      required: [finders]
      properties:
        behind_since_ms: { $ref: "#/components/schemas/BehindSince" }
        finders:
          type: array
          maxItems: 1000
          items:
            type: object
            additionalProperties: false
            required: [player, seq, outcome, points, time_ms, hlc, range, log_index]
            properties:
              player: { $ref: "#/components/schemas/Player16" }
              name: { $ref: "#/components/schemas/PlayerName" }
              seq: { $ref: "#/components/schemas/Quoted" }
              outcome: { enum: [found, pending, won, lost] }
              voided: { const: true, description: By an organiser; it brings nothing any more. }
              points: { type: integer, description: "What it brings; a pending one, what it would bring.", minimum: 0, maximum: 1000000 }
              time_ms: { $ref: "#/components/schemas/Count", description: Of the stamp; not the player's own clock. }
              hlc: { $ref: "#/components/schemas/Quoted" }
              range: { $ref: "#/components/schemas/Count" }
              log_index: { $ref: "#/components/schemas/Quoted" }
        next_cursor: { type: string, minLength: 1 }
    EventCursor: { type: string, pattern: "^[0-9a-f]{16}\\.(0|[1-9][0-9]{0,19})(\\.[0-9A-Za-z_-]+)?$" }
    Events:
      type: object
      additionalProperties: false
      required: [hunt, state, events, told_through_epoch, next_cursor]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        state:
          type: object
          additionalProperties: false
          required: [play, epoch]
          properties:
            play: { $ref: "#/components/schemas/Play" }
            paused_since_ms: { type: integer, minimum: 0 }
            version: { type: integer, description: That judges now; absent before the first is active., minimum: 1 }
            message: { $ref: "#/components/schemas/Text" }
            epoch: { $ref: "#/components/schemas/Quoted", description: The newest with a complete board. }
        events: { type: array, maxItems: 1000, items: { anyOf: [{ $ref: "#/components/schemas/Event" }, { $ref: "#/components/schemas/Find" }] } }
        told_through_epoch:
          $ref: "#/components/schemas/Quoted"
          description: Everything of epochs up to this one has been told, by this page and those before it.
        more: { const: true, description: Go on at once. }
        next_cursor: { $ref: "#/components/schemas/EventCursor" }
    Find:
      type: object
      description: What everybody may know of `found` and `won` where the hunt has `public` with `finds`, until its boards are frozen.
      additionalProperties: false
      required: [id, type, range, hlc, time_ms, treasure, points]
      properties:
        id: { type: string, pattern: "^(0|[1-9][0-9]{0,3})-[1-9][0-9]{0,19}$" }
        type: { enum: [found, won] }
        range: { $ref: "#/components/schemas/Count" }
        hlc: { $ref: "#/components/schemas/Quoted" }
        time_ms: { $ref: "#/components/schemas/Count" }
        name: { $ref: "#/components/schemas/PlayerName" }
        treasure: { $ref: "#/components/schemas/Id" }
        points: { type: integer, minimum: 0, maximum: 1000000 }
    Event:
      type: object
      description: |
        `found`, `pending` and then `won` or `lost`: a claim. `voided`, `adjusted`, `banned`, `unbanned`: what an organiser did; of an
        adjustment that is withdrawn, `points` are the opposite.
      additionalProperties: false
      required: [id, type, range, hlc, log_index, epoch, time_ms, player]
      properties:
        id: { type: string, description: "Range and stamp: the same for ever, on every node.", pattern: "^(0|[1-9][0-9]{0,3})-[1-9][0-9]{0,19}$" }
        type: { enum: [found, pending, won, lost, voided, adjusted, banned, unbanned] }
        range: { $ref: "#/components/schemas/Count" }
        hlc: { $ref: "#/components/schemas/Quoted" }
        log_index: { $ref: "#/components/schemas/Quoted" }
        epoch: { $ref: "#/components/schemas/Quoted", description: The first whose board counts it. }
        time_ms: { $ref: "#/components/schemas/Count", description: Of the stamp; not the player's own clock. }
        player: { $ref: "#/components/schemas/Player16", description: "Who was erased is told by the id that took his place." }
        name: { $ref: "#/components/schemas/PlayerName", description: The present one. }
        seq: { $ref: "#/components/schemas/Quoted", description: Of the claim. }
        treasure: { $ref: "#/components/schemas/Id" }
        key: { $ref: "#/components/schemas/Id", description: Of the adjustment. }
        points: { type: integer, description: That it gives; or takes, below 0., minimum: -1000000, maximum: 1000000 }
        definition_version: { type: integer, minimum: 1 }
        place: { type: integer, minimum: 1 }
        claim_hlc: { $ref: "#/components/schemas/Quoted", description: Of the claim that won. }
        uncertainty_us: { $ref: "#/components/schemas/Count" }
        reason: { type: string, minLength: 1, maxLength: 200 }
        by: { type: string, minLength: 1, maxLength: 40 }
      allOf:
        - if: { properties: { type: { enum: [found, pending, won, lost, voided] } } }
          then: { required: [seq, treasure], properties: { key: false } }
          else: { properties: { seq: false, treasure: false } }
        - if: { properties: { type: { enum: [found, won, voided, adjusted] } } }
          then: { required: [points] }
          else: { properties: { points: false } }
        - if: { properties: { type: { enum: [found, pending] } } }
          then: { required: [definition_version] }
          else: { properties: { definition_version: false } }
        - if: { properties: { type: { const: won } } }
          then: { required: [place, claim_hlc, uncertainty_us] }
          else: { properties: { place: false, claim_hlc: false, uncertainty_us: false } }
        - if: { properties: { type: { const: adjusted } } }
          then: { required: [key] }
          else: { properties: { key: false } }
        - if: { properties: { type: { enum: [found, pending, won, lost] } } }
          then: { properties: { reason: false, by: false } }

    # Hunts.
    HuntMembers:
      type: object
      required: [hunt, plane, treasures]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        title: { type: string, description: At most 200 bytes., maxLength: 200 }
        plane: { enum: [flat, geo], description: "flat: whole units; geo: degrees, and metres." }
        opens_at: { $ref: "#/components/schemas/Moment" }
        closes_at: { $ref: "#/components/schemas/Moment" }
        frozen_at: { $ref: "#/components/schemas/Moment", description: From then on boards are for organisers only. }
        ties: { enum: [first, shared], default: first }
        claim_ttl_ms: { type: integer, description: "A claim older than this is `expired`; 0: off.", minimum: 0, maximum: 86400000, default: 0 }
        clock_tolerance_ms: { type: integer, description: "A client's time further ahead is `clock_skew`; 0: off.", minimum: 0, maximum: 86400000, default: 0 }
        max_speed: { type: integer, description: "Units or metres a second; 0: off.", minimum: 0, maximum: 1000000, default: 0 }
        timing:
          enum: [server, player]
          default: server
          description: |
            Whose time `max_speed` and `rate` go by. With player it is the claims' `time_ms`, no older than `claim_ttl_ms`, which must
            be set: a phone that was offline and sends its claims all at once is judged as if they had come when they were made. Who lies
            about the time may so be faster than allowed, by what `claim_ttl_ms` allows. Every node of the cluster must know it (level 2).
        rate:
          type: object
          additionalProperties: false
          required: [claims, per_ms]
          properties:
            claims: { type: integer, minimum: 1, maximum: 1000000 }
            per_ms: { type: integer, minimum: 1, maximum: 3600000 }
        join:
          type: object
          description: Players let themselves in, and nobody can do anything as them without their token (level 4).
          additionalProperties: false
          required: [code]
          properties:
            code: { type: string, description: "Letters and digits; told to whoever may come.", pattern: "^[A-Z0-9]{1,24}$" }
            max: { type: integer, description: So many people., minimum: 1, maximum: 100000000 }
        public: { type: array, description: "What everybody may know besides boards and awards (level 4).", items: { enum: [finds] } }
        reactions: { type: array, maxItems: 16, items: { $ref: "#/components/schemas/Emoji" } }
        treasures: { type: array, minItems: 1, maxItems: 1024, items: { $ref: "#/components/schemas/Treasure" } }
      if: { properties: { plane: { const: flat } } }
      then: { properties: { treasures: { items: { properties: { at: { required: [x, y] } } } } } }
      else: { properties: { treasures: { items: { properties: { at: { required: [lat, lon] } } } } } }
    HuntFile:
      description: |
        Besides what is said here, values are taken as people and programs write them: numbers and truth values in quotes, 12.0 for 12,
        a time with a space for its T or with an offset like +0200, and null for a member that is left out. The file may be UTF-8, or
        UTF-16 with a byte order mark. What GET answers may be put again: its `version`, `active_from_epoch`, `play`,
        `paused_since_ms` and `message` do not matter.
      allOf: [{ $ref: "#/components/schemas/HuntMembers" }]
      properties: { version: true, active_from_epoch: true, play: true, paused_since_ms: true, message: true }
      unevaluatedProperties: false
    Hunt:
      description: All members have a value, those that the file left out, too.
      allOf: [{ $ref: "#/components/schemas/HuntMembers" }]
      required: [ties, claim_ttl_ms, clock_tolerance_ms, max_speed, timing, reactions, version, active_from_epoch, play]
      properties:
        version: { type: integer, minimum: 1 }
        active_from_epoch: { $ref: "#/components/schemas/Quoted" }
        play: { $ref: "#/components/schemas/Play" }
        paused_since_ms: { type: integer, minimum: 0 }
        message: { $ref: "#/components/schemas/Text" }
        treasures: { items: { required: [shown, requires] } }
      unevaluatedProperties: false
    Treasure:
      type: object
      additionalProperties: false
      required: [id, points]
      dependentRequired: { at: [radius], radius: [at] }
      anyOf:
        - { required: [at] }
        - { required: [code], properties: { shown: { const: false } } }
      properties:
        id: { $ref: "#/components/schemas/Id" }
        code: { $ref: "#/components/schemas/TreasureCode", description: Only claims that bring it come to this treasure. (Level 4) }
        at:
          oneOf:
            - type: object
              additionalProperties: false
              required: [x, y]
              properties: { x: { $ref: "#/components/schemas/X" }, y: { $ref: "#/components/schemas/X" } }
            - type: object
              additionalProperties: false
              required: [lat, lon]
              properties: { lat: { $ref: "#/components/schemas/Latitude" }, lon: { $ref: "#/components/schemas/Longitude" } }
        radius: { type: integer, minimum: 1, maximum: 1000000 }
        points: { type: integer, minimum: 0, maximum: 1000000 }
        hint: { type: string, description: At most 500 bytes., maxLength: 500 }
        shown: { type: boolean, description: Its place is in players' pages., default: false }
        supply: { type: integer, description: "Limited: the first so many in the whole cluster.", minimum: 1, maximum: 1000000 }
        requires: { type: array, description: Open only after these., maxItems: 16, items: { $ref: "#/components/schemas/Id" } }
        window:
          type: object
          additionalProperties: false
          required: [from, to]
          properties: { from: { $ref: "#/components/schemas/Moment" }, to: { $ref: "#/components/schemas/Moment" } }
        taps:
          type: object
          description: So many clicks within that time.
          additionalProperties: false
          required: [count, within_ms]
          properties:
            count: { type: integer, minimum: 2, maximum: 16 }
            within_ms: { type: integer, minimum: 1, maximum: 3600000 }
        unlock:
          type: object
          description: Open only with so many emoji received.
          additionalProperties: false
          required: [reactions]
          properties: { reactions: { type: integer, minimum: 1, maximum: 1000000 } }
        decay:
          type: object
          description: "`points` less for each whole `per_ms`, not below `floor`."
          additionalProperties: false
          required: [per_ms, points, floor]
          properties:
            per_ms: { type: integer, minimum: 1, maximum: 604800000 }
            points: { type: integer, minimum: 1, maximum: 1000000 }
            floor: { type: integer, minimum: 0, maximum: 1000000 }
            delay_ms: { type: integer, description: It begins so much later; pauses add to it., minimum: 0, maximum: 253402300799999 }
    Play:
      enum: [open, paused]
      description: "`paused`: an organiser has interrupted it. Whether it has begun, or is over, its times say."
    Text: { type: string, description: At most 200 bytes., minLength: 1, maxLength: 200 }
    Message:
      type: object
      additionalProperties: false
      required: [text]
      properties: { text: { $ref: "#/components/schemas/Text" } }
    Told:
      type: object
      additionalProperties: false
      required: [hunt]
      properties: { hunt: { $ref: "#/components/schemas/Id" }, message: { $ref: "#/components/schemas/Text" } }
    Deleted:
      type: object
      additionalProperties: false
      required: [hunt, deleted, ends_ms]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        deleted: { const: true }
        ends_ms: { type: integer, description: Claims before that were judged., minimum: 0 }
    Why:
      type: object
      additionalProperties: false
      properties:
        reason: { type: string, description: At most 200 bytes., maxLength: 200 }
        by: { type: string, description: Who says so; at most 200 bytes., maxLength: 200 }
    Paused:
      type: object
      additionalProperties: false
      required: [hunt, play, since_ms, missing_ranges]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        play: { const: paused }
        since_ms: { type: integer, minimum: 0 }
        missing_ranges: { $ref: "#/components/schemas/MissingRanges" }
    Resumed:
      type: object
      additionalProperties: false
      required: [hunt, play, active_from_epoch, version]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        play: { $ref: "#/components/schemas/Play" }
        resumes_ms: { type: integer, description: Absent where it never was paused., minimum: 0 }
        active_from_epoch: { $ref: "#/components/schemas/Quoted" }
        version: { type: integer, minimum: 1 }
    Defined:
      type: object
      additionalProperties: false
      required: [hunt, version, active_from_epoch, active_from_ms, active_in_s, added, changed, removed]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        version: { type: integer, minimum: 1 }
        active_from_epoch: { $ref: "#/components/schemas/Quoted" }
        active_from_ms: { type: integer, description: The same as a time. Claims before that are judged by the version before., minimum: 0 }
        active_in_s: { type: integer, description: "So many seconds from now, rounded up; 0: it is active.", minimum: 0 }
        added: { $ref: "#/components/schemas/TreasureIds" }
        changed: { $ref: "#/components/schemas/TreasureIds" }
        removed: { $ref: "#/components/schemas/TreasureIds" }
    TreasureIds:
      type: array
      description: Treasures that the version has and the one before it has not, that differ, or that are gone.
      maxItems: 1024
      items: { $ref: "#/components/schemas/Id" }
    Checked:
      type: object
      description: What was understood, to be compared with what was meant, and what putting it would change now.
      additionalProperties: false
      required: [hunt, dry_run, treasures, added, changed, removed, notes]
      properties:
        hunt: { $ref: "#/components/schemas/Id" }
        dry_run: { const: true }
        title: { type: string, minLength: 1, maxLength: 200 }
        opens_at: { $ref: "#/components/schemas/Moment" }
        closes_at: { $ref: "#/components/schemas/Moment" }
        frozen_at: { $ref: "#/components/schemas/Moment" }
        treasures: { type: integer, description: How many., minimum: 1, maximum: 1024 }
        extent:
          description: The least rectangle that holds all treasures with a place; absent where none has one.
          oneOf:
            - type: object
              additionalProperties: false
              required: [x_min, y_min, x_max, y_max]
              properties:
                x_min: { $ref: "#/components/schemas/X" }
                y_min: { $ref: "#/components/schemas/X" }
                x_max: { $ref: "#/components/schemas/X" }
                y_max: { $ref: "#/components/schemas/X" }
            - type: object
              additionalProperties: false
              required: [south, west, north, east, height_m, width_m]
              properties:
                south: { $ref: "#/components/schemas/Latitude" }
                west: { $ref: "#/components/schemas/Longitude" }
                north: { $ref: "#/components/schemas/Latitude" }
                east: { $ref: "#/components/schemas/Longitude" }
                height_m: { type: integer, minimum: 0 }
                width_m: { type: integer, minimum: 0 }
        added: { $ref: "#/components/schemas/TreasureIds" }
        changed: { $ref: "#/components/schemas/TreasureIds" }
        removed: { $ref: "#/components/schemas/TreasureIds" }
        notes:
          type: array
          description: "What is right and yet hardly meant: a title that ends at a comment, latitude and longitude exchanged."
          items:
            type: object
            additionalProperties: false
            required: [line, field, detail]
            properties:
              line: { type: integer, minimum: 1 }
              field: { type: string, minLength: 1 }
              detail: { type: string, minLength: 1 }
        understood:
          description: "The hunt itself, where that was asked for."
          allOf: [{ $ref: "#/components/schemas/HuntMembers" }]
          required: [ties, claim_ttl_ms, clock_tolerance_ms, max_speed, timing, reactions]
          unevaluatedProperties: false
    Hunts:
      type: object
      additionalProperties: false
      required: [hunts]
      properties:
        hunts:
          type: array
          maxItems: 64
          items:
            type: object
            additionalProperties: false
            required: [hunt, plane, version, active_from_epoch, treasures, play]
            properties:
              plane: { enum: [flat, geo] }
              opens_at_ms: { type: integer, description: Milliseconds since 1970. }
              closes_at_ms: { type: integer }
              frozen_at_ms: { type: integer }
              play: { $ref: "#/components/schemas/Play" }
              paused_since_ms: { type: integer, minimum: 0 }
              message: { $ref: "#/components/schemas/Text" }
              hunt: { $ref: "#/components/schemas/Id" }
              title: { type: string }
              version: { type: integer, minimum: 1 }
              active_from_epoch: { $ref: "#/components/schemas/Quoted" }
              treasures: { type: integer, description: How many., minimum: 1, maximum: 1024 }
              join: { const: true, description: Players let themselves in. }

    # The cluster.
    Epoch:
      type: object
      additionalProperties: false
      required: [epoch, state, ranges_in, ranges, missing_ranges, hunts, summaries]
      properties:
        epoch: { $ref: "#/components/schemas/Quoted" }
        state: { enum: [open, partial, complete] }
        ranges_in: { $ref: "#/components/schemas/Count" }
        ranges: { type: integer, minimum: 1, maximum: 1024 }
        missing_ranges: { $ref: "#/components/schemas/MissingRanges" }
        settled_through_epoch: { $ref: "#/components/schemas/Quoted" }
        hunts:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [players, digest]
            properties:
              hunt: { $ref: "#/components/schemas/Id", description: Absent while this node has not heard of the hunt. }
              players: { $ref: "#/components/schemas/Count" }
              digest: { $ref: "#/components/schemas/Digest" }
        summaries:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [range, bytes, digest]
            properties:
              range: { $ref: "#/components/schemas/Count" }
              bytes: { $ref: "#/components/schemas/Count" }
              digest: { $ref: "#/components/schemas/Digest" }
    Cluster:
      type: object
      additionalProperties: false
      required: [cluster_id, node, epoch, epoch_ms, map_version, ranges_moving, level, members, ranges]
      properties:
        cluster_id: { $ref: "#/components/schemas/Digest" }
        node: { $ref: "#/components/schemas/Id" }
        epoch: { $ref: "#/components/schemas/Quoted" }
        epoch_ms: { type: integer, minimum: 100, maximum: 600000 }
        map_version:
          type: integer
          minimum: 1
          description: Grows with each replica that is placed; equal on all nodes that know of as many.
        ranges_moving: { $ref: "#/components/schemas/Count", description: Those with `joining` or `leaving`. }
        level: { $ref: "#/components/schemas/Level" }
        last_backup_ms: { $ref: "#/components/schemas/LastBackup" }
        certificate_end_ms: { type: integer, minimum: 1, description: "When the answering node's certificate ends; absent without HTTPS." }
        members: { type: array, minItems: 1, items: { $ref: "#/components/schemas/Member" } }
        ranges: { type: array, minItems: 1, maxItems: 1024, items: { $ref: "#/components/schemas/Range" } }
    Level:
      type: object
      additionalProperties: false
      required: [level, known, held]
      properties:
        level: { type: integer, minimum: 1, description: Of the records that are written. }
        known: { type: integer, minimum: 1, description: The highest that the answering node's program knows. }
        next: { type: integer, minimum: 2, description: Absent where that program knows no higher one. }
        waits_for:
          enum: [nodes, operator, rest, marks]
          description: |
            The first that applies: programs of other nodes that do not know it; an operator who holds it back;
            a while without restarts; or marks on data directories, after which no older program starts with them.
        nodes:
          type: array
          minItems: 1
          items: { $ref: "#/components/schemas/Id" }
          description: Those that are waited for.
        held: { type: boolean, description: An operator holds the next one back. }
        until_ms: { type: integer, minimum: 0, description: "When the hold, or the rest, ends: milliseconds since 1970." }
    Backup:
      type: object
      additionalProperties: false
      required: [node, id, cluster_id, level, ranges, epoch_ms, epoch, stays_ms, groups]
      properties:
        node: { $ref: "#/components/schemas/Id" }
        id: { $ref: "#/components/schemas/Digest" }
        cluster_id: { $ref: "#/components/schemas/Digest" }
        level: { type: integer, minimum: 1 }
        ranges: { type: integer, minimum: 1, maximum: 1024 }
        epoch_ms: { type: integer, minimum: 100, maximum: 600000 }
        epoch: { $ref: "#/components/schemas/Quoted", description: "Nothing on the node is of a later one yet; 0: it holds no range." }
        stays_ms: { type: integer, minimum: 0, description: So long the groups stay as they are told here. }
        groups:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [group, leads, log_index]
            properties:
              group: { type: string, pattern: "^(system|0|[1-9][0-9]{0,3})$" }
              leads: { type: boolean }
              snapshot:
                type: object
                additionalProperties: false
                required: [log_index, term, bytes]
                properties:
                  log_index: { $ref: "#/components/schemas/Quoted", description: The last entry that is in it. }
                  term: { $ref: "#/components/schemas/Quoted" }
                  bytes: { type: integer, minimum: 1 }
              log_index: { $ref: "#/components/schemas/Quoted", description: The last entry. }
              boards: { $ref: "#/components/schemas/Digest", description: "Of the range's boards at the end of `epoch`." }
    BackupNoted:
      type: object
      additionalProperties: false
      required: [last_backup_ms]
      properties:
        last_backup_ms: { $ref: "#/components/schemas/LastBackup" }
    LastBackup:
      type: integer
      minimum: 1
      description: |
        Until when the newest whole backup has everything, in milliseconds since 1970. Absent where none is known of.
    Member:
      type: object
      additionalProperties: false
      required: [id, name, state, draining, http, peer, leads, replicas]
      properties:
        id: { $ref: "#/components/schemas/Digest" }
        name: { $ref: "#/components/schemas/Id" }
        state: { enum: [alive, suspect, failed, left] }
        draining: { type: boolean, description: An operator drains it. }
        drained: { type: boolean, description: "Of one that drains: it has nothing left to move, and can be stopped." }
        zone: { $ref: "#/components/schemas/Id", description: Its `node.zone`; absent where it names none. }
        http: { type: string }
        public: { type: string, description: "Where browsers reach it, its `http.public`; absent where it names none." }
        peer: { type: string }
        leads: { $ref: "#/components/schemas/Count" }
        replicas: { $ref: "#/components/schemas/Count" }
        version: { type: string, minLength: 1 }
        clock_offset_us:
          type: integer
          description: |
            Of the member's clock from the answering node's, as pings measured it; of the answering node itself, from
            most other members'. Left out before it was measured, and by the only node of a cluster.
    Standing:
      type: object
      additionalProperties: false
      required: [node, draining]
      properties:
        node: { $ref: "#/components/schemas/Id" }
        draining: { type: boolean }
        copies_stay: { const: true, description: "Only what it leads is moved, as `force` allowed." }
    Removed:
      type: object
      additionalProperties: false
      required: [node, removed]
      properties:
        node: { $ref: "#/components/schemas/Id" }
        removed: { const: true }
    Range:
      type: object
      additionalProperties: false
      required: [range, from, to, voters, learners]
      properties:
        range: { $ref: "#/components/schemas/Count" }
        from: { type: integer, description: The first hash of the range; inclusive., minimum: 0, maximum: 65535 }
        to: { type: integer, description: The last one., minimum: 0, maximum: 65535 }
        leader: { $ref: "#/components/schemas/Id", description: Absent while none is known. }
        voters:
          type: array
          items: { $ref: "#/components/schemas/Id" }
          description: On a node without a replica of the range, as they are planned.
        learners: { type: array, items: { $ref: "#/components/schemas/Id" } }
        joining:
          type: array
          items: { $ref: "#/components/schemas/Id" }
          description: Nodes that are to vote and do not yet; only nodes with a replica of the range know them.
        leaving:
          type: array
          items: { $ref: "#/components/schemas/Id" }
          description: Nodes whose replica is to go; one that was removed has no name any more, and is not listed.
        term: { $ref: "#/components/schemas/Count", description: Absent while none is known. }
        applied: { $ref: "#/components/schemas/Count", description: "By the answering node's replica; absent where it has none." }
    Health:
      type: object
      additionalProperties: false
      required: [status]
      properties: { status: { const: ok } }
    Ready:
      type: object
      additionalProperties: false
      required: [status, warnings]
      properties:
        status: { const: ready }
        warnings: { $ref: "#/components/schemas/Warnings" }
    Warnings:
      type: array
      items: { type: string, minLength: 1 }
      description: |
        What an operator should see to, a sentence each: groups without a majority or a leader, copies that are missing,
        lag or have not started, stalled settling, moves or joining, another cluster, a disk that is nearly full, a wrong
        clock, a certificate that expires. The metric `cairn_warning` has their causes.
x-protobuf: |
  // The public messages of Cairn. Field and enum numbers are never reused.
  // No message contains itself, directly or not.
  syntax = "proto3";
  package cairn.v1;

  // POST /hunt
  message HuntRequest {
    string hunt = 1;
    repeated Claim claims = 2;
    repeated Reaction reactions = 3;
  }

  // One click of a player.
  message Claim {
    bytes player = 1;      // UUID, 16 bytes
    uint64 seq = 2;        // the player's own numbering of his actions, from 1
    sint32 x = 3;          // flat hunts: the hunt's units; geo hunts: longitude in 1e-7 degrees
    sint32 y = 4;          // flat hunts: the hunt's units; geo hunts: latitude in 1e-7 degrees
    int64 time_ms = 5;     // the client's clock, ms since 1970 UTC
    string code = 6;       // what the card at the treasure says; "" where he brings none
    bool placed = 7;       // with a code: x and y are his place though both are 0; else there is none
  }

  // An emoji that a player gives to another player's score.
  message Reaction {
    bytes player = 1;
    uint64 seq = 2;
    bytes to = 3;
    string emoji = 4;
    int64 time_ms = 5;
  }

  message HuntReply {
    repeated Result results = 1;   // claims first, then reactions, in the order sent
  }

  enum Outcome {
    OUTCOME_UNSPECIFIED = 0;
    FOUND = 1;
    PENDING = 2;
    WON = 3;
    LOST = 4;
    TAP = 5;
    NOTHING = 6;
    ALREADY = 7;
    SOLD_OUT = 8;
    CLOSED = 9;
    NOT_OPEN = 10;
    ENDED = 11;
    TOO_FAST = 12;
    RATE_LIMITED = 13;
    CLOCK_SKEW = 14;
    EXPIRED = 15;
    REACTED = 16;
    INVALID = 17;
    STALE = 18;
    CONFLICT = 19;
    FULL = 20;
    UNAVAILABLE = 21;
  }

  // What keeps a hunt closed that is there.
  enum Why {
    WHY_UNSPECIFIED = 0;
    PAUSED = 1;      // NOT_OPEN: the same seq may be sent again when the hunt goes on
    BANNED = 2;      // ENDED
  }

  // The stored result of the action that has a seq already.
  message Stored {
    Outcome outcome = 1;
    string treasure = 2;
    uint32 points = 3;
    bool final = 4;
  }

  message Result {
    bytes player = 1;
    uint64 seq = 2;
    Outcome outcome = 3;
    string treasure = 4;            // its id in the hunt file, where one was hit
    uint32 points = 5;              // PENDING: what it would bring
    int64 score = 6;                // the player's score after this action
    bool final = 7;                 // false while PENDING, and for REACTED until delivered
    uint64 epoch = 8;
    fixed64 hlc = 9;
    uint32 range = 10;
    uint64 log_index = 11;
    uint32 definition_version = 12;
    bool replayed = 13;
    uint64 final_epoch = 14;        // WON, LOST: the epoch that settled it
    Why why = 15;                   // NOT_OPEN, ENDED: where it is not a matter of time
    bool voided = 16;               // FOUND, WON: by an organiser; it brings nothing any more
    uint64 last_seq = 17;           // STALE, CONFLICT: the player goes on above it
    Stored first = 18;              // CONFLICT: what has this seq
  }
