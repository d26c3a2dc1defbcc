/** The templates of a new hunt and their example stations, in German. */

const QUESTIONS = [
  {
    title: "Zeit",
    question: "Wie viele Minuten sind zweieinhalb Stunden?",
    answers: "150",
    tip: "Eine Stunde hat 60 Minuten.",
  },
  {
    title: "Bäume",
    question: "Welcher Baum wächst aus einer Eichel?",
    answers: "Eiche",
    choices: ["Buche", "Eiche", "Birke"],
  },
  {
    title: "Kompass",
    question: "In welcher Himmelsrichtung geht die Sonne auf?",
    answers: "Osten; im Osten; Ost",
    after: "Und mittags steht sie am höchsten.",
  },
];

const CARDS = [
  { title: "Der Eingang", hint: "Suche dort, wo alle hereinkommen." },
  { title: "Das Fenster", hint: "Suche dort, wo das Tageslicht einfällt." },
  { title: "Der Sitzplatz", hint: "Setz dich und schau darunter." },
];

/** @type {typeof import("./templates-en.js").default} */
export default {
  templates: {
    walk: {
      name: "Stadtspaziergang",
      help: "Alle folgen der Karte und punkten, wenn ihr Telefon einen Ort erreicht.",
      next: "Du ergänzt: Orte auf der Karte",
      welcome: "Willkommen! Folge der Karte zu den Stationen und achte auf den Verkehr.",
      stations: [
        { title: "Spurensuche", hint: "Folge dem Pfeil und sieh zu, wie die Entfernung schrumpft." },
        { title: "Schrittzähler", hint: "Schätze, wie viele Schritte es sind. Dann zähle nach." },
        { title: "Horchposten", hint: "Bleib am Ziel stehen und lausche. Wie viele Geräusche hörst du?" },
      ],
    },
    rally: {
      name: "Schulrallye",
      help: "Teams beantworten Fragen entlang einer Route. Jedes beginnt an einer anderen Station.",
      next: "Du ergänzt: Fragen und Teams",
      welcome: "Willkommen! Bleibt als Team zusammen und beantwortet an jeder Station die Frage.",
      stations: QUESTIONS,
    },
    home: {
      name: "Rätsel für zu Hause",
      help: "Ein Rätsel öffnet das nächste. Alle spielen unter eigenem Namen, ganz ohne Drucker.",
      next: "Du ergänzt: Rätsel und ihre Antworten",
      welcome: "Willkommen! Löse jedes Rätsel, um das nächste zu öffnen.",
      stations: [
        {
          title: "Erstes Rätsel",
          question: "Innen bin ich kalt, und wenn du meine Tür öffnest, geht das Licht an. Was bin ich?",
          answers: "Kühlschrank; Kuehlschrank",
          tip: "Schau in die Küche.",
          after: "Geh jetzt ins Bad.",
        },
        {
          title: "Zweites Rätsel",
          question: "Je mehr ich trockne, desto nasser werde ich. Was bin ich?",
          answers: "Handtuch; Badetuch",
          tip: "Du brauchst mich nach dem Duschen.",
          after: "Geh jetzt ins Schlafzimmer.",
        },
        {
          title: "Letztes Rätsel",
          question: "Ich trage die ganze Nacht deinen Kopf, aber ich träume nie. Was bin ich?",
          answers: "Kissen; Kopfkissen",
          tip: "Ich liege auf deinem Bett.",
          after: "Das war das letzte!",
        },
      ],
    },
    codes: {
      name: "QR-Suche",
      help: "Du druckst und versteckst Karten, die anderen scannen sie. Geht auch drinnen, ohne GPS.",
      next: "Du ergänzt: einen Hinweis je Karte",
      welcome: "Willkommen! Finde die versteckten Karten, scanne sie und lass sie an ihrem Platz.",
      stations: CARDS,
    },
    safari: {
      name: "Fotosafari",
      help: "Teams antworten mit Fotos. Du vergibst Bonuspunkte und zeigst am Ende die besten.",
      next: "Du ergänzt: Motive für die Fotos",
      welcome: "Willkommen! Löst jede Aufgabe mit der Kamera. Fragt, bevor ihr jemanden fotografiert.",
      stations: [
        { title: "Das versteckte Gesicht", hint: "Findet ein Ding, das ein Gesicht zu haben scheint." },
        { title: "Das Schattentier", hint: "Formt mit allen Händen den Schatten eines großen Tieres." },
        { title: "Der Regenbogen", hint: "Bringt fünf Dinge in fünf Farben auf ein Bild." },
      ],
    },
    prizes: {
      name: "Preisjagd",
      help: "Die Preise sind begrenzt. Wer sie zuerst findet, gewinnt.",
      next: "Du ergänzt: Preise und ihre Anzahl",
      welcome: "Willkommen! Die Preise bekommt, wer sie zuerst findet. Viel Glück!",
      stations: [
        { title: "Hauptpreis", hint: "Schau nach oben." },
        { title: "Freigetränk", hint: "Suche dort, wo man Schlange steht." },
        { title: "Aufkleber", hint: "Suche am Eingang." },
      ],
    },
    race: {
      name: "Rallye auf Zeit",
      help: "Teams starten, wenn sie bereit sind. Bei gleichen Punkten gewinnt das schnellere.",
      next: "Du ergänzt: Fragen und Teams",
      welcome: "Willkommen! Eure Zeit läuft von der Startkarte bis zur Zielkarte. Zuerst zählen die Punkte.",
      stations: QUESTIONS,
    },
    trail: {
      name: "Dauerhafter Rundgang",
      help: "Gäste spielen an jedem Tag, alle mit ihrer eigenen Uhr. Für ein Museum oder einen Park.",
      next: "Du ergänzt: einen Hinweis je Karte",
      welcome: "Willkommen! Deine Zeit beginnt mit dem ersten Fund und endet an der Zielkarte.",
      stations: CARDS,
    },
    score: {
      name: "Score-Orientierungslauf",
      help: "Alle sammeln in einer Stunde Posten. Jede Minute mehr kostet Punkte.",
      next: "Du ergänzt: Posten und ihre Punkte",
      welcome: "Willkommen! Laufe möglichst viele Posten in beliebiger Reihenfolge an und sei rechtzeitig im Ziel.",
      stations: [
        { title: "Posten 31", hint: "Wegkreuzung, Nordseite." },
        { title: "Posten 32", hint: "Steg, Ostende." },
        { title: "Posten 33", hint: "Kuppe, am Felsblock." },
      ],
    },
    advent: {
      name: "Adventskalender",
      help: "Jeden Tag öffnet ein neues Rätsel, ab heute.",
      next: "Du ergänzt: Rätsel und den ersten Tag",
      welcome: "Willkommen! Jeden Tag öffnet ein neues Türchen, also komm morgen wieder.",
      stations: [
        {
          title: "Türchen 1",
          question: "Je länger ich leuchte, desto kürzer werde ich. Was bin ich?",
          answers: "Kerze",
        },
        {
          title: "Türchen 2",
          question: "Meine Nase ist eine Möhre, und ich fürchte die Sonne. Was bin ich?",
          answers: "Schneemann",
        },
        {
          title: "Türchen 3",
          question: "Ich habe viele Nadeln und nähe doch nie. Was bin ich?",
          answers: "Tanne; Tannenbaum; Weihnachtsbaum; Christbaum; Fichte",
        },
      ],
    },
  },
  timed: "Auf Zeit oder über mehrere Tage",
  noStreetMap:
    "Dieser Server hat keine Straßenkarte. Setze jeden Ort, indem du dort stehst, oder füge Koordinaten ein.",
  farewell: "Danke fürs Mitspielen!",
  collect: "Zeige diesen Gutschein am Infostand.",
};
