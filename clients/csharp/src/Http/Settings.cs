#nullable enable

using System;
using System.Collections.Generic;
using System.Linq;
using System.Net.Http;

namespace Cairn.Client
{
    /// <summary>The validated addresses and options of a client.</summary>
    internal sealed class Settings
    {
        public Settings(IEnumerable<string> nodes, CairnOptions options)
        {
            Nodes = nodes.SelectMany(Split).Select(ParseAddress).ToArray();
            if (Nodes.Count == 0)
                throw new ArgumentException("no node address was given; pass one such as http://127.0.0.1:7801");
            Token = Trim(options.Token);
            if (Token.Any(character => character < ' ' || character > '~'))
                throw new ArgumentException(
                    "the token has a line break or another character that is not printable ASCII");
            PatienceMs = Require.Milliseconds(options.Patience, nameof(options.Patience));
            RequestTimeoutMs = Require.Milliseconds(options.RequestTimeout, nameof(options.RequestTimeout));
            Batch = options.Batch;
            Handler = options.Handler;
        }

        /// <summary>The addresses, without a trailing slash.</summary>
        public IReadOnlyList<string> Nodes { get; }

        public string Token { get; }

        public int PatienceMs { get; }

        public int RequestTimeoutMs { get; }

        public bool Batch { get; }

        public HttpMessageHandler? Handler { get; }

        /// <summary>Removes the white space and byte-order marks that editors leave around a value.</summary>
        public static string Trim(string? text) => (text ?? "").Replace("\uFEFF", "", StringComparison.Ordinal).Trim();

        private static IEnumerable<string> Split(string list)
        {
            string[] entries = Trim(list).Split(',');
            return entries.Length > 1 ? entries.Where(entry => Trim(entry).Length > 0) : entries;
        }

        private static string ParseAddress(string given)
        {
            string address = Trim(given);
            // Such an address may hold a secret, so it is not printed.
            if (address.IndexOfAny("@?#".ToCharArray()) >= 0)
                throw new ArgumentException("a node address cannot have a user name, a query or a fragment");
            if (!address.StartsWith("http://", StringComparison.OrdinalIgnoreCase) &&
                !address.StartsWith("https://", StringComparison.OrdinalIgnoreCase))
                throw new ArgumentException($"the node address \"{address}\" must start with http:// or https://");
            if (!Uri.TryCreate(address, UriKind.Absolute, out Uri? uri) || uri.Host.Length == 0)
                throw new ArgumentException($"the node address \"{address}\" has no valid host and port");
            return uri.AbsoluteUri.TrimEnd('/');
        }
    }
}
