/** The templates of a new hunt and their example stations, in Spanish. */

const QUESTIONS = [
  {
    title: "El tiempo",
    question: "¿Cuántos minutos hay en dos horas y media?",
    answers: "150",
    tip: "Una hora tiene 60 minutos.",
  },
  {
    title: "Los árboles",
    question: "¿Qué árbol nace de una bellota?",
    answers: "Roble",
    choices: ["Haya", "Roble", "Abedul"],
  },
  {
    title: "La brújula",
    question: "¿Por qué punto cardinal sale el sol?",
    answers: "este; por el este; oriente",
    after: "Y a mediodía está en lo más alto.",
  },
];

const CARDS = [
  { title: "La entrada", hint: "Busca por donde entra todo el mundo." },
  { title: "La ventana", hint: "Busca por donde entra la luz del día." },
  { title: "El asiento", hint: "Siéntate y mira debajo." },
];

/** @type {typeof import("./templates-en.js").default} */
export default {
  templates: {
    walk: {
      name: "Paseo por la ciudad",
      help: "Se sigue el mapa y se puntúa al llegar con el móvil a cada lugar.",
      next: "Tú añades: lugares en el mapa",
      welcome: "¡Hola! Sigue el mapa hasta las estaciones y ten cuidado con el tráfico.",
      stations: [
        { title: "El explorador", hint: "Sigue la flecha y mira cómo baja la distancia." },
        { title: "El cuentapasos", hint: "Adivina cuántos pasos hay. Luego cuéntalos." },
        { title: "El puesto de escucha", hint: "Al llegar, párate y escucha. ¿Cuántos sonidos oyes?" },
      ],
    },
    rally: {
      name: "Yincana escolar",
      help: "Los equipos responden preguntas a lo largo de una ruta. Cada uno empieza en una estación distinta.",
      next: "Tú añades: preguntas y equipos",
      welcome: "¡Hola! No os separéis del equipo y responded a la pregunta de cada estación.",
      stations: QUESTIONS,
    },
    home: {
      name: "Acertijos en casa",
      help: "Cada acertijo abre el siguiente. Cada cual juega con su nombre, y no hay que imprimir nada.",
      next: "Tú añades: acertijos y sus respuestas",
      welcome: "¡Hola! Resuelve cada acertijo para abrir el siguiente.",
      stations: [
        {
          title: "Primer acertijo",
          question: "Por dentro soy fría, y mi luz se enciende cuando abres mi puerta. ¿Qué soy?",
          answers: "nevera; frigorífico; heladera; refrigerador",
          tip: "Busca en la cocina.",
          after: "Ahora ve al baño.",
        },
        {
          title: "Segundo acertijo",
          question: "Cuanto más seco, más me mojo. ¿Qué soy?",
          answers: "toalla",
          tip: "Me necesitas después de la ducha.",
          after: "Ahora ve al dormitorio.",
        },
        {
          title: "Último acertijo",
          question: "Sostengo tu cabeza toda la noche, pero nunca sueño. ¿Qué soy?",
          answers: "almohada; cojín",
          tip: "Estoy en tu cama.",
          after: "¡Ese era el último!",
        },
      ],
    },
    codes: {
      name: "Búsqueda de códigos QR",
      help: "Imprimes y escondes tarjetas, y los demás las escanean. Funciona en interiores, sin GPS.",
      next: "Tú añades: una pista por tarjeta",
      welcome: "¡Hola! Encuentra las tarjetas escondidas, escanéalas y déjalas en su sitio.",
      stations: CARDS,
    },
    safari: {
      name: "Safari fotográfico",
      help: "Los equipos responden con fotos. Tú das puntos extra y enseñas las mejores al final.",
      next: "Tú añades: cosas que fotografiar",
      welcome: "¡Hola! Resolved cada reto con la cámara. Pedid permiso antes de fotografiar a alguien.",
      stations: [
        { title: "La cara escondida", hint: "Buscad un objeto que parezca tener cara." },
        { title: "La bestia de sombra", hint: "Formad con todas las manos la sombra de un gran animal." },
        { title: "El arcoíris", hint: "Reunid cinco cosas de cinco colores en una foto." },
      ],
    },
    prizes: {
      name: "Carrera de premios",
      help: "Los premios son limitados: gana quien los encuentra primero.",
      next: "Tú añades: premios y su cantidad",
      welcome: "¡Hola! Los premios son para quien los encuentre primero. ¡Suerte!",
      stations: [
        { title: "Primer premio", hint: "Mira hacia arriba." },
        { title: "Bebida gratis", hint: "Busca donde se hace cola." },
        { title: "Pegatina", hint: "Busca cerca de la entrada." },
      ],
    },
    race: {
      name: "Yincana cronometrada",
      help: "Los equipos salen cuando están listos. A igualdad de puntos, gana el más rápido.",
      next: "Tú añades: preguntas y equipos",
      welcome: "¡Hola! El tiempo corre de la tarjeta de salida a la de meta. Primero cuentan los puntos.",
      stations: QUESTIONS,
    },
    trail: {
      name: "Recorrido permanente",
      help: "Cada visitante juega cualquier día, con su propio reloj. Para un museo o un parque.",
      next: "Tú añades: una pista por tarjeta",
      welcome: "¡Hola! Tu tiempo empieza con el primer hallazgo y se detiene en la tarjeta de meta.",
      stations: CARDS,
    },
    score: {
      name: "Orientación score",
      help: "Hay una hora para reunir balizas. Cada minuto de más cuesta puntos.",
      next: "Tú añades: balizas y sus puntos",
      welcome: "¡Hola! Visita todas las balizas que puedas, en cualquier orden, y llega a tiempo a la meta.",
      stations: [
        { title: "Baliza 31", hint: "Cruce de caminos, lado norte." },
        { title: "Baliza 32", hint: "Pasarela, extremo este." },
        { title: "Baliza 33", hint: "Cima, junto a la roca." },
      ],
    },
    advent: {
      name: "Calendario de Adviento",
      help: "Cada día se abre un acertijo nuevo, a partir de hoy.",
      next: "Tú añades: acertijos y el primer día",
      welcome: "¡Hola! Cada día se abre una puerta nueva, así que vuelve mañana.",
      stations: [
        { title: "Puerta 1", question: "Cuanto más alumbro, más pequeña me hago. ¿Qué soy?", answers: "vela; candela" },
        {
          title: "Puerta 2",
          question: "Tengo una zanahoria por nariz y le temo al sol. ¿Qué soy?",
          answers: "muñeco de nieve",
        },
        {
          title: "Puerta 3",
          question: "Tengo muchas agujas, pero nunca coso. ¿Qué soy?",
          answers: "abeto; pino; árbol de Navidad",
        },
      ],
    },
  },
  timed: "Contra el reloj o durante varios días",
  noStreetMap: "Este servidor no tiene callejero. Fija cada lugar estando allí, o pega sus coordenadas.",
  farewell: "¡Gracias por jugar!",
  collect: "Muestra este vale en el punto de información.",
};
