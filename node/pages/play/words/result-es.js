/** The texts of the result, the ranking and the solutions in Spanish. */
import { count, counted } from "../../shared/words.js";

/** @type {typeof import("./result-en.js").default} */
export default {
  wellPlayed: "¡Bien jugado!",
  wellPlayedBy: (name) => `¡Bien jugado, ${name}!`,
  late: "Esperando a los teléfonos sin cobertura…",
  counting: "Calculando la puntuación final…",
  bigScreen: "¡Atención a la pantalla grande!",
  ready: "El resultado está listo.",
  show: "Ver mi resultado",
  showTeam: "Ver nuestro resultado",
  solved: (solved, all) => `${counted(solved, "resuelta", "resueltas")} de ${count(all)}`,

  solutions: "Soluciones",
  solution: "Solución",
  yourAnswer: "Tu respuesta:",
  noQuestions: "Esta búsqueda no tenía preguntas.",
  noSolutions: "No se han podido cargar las soluciones.",
  retry: "Reintentar",
  outcomes: { solved: "Resuelta", missed: "Sin resolver", skipped: "Saltada" },

  stationsSolved: "resueltas",
  rankSoFar: "puesto por ahora",
  comesAtEnd: "El resultado llegará al final de la búsqueda.",
  timeIsUp: "Se acabó el tiempo",

  allDivisions: "Todas las categorías",
  rankIn: (rank, division) => `Puesto ${rank} en «${division}»`,
  noPoints: "Aquí nadie tiene puntos todavía.",
  unlisted: (count) => `Solo los ${count} primeros tienen puesto`,
};
