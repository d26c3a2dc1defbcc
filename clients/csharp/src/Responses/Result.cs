#nullable enable

namespace Cairn.Client
{
    /// <summary>The result of a claim or a reaction, and also its receipt.</summary>
    public sealed class Result : ApiObject
    {
        internal Result(JsonValue json) : base(json)
        {
            First = ReadObject("first", item => new StoredResult(item));
        }

        /// <summary>The player's UUID.</summary>
        public string Player => Json["player"].AsString() ?? "";

        /// <summary>The player's name, in receipts only.</summary>
        public string? Name => Json["name"].AsString();

        /// <summary>The action's sequence number.</summary>
        public long Seq => Json["seq"].AsInt64() ?? 0;

        /// <summary>A constant of <see cref="Cairn.Client.Outcome"/>, or an outcome of a later release.</summary>
        public string Outcome => Json["outcome"].AsString() ?? "";

        /// <summary>With <c>unavailable</c>: what each node did last.</summary>
        public string? Cause => Json["cause"].AsString();

        /// <summary>
        /// <c>paused</c>, after which the same claim can be sent again; <c>upload</c>, after which it needs the ticket
        /// of a new upload; <c>banned</c>, <c>finished</c> or <c>cutoff</c>, which leave the sequence number unused;
        /// or <c>not_a_number</c>, which cost no try.
        /// </summary>
        public string? Why => Json["why"].AsString();

        /// <summary><c>skipped</c>, <c>failed</c> or <c>granted</c>, if the player did not really find it.</summary>
        public string? How => Json["how"].AsString();

        /// <summary>The treasure's id.</summary>
        public string? Treasure => Json["treasure"].AsString();

        /// <summary>The points earned, or those that a pending claim would earn.</summary>
        public int Points => Json["points"].AsInt32() ?? 0;

        /// <summary>The player's score after the action. In a retry or a receipt, their current score.</summary>
        public long? Score => Json["score"].AsInt64();

        /// <summary><c>final</c>, or <c>pending</c> until a prize is decided or a reaction is delivered.</summary>
        public string? State => Json["state"].AsString();

        /// <summary>The epoch in which the action was judged.</summary>
        public ulong? Epoch => Json["epoch"].AsUInt64();

        /// <summary>The action's hybrid logical clock timestamp.</summary>
        public ulong? Hlc => Json["hlc"].AsUInt64();

        /// <summary>The player's range.</summary>
        public int? Range => Json["range"].AsInt32();

        /// <summary>The index of the action's entry in the range's log.</summary>
        public ulong? LogIndex => Json["log_index"].AsUInt64();

        /// <summary>The version of the hunt that judged the action.</summary>
        public int? DefinitionVersion => Json["definition_version"].AsInt32();

        /// <summary>Whether this is the stored result of an earlier request.</summary>
        public bool Replayed => Json["replayed"].AsBoolean() ?? false;

        /// <summary>Whether an organiser has voided the claim.</summary>
        public bool Voided => Json["voided"].AsBoolean() ?? false;

        /// <summary>With <c>won</c> and <c>lost</c>: the first epoch whose leaderboard has the result.</summary>
        public ulong? FinalEpoch => Json["final_epoch"].AsUInt64();

        /// <summary>With <c>stale</c> and <c>conflict</c>: the number above which to continue.</summary>
        public long? LastSeq => Json["last_seq"].AsInt64();

        /// <summary>With <c>conflict</c>: the action that used the number first.</summary>
        public StoredResult? First { get; }

        /// <summary>Marks a stale read, which may lack the writes since this time.</summary>
        public long? BehindSinceMs => Json["behind_since_ms"].AsInt64();

        /// <summary>The action was not accepted under this number, and never will be.</summary>
        internal bool NeedsNewSeq => Outcome == Client.Outcome.Stale || Outcome == Client.Outcome.Conflict;

        internal static Result Unavailable(string player, string seq, string cause)
        {
            return new Result(
                JsonValue.FromMembers(("player", player), ("seq", seq), ("outcome", "unavailable"), ("cause", cause)));
        }
    }

    /// <summary>The current result of the action that already has a sequence number.</summary>
    public sealed class StoredResult : ApiObject
    {
        internal StoredResult(JsonValue json) : base(json)
        {
        }

        /// <summary>Its outcome.</summary>
        public string Outcome => Json["outcome"].AsString() ?? "";

        /// <summary>The treasure's id.</summary>
        public string? Treasure => Json["treasure"].AsString();

        /// <summary>The points that it earned.</summary>
        public int Points => Json["points"].AsInt32() ?? 0;

        /// <summary><c>final</c> or <c>pending</c>.</summary>
        public string State => Json["state"].AsString() ?? "";
    }
}
