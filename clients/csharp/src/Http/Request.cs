#nullable enable

using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Net.Http;
using System.Text;

namespace Cairn.Client
{
    /// <summary>A request for any node, and the shape that its response must have.</summary>
    internal sealed class Request
    {
        public Request(HttpMethod method, string target)
        {
            // Anything else would become a part of the node's host name.
            if (!target.StartsWith('/'))
                throw new ArgumentException($"the path \"{target}\" must start with /");
            Method = method;
            Target = target;
        }

        public HttpMethod Method { get; }

        /// <summary>The escaped path and query.</summary>
        public string Target { get; private set; }

        public byte[]? Body { get; private set; }

        public Dictionary<string, string> Headers { get; } =
            new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

        /// <summary>The result is the JSON of a <see cref="RawResponse"/>.</summary>
        public bool IsRaw { get; private set; }

        /// <summary>How long a healthy node may hold the request.</summary>
        public int WaitMs { get; private set; }

        /// <summary>Replaces the affinity of the client's reads or writes.</summary>
        public Affinity? Affinity { get; private set; }

        /// <summary>Tells the node's response from that of a captive portal or of another service.</summary>
        public Func<JsonValue, bool> Accepts { get; private set; } = json => true;

        public static Request ForHunt(HttpMethod method, string hunt, params string[] segments)
        {
            return new Request(method, "/v1/hunts/" + string.Join("/", segments.Prepend(hunt).Select(EscapeSegment)));
        }

        /// <summary>Adds a query parameter, unless it is null or empty.</summary>
        public Request Query(string name, string? value)
        {
            char separator = Target.Contains('?', StringComparison.Ordinal) ? '&' : '?';
            if (!string.IsNullOrEmpty(value))
                Target += separator + name + "=" + Uri.EscapeDataString(value);
            return this;
        }

        public Request Query(string name, int? value) => Query(name, value?.ToString(CultureInfo.InvariantCulture));

        public Request Query(string name, bool flag)
        {
            return Query(name, flag ? "true" : null);
        }

        public Request Page(int? limit, string? cursor, ulong? epoch)
        {
            Query("limit", limit).Query("cursor", cursor);
            return Query("epoch", epoch?.ToString(CultureInfo.InvariantCulture));
        }

        public Request LongPoll(int waitMs, Affinity affinity)
        {
            Affinity = affinity;
            WaitMs = waitMs;
            return Query("wait_ms", waitMs);
        }

        public Request Send(JsonValue body) => Send(body.ToString());

        public Request Send(string body)
        {
            Body = Encoding.UTF8.GetBytes(body);
            return this;
        }

        public Request SendBytes(byte[] body)
        {
            Body = body;
            Headers["Content-Type"] = "application/octet-stream";
            return this;
        }

        public void Raw(IEnumerable<KeyValuePair<string, string>> headers)
        {
            IsRaw = true;
            foreach (var header in headers)
            {
                if ((header.Key + header.Value).Any(character => character < ' ' || character > '~'))
                    throw new ArgumentException("a header has a character that is not printable ASCII");
                Headers[header.Key] = header.Value;
            }
        }

        public Request Expect(string member, JsonKind kind = JsonKind.String)
        {
            return Expect(json => json[member].Kind == kind);
        }

        public Request Expect(Func<JsonValue, bool> condition)
        {
            Func<JsonValue, bool> earlier = Accepts;
            Accepts = json => earlier(json) && condition(json);
            return this;
        }

        // Uri resolves dot segments even if they are escaped, which would lead to another route.
        private static string EscapeSegment(string id)
        {
            if (string.IsNullOrEmpty(id) || id == "." || id == "..")
                throw new ArgumentException($"\"{id}\" is not the id of a hunt or a player");
            return Uri.EscapeDataString(id);
        }
    }
}
