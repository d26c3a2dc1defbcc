/* node/import/plain.h -- Conversion of typographic characters to ASCII. Numbers and coordinates
 * copied from maps, letters and web pages contain dashes, primes and invisible spaces. No I/O. */
#ifndef CAIRN_NODE_IMPORT_PLAIN_H
#define CAIRN_NODE_IMPORT_PLAIN_H

/* The replacement for any degree sign, which ASCII lacks. */
#define PLAIN_DEGREE 'd'

/* Fits any number or pair of coordinates, and a NUL. */
#define PLAIN_BYTES 128

/* Converts and trims the text, and collapses runs of spaces. Returns false if it does not fit. */
bool plain_text(char ret_plain[PLAIN_BYTES], const char *text);

/* Returns true if the text has only spaces, visible or not. */
bool plain_is_blank(const char *text);

#endif
