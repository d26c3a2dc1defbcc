#nullable enable

namespace Cairn.Client
{
    /// <summary>A player's numbered attempt. It is immutable, and counts once however often it is sent.</summary>
    public sealed class Claim
    {
        /// <summary>Creates a claim.</summary>
        /// <param name="player">The player's UUID.</param>
        /// <param name="seq">The player's own number for this action, from 1 to 4294967295.</param>
        /// <param name="attempt">The position, code, answer, photo, tip or skip.</param>
        public Claim(string player, long seq, Attempt attempt)
        {
            JsonValue members = Require.NotNull(attempt, nameof(attempt)).Json;
            Json = members.With("player", Require.NotNull(player, nameof(player))).With("seq", seq);
        }

        /// <summary>Its members, as they are sent.</summary>
        public JsonValue Json { get; }
    }
}
