/* node/hunts/organiser_text.h -- Sanitising of the texts that organisers write and others read.
 *
 * A bidirectional override displays letters in reverse, so a text could look like another. It is
 * replaced rather than rejected, because phones add one to a copied telephone number, where nobody
 * can see it. The embedding of the same direction lays out such numbers and real right-to-left text
 * alike, and reverses nothing. Direction marks, isolates and the joiners in emoji are kept.
 *
 * Both functions change valid UTF-8 in place, and keep its length. Any thread. */
#ifndef CAIRN_NODE_HUNTS_ORGANISER_TEXT_H
#define CAIRN_NODE_HUNTS_ORGANISER_TEXT_H

/* Replaces U+202D with U+202A, and U+202E with U+202B. */
void organiser_text_replace_overrides(char *text);

/* Also replaces each control character but line feed and tab with a space. */
void organiser_text_sanitise(char *text);

#endif
