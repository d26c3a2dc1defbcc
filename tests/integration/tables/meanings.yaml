# What the author of each table means by it: one entry for each station, with what a player should get.
# The tables are model-written, without knowledge of the importer's vocabulary. Do not adapt them to it.

en-quiz-letters.csv:
  - {question: "Which planet is closest to the Sun?", choices: [Venus, Mercury, Mars, Earth], right: [Mercury]}
  - {question: "What gas do plants take in?", choices: [Oxygen, Nitrogen, Carbon dioxide, Helium], right: [Carbon dioxide]}
  - {question: "How many legs has a spider?", choices: ["8", "6", "10", "4"], right: ["8"]}

en-quiz-numbered-answers.csv:
  - {question: "Who was the first Tudor king?", choices: [Henry VII, Henry VIII, Edward VI], right: [Henry VII]}
  - {question: "Which ship sank in 1545?", choices: [Golden Hind, Victory, Mary Rose], right: [Mary Rose]}
  - {question: "Who ruled for nine days?", choices: [Mary I, Jane Grey, Elizabeth I], right: [Jane Grey]}

en-quiz-distractors.csv:
  - {name: Pond, question: "What does a tadpole become?", choices: [A frog, A fish, A snail], right: [A frog], points: 2}
  - {name: Oak, question: "What is the fruit of the oak?", choices: [Acorn, Conker, Hazelnut], right: [Acorn], points: 1}
  - {name: Hive, question: "What do bees collect?", choices: [Nectar, Sap, Dew], right: [Nectar], points: 3}

en-riddles-hints.csv:
  - {name: Music room, question: "I have keys but open no doors. What am I?", answers: [piano], tips: [[It is black and white, 2], [You play it, 4]], points: 10}
  - {name: Hall, question: "I have hands but cannot clap. What am I?", answers: [clock], tips: [[Look up, 2], [It ticks, 4]], points: 10}
  - {name: Library, question: "I have a spine but no bones. What am I?", answers: [book], tips: [[It has leaves, 3]], points: 15}

en-true-false.csv:
  - {question: Bats are blind., choices: ["True", "False"], right: ["False"]}
  - {question: Sound travels faster in water than in air., choices: ["True", "False"], right: ["True"]}
  - {question: The Moon makes its own light., choices: ["True", "False"], right: ["False"]}

en-gps-fieldwork.csv:
  - {name: Bridge, at: [51.75012, -1.25634], clue: Follow the towpath south, question: "How many arches has the bridge?", answers: ["3", three], points: 20}
  - {name: Tower, at: [51.75198, -1.2579], clue: Walk up to the crossroads, question: "What animal is on the weather vane?", answers: [cockerel, rooster], points: 20}
  - {name: Market, at: [51.75266, -1.2566], clue: Take the first lane on the left, question: "In which year did the market open?", answers: ["1774"], points: 30}

en-photo-scavenger.csv:
  - {name: Leaf, photo: Take a photo of a leaf bigger than your hand, points: 5}
  - {name: Shadow, photo: Make a star with your shadows, points: 10}
  - {name: Minibeast, photo: Photograph a creature with six legs, points: 15}

en-choices-in-one-cell.csv:
  - {name: Rivers, question: "Which river flows through Cairo?", choices: [Niger, Nile, Congo], right: [Nile], tries: 1}
  - {name: Peaks, question: "Which is the highest mountain?", choices: [Everest, K2, Denali], right: [Everest], tries: 1}
  - {name: Seas, question: "Which sea is the saltiest?", choices: [Baltic, North Sea, Dead Sea], right: [Dead Sea], tries: 2}

en-mixed-types.csv:
  - {name: Gate, question: "What is the school's motto?", answers: [Aim high], points: 10}
  - {name: Field, photo: Build a human pyramid, points: 20}
  - {name: Office, question: "What colour is the door?", answers: [green, dark green], points: 10}

de-quiz-buchstaben.csv:
  - {question: "Wie heißt die Hauptstadt von Bayern?", choices: [Nürnberg, München, Augsburg], right: [München], points: 2}
  - {question: "Welcher Fluss fließt durch Köln?", choices: [Rhein, Elbe, Main], right: [Rhein], points: 2}
  - {question: "Welches ist der höchste Berg Deutschlands?", choices: [Brocken, Watzmann, Zugspitze], right: [Zugspitze], points: 3}

de-quiz-kreuzchen.csv:
  - {question: "Welches Tier hält Winterschlaf?", choices: [Igel, Reh, Fuchs], right: [Igel]}
  - {question: "Welcher Baum verliert seine Nadeln?", choices: [Tanne, Lärche, Kiefer], right: [Lärche]}
  - {question: "Welcher Vogel zieht nach Süden?", choices: [Amsel, Spatz, Storch], right: [Storch]}

de-schulhausrallye.csv:
  - {name: Sekretariat, clue: Geht in den ersten Stock., question: "Welche Farbe hat der Briefkasten?", answers: [gelb], tips: [[Wie bei der Post, 1]]}
  - {name: Turnhalle, clue: Überquert den Hof., question: "Wie viele Körbe hängen hier?", answers: [sechs], tips: [[Schaut auch an die Seiten, 2]]}
  - {name: Mensa, clue: Folgt eurer Nase., question: "Was gibt es freitags?", answers: [Fisch], tips: [[Lest den Speiseplan, 1]]}

de-gps-wandertag.csv:
  - {name: Burgruine, at: [49.41062, 8.71531], radius: 30, clue: Hoch über der Stadt, points: 20}
  - {name: Alte Brücke, at: [49.41425, 8.70958], radius: 25, clue: Sucht den Affen, points: 10}
  - {name: Marktplatz, at: [49.41211, 8.71052], radius: 40, clue: Hier steht Herkules, points: 10}

de-richtig-falsch.csv:
  - {question: Wale sind Fische., choices: [richtig, falsch], right: [falsch]}
  - {question: Die Sonne ist ein Stern., choices: [richtig, falsch], right: [richtig]}
  - {question: Spinnen sind Insekten., choices: [richtig, falsch], right: [falsch]}

de-mathe-pfad.csv:
  - {name: Sandkasten, question: "Wie groß ist die Fläche des Sandkastens?", answers: ["12,5"], within: 0.5, tries: 3}
  - {name: Treppe, question: "Wie hoch ist die Treppe?", answers: ["180"], within: 10, tries: 3}
  - {name: Fahnenmast, question: "Wie groß ist der Umfang des Mastes?", answers: ["31"], within: 2, tries: 2}

de-fotorallye.csv:
  - {name: Brunnen, photo: Fotografiert euch alle vor dem Brunnen., points: 10}
  - {name: Tür, photo: Findet die älteste Haustür der Gasse., points: 15}
  - {name: Spiegelung, photo: Macht ein Bild mit einer Spiegelung., points: 20}

de-loesung-fehlt.csv:
  - {name: Aula, question: "Wie viele Fenster hat die Aula?", answers: ["12"], points: 5}
  - {name: Hof, question: "Welcher Baum steht in der Mitte?", answers: [to be filled in], points: 5}
  - {name: Keller, question: "Was steht auf der roten Tür?", answers: [Heizung], points: 5}

fr-qcm-propositions.csv:
  - {question: "Quel fleuve traverse Paris ?", choices: [La Loire, La Seine, Le Rhône], right: [La Seine], points: 2}
  - {question: "Qui a écrit Les Misérables ?", choices: [Hugo, Zola, Balzac], right: [Hugo], points: 2}
  - {question: "Quelle est la capitale de la Bretagne ?", choices: [Brest, Nantes, Rennes], right: [Rennes], points: 1}

fr-qcm-corrige.csv:
  - {question: "Quel organe pompe le sang ?", choices: [Le foie, Le cœur, Le rein], right: [Le cœur]}
  - {question: "Quel os protège le cerveau ?", choices: [Le crâne, Le fémur, Le tibia], right: [Le crâne]}
  - {question: "Où se fait la respiration ?", choices: ["L'estomac", La rate, Les poumons], right: [Les poumons]}

fr-enigmes.csv:
  - {name: Cantine, question: "Je suis plein de trous mais je retiens l'eau.", answers: [éponge], tips: [["On s'en sert pour la vaisselle", 2]]}
  - {name: Préau, question: "Plus je sèche, plus je suis mouillée.", answers: [serviette], tips: [[Après la douche, 2]]}
  - {name: BCD, question: "J'ai des feuilles mais pas de branches.", answers: [livre], tips: [[On me lit, 3]]}

fr-vrai-faux.csv:
  - {question: La tour Eiffel date de 1889., choices: [Vrai, Faux], right: [Vrai], points: 1}
  - {question: Lyon est au bord de la mer., choices: [Vrai, Faux], right: [Faux], points: 1}
  - {question: Le mont Blanc est dans les Alpes., choices: [Vrai, Faux], right: [Vrai], points: 1}

fr-orientation.csv:
  - {name: Kiosque, at: [45.77712, 4.85521], clue: On y joue de la musique, points: 10}
  - {name: Roseraie, at: [45.78203, 4.85102], clue: Suivez le parfum, points: 20}
  - {name: Embarcadère, at: [45.77905, 4.85233], clue: Au bord du lac, points: 30}

fr-musee.csv:
  - {name: Égypte, question: "Quel animal a la tête d'Anubis ?", answers: [chacal], tries: 2}
  - {name: Sculptures, photo: "Imitez la pose d'une statue"}
  - {name: Peintures, question: "Quel fruit tient l'enfant ?", answers: [pomme, une pomme], tries: 3}

fr-plusieurs-reponses.csv:
  - {question: "Lesquels sont des mammifères ?", choices: [Dauphin, Requin, Chauve-souris, Pingouin], right: [Dauphin, Chauve-souris]}
  - {question: "Lequel est un reptile ?", choices: [Grenouille, Lézard, Triton, Crapaud], right: [Lézard]}
  - {question: "Lesquels pondent des œufs ?", choices: [Poule, Chat, Vache, Tortue], right: [Poule, Tortue]}

es-test-opciones.csv:
  - {question: "¿Cuál es el río más largo de la península?", choices: [Ebro, Tajo, Duero], right: [Tajo], points: 10}
  - {question: "¿Quién pintó Las meninas?", choices: [Velázquez, Goya, Picasso], right: [Velázquez], points: 10}
  - {question: "¿Dónde está el Teide?", choices: [Mallorca, Ibiza, Tenerife], right: [Tenerife], points: 20}

es-test-asterisco.csv:
  - {question: "¿Qué planeta es rojo?", choices: [Venus, Marte, Saturno], right: [Marte]}
  - {question: "¿Qué astro da luz?", choices: [El Sol, La Luna, La Tierra], right: [El Sol]}
  - {question: "¿Qué planeta es el mayor?", choices: [Urano, Neptuno, Júpiter], right: [Júpiter]}

es-gincana.csv:
  - {name: Huerto, clue: Donde crecen los tomates, question: "Blanca por dentro, verde por fuera.", answers: [pera], tips: [[Es una fruta, 2]]}
  - {name: Comedor, clue: Donde comemos, question: "Oro parece, plata no es.", answers: [plátano], tips: [[Es amarillo, 2]]}
  - {name: Patio, clue: Donde jugamos, question: "Tiene dientes y no come.", answers: [peine], tips: [[Sirve para el pelo, 3]]}

es-verdadero-falso.csv:
  - {name: Agua, question: El agua hierve a 100 grados., choices: [Verdadero, Falso], right: [Verdadero]}
  - {name: Aire, question: El aire no pesa., choices: [Verdadero, Falso], right: [Falso]}
  - {name: Luz, question: La luz es más rápida que el sonido., choices: [Verdadero, Falso], right: [Verdadero]}

es-ruta-gps.tsv:
  - {name: Giralda, at: [37.38614, -5.99238], question: "¿Qué fue antes la torre?", choices: [Un alminar, Un faro, Un molino], right: [Un alminar], tries: 1}
  - {name: Torre del Oro, at: [37.38243, -5.99647], question: "¿Junto a qué río está?", choices: [Guadalquivir, Guadiana, Genil], right: [Guadalquivir], tries: 1}
  - {name: Plaza de España, at: [37.37722, -5.98694], question: "¿Cuántos puentes tiene?", choices: [Cuatro, Dos, Seis], right: [Cuatro], tries: 2}

es-retos.csv:
  - {name: Biblioteca, question: "Ordena las letras: O-R-B-I-L", answers: [libro], points: 10}
  - {name: Gimnasio, question: Suma los números de los conos, answers: ["21"], points: 10}
  - {name: Aula de música, question: "Escribe la nota que falta: do re _ fa", answers: [mi], points: 5}
