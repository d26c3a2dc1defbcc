#nullable enable

using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Threading.Tasks;

namespace Cairn.Client
{
    /// <summary>The actions of one call, and the results that are known so far.</summary>
    internal sealed class Call
    {
        public const string Claims = "claims";
        public const string Reactions = "reactions";

        private readonly TaskCompletionSource<IReadOnlyList<Result>> completion =
            new TaskCompletionSource<IReadOnlyList<Result>>(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly Result[] results;
        private readonly int size;
        private readonly Func<long, JsonValue>? numberAbove;

        public Call(string list, JsonValue[] actions)
        {
            List = list;
            size = actions.Length;
            results = new Result[size];
            SetOpen(actions.Select((json, index) => new Item(index, json)).ToList());
        }

        /// <summary>An action that keeps its place and its deadline when it needs a new number.</summary>
        public Call(string list, Func<long, JsonValue> numberAbove) : this(list, new[] { numberAbove(0) })
        {
            this.numberAbove = numberAbove;
        }

        /// <summary>
        /// The member of a request that holds its actions: <see cref="Claims"/> or <see cref="Reactions"/>.
        /// </summary>
        public string List { get; }

        /// <summary>The actions without a result.</summary>
        public IReadOnlyList<Item> Open { get; private set; } = Array.Empty<Item>();

        /// <summary>The size of the open actions in a request, with their commas.</summary>
        public long Bytes { get; private set; }

        public Task<IReadOnlyList<Result>> Task => completion.Task;

        /// <summary>The caller has their answer, although a request with the call may still be in flight.</summary>
        public bool IsFinished => completion.Task.IsCompleted;

        public bool IsInFlight { get; set; }

        /// <summary>The retry state of the last request that carried it. Null for a new number.</summary>
        public Failover? Failover { get; set; }

        /// <summary>Its place in the <see cref="Schedule"/>.</summary>
        public Schedule.Position Position { get; } = new Schedule.Position();

        /// <summary>Takes one result for each open action, and finishes unless some are unavailable.</summary>
        public void Accept(IReadOnlyList<JsonValue> response, int offset)
        {
            if (IsFinished)
                return;
            foreach (Item item in Open)
                results[item.Index] = new Result(response[offset++]);
            if (numberAbove != null && results[0].NeedsNewSeq)
            {
                // An overloaded node may omit last_seq. The call then asks again after a pause.
                if (results[0].LastSeq is long last)
                {
                    SetOpen(new List<Item> { new Item(0, numberAbove(last)) });
                    Failover = null;
                }
                return;
            }
            SetOpen(Open.Where(item => results[item.Index].Outcome == Outcome.Unavailable).ToList());
            if (Open.Count == 0)
                completion.SetResult(results);
        }

        /// <summary>Finishes with the outcome `unavailable` for the open actions.</summary>
        public void GiveUp(string cause)
        {
            if (IsFinished)
                return;
            foreach (Item item in Open)
                results[item.Index] = Result.Unavailable(item.Player, item.Seq, cause);
            completion.SetResult(results);
        }

        /// <summary>Throws at the caller, unless that would hide the results of actions that were judged.</summary>
        public void Fail(Exception error)
        {
            if (Open.Count < size)
                GiveUp(error is ProblemException problem ? $"{problem.Status} {problem.Code} ({problem.Message})"
                                                         : error.Message);
            else
                completion.TrySetException(error);
        }

        public void Cancel() => completion.TrySetCanceled();

        private void SetOpen(List<Item> items)
        {
            Open = items;
            Bytes = items.Sum(item => item.Bytes + 1L);
        }

        /// <summary>One action, serialised once so that every retry has the same bytes.</summary>
        public sealed class Item
        {
            public Item(int index, JsonValue json)
            {
                Index = index;
                Player = json["player"].Text;
                Seq = json["seq"].Text;
                Text = json.ToString();
                Bytes = Encoding.UTF8.GetByteCount(Text);
            }

            public int Index { get; }

            public string Player { get; }

            public string Seq { get; }

            public string Text { get; }

            public int Bytes { get; }
        }
    }
}
