#nullable enable

namespace Cairn.Client
{
    /// <summary>The response to <see cref="CairnClient.ExchangeAsync"/>.</summary>
    public sealed class RawResponse : ApiObject
    {
        internal RawResponse(JsonValue json) : base(json)
        {
        }

        /// <summary>The HTTP status, which is 304 for an unchanged page.</summary>
        public int Status => Json["status"].AsInt32() ?? 0;

        /// <summary>The value for the headers <c>If-None-Match</c> and <c>If-Match</c>.</summary>
        public string? Etag => Json["etag"].AsString();

        /// <summary>The JSON, or a string with plain text or YAML.</summary>
        public JsonValue Body => Json["body"];
    }
}
