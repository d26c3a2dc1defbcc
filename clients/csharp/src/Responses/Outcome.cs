#nullable enable

namespace Cairn.Client
{
    /// <summary>The values of <see cref="Result.Outcome"/>. Later releases may add more.</summary>
    public static class Outcome
    {
        /// <summary>The player found the treasure, or holds it for the reason in <see cref="Result.How"/>.</summary>
        public const string Found = "found";

        /// <summary>The claim on a limited treasure is not decided yet.</summary>
        public const string Pending = "pending";

        /// <summary>The pending claim won.</summary>
        public const string Won = "won";

        /// <summary>The pending claim lost.</summary>
        public const string Lost = "lost";

        /// <summary>The position is right, but the treasure needs more taps.</summary>
        public const string Tap = "tap";

        /// <summary>No open treasure is here, the answer is wrong, or there is no such tip or skip.</summary>
        public const string Nothing = "nothing";

        /// <summary>The player has taken the tip.</summary>
        public const string Revealed = "revealed";

        /// <summary>The player already has the treasure, a pending claim on it, or the tip.</summary>
        public const string Already = "already";

        /// <summary>The treasure's supply is exhausted.</summary>
        public const string SoldOut = "sold_out";

        /// <summary>The claim is outside the treasure's time window.</summary>
        public const string Closed = "closed";

        /// <summary>The hunt has not started, or is paused.</summary>
        public const string NotOpen = "not_open";

        /// <summary>The hunt is over, or the player is banned, has finished or has run out of time.</summary>
        public const string Ended = "ended";

        /// <summary>The player exceeded the hunt's speed limit.</summary>
        public const string TooFast = "too_fast";

        /// <summary>The player exceeded the hunt's rate limit.</summary>
        public const string RateLimited = "rate_limited";

        /// <summary>The action's time is too far ahead.</summary>
        public const string ClockSkew = "clock_skew";

        /// <summary>The action's time is too old.</summary>
        public const string Expired = "expired";

        /// <summary>The reaction was accepted.</summary>
        public const string Reacted = "reacted";

        /// <summary>The reaction is to its sender, or has an unknown emoji.</summary>
        public const string Invalid = "invalid";

        /// <summary>The sequence number is too old, or too far ahead.</summary>
        public const string Stale = "stale";

        /// <summary>The sequence number was already used with other content.</summary>
        public const string Conflict = "conflict";

        /// <summary>The player's range has no room for the action.</summary>
        public const string Full = "full";

        /// <summary>The action may or may not have been judged. Send it again, unchanged.</summary>
        public const string Unavailable = "unavailable";
    }
}
