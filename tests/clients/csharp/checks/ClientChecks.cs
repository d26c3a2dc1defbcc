using System.Collections.Concurrent;
using Cairn.Client;
using static FakeNode;
using static Program;

/// <summary>Cancellation, disposal and threads, which the conformance suite cannot reach.</summary>
internal static class ClientChecks
{
    private static readonly Task<HttpResponseMessage> Never = new TaskCompletionSource<HttpResponseMessage>().Task;

    public static async Task ACancelledCallIsNeverSentAndHoldsUpNobody()
    {
        var released = new TaskCompletionSource();
        var sent = new ConcurrentQueue<Nullable<long>>();
        async Task<HttpResponseMessage> Hold(string host, IReadOnlyList<JsonValue> claims)
        {
            await released.Task;
            claims.ToList().ForEach(claim => sent.Enqueue(claim["seq"].AsInt64()));
            return Judge(claims);
        }
        using CairnClient cairn = new FakeNode(Hold).Connect();
        using var cancel = new CancellationTokenSource();
        Task<Result> inFlight = cairn.ClaimAsync("park", Hit("a", 1), cancel.Token);
        Task<Result> queued = cairn.ClaimAsync("park", Hit("a", 2), cancel.Token);
        Task<Result> later = cairn.ClaimAsync("park", Hit("a", 3));
        cancel.Cancel();
        Check((await Throws<OperationCanceledException>(() => inFlight)).CancellationToken == cancel.Token);
        await Throws<OperationCanceledException>(() => queued);
        released.SetResult();
        Check((await later).Outcome == Outcome.Found && sent.SequenceEqual(new long?[] { 1, 3 }));
    }

    public static async Task DisposalEndsEveryCall()
    {
        CairnClient cairn = new FakeNode((host, claims) => Never).Connect();
        Task feed = cairn.ReadEventsAsync("park").GetAsyncEnumerator().MoveNextAsync().AsTask();
        Task[] calls = { cairn.ClaimAsync("park", Hit("a", 1)), cairn.ClaimAsync("park", Hit("a", 2)), feed };
        cairn.Dispose();
        foreach (Task call in calls.Append(cairn.GetInfoAsync("park")).Append(cairn.ClaimAsync("park", Hit("b", 1))))
            await Throws<ObjectDisposedException>(() => call);
    }

    public static async Task AHangingNodeTimesOutEvenIfTheHandlerIgnoresCancellation()
    {
        var node = new FakeNode((host, claims) => host == "first.invalid" ? Never : Task.FromResult(Judge(claims)));
        using CairnClient cairn = node.Connect(timeoutMs: 200);
        Check((await cairn.ClaimAsync("park", Hit("a", 1))).Outcome == Outcome.Found);
    }

    public static async Task AFeedReportsOutagesUntilItIsCancelled()
    {
        using CairnClient cairn = new FakeNode((host, claims) => Task.FromResult(Respond(502))).Connect(patienceMs: 1);
        using var cancel = new CancellationTokenSource();
        string cause = "";
        void OnOutage(UnavailableException outage)
        {
            cause = outage.Message;
            cancel.Cancel();
        }
        var feed = cairn.ReadEventsAsync("park", onOutage: OnOutage).GetAsyncEnumerator(cancel.Token);
        await Throws<OperationCanceledException>(() => feed.MoveNextAsync().AsTask());
        Check(cause.Contains("second.invalid: 502"), cause);
    }

    public static async Task AnAllowanceAppliesToAllNodes()
    {
        int requests = 0;
        Task<HttpResponseMessage> Throttle(string host, IReadOnlyList<JsonValue> claims)
        {
            HttpResponseMessage response = Respond(429, ("code", "too_many_joins"));
            response.Headers.Add("Retry-After", "2000000000");
            Interlocked.Increment(ref requests);
            return Task.FromResult(response);
        }
        using CairnClient cairn = new FakeNode(Throttle).Connect(patienceMs: 500);
        await Throws<UnavailableException>(() => cairn.JoinAsync("park", "key", "code"));
        Check(requests <= 1, requests);
    }

    public static async Task NothingNeedsTheCallersThread()
    {
        async Task<HttpResponseMessage> Answer(string host, IReadOnlyList<JsonValue> claims)
        {
            await Task.Delay(1).ConfigureAwait(false);
            return claims.Count > 0 ? Judge(claims) : Respond(200, ("hunt", "park"));
        }
        using CairnClient cairn = new FakeNode(Answer).Connect();
        var device = new Device(cairn, "park", "a");
        device.Add(Attempt.At(0, 0));
        SynchronizationContext.SetSynchronizationContext(new BlockedMainThread());
        Task calls = Task.WhenAll(device.SendNextAsync(), cairn.GetInfoAsync("park"));
        SynchronizationContext.SetSynchronizationContext(null);
        await calls;
    }

    public static async Task ADeviceTakesClaimsWhileItSendsButHasOneSender()
    {
        CairnClient cairn = new FakeNode((host, claims) => Never).Connect();
        string stored = "\ufeff{\"last_seq\":7,\"waiting\":[{\"code\":\"a\",\"time_ms\":1,\"seq\":7}]}\r\n";
        var device = new Device(cairn, "park", "a", stored, queue => stored = queue);
        Task sending = device.SendNextAsync();
        device.Add(Attempt.Code("b"));
        await Throws<InvalidOperationException>(() => device.SendNextAsync());
        cairn.Dispose();
        await Throws<ObjectDisposedException>(() => sending);
        Check(JsonValue.Parse(stored)["waiting"].Items.Count == 2 && stored.Contains("\"seq\":7"), stored);
    }

    private static Claim Hit(string player, long seq) => new(player, seq, Attempt.At(0, 0));

    private sealed class BlockedMainThread : SynchronizationContext
    {
        public override void Post(SendOrPostCallback callback, object? state)
        {
        }
    }
}
