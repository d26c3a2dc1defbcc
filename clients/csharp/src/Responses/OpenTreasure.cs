#nullable enable

using System.Collections.Generic;

namespace Cairn.Client
{
    /// <summary>A treasure that is open to a player. It has a position only if it is shown.</summary>
    public sealed class OpenTreasure : ApiObject
    {
        internal OpenTreasure(JsonValue json) : base(json)
        {
            Display = ReadObject("display", item => new TreasureDisplay(item));
            Photo = ReadObject("photo", item => new PhotoTask(item));
            Choices = ReadList("choices", ReadString);
            Tips = ReadList("tips", item => new Tip(item));
        }

        /// <summary>The treasure's id.</summary>
        public string Id => Json["id"].AsString() ?? "";

        /// <summary>Its title.</summary>
        public string? Title => Json["title"].AsString();

        /// <summary>Its hint.</summary>
        public string? Hint => Json["hint"].AsString();

        /// <summary>Its question, picture and search area.</summary>
        public TreasureDisplay? Display { get; }

        /// <summary>Its position in the player's route, from 1.</summary>
        public int? Step => Json["step"].AsInt32();

        /// <summary>Its value now, less the costs of the player's tips and wrong answers.</summary>
        public int Points => Json["points"].AsInt32() ?? 0;

        /// <summary>When its value next falls.</summary>
        public long? DropMs => Json["drop_ms"].AsInt64();

        /// <summary>The size of that fall.</summary>
        public int? DropPoints => Json["drop_points"].AsInt32();

        /// <summary>The end of its window.</summary>
        public long? ClosesMs => Json["closes_ms"].AsInt64();

        /// <summary><c>start</c> or <c>finish</c>, if it starts or stops the player's clock.</summary>
        public string? Timer => Json["timer"].AsString();

        /// <summary>The number of players who can still win it, if it is limited.</summary>
        public int? SupplyLeft => Json["supply_left"].AsInt32();

        /// <summary>The number of reactions that the player still needs to unlock it.</summary>
        public int? ReactionsMissing => Json["reactions_missing"].AsInt32();

        /// <summary>Whether it is claimed with <see cref="Attempt.Code"/>.</summary>
        public bool ByCode => Json["by_code"].AsBoolean() ?? false;

        /// <summary>Whether it is claimed with <see cref="Attempt.Answer"/>.</summary>
        public bool ByAnswer => Json["by_answer"].AsBoolean() ?? false;

        /// <summary>Present if it is claimed with <see cref="Attempt.Photo"/>.</summary>
        public PhotoTask? Photo { get; }

        /// <summary>Whether the code, answer or photo suffices, without a position.</summary>
        public bool Placeless => Json["placeless"].AsBoolean() ?? false;

        /// <summary>The texts of which one is sent as the answer.</summary>
        public IReadOnlyList<string> Choices { get; }

        /// <summary>The number of answers that the player has left, if they are limited.</summary>
        public int? TriesLeft => Json["tries_left"].AsInt32();

        /// <summary><c>number</c> if the question asks for one.</summary>
        public string? Input => Json["input"].AsString();

        /// <summary>The points that each different wrong answer costs.</summary>
        public int? WrongCost => Json["wrong_cost"].AsInt32();

        /// <summary>The tips that the player can take, in order.</summary>
        public IReadOnlyList<Tip> Tips { get; }

        /// <summary>Whether the player may give it up.</summary>
        public bool Skip => Json["skip"].AsBoolean() ?? false;

        /// <summary>The position in a flat hunt.</summary>
        public long? X => Json["x"].AsInt64();

        /// <summary>The position in a flat hunt.</summary>
        public long? Y => Json["y"].AsInt64();

        /// <summary>The latitude in a geographic hunt, in degrees.</summary>
        public double? Lat => Json["lat"].AsDouble();

        /// <summary>The longitude in a geographic hunt, in degrees.</summary>
        public double? Lon => Json["lon"].AsDouble();

        /// <summary>The distance within which it is found.</summary>
        public long? Radius => Json["radius"].AsInt64();
    }

    /// <summary>A player's progress at a photo treasure.</summary>
    public sealed class PhotoTask : ApiObject
    {
        internal PhotoTask(JsonValue json) : base(json)
        {
        }

        /// <summary>The number of photos that the player may still send.</summary>
        public int TriesLeft => Json["tries_left"].AsInt32() ?? 0;

        /// <summary>Whether the organiser has rejected one of their photos for it.</summary>
        public bool Rejected => Json["rejected"].AsBoolean() ?? false;
    }

    /// <summary>A hint that costs points.</summary>
    public sealed class Tip : ApiObject
    {
        internal Tip(JsonValue json) : base(json)
        {
        }

        /// <summary>The points that it costs.</summary>
        public int Cost => Json["cost"].AsInt32() ?? 0;

        /// <summary>Its text, once the player has taken it.</summary>
        public string? Text => Json["text"].AsString();

        /// <summary>When it can first be taken, if it has a delay.</summary>
        public long? FromMs => Json["from_ms"].AsInt64();
    }

    /// <summary>A treasure's content. Texts are plain, without markup.</summary>
    public sealed class TreasureDisplay : ApiObject
    {
        internal TreasureDisplay(JsonValue json) : base(json)
        {
            Area = ReadObject("area", item => new SearchArea(item));
        }

        /// <summary>A circle that contains the treasure.</summary>
        public SearchArea? Area { get; }

        /// <summary>The SHA-256 of one of the hunt's files.</summary>
        public string? Picture => Json["picture"].AsString();

        /// <summary>A description of the picture.</summary>
        public string? Alt => Json["alt"].AsString();

        /// <summary>The code to scan before the picture and the question are shown.</summary>
        public string? Scan => Json["scan"].AsString();

        /// <summary>A web page to offer with the hint.</summary>
        public string? Link => Json["link"].AsString();

        /// <summary>The question to answer.</summary>
        public string? Question => Json["question"].AsString();
    }

    /// <summary>A circle in which to search.</summary>
    public sealed class SearchArea : ApiObject
    {
        internal SearchArea(JsonValue json) : base(json)
        {
            At = new MapPoint(json["at"]);
        }

        /// <summary>Its centre.</summary>
        public MapPoint At { get; }

        /// <summary>Its radius, in units or metres.</summary>
        public long Radius => Json["radius"].AsInt64() ?? 0;
    }
}
