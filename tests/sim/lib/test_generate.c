/* Tests that generate.h is deterministic across compilers. */
#include <stdlib.h>

#include "cluster/base/bytes.h"
#include "cluster/base/hash.h"
#include "cluster/base/rng.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/generate.h"

#define SEEDS   50
#define ACTIONS 400

static uint64_t fold_definition(uint64_t digest, const struct definition *definition)
{
    const size_t size = definition_bytes(definition);
    uint8_t *bytes = malloc(size);
    assert_non_null(bytes);
    struct writer writer;
    writer_init(&writer, bytes, size);
    definition_encode(definition, &writer);
    assert_true(writer_ok(&writer));
    digest = hash_chain(digest, bytes, writer.used);
    free(bytes);
    return digest;
}

static uint64_t fold_play(uint64_t digest, uint64_t seed)
{
    const struct generate_hunt spec = {
        .name = "harbour",
        .features = GENERATE_ALL & (seed % 2 == 0 ? UINT32_MAX : ~GENERATE_GEO),
        .treasures = 20,
        .start_ms = 1000000,
        .length_ms = 60000,
    };
    struct rng rng;
    rng_init(&rng, seed);
    struct definition *definition = generate_definition(&rng, &spec);
    digest = fold_definition(digest, definition);
    struct generate_players *players = generate_players_new(&rng, 10, 3, definition);
    for (int64_t i = 0; i < ACTIONS; i++) {
        struct action action;
        generate_action(players, &rng, 1000000 + i, &action);
        uint8_t bytes[ACTION_BYTES_MAX];
        struct writer writer;
        writer_init(&writer, bytes, sizeof bytes);
        action_encode(&action, &writer);
        assert_true(writer_ok(&writer));
        digest = hash_chain(digest, bytes, writer.used);
    }
    generate_players_free(players);
    definition_free(definition);
    return digest;
}

/* A seed that fails must fail on every machine, so every compiler must produce this digest. It
 * changes only with the generator, which also changes the meaning of every regression seed. */
TEST(a_seed_gives_the_same_digest_with_every_compiler)
{
    uint64_t digest = 0;
    for (uint64_t seed = 0; seed < SEEDS; seed++)
        digest = fold_play(digest, seed);
    assert_int_equal(digest, UINT64_C(0xd9293633e128345a));
}
