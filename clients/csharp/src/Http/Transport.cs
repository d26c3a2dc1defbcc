#nullable enable

using System;
using System.Collections.Generic;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Http;
using System.Threading;
using System.Threading.Tasks;

namespace Cairn.Client
{
    /// <summary>The connections to the nodes, with timeouts, retries and failover. Thread-safe.</summary>
    internal sealed class Transport : IDisposable
    {
        // Mono opens only two connections to a server by default, which long polls alone would use up.
        private const int MonoConnectionLimit = 256;

        [SuppressMessage("Usage", "CA2213", Justification = "It has no timer, and late calls still read its token.")]
        private readonly CancellationTokenSource disposal = new CancellationTokenSource();
        private readonly HttpClient http;

        // While a range is lost, reads are stale on every node. They must not lead the writes to a node that hangs.
        private readonly Affinity writes;

        [SuppressMessage("Reliability", "CA2000", Justification = "The HttpClient owns the default handler.")]
        public Transport(Settings settings)
        {
            Settings = settings;
            Reads = new Affinity(settings.Nodes.Count);
            writes = Reads.Copy();
            http =
                new HttpClient(settings.Handler ?? CreateHandler(settings), disposeHandler: settings.Handler == null);
            http.Timeout = Timeout.InfiniteTimeSpan;
        }

        public Settings Settings { get; }

        public Affinity Reads { get; }

        /// <summary>Cancelled when the client is disposed of.</summary>
        public CancellationToken Disposal => disposal.Token;

        /// <summary>Retries a request for the client's patience.</summary>
        public Task<JsonValue> SendAsync(Request request, CancellationToken cancellationToken)
        {
            return SendAsync(request, Clock.MonotonicMs + Settings.PatienceMs + request.WaitMs, cancellationToken);
        }

        /// <summary>Retries a request until the deadline.</summary>
        public async Task<JsonValue> SendAsync(Request request, long deadline, CancellationToken cancellationToken)
        {
            var failover = new Failover(Settings);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, Disposal);
            try
            {
                while (Clock.MonotonicMs < deadline)
                {
                    long pauseMs = failover.PauseMs;
                    if (pauseMs > 0)
                    {
                        await Clock.SleepAsync(pauseMs, deadline, ended.Token).ConfigureAwait(false);
                        continue;
                    }
                    JsonValue? json =
                        await TryOnceAsync(request, failover, deadline, ended.Token).ConfigureAwait(false);
                    if (json != null)
                        return json;
                }
            }
            catch (OperationCanceledException)
            {
                ThrowIfEnded(cancellationToken);
                throw;
            }
            throw new UnavailableException(failover.Explain());
        }

        /// <summary>Asks one node. Returns null if it failed, and throws a ProblemException if it rejected.</summary>
        public async Task<JsonValue?> TryOnceAsync(Request request, Failover failover, long deadline,
                                                   CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            Affinity affinity = request.Affinity ?? (request.Method == HttpMethod.Get ? Reads : writes);
            int preferred = affinity.Node;
            int node = failover.Choose(preferred);
            int timeoutMs = Settings.RequestTimeoutMs + request.WaitMs;
            int allowedMs = (int)Math.Clamp(deadline - Clock.MonotonicMs, 1, timeoutMs);
            Reply? reply = await ExchangeAsync(request, node, allowedMs, cancellationToken).ConfigureAwait(false);
            // An attempt that the deadline cut short says less about the node than its earlier failure.
            if (reply == null && allowedMs < timeoutMs && failover.HasFailed(node))
                return null;
            reply ??= new Reply($"no response within {allowedMs} ms");
            if (reply.IsRejection)
                throw reply.ToProblem();
            if (reply.IsSuccess && reply.Json != null && request.Accepts(reply.Json))
            {
                failover.RecordSuccess(node);
                affinity.Move(preferred, node);
                if (reply.Json["behind_since_ms"].AsInt64() != null)
                    affinity.MoveOn(node); // It may be cut off.
                if (!request.IsRaw)
                    return reply.Json;
                return JsonValue.FromMembers(("status", reply.Status), ("etag", reply.Etag), ("body", reply.Json));
            }
            failover.RecordFailure(node, reply);
            if (!reply.IsAboutCaller && !reply.IsAboutData)
                Array.ForEach(new[] { affinity, Reads, writes }, each => each.MoveOn(node));
            return null;
        }

        public void ThrowIfEnded(CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (Disposal.IsCancellationRequested)
                throw new ObjectDisposedException(nameof(CairnClient));
        }

        public void Dispose()
        {
            disposal.Cancel();
            http.Dispose();
        }

        private static HttpClientHandler CreateHandler(Settings settings)
        {
            foreach (string address in settings.Nodes)
            {
                ServicePoint point = ServicePointManager.FindServicePoint(new Uri(address));
                point.ConnectionLimit = Math.Max(point.ConnectionLimit, MonoConnectionLimit);
                point.UseNagleAlgorithm = false;
                point.Expect100Continue = false;
            }
            var handler = new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false };
            handler.AutomaticDecompression = DecompressionMethods.GZip;
            return handler;
        }

        /// <summary>Returns null after the timeout, even if the handler ignores its cancellation.</summary>
        private async Task<Reply?> ExchangeAsync(Request request, int node, int timeoutMs,
                                                 CancellationToken cancellationToken)
        {
            var uri = new Uri(Settings.Nodes[node] + request.Target);
            using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            using var timer = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            Task<Reply> exchange = FetchAsync(request, uri, abort.Token);
            bool finished =
                await Task.WhenAny(exchange, Task.Delay(timeoutMs, timer.Token)).ConfigureAwait(false) == exchange;
            (finished ? timer : abort).Cancel();
            cancellationToken.ThrowIfCancellationRequested();
            return finished ? await exchange.ConfigureAwait(false) : null;
        }

        [SuppressMessage("Design", "CA1031", Justification = "Each platform's HTTP stack has its own exceptions.")]
        private async Task<Reply> FetchAsync(Request request, Uri uri, CancellationToken cancellationToken)
        {
            try
            {
                using var message = new HttpRequestMessage(request.Method, uri);
                foreach (var header in request.Headers)
                    message.Headers.TryAddWithoutValidation(header.Key, header.Value); // It skips Content-Type.
                if (Settings.Token.Length > 0)
                    message.Headers.TryAddWithoutValidation("Authorization", "Bearer " + Settings.Token);
                if (request.Body != null)
                {
                    message.Content = new ByteArrayContent(request.Body);
                    string type = request.Headers.GetValueOrDefault("Content-Type", "application/json");
                    message.Content.Headers.TryAddWithoutValidation("Content-Type", type);
                }
                using HttpResponseMessage response =
                    await http.SendAsync(message, cancellationToken).ConfigureAwait(false);
                if (response.Content == null)
                    return new Reply(response, Array.Empty<byte>());
                return new Reply(response, await response.Content.ReadAsByteArrayAsync().ConfigureAwait(false));
            }
            catch (Exception error)
            {
                return new Reply(error);
            }
        }
    }
}
