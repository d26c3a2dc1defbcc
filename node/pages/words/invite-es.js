/** The texts of the event-day screen in Spanish. */
import { count, counted } from "../words.js";

/** @type {typeof import("./invite-en.js").default} */
export default {
  noHunt: "Publica la búsqueda antes de añadir equipos.",
  needsJoin: "Nadie puede unirse a esta búsqueda, así que no puede tener equipos. Activa primero la inscripción.",
  noList: "La lista de equipos no se actualiza. Pide a quien administra el servidor que lo revise.",
  noPlace: (name) =>
    `No queda sitio para «${name}». Aumenta el límite de participantes en el editor y añade los equipos que faltan.`,
  tooFewPlaces: (max, needed) =>
    `La búsqueda tiene ${counted(max, "plaza", "plazas")}, pero harían falta ${count(needed)}. Aumenta el límite de participantes en el editor o añade menos equipos.`,
  ambiguous: (name) => `Varios equipos se llaman «${name}». Cambia primero el nombre de uno de ellos.`,
  tooManyNames: (max) => `Añade como máximo ${count(max)} equipos a la vez.`,
  emptyName: "Cada equipo necesita un nombre.",
  oddName: (name) => `«${name}» contiene un carácter que no se admite en los nombres. Escríbelo de nuevo.`,
  longName: (name, max) => `«${name}» es demasiado largo. Un nombre tiene como máximo ${count(max)} caracteres.`,
  repeatedName: (name) => `«${name}» aparece dos veces en la lista.`,
};
