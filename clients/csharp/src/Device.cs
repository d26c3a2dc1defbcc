#nullable enable

using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Cairn.Client
{
    /// <summary>A durable queue of claims on a player's own device, or on one of several that share a player.</summary>
    /// <remarks>
    /// It sends one claim at a time, in order, and numbers each just before sending it, so that the devices need no
    /// coordination.
    /// </remarks>
    public sealed class Device
    {
        private const int MaxRatePauseMs = 60_000;

        private readonly object gate = new object();
        private readonly CairnClient client;
        private readonly string hunt;
        private readonly string player;
        private readonly Action<string>? save;
        private readonly List<Attempt> waiting;
        private long lastSeq;
        private int sending;

        /// <summary>Creates a device.</summary>
        /// <param name="client">A client with the player's token.</param>
        /// <param name="hunt">The hunt's id.</param>
        /// <param name="player">The player's UUID.</param>
        /// <param name="stored">The text that <paramref name="save"/> got last, after a restart.</param>
        /// <param name="save">Stores the queue durably. It is called on any thread, but never concurrently.</param>
        /// <exception cref="FormatException">The stored text is damaged.</exception>
        public Device(CairnClient client, string hunt, string player, string? stored = null,
                      Action<string>? save = null)
        {
            this.client = Require.NotNull(client, nameof(client));
            this.hunt = Require.NotNull(hunt, nameof(hunt));
            this.player = Require.NotNull(player, nameof(player));
            this.save = save;
            string text = Settings.Trim(stored);
            JsonValue queue = text.Length == 0 ? JsonValue.Null : JsonValue.Parse(text);
            lastSeq = queue["last_seq"].AsInt64() ?? 0;
            waiting = queue["waiting"].Items.Select(Attempt.FromJson).ToList();
        }

        /// <summary>The unsent claims in <c>waiting</c>, the oldest first, and <c>last_seq</c>.</summary>
        public JsonValue Queue
        {
            get {
                lock (gate)
                {
                    JsonValue attempts = JsonValue.FromItems(waiting.Select(attempt => attempt.Json));
                    return JsonValue.FromMembers(("last_seq", lastSeq), ("waiting", attempts));
                }
            }
        }

        /// <summary>Queues a claim and saves the queue. It may be called while a claim is being sent.</summary>
        public void Add(Attempt attempt)
        {
            Require.NotNull(attempt, nameof(attempt));
            Change(() => waiting.Add(attempt));
        }

        /// <summary>
        /// Sends the oldest claim until it is judged, waiting for the hunt's rate limit if necessary.
        /// </summary>
        /// <remarks>
        /// If <see cref="Result.Why"/> is <c>upload</c>, upload the photo for <see cref="Result.Treasure"/> again, and
        /// add a claim with the new ticket.
        /// </remarks>
        /// <returns>Null if no claim is waiting, no node responds or the hunt is paused: call it again later.</returns>
        /// <exception cref="ProblemException">The queue is unchanged, unless the claim itself is invalid.</exception>
        /// <exception cref="InvalidOperationException">An earlier call has not finished.</exception>
        public async Task<Result?> SendNextAsync(CancellationToken cancellationToken = default)
        {
            if (Interlocked.Exchange(ref sending, 1) == 1)
                throw new InvalidOperationException("the device is already sending; await the earlier SendNextAsync");
            try
            {
                return await SendOldestAsync(cancellationToken).ConfigureAwait(false);
            }
            catch (UnavailableException)
            {
                return null;
            }
            finally
            {
                Volatile.Write(ref sending, 0);
            }
        }

        private async Task<Result?> SendOldestAsync(CancellationToken cancellationToken)
        {
            int limited = 0;
            for (Claim? claim = NumberOldest(); claim != null; claim = NumberOldest())
            {
                Result result = await SendAsync(claim, cancellationToken).ConfigureAwait(false);
                if (result.Outcome == Outcome.Unavailable || result.Why == "paused")
                    return null;
                if (result.NeedsNewSeq)
                {
                    Renumber(result.LastSeq ?? await ReadLastSeqAsync(cancellationToken).ConfigureAwait(false));
                    continue;
                }
                if (result.Outcome != Outcome.RateLimited ||
                    !await AwaitRateAsync(claim, limited++, cancellationToken).ConfigureAwait(false))
                {
                    Change(() => waiting.RemoveAt(0));
                    if (result.Why == "upload")
                        return new Result(result.Json.With("treasure", claim.Json["treasure"]));
                    return result;
                }
            }
            return null;
        }

        private Claim? NumberOldest()
        {
            lock (gate)
            {
                if (waiting.Count == 0)
                    return null;
                long seq = waiting[0].Json["seq"].AsInt64() ?? (lastSeq = RecentSeqs.Above(lastSeq));
                Change(() => SetSeq(seq));
                return new Claim(player, seq, waiting[0]);
            }
        }

        private async Task<Result> SendAsync(Claim claim, CancellationToken cancellationToken)
        {
            try
            {
                return await client.ClaimAsync(hunt, claim, cancellationToken).ConfigureAwait(false);
            }
            catch (ProblemException problem)
            {
                bool isInvalid = (problem.Status == 400 || problem.Status == 422) && problem.Code.Length > 0;
                if (isInvalid && problem.Field != "hunt" && problem.Field != "claims[0].player")
                    Change(() => waiting.RemoveAt(0));
                throw;
            }
        }

        // The player's page may lag behind this device.
        private async Task<long> ReadLastSeqAsync(CancellationToken cancellationToken)
        {
            PlayerPage page =
                await client.GetPlayerAsync(hunt, player, cancellationToken: cancellationToken).ConfigureAwait(false);
            return Math.Max(lastSeq, page.LastSeq ?? 0);
        }

        /// <summary>Prepares the retry of a rate-limited claim. Returns false if no retry can succeed.</summary>
        private async Task<bool> AwaitRateAsync(Claim claim, int retries, CancellationToken cancellationToken)
        {
            HuntInfo info = await client.GetInfoAsync(hunt, cancellationToken).ConfigureAwait(false);
            int pauseMs = info.Rate == null ? 0 : (int)Math.Ceiling(info.Rate.PerMs / Math.Max(1.0, info.Rate.Claims));
            long lastMs = (info.ClosesAtMs ?? long.MaxValue) - 1;
            bool ownClock = info.Timing == "player";
            if (ownClock && claim.Json["time_ms"].AsInt64() >= lastMs)
                return false;
            await Task.Delay(Math.Min(pauseMs, MaxRatePauseMs), cancellationToken).ConfigureAwait(false);
            Renumber(lastSeq);
            if (ownClock)
                Postpone((long)pauseMs << Math.Min(retries, 30), Math.Min(Clock.UnixMs, lastMs));
            return true;
        }

        // The limit goes by time_ms, so the claims move forward in time, but not past the end of the hunt.
        private void Postpone(long byMs, long latestMs)
        {
            lock (gate)
            {
                for (int i = 0; i < waiting.Count; i++)
                {
                    long timeMs = waiting[i].TimeMs;
                    waiting[i] = waiting[i].WithTime(Math.Max(timeMs, Math.Min(latestMs, timeMs + byMs)));
                }
            }
        }

        private void Renumber(long above)
        {
            lock (gate)
            {
                lastSeq = above;
                SetSeq(null);
            }
        }

        private void SetSeq(JsonValue? seq) => waiting[0] = Attempt.FromJson(waiting[0].Json.With("seq", seq));

        // Saving under the lock keeps an older queue from overwriting a newer one.
        private void Change(Action change)
        {
            lock (gate)
            {
                change();
                save?.Invoke(Queue.ToString());
            }
        }
    }
}
