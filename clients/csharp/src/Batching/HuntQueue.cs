#nullable enable

using System;
using System.Collections.Generic;
using System.Diagnostics.CodeAnalysis;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Cairn.Client
{
    /// <summary>The requests with one hunt's actions: when to start one, and what becomes of its calls.</summary>
    /// <remarks>
    /// A request is one attempt at one node. Its unfinished calls return to the <see cref="Schedule"/>, so a call that
    /// expires meanwhile is not sent again. Every change of state ends in <see cref="Dispatch"/>, under the lock.
    /// </remarks>
    internal sealed class HuntQueue
    {
        private const int MaxYoungRequests = 4;
        private const int MaxRetryRequests = 32; // Leaves room for the players of healthy ranges.
        private const int MaxRequests = 64;
        private const int YoungMs = 100;
        private const int UnavailablePauseMs = 150;

        // Pauses end on multiples of this, so that retries share requests.
        private const int TickMs = 100;

        private readonly Schedule schedule = new Schedule();
        private readonly HashSet<Batch> young = new HashSet<Batch>();
        private readonly Dictionary<long, List<Call>> pausedUntil = new Dictionary<long, List<Call>>();
        private readonly Transport transport;
        private readonly object gate;
        private readonly Action<HuntQueue> onEmpty;
        private int requests;
        private int retryRequests;

        // The state of the latest slow or failed request, which explains the delay of calls that were never sent.
        private Failover? delayed;

        public HuntQueue(string hunt, Transport transport, object gate, Action<HuntQueue> onEmpty)
        {
            Hunt = hunt;
            this.transport = transport;
            this.gate = gate;
            this.onEmpty = onEmpty;
        }

        public string Hunt { get; }

        public void Add(Call call) => Update(() => schedule.Add(call));

        public void Expire(Call call) => Update(() => Abandon(call, () => call.GiveUp(ExplainExpiry(call))));

        public void Cancel(Call call) => Update(() => Abandon(call, call.Cancel));

        private void Update(Action change)
        {
            lock (gate)
            {
                change();
                Dispatch();
            }
        }

        private void Dispatch()
        {
            while (young.Count < MaxYoungRequests && requests < MaxRequests &&
                   schedule.Take(mayRetry: retryRequests < MaxRetryRequests) is Batch batch)
            {
                Failover failover = batch.Calls[0].Failover ?? new Failover(transport.Settings);
                foreach (Call call in batch.Calls)
                    call.Failover = failover;
                requests++;
                retryRequests += batch.IsRetry ? 1 : 0;
                young.Add(batch);
                _ = Task.Run(() => SendAsync(batch, failover));
            }
            if (schedule.IsEmpty)
                onEmpty(this);
        }

        // A call in flight keeps its lanes until the request ends, so that later calls cannot overtake it.
        private void Abandon(Call call, Action finish)
        {
            finish();
            if (!call.IsInFlight)
                schedule.Release(call);
        }

        private string ExplainExpiry(Call call)
        {
            const string Waited = "the call waited for earlier requests";
            return call.Failover?.Explain() ?? (delayed == null ? Waited : $"{Waited}, and {delayed.Explain()}");
        }

        [SuppressMessage("Design", "CA1031", Justification = "The callers get the exception.")]
        private async Task SendAsync(Batch batch, Failover failover)
        {
            Action settle;
            try
            {
                using Timer ageing = Clock.After(YoungMs, () => Update(() => OnSlow(batch, failover)));
                Request request = batch.ToRequest(Hunt);
                JsonValue? response = await transport.TryOnceAsync(request, failover, long.MaxValue, transport.Disposal)
                                          .ConfigureAwait(false);
                if (response == null)
                    settle = () => OnFailure(batch, failover);
                else
                    settle = () => OnResponse(batch, failover, response);
            }
            catch (ProblemException problem)
            {
                settle = () => OnProblem(batch, problem);
            }
            catch (Exception error)
            {
                settle = () => FailAll(batch, error);
            }
            Update(settle);
        }

        private void OnSlow(Batch batch, Failover failover)
        {
            if (young.Remove(batch))
                delayed = failover;
        }

        private void OnResponse(Batch batch, Failover failover, JsonValue response)
        {
            batch.Accept(response);
            List<Call> unfinished = End(batch);
            unfinished.FindAll(call => call.Failover == null).ForEach(schedule.Restart);
            List<Call> unavailable = unfinished.FindAll(call => call.Failover != null);
            if (unavailable.Count > 0)
                delayed = failover;
            else if (delayed == failover)
                delayed = null;
            RetryAfter(unavailable, Clock.Between(UnavailablePauseMs / 2, UnavailablePauseMs));
        }

        private void OnFailure(Batch batch, Failover failover)
        {
            delayed = failover;
            RetryAfter(End(batch), failover.PauseMs);
        }

        // The node names only the first invalid action. Halving from the second rejection on keeps the work for n
        // invalid calls at n log n.
        private void OnProblem(Batch batch, ProblemException problem)
        {
            bool repeated = schedule.WasRejected(batch.Calls[0]);
            int status = problem.Status;
            bool mayBeOneCall =
                problem.Field != "hunt" && (status == 400 || status == 403 || status == 413 || status == 422);
            if (batch.TryBlame(problem))
                schedule.Isolate(End(batch), repeated);
            else if (mayBeOneCall && batch.Calls.Count > 1)
                schedule.Isolate(End(batch), split: true);
            else
                FailAll(batch, problem);
        }

        // An exception records its stack, so each caller gets a problem of their own.
        private void FailAll(Batch batch, Exception error)
        {
            foreach (Call call in batch.Calls)
                call.Fail(error is ProblemException problem ? new ProblemException(problem.Status, problem.Json)
                                                            : error);
            End(batch);
        }

        /// <summary>Ends a request, and returns its unfinished calls.</summary>
        private List<Call> End(Batch batch)
        {
            requests--;
            retryRequests -= batch.IsRetry ? 1 : 0;
            young.Remove(batch);
            foreach (Call call in batch.Calls)
            {
                call.IsInFlight = false;
                schedule.Release(call);
            }
            return batch.Calls.Where(call => !call.IsFinished).ToList();
        }

        private void RetryAfter(List<Call> calls, long pauseMs)
        {
            if (pauseMs == 0 || calls.Count == 0)
            {
                calls.ForEach(schedule.Retry);
                return;
            }
            // They expire before they are due.
            if (pauseMs >= transport.Settings.PatienceMs)
                return;
            long due = ((Clock.MonotonicMs + pauseMs) / TickMs + 1) * TickMs;
            if (pausedUntil.TryAdd(due, calls))
                _ = Task.Run(() => WakeAsync(due));
            else
                pausedUntil[due].AddRange(calls);
        }

        private async Task WakeAsync(long due)
        {
            await Clock.SleepAsync(int.MaxValue, due, CancellationToken.None).ConfigureAwait(false);
            Update(() => Wake(due));
        }

        private void Wake(long due)
        {
            foreach (Call call in pausedUntil[due].Where(call => !call.IsFinished))
                schedule.Retry(call);
            pausedUntil.Remove(due);
        }
    }
}
