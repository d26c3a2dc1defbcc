#nullable enable

using System;
using System.Collections.Generic;
using System.Linq;

namespace Cairn.Client
{
    /// <summary>
    /// The order of one hunt's unfinished calls, and the choice of those that share the next request.
    /// </summary>
    /// <remarks>
    /// Each player has a lane with their calls in order, which a call leaves only when that player's actions are done.
    /// A call is ready when it is first in all its lanes. So a request has at most one call of a player, as it must: a
    /// node may refuse one action as unavailable and still judge the player's next. No step searches the waiting calls.
    ///
    /// Only calls of one group share a request. That keeps retries, which may wait for a lost range, away from new
    /// calls, and keeps the halves of a rejected request apart.
    /// </remarks>
    internal sealed class Schedule
    {
        private readonly Dictionary<string, LinkedList<Turn>> lanes =
            new Dictionary<string, LinkedList<Turn>>(StringComparer.OrdinalIgnoreCase);
        private readonly Group fresh = new Group();
        private readonly Group retries = new Group();
        private readonly Queue<Group> others = new Queue<Group>();
        private bool tookFresh;

        public bool IsEmpty => lanes.Count == 0;

        public void Add(Call call)
        {
            foreach (var actions in call.Open.GroupBy(item => item.Player, StringComparer.OrdinalIgnoreCase))
            {
                if (!lanes.TryGetValue(actions.Key, out LinkedList<Turn>? lane))
                    lanes.Add(actions.Key, lane = new LinkedList<Turn>());
                if (lane.Count > 0)
                    call.Position.BlockedLanes++;
                call.Position.Turns.Add(new Turn(call, actions.Key, actions.Count(), lane));
            }
            Resume(call, fresh);
        }

        /// <summary>Takes the next request's calls, or returns null if none is ready.</summary>
        public Batch? Take(bool mayRetry)
        {
            Group? group = NextGroup(mayRetry);
            if (group == null)
                return null;
            var batch = new Batch { IsRetry = group != fresh };
            while (group.Ready.Count > 0 && batch.TryAdd(group.Ready.First.Value))
                Suspend(group.Ready.First.Value);
            return batch;
        }

        /// <summary>
        /// Takes a call that is not in flight out of the lanes of the players whose actions are done.
        /// </summary>
        public void Release(Call call)
        {
            var open =
                call.IsFinished ? null : call.Open.ToLookup(item => item.Player, StringComparer.OrdinalIgnoreCase);
            Suspend(call);
            foreach (Turn turn in call.Position.Turns)
            {
                turn.Actions = open == null ? 0 : open[turn.Player].Count();
                if (turn.Actions == 0)
                    LeaveLane(turn);
            }
            call.Position.Turns.RemoveAll(turn => turn.Actions == 0);
        }

        /// <summary>Lets a call that was sent before wait for another request.</summary>
        public void Retry(Call call) => Resume(call, call.Position.Group == fresh ? retries : call.Position.Group!);

        /// <summary>Lets a call with a new number wait like a new call, but in its old place in the lane.</summary>
        public void Restart(Call call) => Resume(call, fresh);

        /// <summary>Lets the rest of a rejected request wait for a request of its own, or for two.</summary>
        public void Isolate(IReadOnlyList<Call> calls, bool split)
        {
            Group first = new Group();
            Group second = split ? new Group() : first;
            for (int i = 0; i < calls.Count; i++)
                Resume(calls[i], i < calls.Count / 2 ? first : second);
        }

        public bool WasRejected(Call call) => call.Position.Group != fresh && call.Position.Group != retries;

        private static void Suspend(Call call)
        {
            Position position = call.Position;
            position.IsWaiting = false;
            position.ReadyNode?.List.Remove(position.ReadyNode);
            position.ReadyNode = null;
        }

        private void Resume(Call call, Group group)
        {
            call.Position.Group = group;
            call.Position.IsWaiting = true;
            OfferIfReady(call);
        }

        private void OfferIfReady(Call call)
        {
            Position position = call.Position;
            if (!position.IsWaiting || position.BlockedLanes > 0)
                return;
            Group group = position.Group!;
            position.ReadyNode = group.Ready.AddLast(call);
            if (group != fresh && !group.IsQueued)
            {
                group.IsQueued = true;
                others.Enqueue(group);
            }
        }

        private void LeaveLane(Turn turn)
        {
            LinkedList<Turn> lane = turn.Node.List;
            bool wasFirst = lane.First == turn.Node;
            lane.Remove(turn.Node);
            if (lane.Count == 0)
            {
                lanes.Remove(turn.Player);
                return;
            }
            Call unblocked = wasFirst ? lane.First.Value.Call : turn.Call;
            unblocked.Position.BlockedLanes--;
            OfferIfReady(unblocked);
        }

        // New calls get every other request, however many groups a flood of invalid calls has made.
        private Group? NextGroup(bool mayRetry)
        {
            if (!mayRetry)
                return fresh.Ready.Count > 0 ? fresh : null;
            while (others.Count > 0 && others.Peek().Ready.Count == 0)
                others.Dequeue().IsQueued = false;
            tookFresh = fresh.Ready.Count > 0 && (others.Count == 0 || !tookFresh);
            if (tookFresh)
                return fresh;
            if (!others.TryDequeue(out Group? group))
                return null;
            others.Enqueue(group);
            return group;
        }

        /// <summary>Calls that may share a request.</summary>
        public sealed class Group
        {
            public LinkedList<Call> Ready { get; } = new LinkedList<Call>();

            public bool IsQueued { get; set; }
        }

        /// <summary>The schedule's state of one call.</summary>
        public sealed class Position
        {
            public List<Turn> Turns { get; } = new List<Turn>();

            public Group? Group { get; set; }

            /// <summary>It is neither in flight, nor backing off, nor finished.</summary>
            public bool IsWaiting { get; set; }

            /// <summary>The number of its lanes in which it is not first.</summary>
            public int BlockedLanes { get; set; }

            public LinkedListNode<Call>? ReadyNode { get; set; }
        }

        /// <summary>A call's place in one player's lane.</summary>
        public sealed class Turn
        {
            public Turn(Call call, string player, int actions, LinkedList<Turn> lane)
            {
                Call = call;
                Player = player;
                Actions = actions;
                Node = lane.AddLast(this);
            }

            public Call Call { get; }

            public string Player { get; }

            /// <summary>The number of the player's open actions in the call.</summary>
            public int Actions { get; set; }

            public LinkedListNode<Turn> Node { get; }
        }
    }
}
