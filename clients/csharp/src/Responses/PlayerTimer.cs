#nullable enable

namespace Cairn.Client
{
    /// <summary>A player's clock. Members that would be 0 are absent.</summary>
    public sealed class PlayerTimer : ApiObject
    {
        internal PlayerTimer(JsonValue json) : base(json)
        {
        }

        /// <summary>When the player started.</summary>
        public long? StartMs => Json["start_ms"].AsInt64();

        /// <summary>When the player finished.</summary>
        public long? FinishMs => Json["finish_ms"].AsInt64();

        /// <summary>The time from start to finish, without pauses, in whole seconds.</summary>
        public long? ElapsedMs => Json["elapsed_ms"].AsInt64();

        /// <summary>The pauses since the start. While the clock runs, it lacks the pause in force.</summary>
        public long? PausedMs => Json["paused_ms"].AsInt64();

        /// <summary>The points that the finish has lost.</summary>
        public int? Penalty => Json["penalty"].AsInt32();

        /// <summary>The longest delay in the arrival of an accepted claim.</summary>
        public long? LagMs => Json["lag_ms"].AsInt64();

        /// <summary>Whether the time ran out before the player finished.</summary>
        public bool CutOff => Json["cut_off"].AsBoolean() ?? false;
    }
}
