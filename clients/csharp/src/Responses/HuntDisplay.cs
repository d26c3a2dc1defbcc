#nullable enable

using System.Collections.Generic;
using System.Diagnostics.CodeAnalysis;

namespace Cairn.Client
{
    /// <summary>A hunt's content. Texts are plain, without markup.</summary>
    public sealed class HuntDisplay : ApiObject
    {
        internal HuntDisplay(JsonValue json) : base(json)
        {
            Look = ReadObject("look", item => new HuntLook(item));
            Map = ReadObject("map", item => new HuntMap(item));
            Divisions = ReadList("divisions", item => new Division(item));
        }

        /// <summary>A BCP 47 tag.</summary>
        public string? Language => Json["language"].AsString();

        /// <summary>Its colour, logo and greetings.</summary>
        public HuntLook? Look { get; }

        /// <summary>The players' map.</summary>
        public HuntMap? Map { get; }

        /// <summary>The divisions that a player can join.</summary>
        public IReadOnlyList<Division> Divisions { get; }

        /// <summary>The instance of the run whose solutions are released.</summary>
        public string? Solutions => Json["solutions"].AsString();
    }

    /// <summary>A group of players with its own ranking.</summary>
    public sealed class Division : ApiObject
    {
        internal Division(JsonValue json) : base(json)
        {
        }

        /// <summary>Its id, with which a player joins it.</summary>
        public string Id => Json["id"].AsString() ?? "";

        /// <summary>Its title.</summary>
        public string Title => Json["title"].AsString() ?? "";
    }

    /// <summary>A hunt's colour, logo and greetings.</summary>
    public sealed class HuntLook : ApiObject
    {
        internal HuntLook(JsonValue json) : base(json)
        {
        }

        /// <summary>A colour such as <c>#1a7f64</c>.</summary>
        public string? Colour => Json["colour"].AsString();

        /// <summary>The SHA-256 of one of the hunt's files.</summary>
        public string? Logo => Json["logo"].AsString();

        /// <summary>The text for the start.</summary>
        public string? Welcome => Json["welcome"].AsString();

        /// <summary>The text for the end.</summary>
        public string? Farewell => Json["farewell"].AsString();

        /// <summary>The address of the organiser's privacy notice.</summary>
        public string? Privacy => Json["privacy"].AsString();

        /// <summary>Whether to say "team" instead of "player".</summary>
        public bool Teams => Json["teams"].AsBoolean() ?? false;

        /// <summary>The picture beside each name: <c>animals</c> or <c>initials</c>.</summary>
        public string Emblems => Json["emblems"].AsString() ?? "animals";
    }

    /// <summary>The players' map.</summary>
    public sealed class HuntMap : ApiObject
    {
        internal HuntMap(JsonValue json) : base(json)
        {
            Bounds = ReadList("bounds", item => new MapPoint(item));
        }

        /// <summary>The SHA-256 of one of the hunt's files.</summary>
        public string? Picture => Json["picture"].AsString();

        /// <summary>The south-west and north-east corners.</summary>
        public IReadOnlyList<MapPoint> Bounds { get; }

        /// <summary>Whether to show a street map.</summary>
        public bool Tiles => Json["tiles"].AsBoolean() ?? false;
    }

    /// <summary>A tile server for street maps.</summary>
    public sealed class TileServer : ApiObject
    {
        internal TileServer(JsonValue json) : base(json)
        {
        }

        /// <summary>A template with <c>{z}</c>, <c>{x}</c> and <c>{y}</c>.</summary>
        [SuppressMessage("Design", "CA1056", Justification = "Uri would escape the braces.")]
        public string Url => Json["url"].AsString() ?? "";

        /// <summary>Plain text to show with the tiles.</summary>
        public string Attribution => Json["attribution"].AsString() ?? "";
    }
}
