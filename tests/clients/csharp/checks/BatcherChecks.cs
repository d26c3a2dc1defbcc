using Cairn.Client;
using static FakeNode;
using static Program;

/// <summary>The batcher under concurrent callers, cancellations and random faults.</summary>
internal static class BatcherChecks
{
    public static async Task AClientRemembersTheNumbersOfAtMost10000Players()
    {
        int requests = 0;
        HttpResponseMessage Judge(IReadOnlyList<JsonValue> claims)
        {
            string outcome = Interlocked.Increment(ref requests) == 1 ? Outcome.Stale : Outcome.Tap;
            return FakeNode.Judge(claims.Select(claim => claim.With("last_seq", 1000)),
                                  _ => outcome);
        }
        using CairnClient client = new FakeNode((_, claims) => Task.FromResult(Judge(claims))).Connect();
        async Task<long> SeqOf(string player) => (await client.ClaimNextAsync("park", player, Attempt.At(0, 0))).Seq;
        var seqs = new List<long> { await SeqOf("first") };
        foreach (int others in new[] { 5000, 10_000 })
        {
            await Task.WhenAll(Enumerable.Range(0, others).Select(at => SeqOf($"{others}-{at}")));
            seqs.Add(await SeqOf("first"));
        }
        Program.Check(1000 < seqs[0] && seqs[0] < seqs[1] && seqs[2] <= 64, string.Join(" ", seqs));
    }

    private const int Threads = 4, CallsPerThread = 2500, PlayersPerThread = 100;

    // A lost wake-up leaves a call waiting until it is unavailable.
    public static async Task EveryCallEndsAndEachPlayerKeepsTheirOrder()
    {
        var node = new FaultyNode();
        using CairnClient cairn = new FakeNode(node.Answer).Connect();
        await Task.WhenAll(Enumerable.Range(0, Threads).Select(thread => Task.Run(() => Play(cairn, thread))));
        Check(node.Violation == null, node.Violation);
    }

    private static Task Play(CairnClient cairn, int thread)
    {
        var random = new Random(Seed + thread);
        var calls = new List<Task>();
        for (int seq = 1; seq <= CallsPerThread; seq++)
        {
            bool invalid = random.Next(50) == 0;
            var players = Enumerable.Range(0, 1 + random.Next(2)).Select(index => random.Next(PlayersPerThread));
            Attempt attempt = Attempt.Code(invalid ? "invalid" : "valid");
            Claim[] claims =
                players.Distinct().Select(player => new Claim($"{thread}-{player}", seq, attempt)).ToArray();
            calls.Add(Call(cairn, claims, invalid, random.Next(10) == 0 ? random.Next(300) : Timeout.Infinite));
        }
        return Task.WhenAll(calls);
    }

    private static async Task Call(CairnClient cairn, Claim[] claims, bool invalid, int cancelAfterMs)
    {
        using var cancel = new CancellationTokenSource(cancelAfterMs);
        try
        {
            IReadOnlyList<Result> results = await cairn.ClaimAsync("park", claims, cancel.Token);
            var expected = claims.Select(claim => claim.Json.With("outcome", Outcome.Found).ToString());
            Check(!invalid && results.Select(result => result.ToString()).SequenceEqual(expected), results[0]);
        }
        catch (ProblemException problem)
        {
            Check(invalid && problem.Field == "claims[0].code", problem);
        }
        catch (OperationCanceledException)
        {
            Check(cancel.IsCancellationRequested);
        }
    }

    private sealed class FaultyNode
    {
        private readonly Random random = new(Seed);
        private readonly HashSet<string> inFlight = new();
        private readonly Dictionary<string, long> lastSeq = new();

        public string? Violation { get; private set; }

        public async Task<HttpResponseMessage> Answer(string host, IReadOnlyList<JsonValue> claims)
        {
            var players = claims.Select(PlayerOf).ToHashSet();
            lock (random)
            {
                if (inFlight.Overlaps(players))
                    Violation = "a player is in two requests";
                inFlight.UnionWith(players);
            }
            await Task.Yield();
            lock (random)
            {
                inFlight.ExceptWith(players);
                return Decide(claims);
            }
        }

        private static string PlayerOf(JsonValue claim) => claim["player"].AsString()!;

        private HttpResponseMessage Decide(IReadOnlyList<JsonValue> claims)
        {
            int invalid = claims.ToList().FindIndex(claim => claim["code"].AsString() == "invalid");
            if (random.Next(20) == 0)
                return Respond(502);
            if (invalid >= 0)
                return Respond(422, ("code", "out_of_range"), ("field", $"claims[{invalid}].code"));
            string lost = random.Next(10) == 0 ? PlayerOf(claims[0]) : "";
            foreach (JsonValue claim in claims.Where(claim => PlayerOf(claim) != lost))
            {
                if (claim["seq"].AsInt64() <= lastSeq.GetValueOrDefault(PlayerOf(claim)))
                    Violation = $"{claim} was overtaken, or sent again after its result";
                lastSeq[PlayerOf(claim)] = claim["seq"].AsInt64() ?? 0;
            }
            return Judge(claims, claim => PlayerOf(claim) == lost ? Outcome.Unavailable : Outcome.Found);
        }
    }
}
