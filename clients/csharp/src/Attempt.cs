#nullable enable

using System;

namespace Cairn.Client
{
    /// <summary>A claim without its player and sequence number. It is immutable.</summary>
    /// <remarks>Its time is that of its creation, unless you use <see cref="WithTime"/>.</remarks>
    public sealed class Attempt
    {
        private Attempt(JsonValue json)
        {
            Json = json;
        }

        /// <summary>Its members, as they are sent. Store them to send the same claim again after a restart.</summary>
        public JsonValue Json { get; }

        /// <summary>When it was made, in milliseconds since 1970 UTC.</summary>
        public long TimeMs => Json["time_ms"].AsInt64() ?? 0;

        /// <summary>Claims whatever lies at a position of a flat hunt.</summary>
        public static Attempt At(long x, long y) => Now().WithPosition(x, y);

        /// <summary>Claims whatever lies at a location of a geographic hunt, in degrees.</summary>
        public static Attempt AtLocation(double lat, double lon) => Now().WithLocation(lat, lon);

        /// <summary>Claims the treasure that has this code, as the player typed it.</summary>
        public static Attempt Code(string code) => Now().With("code", code);

        /// <summary>Answers a treasure's question, with the text as the player typed it or with a choice.</summary>
        public static Attempt Answer(string treasure, string answer) => For(treasure).With("answer", answer);

        /// <summary>Claims a photo treasure, with the ticket from <see cref="CairnClient.UploadPhotoAsync"/>.</summary>
        public static Attempt Photo(string treasure, string ticket) => For(treasure).With("photo", ticket);

        /// <summary>Takes a treasure's tip, counting from 1. Its text is then on the player's page.</summary>
        public static Attempt Tip(string treasure, int tip) => For(treasure).With("tip", tip);

        /// <summary>Gives a treasure up, for no points.</summary>
        public static Attempt Skip(string treasure) => For(treasure).With("skip", true);

        /// <summary>Restores an attempt from its <see cref="Json"/>.</summary>
        public static Attempt FromJson(JsonValue json)
        {
            if (Require.NotNull(json, nameof(json)).Kind != JsonKind.Object)
                throw new ArgumentException("an attempt must be a JSON object", nameof(json));
            return new Attempt(json);
        }

        /// <summary>Adds a position in a flat hunt, for a code, an answer or a photo that needs one.</summary>
        public Attempt WithPosition(long x, long y) => With("x", x).With("y", y);

        /// <summary>Adds a location in a geographic hunt, for a code, an answer or a photo that needs one.</summary>
        public Attempt WithLocation(double lat, double lon)
        {
            return With("lat", Require.Finite(lat, nameof(lat))).With("lon", Require.Finite(lon, nameof(lon)));
        }

        /// <summary>Sets when the player acted, in milliseconds since 1970 UTC.</summary>
        public Attempt WithTime(long timeMs) => With("time_ms", timeMs);

        private static Attempt Now() => new Attempt(JsonValue.FromMembers(("time_ms", Clock.UnixMs)));

        private static Attempt For(string treasure) => Now().With("treasure", treasure);

        private Attempt With(string name, JsonValue? value)
        {
            return new Attempt(Json.With(name, Require.NotNull(value, name)));
        }
    }
}
