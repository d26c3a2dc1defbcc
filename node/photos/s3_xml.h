/* node/photos/s3_xml.h -- The parser of S3's responses: a page of ListObjectsV2, or an error. Any
 * thread. */
#ifndef CAIRN_NODE_PHOTOS_S3_XML_H
#define CAIRN_NODE_PHOTOS_S3_XML_H

#include <stddef.h>

#define S3_TEXT_BYTES 2048 /* of any element; S3's keys have at most 1024 */
#define S3_CODE_BYTES 48

struct s3_document {
    /* Called for each key, also if the document later proves invalid. May be NULL. */
    void (*on_key)(void *context, const char *key);
    void *context;

    bool truncated;           /* another page follows */
    char code[S3_CODE_BYTES]; /* of an error, if it has only letters and digits; else "" */
};

/* Returns true if the text is a complete page of a listing. */
bool s3_xml_parse(struct s3_document *document, const char *text, size_t bytes);

#endif
