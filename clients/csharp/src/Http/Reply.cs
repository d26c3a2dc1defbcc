#nullable enable

using System;
using System.Linq;
using System.Net.Http;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;

namespace Cairn.Client
{
    /// <summary>The outcome of one HTTP exchange: a response, or the reason that there is none.</summary>
    internal sealed class Reply
    {
        private const int MaxRetryAfterMs = 24 * 60 * 60 * 1000;

        private readonly string summary;

        public Reply(string failure)
        {
            summary = failure;
        }

        public Reply(Exception error) : this(Explain(error))
        {
        }

        public Reply(HttpResponseMessage response, byte[] body)
        {
            Status = (int)response.StatusCode;
            Json = Status == 204 || Status == 304 ? JsonValue.Null : TryParse(body);
            string? type = response.Content?.Headers.ContentType?.MediaType;
            if (IsSuccess && (type == "text/plain" || type == "application/yaml"))
                Json ??= Encoding.UTF8.GetString(body);
            Etag = response.Headers.ETag?.ToString();
            Code = Json?["code"].AsString() ?? "";
            var retryAfter = response.Headers.RetryAfter;
            TimeSpan? pause = retryAfter?.Delta ?? retryAfter?.Date - (response.Headers.Date ?? DateTimeOffset.UtcNow);
            RetryAfterMs = (int)Math.Clamp(pause?.TotalMilliseconds ?? 0, 0, MaxRetryAfterMs);
            summary = Summarise(response);
        }

        /// <summary>The HTTP status, or 0 without a response.</summary>
        public int Status { get; }

        /// <summary>The body, if it is JSON or the text of a successful response.</summary>
        public JsonValue? Json { get; }

        public string Code { get; } = "";

        public string? Etag { get; }

        public int RetryAfterMs { get; }

        public bool IsSuccess => Status / 100 == 2 || Status == 304;

        /// <summary>A retry cannot help. With 501, a node says that the cluster's level is too low.</summary>
        public bool IsRejection =>
            (Status / 100 == 4 && Status != 408 && Status != 429) || (Status == 501 && Code.Length > 0);

        /// <summary>The caller has used up an allowance, so the pause applies to all nodes.</summary>
        public bool IsAboutCaller =>
            Code == "too_many_changes" || Code == "too_many_joins" || Code == "too_many_photos";

        /// <summary>The data may be unavailable on every node, while this one serves other requests well.</summary>
        public bool IsAboutData =>
            Code == "unavailable" || Code == "no_leader" || Code == "no_board" || Code == "not_settled";

        public ProblemException ToProblem()
        {
            return new ProblemException(Status,
                                        Code.Length > 0 ? Json! : JsonValue.FromMembers(("detail", ToString())));
        }

        /// <summary>Describes the failure in one line, without what would control a terminal.</summary>
        public override string ToString()
        {
            return string.Concat(summary.Select(each => char.IsControl(each) ? ' ' : each));
        }

        private static JsonValue? TryParse(byte[] body)
        {
            try
            {
                return JsonValue.Parse(Encoding.UTF8.GetString(body));
            }
            catch (FormatException)
            {
                return null;
            }
        }

        private static string Explain(Exception error)
        {
            bool tls = error is AuthenticationException;
            while (error.InnerException != null)
            {
                error = error.InnerException;
                tls |= error is AuthenticationException;
            }
            if (error is SocketException socket && socket.SocketErrorCode == SocketError.ConnectionRefused)
                return "connection refused";
            return (tls ? "TLS handshake failed: " : "connection failed: ") + error.Message;
        }

        private string Summarise(HttpResponseMessage response)
        {
            if (Status / 100 == 3)
                return $"{Status} redirect to {response.Headers.Location}, which is not followed";
            if (!IsSuccess && Code.Length > 0)
                return $"{Status} {Code}: " + Json!["detail"].AsString();
            if (Json != null && Json.Kind != JsonKind.String)
                return $"{Status} with unexpected JSON";
            string? type = response.Content?.Headers.ContentType?.MediaType;
            string content = type == "text/html" ? "HTML, probably from a proxy" : "a body that is not JSON";
            return $"{Status} {response.ReasonPhrase} with {content}";
        }
    }
}
