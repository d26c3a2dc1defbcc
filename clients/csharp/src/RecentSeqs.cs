#nullable enable

using System;
using System.Collections.Generic;

namespace Cairn.Client
{
    /// <summary>The sequence numbers that a client last chose for recent players. Thread-safe.</summary>
    /// <remarks>One that is outdated or lost only costs a request.</remarks>
    internal sealed class RecentSeqs
    {
        private const int MaxStep = 64;
        private const int GenerationPlayers = 5000;

        // A node accepts only small steps above this, and may continue from it again.
        private const long MaxFreeSeq = uint.MaxValue - (1 << 20);

        private readonly object gate = new object();
        private Dictionary<string, long> newer = new Dictionary<string, long>(StringComparer.OrdinalIgnoreCase);
        private Dictionary<string, long> older = new Dictionary<string, long>();

        /// <summary>A random step keeps the senders that share a player from colliding again and again.</summary>
        public static long Above(long last) => last + Clock.Between(1, MaxStep);

        public long Next(string key, long last)
        {
            lock (gate)
            {
                long own = newer.GetValueOrDefault(key, older.GetValueOrDefault(key));
                if (newer.Count >= GenerationPlayers)
                    (older, newer) = (newer, new Dictionary<string, long>(newer.Comparer));
                return newer[key] = Above(own > MaxFreeSeq ? last : Math.Max(own, last));
            }
        }
    }
}
