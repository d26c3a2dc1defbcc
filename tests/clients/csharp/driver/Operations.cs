using System.Diagnostics;
using Cairn.Client;

/// <summary>The driver's operations, through the library's public API.</summary>
internal static class Operations
{
    public static async Task<object> Run(CairnClient cairn, JsonValue request)
    {
        JsonValue args = request["args"];
        string hunt = args.Text("hunt"), player = args.Text("player"), name = args.Text("name");
        long seq = args["seq"].AsInt64() ?? 0;
        int? limit = args["limit"].AsInt32();
        switch (request.Text("op"))
        {
        case "claim":
            if (args.Has("claims"))
                return await cairn.ClaimAsync(hunt, args["claims"].Items.Select(ToClaim));
            return await cairn.ClaimAsync(hunt, ToClaim(args["claim"]));
        case "claim_next":
            return await cairn.ClaimNextAsync(hunt, player, ToAttempt(args["attempt"]));
        case "react_next":
            return await cairn.ReactNextAsync(hunt, player, args["reaction"].Text("to"),
                                              args["reaction"].Text("emoji"));
        case "react":
            return await cairn.ReactAsync(hunt, ToReaction(args["reaction"]));
        case "receipt":
            return await cairn.GetReceiptAsync(hunt, player, seq);
        case "wait_for_prize":
            return await cairn.WaitForPrizeAsync(hunt, player, seq,
                                                 TimeSpan.FromMilliseconds(args.Integer("timeout_ms")));
        case "player":
            return await cairn.GetPlayerAsync(hunt, player, args.Flag("consistent"), args["neighbours"].AsInt32(),
                                              args.Flag("info"));
        case "info":
            return await cairn.GetInfoAsync(hunt);
        case "leaderboard":
            return await cairn.GetLeaderboardAsync(hunt, limit, args.Text("cursor"), args["epoch"].AsUInt64());
        case "around":
            return await cairn.GetAroundAsync(hunt, player, limit);
        case "awards":
            return await cairn.GetAwardsAsync(hunt, limit, args.Text("cursor"), args["epoch"].AsUInt64());
        case "join":
            return await cairn.JoinAsync(hunt, args.Text("key"), args.Text("code"), name, args.Text("division"));
        case "create_team":
            return await cairn.CreateTeamAsync(hunt, args.Text("key"), name, args.Text("division"));
        case "player_token":
            return await cairn.GetPlayerTokenAsync(hunt, player, args.Flag("renew"));
        case "set_name":
            return await cairn.SetNameAsync(hunt, player, name);
        case "upload_photo":
            return await cairn.UploadPhotoAsync(hunt, args.Text("treasure"), args.Bytes("photo"),
                                                args.Bytes("thumbnail"));
        case "request":
            JsonValue? body = args.Has("body") ? args["body"] : null;
            return await cairn.RequestAsync(new HttpMethod(args.Text("method")), args.Text("path"), body);
        case "exchange":
            var headers = args["headers"].Members.ToDictionary(one => one.Name, one => one.Value.AsString()!);
            return await cairn.ExchangeAsync(new HttpMethod(args.Text("method")), args.Text("path"),
                                             args["body"].AsString(), headers);
        case "player_id":
            return PlayerId.FromName(ToGuid(args.Text("namespace")), name);
        case "events":
            return await ReadEvents(cairn, hunt, args);
        case "device":
            return await Drain(cairn, hunt, player, args);
        case "failing_device":
            return await FailToDrain(cairn, hunt, player, args);
        case "progress":
            return await AwaitEpoch(cairn, hunt, args);
        case "together":
            return await Task.WhenAll(args["calls"].Items.Select(call => Program.Reply(() => Run(cairn, call))));
        case "load":
            return await Load(cairn, hunt, args);
        default:
            throw new NotSupportedException(request.Text("op"));
        }
    }

    private static async Task<JsonValue> ReadEvents(CairnClient cairn, string hunt, JsonValue args)
    {
        var events = new List<HuntEvent>();
        var types = args["types"].Items.Select(type => type.AsString()!);
        await foreach (EventPage page in cairn.ReadEventsAsync(hunt, args.Text("cursor"), types))
        {
            events.AddRange(page.Events);
            if (events.Count >= args.Integer("count"))
                return Spelling.Of(page).With("events", Spelling.Of(events));
        }
        throw new InvalidOperationException("the feed ended");
    }

    private static async Task<JsonValue> Drain(CairnClient cairn, string hunt, string player, JsonValue args)
    {
        string stored = args["queue"].ToString();
        var device = new Device(cairn, hunt, player, stored, queue => stored = queue);
        foreach (JsonValue attempt in args["attempts"].Items)
            device.Add(ToAttempt(attempt));
        var results = new List<Result>();
        while (await device.SendNextAsync() is Result result)
            results.Add(result);
        return JsonValue.FromMembers(("results", Spelling.Of(results)), ("queue", JsonValue.Parse(stored)));
    }

    private static async Task<JsonValue> FailToDrain(CairnClient cairn, string hunt, string player, JsonValue args)
    {
        bool isFull = false;
        var device = new Device(cairn, hunt, player, null, queue => _ = isFull ? throw new IOException() : queue);
        foreach (JsonValue attempt in args["attempts"].Items)
            device.Add(ToAttempt(attempt));
        isFull = args.Flag("disk_full");
        long failures = 0;
        for (int sends = args["attempts"].Items.Count; sends > 0; sends--)
            failures += (await Task.WhenAny(device.SendNextAsync())).IsFaulted ? 1 : 0;
        return JsonValue.FromMembers(("failures", failures), ("queue", device.Queue));
    }

    private static async Task<EventPage> AwaitEpoch(CairnClient cairn, string hunt, JsonValue args)
    {
        await foreach (EventPage page in cairn.ReadEventsAsync(hunt, args.Text("cursor"), progress: true))
        {
            if (page.ToldThroughEpoch >= (ulong)args.Integer("epoch"))
                return page;
        }
        throw new InvalidOperationException("the feed ended");
    }

    private static async Task<JsonValue> Load(CairnClient cairn, string hunt, JsonValue args)
    {
        var outcomes = new Dictionary<string, long>();
        var watch = Stopwatch.StartNew();
        async Task<JsonValue> Play(JsonValue player)
        {
            long seq = args.Integer("first_seq") - 1;
            while (watch.Elapsed.TotalSeconds < args["seconds"].AsDouble())
            {
                Task<Result> call =
                    cairn.ClaimAsync(hunt, new Claim(player.AsString()!, ++seq, ToAttempt(args["claim"])));
                await Task.WhenAny(call);
                string outcome = call.IsFaulted ? "error" : call.Result.Outcome;
                lock (outcomes)
                {
                    outcomes[outcome] = outcomes.GetValueOrDefault(outcome) + 1;
                }
            }
            return seq;
        }
        JsonValue[] lastSeqs = await Task.WhenAll(args["players"].Items.Select(Play));
        return JsonValue.FromMembers(("outcomes", Spelling.Of(outcomes)), ("last_seqs", Spelling.Of(lastSeqs)));
    }

    private static Claim ToClaim(JsonValue json) => new(json.Text("player"), json.Integer("seq"), ToAttempt(json));

    private static Reaction ToReaction(JsonValue json)
    {
        return new(json.Text("player"), json.Integer("seq"), json.Text("to"), json.Text("emoji"),
                   json.Integer("time_ms"));
    }

    private static Attempt ToAttempt(JsonValue json)
    {
        Attempt? attempt = ToPlaceless(json);
        if (json["x"].AsInt64() is long x && json["y"].AsInt64() is long y)
            attempt = attempt?.WithPosition(x, y) ?? Attempt.At(x, y);
        if (json["lat"].AsDouble() is double lat && json["lon"].AsDouble() is double lon)
            attempt = attempt?.WithLocation(lat, lon) ?? Attempt.AtLocation(lat, lon);
        attempt ??= Attempt.FromJson(json);
        return json.Has("time_ms") ? attempt.WithTime(json.Integer("time_ms")) : attempt;
    }

    private static Attempt? ToPlaceless(JsonValue json)
    {
        if (json.Has("code"))
            return Attempt.Code(json.Text("code"));
        if (json.Has("answer"))
            return Attempt.Answer(json.Text("treasure"), json.Text("answer"));
        if (json.Has("photo"))
            return Attempt.Photo(json.Text("treasure"), json.Text("photo"));
        if (json.Has("tip"))
            return Attempt.Tip(json.Text("treasure"), (int)json.Integer("tip"));
        return json.Flag("skip") ? Attempt.Skip(json.Text("treasure")) : null;
    }

    private static Guid ToGuid(string text)
    {
        return Guid.TryParse(text, out Guid id) ? id : throw new ArgumentException($"{text} is not a UUID");
    }

    private static bool Has(this JsonValue json, string name) => json[name].Kind != JsonKind.Null;

    private static string Text(this JsonValue json, string name) => json[name].AsString() ?? "";

    private static byte[] Bytes(this JsonValue json, string name) => Convert.FromBase64String(json.Text(name));

    private static long Integer(this JsonValue json, string name) => json[name].AsInt64() ?? 0;

    private static bool Flag(this JsonValue json, string name) => json[name].AsBoolean() ?? false;
}
